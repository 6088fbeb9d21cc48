//go:build extra

package cli

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

// withWorker gives a test the CLI, and a worker that does not run yet.
func withWorker(t *testing.T, test func(w *watch, worker *fleet.Fleet)) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		test(&watch{T: t, Fleet: harness.Open(t, eng), db: harness.Borrowed(eng)}, harness.Open(t, eng))
	})
}

// lateYes is an operator who answers after something else has happened.
type lateYes func()

func (meanwhile lateYes) Read(p []byte) (int, error) {
	meanwhile()
	return copy(p, "y\n"), io.EOF
}

func TestConfirmationCoversOnlyTheCountedRuns(t *testing.T) {
	withWorker(t, func(w *watch, worker *fleet.Fleet) {
		flow.Define(worker, "order", func(r *flow.Run, _ numbered) (int, error) { return 0, flow.Sleep(r, "rest", aDay) })
		w.begin("order", "acme/counted", 2)
		var out strings.Builder
		c := &call{Context: w.T.Context(), out: &out, stdout: &out, stderr: &out, in: lateYes(func() {
			w.begin("order", "acme/new", 5)
			harness.Run(w.T, worker) // The counted runs begin only now too.
			time.Sleep(5 * time.Second)
		})}
		w.ok(c.runOn(w.db, strings.Fields("jobs -prefix acme/ -cancel")))
		if text := out.String(); !strings.Contains(text, "Cancel 2 jobs?") || !strings.Contains(text, "Cancelled: 2 jobs") {
			w.Error(text)
		}
		time.Sleep(5 * time.Second)
		w.says("jobs -state cancelled", "counted0", "counted1", "!acme/new")
	})
}

func TestWrongTenantIsCancelledAndBroughtBack(t *testing.T) {
	withWorker(t, func(w *watch, worker *fleet.Fleet) {
		fleet.Job(worker, "mail", func(context.Context, int) (int, error) { return 0, nil })
		harness.Run(w.T, worker)
		time.Sleep(5 * time.Second)
		for _, flags := range []string{"acme/", "acme-eu/ -at 2h", "acme-eu/ -at 2h"} {
			w.says("enqueue mail 1 -under " + flags)
		}
		time.Sleep(5 * time.Second)
		var out strings.Builder
		c := &call{Context: w.T.Context(), out: &out, stdout: &out, stderr: &out, in: strings.NewReader("n\n")}
		const want = "By state:      2 scheduled, 1 done\nBy definition: 3 mail\nBy tenant:     2 acme-eu/, 1 acme/\nDelete 3 jobs?"
		if err := c.runOn(w.db, strings.Fields("jobs -raw -prefix acme -delete")); !errors.Is(err, errUnconfirmed) || !strings.Contains(out.String(), want) {
			w.Errorf("%v:\n%s", err, &out)
		}
		w.says("jobs -raw -prefix acme -cancel -yes", "Cancelled: 2 jobs")
		w.says("jobs -state cancelled -rerun -yes", "Enqueued again: 2 jobs", "original due time: 2 jobs")
		w.says("jobs -state cancelled -rerun -yes", "run again already", "!Enqueued")
		w.says("jobs -state scheduled", `(?s)acme-eu/.*acme-eu/`)
		w.says("jobs -rerun", "Give a filter")
	})
}

func TestWordThatNamesAStateGetsAHint(t *testing.T) {
	withWorker(t, func(w *watch, _ *fleet.Fleet) {
		w.says("jobs failed", `The search for "failed"`, "use -state failed")
		w.says("jobs Parked,failed -retry", "use -state parked,failed")
		w.says("jobs canceled", "use -state canceled")
		w.says("jobs retry", "use -retry")
		w.says("jobs -state parked failed", "use -state failed", "-state parked,failed")
	})
}

func TestParkedFirstTickIsListed(t *testing.T) {
	withWorker(t, func(w *watch, worker *fleet.Fleet) {
		fleet.Periodic(worker, "report", "* * * * *", func(context.Context, time.Time) error {
			return fleet.Permanent(errors.New("no data"))
		}, fleet.WithHistory(5))
		harness.Run(w.T, worker)
		time.Sleep(70 * time.Second)
		w.says("jobs", "periodic/report:ticks +report +parked")
		w.says("jobs -state parked -retry -yes", "To be retried: 1 job")
	})
}

func TestCommandsForExecutionsRespectFamilies(t *testing.T) {
	withWorker(t, func(w *watch, worker *fleet.Fleet) {
		var fallbacks harness.Lines
		ship := fleet.Job(worker, "ship", func(_ context.Context, order string) (int, error) {
			if strings.HasPrefix(order, "refunded") {
				return 0, fleet.Permanent(errors.New("no route"))
			}
			return 0, errors.New("busy")
		}, fleet.WithoutParking(), fleet.WithRetryPause(aDay))
		flow.Define(worker, "order", func(r *flow.Run, _ numbered) (int, error) {
			r.Undo("refund", func(context.Context, string) error { return nil })
			id := r.ID()
			_, err := flow.SpawnAs(r, "ship", ship, strings.Replace(id, "order", "child", 1), id).Await()
			_, _ = flow.Do(r, "fallback", func(context.Context, string) (int, error) { return fallbacks.Tally(id), nil })
			return 0, err
		})
		harness.Run(w.T, worker)
		w.begin("order", "refunded/order", 1)
		w.begin("order", "waiting/order", 3)
		time.Sleep(5 * time.Second)
		w.says("mend -status failed -yes", "has given up the work: 1 job", "!To be retried")
		w.says("mend -status failed -parent refunded/order0 -yes", "To be retried")
		w.says("cancel -prefix waiting/ -status queued,running -rate 1/s -yes")
		time.Sleep(5 * time.Second)
		w.says("jobs -prefix waiting/", "cancelled", "!running", "!retrying", "!failed")
		fallbacks.Want(w.T, "refunded/order0")
	})
}
