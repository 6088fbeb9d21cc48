//go:build extra

package datatest

import (
	"errors"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestRestartedRunIsShownOnce(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		var mended atomic.Bool
		w := flow.Define(f, "w", func(r *flow.Run, _ none) (none, error) {
			if _, err := sayHello(r); err != nil || mended.Load() { //quoratevet:ignore the flag stands for a deployment
				return none{}, err
			}
			return none{}, errors.New("no")
		})
		run(t, f)
		send(t, w, "x", none{})
		before := follow(t, f, "x", "")
		if err := before.end(t); !errors.Is(err, fleet.ErrFailed) {
			t.Fatalf("a reader of the failed run gets %v", err)
		}
		mended.Store(true)
		surely(t, func() error {
			failed, _, err := f.Find(t.Context(), store.ListQuery{Status: []store.Status{store.StatusFailed}}, 1)
			if err != nil || len(failed) == 0 {
				return err
			}
			return f.Do(t.Context(), fleet.ActionRestart, failed[0])
		})
		if text := textOf(follow(t, f, "x", "").all(t)); text != "Hello" {
			t.Errorf("a reader shows %q", text)
		}
		if err := follow(t, f, "x", before.entries[0].Cursor).end(t); !errors.Is(err, fleet.ErrGap) {
			t.Errorf("a reader of the first run gets %v", err)
		}
	})
}
