package actor

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// overlapCounter counts the writes that begin while another is in flight.
type overlapCounter struct {
	engine.Engine
	inFlight, overlaps atomic.Int64
}

func (e *overlapCounter) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if e.inFlight.Add(1) > 1 {
		e.overlaps.Add(1)
	}
	defer e.inFlight.Add(-1)
	return e.Engine.Exec(ctx, stmts)
}

func TestOneRequestInFlightDespiteARefusedCommit(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := &overlapCounter{Engine: openFar(t).Sync().Engine()}
		ctx, s := t.Context(), newStore(t, eng, WithInFlight(1, 1), WithMaxBatch(20))
		defer mustClose(t, s)
		submitted := ids("e", 60)
		var valid []*CommitFuture
		for i, id := range submitted {
			if i == 25 {
				defer wantErr(t, s.Commit(ctx, refusals["unique key"].commit("refused")), engine.ErrNotApplied)
			}
			valid = append(valid, s.Commit(ctx, validCommit(id)))
		}
		for _, future := range valid {
			await(t, future)
		}
		if n := eng.overlaps.Load(); n > 0 {
			t.Errorf("%d requests overlapped with another", n)
		}
		results, err := eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT code FROM codes WHERE code<>'taken' ORDER BY rowid"}})
		if err != nil {
			t.Fatal(err)
		}
		applied := make([]string, results[0].Len())
		for i := range applied {
			applied[i], _ = results[0].Row(i)[0].Text()
		}
		if !slices.Equal(applied, submitted) {
			t.Errorf("the commits were applied in the order %v", applied)
		}
	})
}

// slowWrites delays each write by a second.
type slowWrites struct{ engine.Engine }

func (e slowWrites) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	retry.Sleep(ctx, time.Second)
	return e.Engine.Exec(ctx, stmts)
}

func TestRefusalsInSeriesDoNotTimeOutValidCommits(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		ctx, s := t.Context(), newStore(t, slowWrites{openFar(t).Sync().Engine()}, WithInFlight(1, 1))
		defer mustClose(t, s)
		began := time.Now()
		var valid []*CommitFuture
		for _, id := range ids("e", 40) {
			defer wantErr(t, s.Commit(ctx, refusals["unique key"].commit("refused/"+id)), engine.ErrNotApplied)
			valid = append(valid, s.Commit(ctx, validCommit(id)))
		}
		for _, future := range valid {
			await(t, future)
		}
		if took := time.Since(began); took < 2*s.Sync().TimeLimit() {
			t.Errorf("the commits took only %v", took)
		}
	})
}
