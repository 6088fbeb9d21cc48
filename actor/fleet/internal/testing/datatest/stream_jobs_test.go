//go:build extra

package datatest

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// exporter defines a job that emits its input and takes a second. Some inputs do otherwise.
func exporter(f *fleet.Fleet) *fleet.Method[string, none] {
	return harness.PlainJob(f, "export", func(ctx context.Context, month string) error {
		if month == "silent" {
			return nil
		}
		err := fleet.Emit(ctx, month)
		switch month {
		case "endless":
			<-ctx.Done()
			return ctx.Err()
		case "broken":
			return fleet.Permanent(harness.ErrOutage)
		}
		time.Sleep(time.Second)
		return err
	})
}

func (r *reader) wantEnd(t *testing.T, want error, data ...string) {
	t.Helper()
	if err := r.end(t); !errors.Is(err, want) {
		t.Fatalf("the follower has ended with %v, want %v", err, want)
	}
	wantData(t, r.entries, data...)
}

func TestFollowerGetsTheEntriesOfOneJob(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f, other := open(t, eng), open(t, eng)
		export := exporter(f)
		stop := run(t, f)
		early := follow(t, other, "x", "")
		time.Sleep(time.Second)
		send(t, export, "x", "March")
		cursor := early.await(t, 1)[0].Cursor
		send(t, export, "x", "April")
		follow(t, other, "x", "").wantEnd(t, nil, "April")
		early.wantEnd(t, nil, "March")
		follow(t, f, "x", cursor).wantEnd(t, nil)
		follow(t, f, "x", "").wantEnd(t, nil, "April")

		stop()
		send(t, export, "x", "May")
		queued := follow(t, f, "x", "")
		time.Sleep(10 * time.Second)
		run(t, f)
		queued.wantEnd(t, nil, "May")

		send(t, export, "x", "silent")
		time.Sleep(time.Second)
		follow(t, other, "x", "").wantEnd(t, nil)

		send(t, export, "y", "broken")
		follow(t, other, "y", "").wantEnd(t, fleet.ErrParked, "broken")
		send(t, export, "y", "June")
		time.Sleep(2 * time.Second)
		follow(t, other, "y", "").wantEnd(t, nil, "June")
	})
}

func TestFollowerHearsOfACancellation(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f, other := t.Context(), open(t, eng), open(t, eng)
		export := exporter(f)
		run(t, f)
		for _, replacement := range []string{"", "silent", "April"} {
			id := "replaced by " + replacement
			send(t, export, id, "endless")
			r := follow(t, other, id, "")
			r.await(t, 1)
			_, err := f.Cancel(ctx, "export", id).Await(ctx)
			must(t, err)
			if replacement != "" {
				send(t, export, id, replacement)
			}
			r.wantEnd(t, fleet.ErrDiscarded, "endless")
		}
	})
}

func TestFollowerOfAJobThatNeverRunsGetsNoEarlierSuccess(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		export := exporter(f)
		run(t, f)
		schedule := func(id, earlier string) *reader {
			send(t, export, id, earlier)
			time.Sleep(2 * time.Second)
			harness.Send(t, ctx, export, id, "April", fleet.At(time.Now().Add(time.Hour)))
			defer time.Sleep(time.Second)
			return follow(t, f, id, "")
		}
		for _, earlier := range []string{"silent", "March"} {
			cancelled := schedule("cancelled after "+earlier, earlier)
			_, err := f.Cancel(ctx, "export", "cancelled after "+earlier).Await(ctx)
			must(t, err)
			cancelled.wantEnd(t, fleet.ErrDiscarded)

			discarded := schedule("discarded after "+earlier, earlier)
			waiting, err := f.Store().Sync().Inbox(ctx, store.InboxQuery{})
			must(t, err)
			for _, e := range waiting {
				must(t, f.Discard(ctx, e.Seq))
			}
			discarded.wantEnd(t, fleet.ErrGap)
		}
	})
}

func TestFollowerGetsAllPartsOfAJob(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f, other := open(t, eng), open(t, eng)
		pages := harness.PlainJob(f, "pages", func(ctx context.Context, month string) error {
			page, _, err := fleet.Recall[int](ctx, "page")
			if err != nil || page == 2 {
				return err
			}
			if err := errors.Join(fleet.Emit(ctx, month), fleet.Progress(ctx, "page", page+1)); err != nil {
				return err
			}
			return fleet.Again(10 * time.Second)
		})
		parent := flow.Define(f, "parent", func(r *flow.Run, month string) (none, error) {
			return flow.Call(r, "export", pages, "x", month).Await()
		})
		run(t, f)
		send(t, pages, "x", "March")
		follow(t, other, "x", "").wantEnd(t, nil, "March", "March")
		send(t, parent, "parent", "April")
		time.Sleep(time.Second)
		follow(t, other, "x", "").wantEnd(t, nil, "April", "April")
		follow(t, other, "x", "").wantEnd(t, nil, "April", "April")
	})
}

func TestFollowerOfErasedWorkEnds(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		export := exporter(f)
		harness.Send(t, ctx, export, "acme/scheduled", "March", fleet.At(time.Now().Add(time.Hour)))
		_, err := f.Send(ctx, "undeployed", "globex/event", "go", nil).Await(ctx)
		must(t, err)
		before, patient := follow(t, f, "acme/scheduled", ""), follow(t, f, "globex/event", "")
		time.Sleep(time.Second)
		_, err = f.ErasePrefix(ctx, "acme/")
		must(t, err)
		after := follow(t, f, "acme/scheduled", "")
		before.wantEnd(t, fleet.ErrGap)
		after.wantEnd(t, store.ErrNotFound)

		time.Sleep(20 * time.Second)
		if patient.hasEnded() {
			t.Fatalf("the follower of a waiting event has ended with %v", patient.err)
		}
		_, err = f.ErasePrefix(ctx, "globex/")
		must(t, err)
		patient.wantEnd(t, fleet.ErrGap)
	})
}
