//go:build extra

package queued_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestAGlanceReadsOneEndAndSaysSo(t *testing.T) {
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), harness.Open(t, eng)
		r := defineReports(f)
		for i := range 3 {
			r.send(t, fmt.Sprint("due", i), "")
			r.send(t, fmt.Sprint("later", i), "", fleet.At(time.Now().Add(time.Hour)))
		}
		glance := func(f *fleet.Fleet, q store.ListQuery, n int, want string) {
			t.Helper()
			q.Status = anyStatus
			page, missed, err := hidden.Of(f).Queued().Glance(ctx, q, n)
			must(t, err)
			var ids []string
			for _, it := range page.Items {
				ids = append(ids, it.ID)
			}
			if got := fmt.Sprint(strings.Join(ids, " "), " ", missed); got != want {
				t.Errorf("%+v: %s, want %s", q, got, want)
			}
		}
		const all = "later2 due2 later1 due1 later0 due0 false"
		glance(f, store.ListQuery{NewestFirst: true}, 4, all)
		glance(f, store.ListQuery{NewestFirst: true}, 2, "later2 due2 later1 due1 true")
		glance(f, store.ListQuery{MovedSince: time.Now().Add(-time.Hour)}, 1, "due2 later2 true")
		glance(f, store.ListQuery{MovedSince: time.Unix(1, 0)}, 1, "due0 later0 true")
		glance(f, store.ListQuery{NotMovedSince: time.Now(), DefinitionID: "report"}, 1, "due0 later0 true")
		glance(f, store.ListQuery{NewestFirst: true, IDPrefix: "due0"}, 1, "due0 false")
		glance(f, store.ListQuery{}, 1, "due0 due1 due2 later0 later1 later2 false")

		// An upgrade may have left the index out.
		must(t, eng.Define(ctx, []string{`DROP INDEX IF EXISTS quorate_inbox_aside`}))
		glance(harness.Open(t, eng), store.ListQuery{NewestFirst: true}, 1, all)
	})
}
