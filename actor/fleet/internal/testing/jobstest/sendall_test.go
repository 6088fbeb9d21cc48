//go:build extra

package jobstest

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestSendAllTx(t *testing.T) {
	withEachDriver(t, func(t *testing.T, source engine.Source, begin beginTx) {
		f, ctx := open(t, harness.OpenEngine(t, source)), fleet.Carry(t.Context(), "tenant", "a")
		job := fleet.NewMethod[string, struct{}](f, `j"ob`, fleet.Start)
		ids := []string{"NULL", `{a,"b\}`, " c\n'$1?", "é"}
		payload := func(i int) string { return fmt.Sprint(i, ids[i%len(ids)], strings.Repeat("x", 1000)) }
		const n = 1100 // in several statements
		many := func(yield func(string, string) bool) {
			for i := 0; i < n && yield(ids[i%len(ids)], payload(i)); i++ {
			}
		}
		tx, _, rollback := begin()
		must(t, job.SendAllTx(ctx, tx, many))
		must(t, rollback())

		tx, commit, _ := begin()
		for _, bad := range []map[string]string{{"a": "", "": ""}, {"a": "", "b": "\xff"}} {
			if err := job.SendAllTx(ctx, tx, maps.All(bad)); !errors.Is(err, store.ErrInvalid) {
				t.Errorf("%q: %v", bad, err)
			}
		}
		must(t, job.SendAllTx(ctx, tx, maps.All(map[string]string{})))
		must(t, job.SendAllTx(ctx, tx, many))
		later := time.Now().Add(time.Hour).Truncate(time.Second)
		must(t, job.SendAllTx(ctx, tx, func(yield func(string, string) bool) {
			for i := 0; i < 2*len(ids) && yield(ids[i%len(ids)], payload(i)); i++ {
			}
		}, fleet.Once("key"), fleet.At(later)))
		must(t, fleet.NewMethod[json.RawMessage, int](f, "raw", fleet.Start).SendAllTx(ctx, tx, maps.All(map[string]json.RawMessage{"a": []byte("{\n}"), "b": []byte("[1,\n2]")})))
		must(t, commit())

		got, err := f.Store().Inbox(ctx, store.InboxQuery{Limit: n + len(ids)}).Await(ctx)
		if err != nil || count(t, f, "quorate_inbox") != n+len(ids)+2 || count(t, f, "quorate_inbox WHERE definition_id='raw'") != 2 {
			t.Fatalf("%d events: %v", len(got), err)
		}
		for i, e := range got {
			var text string
			_, _ = e.Event.Data.Get("$value", &text)
			if e.DefinitionID != `j"ob` || e.ExecutionID != ids[i%n%len(ids)] || text != payload(i%n) || e.At.Equal(later) != (i >= n) || !strings.Contains(e.Event.Meta.Raw(), "tenant") {
				t.Fatalf("event %d is for %q at %v, with %.20q and %s", i, e.ExecutionID, e.At, text, e.Event.Meta.Raw())
			}
		}
	})
}

// The job that waits may begin before a transaction with a duplicate commits, and then sees nothing of it.
func TestUniqueInATransaction(t *testing.T) {
	withEachDriver(t, func(t *testing.T, source engine.Source, begin beginTx) {
		eng := harness.OpenEngine(t, source)
		f, ctx := open(t, eng), t.Context()
		var seen harness.Lines
		var runs atomic.Int64
		committed := make(chan struct{})
		job := harness.PlainJob(f, "sync", func(ctx context.Context, n int) error {
			runs.Add(1)
			select {
			case <-committed:
			case <-ctx.Done():
			}
			seen.Addf("%d", n)
			return nil
		})
		awaitRun := func() { until(t, "the job runs", func() bool { return runs.Load() > 0 }) }
		harness.Send(t, ctx, job, "j", 1, fleet.Unique())
		if eng.Traits().Dialect == engine.SQLite { // it has one writer
			run(t, f)
			awaitRun()
		}
		tx, commit, _ := begin()
		must(t, job.SendAllTx(ctx, tx, func(yield func(string, int) bool) { _ = yield("j", 2) && yield("j", 3) }, fleet.Unique()))
		if runs.Load() == 0 {
			harness.Send(t, ctx, job, "j", 4, fleet.Unique()) // has a higher number, and is visible first
			run(t, f)
			awaitRun()
		}
		must(t, commit())
		close(committed)
		harness.AwaitEmptyInbox(t, f)
		seen.Take(t, "1", "2")
	})
}
