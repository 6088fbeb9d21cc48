//go:build extra

package jobaction_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/jobrows"
)

func TestConfirmationCoversNoJobThatEntersTheListLater(t *testing.T) {
	for verb, state := range map[jobaction.Verb]jobrows.State{jobaction.Retry: jobrows.Parked, jobaction.Cancel: jobrows.Parked, jobaction.Rerun: jobrows.Failed} {
		t.Run(string(verb), func(t *testing.T) {
			onEachEngine(t, func(t *testing.T, r *rig) {
				for _, job := range []*fleet.Method[string, string]{r.mail, r.hook} {
					r.enqueue(job, "fail counted")
					r.enqueue(job, "fail later", fleet.At(time.Now().Add(10*time.Second)))
				}
				r.run()
				action := r.action(verb, state)
				preview, err := action.Preview(t.Context(), 10)
				harness.Must(t, err)
				action.Asked, action.Counted = time.Now(), preview.Counted
				settle()
				r.wantOutcome(action, 1, "not counted")
			})
		})
	}
}

func TestPreviewGetsPastFinishedJobsAndBoundsItsBreakdown(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		for i := range 12 {
			r.send(r.mail, fmt.Sprint(i, "/later"), "ok", tomorrow())
			r.send(r.mail, fmt.Sprint(i, "/a"), "ok")
			r.send(r.mail, fmt.Sprint(i, "/b"), "ok")
		}
		r.run()
		preview, err := r.on(jobaction.Cancel, joblist.Query{Definition: "mail"}).Preview(t.Context(), 20)
		harness.Must(t, err)
		if preview.Changed != 12 || preview.More || !strings.HasSuffix(preview.Breakdown.Splits()[2].Counts, "1 7/, and 2 in others") {
			t.Errorf("got %+v", preview)
		}
	})
}

func TestShortNumberDoesNotMatchAGeneratedID(t *testing.T) {
	onEachEngine(t, func(t *testing.T, r *rig) {
		const generated = "0193a742b00012345678abcdefabcdef"
		r.send(r.mail, "acme/"+generated, "by chance")
		r.send(r.mail, "742/"+generated, "tenant")
		r.send(r.mail, "order-742", "own id")
		r.send(r.mail, "input", "customer 742")
		r.wantJobs(fleet.JobQuery{Text: "742"}, "742/"+generated+" queued", "input queued", "order-742 queued")
		for text, want := range map[string]int{"12345": 0, "123456": 2, "a742": 2, generated: 2} {
			if got := len(r.list(fleet.JobQuery{Text: text})); got != want {
				t.Errorf("%s finds %d jobs, want %d", text, got, want)
			}
		}
		r.cancel(fleet.JobQuery{Text: "742"}, 3)

		short, long := r.enqueue(r.hook, "", fleet.For("742")), r.enqueue(r.hook, "", fleet.For(generated))
		r.wantJobs(fleet.JobQuery{Text: "742", Definition: "hook"}, long+" queued", short+" queued")
	})
}

func FuzzParsePreviewedJobs(f *testing.F) {
	for _, text := range []string{"", "gA", "*", jobaction.PreviewedJobs{1, 1, 1 << 55}.String(), jobaction.PreviewedJobs{2, 1}.String()} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		previewed, ok := jobaction.ParsePreviewedJobs(text)
		again, _ := jobaction.ParsePreviewedJobs(previewed.String())
		if ok != (previewed != nil) || !slices.IsSorted(previewed) || !slices.Equal(previewed, again) {
			t.Errorf("%q is parsed as %v, %v, and then as %v", text, previewed, ok, again)
		}
	})
}
