package actor

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// The first request of the commit may have been applied, whatever becomes of the second.
func TestSettleThatIsNotSentStaysUnknown(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f, _ := held(t)
		s := openWithLimit(t, f, 0, WithMaxPending(2, 0))
		err := wantErr(t, s.Save(t.Context(), execution("a")), store.ErrOutcomeUnknown)
		unknown, _ := errors.AsType[*store.UnknownError](err)
		wantUnknown := func(f *CommitFuture, reason error) {
			t.Helper()
			if err := wantErr(t, f, store.ErrOutcomeUnknown, reason); errors.Is(err, engine.ErrNotApplied) {
				t.Errorf("also reported as not applied: %v", err)
			}
		}
		pass(time.Second)
		s.Save(t.Context(), execution("ahead"))
		queued := s.Settle(t.Context(), unknown)
		wantUnknown(s.Try().Settle(t.Context(), unknown), store.ErrOverloaded)
		if queued.Cancel() {
			t.Error("Cancel promises that the commit has no effect")
		}
		wantUnknown(queued, context.DeadlineExceeded)
		mustClose(t, s)
		wantUnknown(s.Settle(t.Context(), unknown), store.ErrClosed)
	})
}

// lateTrouble learns of an outage only at a given time, as a client does from its next request.
type lateTrouble struct {
	*fakeEngine
	from time.Time
}

func (e lateTrouble) Trouble() error {
	if time.Now().Before(e.from) {
		return nil
	}
	return engine.ErrNoLeader
}

func TestFirstRequestOfAnOutageIsNotApplied(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		f.traits.Replicated = true
		s := openWithLimit(t, lateTrouble{f, time.Now().Add(4 * time.Second)}, 10*time.Second)
		f.setScript(func(ctx context.Context, r *request) error {
			if r.ids[0] == "ahead" {
				return spend(ctx, 3*time.Second, engine.Unknown)
			}
			return spend(ctx, time.Hour, engine.NotApplied)
		})
		s.Save(t.Context(), execution("ahead"))
		old := s.Save(t.Context(), execution("old"))
		pass(2 * time.Second)
		young := s.Save(t.Context(), execution("young"))
		wantErr(t, old, engine.ErrNotApplied, store.ErrUnavailable, context.DeadlineExceeded)
		wantErr(t, young, engine.ErrNotApplied, store.ErrUnavailable, context.DeadlineExceeded)
	})
}

func TestAbandonedWriteDoesNotFailThoseBehindIt(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s, f := onePerSecond(t, 0)
		f.setScript(func(ctx context.Context, _ *request) error { return spend(ctx, 4*time.Second, engine.NotApplied) })
		saveMany(t.Context(), s, 7)
		ctx, cancel := context.WithCancel(t.Context())
		abandoned := s.Save(ctx, execution("a")) // It is in flight when its limit passes.
		cancel()
		wanted := s.Save(t.Context(), execution("a"))
		wantErr(t, abandoned, engine.ErrNotApplied)
		await(t, wanted)
	})
}

func TestConflictsUseUpTheLimitInALongQueue(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s, f := onePerSecond(t, 0)
		create(t, s, "a")
		start := time.Now()
		update := s.Update(t.Context(), "a", func(*store.Commit) error {
			for range 8 {
				s.Save(t.Context(), store.NewExecution("ahead"))
			}
			f.change(t, "UPDATE executions SET commit_token=lower(hex(randomblob(16))) WHERE id='a'")
			return nil
		})
		wantErr(t, update, store.ErrConflict, engine.ErrNotApplied)
		if took := time.Since(start); took > 2*defaultLimit {
			t.Errorf("failed after %v", took)
		}
	})
}

// Requests that are slow at any size must not make batches small, neither at the time nor later.
func TestSlowRequestsAloneDoNotShrinkBatches(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f := newFake(t)
		s := openWithLimit(t, f, 0)
		create(t, s, "quick")
		f.setScript(func(ctx context.Context, _ *request) error { return spend(ctx, 4*time.Second, engine.Unknown) })
		for range 3 {
			pass(time.Second)
			start := time.Now()
			var last *CommitFuture
			for range 100 {
				last = s.Save(t.Context(), store.NewExecution("order"))
			}
			await(t, last)
			wantElapsed(t, start, 8*time.Second)
		}
	})
}
