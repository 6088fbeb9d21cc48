//go:build extra

package executortest

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

// quote is a checkpoint's type before a deployment, and the following types replace it.
type (
	quote struct {
		To     string
		Amount int
		Tip    int `json:",omitempty"`
	}
	quoteRenamed struct {
		To    string
		Cents int
	}
	quoteRenamedToOptional struct {
		To    string
		Cents int `json:",omitempty"`
		Tip   int `json:",omitempty"`
	}
	quoteAdded struct {
		quote
		Cents int
	}
	quoteRemoved struct {
		To  string
		Tip int `json:",omitempty"`
	}
)

func recallQuote[T any](ctx context.Context) error {
	if _, found, err := fleet.Recall[T](ctx, "quote"); found || err != nil {
		return err
	}
	return fleet.Permanent(errors.New("no quote is stored"))
}

func memoQuote[T any](ctx context.Context) error { return memoOf(ctx, "quote", *new(T)) }

func TestACheckpointWithARenamedFieldParksItsWork(t *testing.T) {
	type attempt = func(context.Context) error
	tipped, untipped := quote{To: "ann", Amount: 70, Tip: 5}, quote{To: "ann", Amount: 70}
	memo := func(q quote) attempt {
		return func(ctx context.Context) error { return memoOf(ctx, "quote", q) }
	}
	progress := func(quotes ...quote) attempt {
		return func(ctx context.Context) (err error) {
			for _, q := range quotes {
				err = errors.Join(err, fleet.Progress(ctx, "quote", q))
			}
			return err
		}
	}
	memoWithEffect := func(ctx context.Context) error {
		_, err := fleet.Memo(ctx, "quote", func(ctx context.Context, _ string) (quote, error) {
			return untipped, fleet.Emit(ctx, untipped)
		})
		return err
	}
	writers := map[string]struct {
		write    attempt
		isCursor bool
	}{
		"a full result":           {write: memo(tipped)},
		"a result":                {write: memo(untipped)},
		"a result with an effect": {write: memoWithEffect},
		"a full cursor":           {write: progress(tipped), isCursor: true},
		"a cursor":                {write: progress(untipped), isCursor: true},
		"a later cursor":          {write: progress(tipped, quote{To: "bob", Amount: 1}, untipped), isCursor: true},
	}
	readers := map[string]struct {
		recall, memo attempt
		parks        bool
	}{
		"renamed":             {recallQuote[quoteRenamed], memoQuote[quoteRenamed], true},
		"renamed to optional": {recallQuote[quoteRenamedToOptional], memoQuote[quoteRenamedToOptional], true},
		"added":               {recallQuote[quoteAdded], memoQuote[quoteAdded], false},
		"removed":             {recallQuote[quoteRemoved], memoQuote[quoteRemoved], false},
	}
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		type change struct{ Writer, Reader string }
		var isRetried atomic.Bool
		code := func(ctx context.Context, c change, usesMemo bool) (none struct{}, _ error) {
			switch {
			case fleet.Current(ctx).Attempt == 1 && !isRetried.Load():
				return none, errors.Join(writers[c.Writer].write(ctx), errors.New("down"))
			case usesMemo:
				return none, readers[c.Reader].memo(ctx)
			}
			return none, readers[c.Reader].recall(ctx)
		}
		recalling := fleet.Job(f.Fleet, "recall", func(ctx context.Context, c change) (struct{}, error) { return code(ctx, c, false) })
		memoing := fleet.Job(f.Fleet, "memo", func(ctx context.Context, c change) (struct{}, error) { return code(ctx, c, true) })
		stepping := flow.Define(f.Fleet, "step", func(r *flow.Run, c change) (struct{}, error) {
			return flow.Do(r, "quote", func(ctx context.Context, _ string) (struct{}, error) { return code(ctx, c, false) })
		})
		calling := flow.Define(f.Fleet, "call", func(r *flow.Run, c change) (struct{}, error) {
			return flow.Call(r, "child", recalling, "called", c).Await()
		})
		_, err := calling.Send(t.Context(), "caller", change{"a cursor", "renamed"}).Await(t.Context())
		must(t, err)
		parks := map[string]bool{"called": true}
		for writer, w := range writers {
			for reader, r := range readers {
				c, id := change{writer, reader}, writer+", "+reader
				_, err := recalling.Send(t.Context(), id+", recall", c).Await(t.Context())
				must(t, err)
				parks[id+", recall"] = r.parks
				if w.isCursor {
					_, err = stepping.Send(t.Context(), id, c).Await(t.Context())
				} else {
					_, err = memoing.Send(t.Context(), id, c).Await(t.Context())
				}
				must(t, err)
				parks[id] = r.parks
			}
		}
		f.Advance(time.Minute)
		for id, isParked := range parks {
			if isParked {
				harness.TheParked(t, f, id, `checkpoint "quote"`, "it has Amount", "but no Cents")
			} else if waiting := f.Waiting(id); len(waiting) > 0 {
				t.Errorf("%s has not finished: %v", id, waiting)
			}
		}

		isRetried.Store(true)
		for id := range parks {
			_, err = f.RetryJobs(t.Context(), fleet.JobQuery{ID: id})
			must(t, err)
		}
		f.Advance(time.Minute)
		for id := range parks {
			if waiting := f.Waiting(id); len(waiting) > 0 {
				t.Errorf("the retry of %s has not accepted the checkpoint: %v", id, waiting)
			}
		}
	})
}
