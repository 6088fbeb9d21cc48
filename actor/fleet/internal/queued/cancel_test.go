package queued_test

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// searches counts the statements that go through a backlog for one execution.
type searches struct {
	engine.Engine
	n atomic.Int64
}

func (s *searches) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	for _, st := range stmts {
		if st.Name == "find event" && strings.Contains(st.SQL, "due=0 AND parked=0") {
			s.n.Add(1)
		}
	}
	return s.Engine.Query(ctx, level, stmts)
}

// One search for each job would make the cost grow with the square of their number.
func TestCancellingManyJobsSearchesNoBacklog(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		const n = 50
		counted := &searches{Engine: eng}
		ctx, f := t.Context(), harness.Open(t, counted)
		r := defineReports(f)
		fleet.OnJobFailure(r.Method, func(context.Context, string, fleet.Failure) error { return nil })
		var sends []*actor.DoneFuture
		for i := range n {
			sends = append(sends, r.Send(ctx, fmt.Sprint(i), "unwanted"))
		}
		_, err := actor.AwaitAll(ctx, sends...)
		must(t, err)
		found, _, err := f.Find(ctx, store.ListQuery{Status: onlyQueued}, n)
		must(t, err)
		_, err = f.DoAll(ctx, fleet.ActionCancel, found)
		must(t, err)

		harness.Run(t, f)
		untilNone(t, f, "quorate_inbox")
		cancelled, err := f.Count(ctx, store.ListQuery{Status: []store.Status{store.StatusCancelled}})
		if must(t, err); cancelled.N != n || len(r.runs()) > 0 || counted.n.Load() > 0 {
			t.Errorf("%d of %d are cancelled, %d ran, and the backlog was searched %d times", cancelled.N, n, len(r.runs()), counted.n.Load())
		}
	})
}
