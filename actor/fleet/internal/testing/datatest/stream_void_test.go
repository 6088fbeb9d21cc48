//go:build extra

package datatest

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/engine"
)

// stall emits, and then does not succeed in the way that its execution's id says.
func stall(ctx context.Context, _ string) (none, error) {
	if err := fleet.Emit(ctx, "Hel"); err != nil {
		return none{}, err
	}
	switch fleet.Current(ctx).ID {
	case "withdrawn in backoff":
		return none{}, fleet.Again(time.Hour)
	case "refused":
		return none{}, fleet.Exec(ctx, "INSERT INTO missing VALUES(1)")
	}
	<-ctx.Done()
	return none{}, ctx.Err()
}

func TestReaderDropsAStepThatHasComeToNothing(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		w := flow.Define(f, "w", func(r *flow.Run, continued bool) (none, error) {
			if continued {
				return sayHello(r)
			}
			slow := flow.Go(r, "slow", stall, fleet.WithMaxAttempts(1))
			_, _ = flow.First(r, "race", slow, flow.After(r, "patience", 2*time.Second))
			switch r.ID() {
			case "withdrawn", "withdrawn in backoff":
				slow.Cancel()
			case "loser of an earlier round":
				return none{}, r.ContinueAsNew(true)
			}
			return sayHello(r)
		})
		run(t, f)
		ids := []string{"withdrawn", "withdrawn in backoff", "refused", "loser", "loser of an earlier round"}
		for _, id := range ids {
			send(t, w, id, false)
		}
		for _, id := range ids {
			if text := textOf(follow(t, f, id, "").all(t)); text != "Hello" {
				t.Errorf("%s: a reader shows %q", id, text)
			}
		}
	})
}

func TestCancelledRunKeepsWhatItHasSaid(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		w := flow.Define(f, "w", func(r *flow.Run, _ none) (none, error) { return flow.Do(r, "slow", stall) })
		run(t, f)
		send(t, w, "x", none{})
		reader := follow(t, f, "x", "")
		reader.await(t, 1)
		_, err := f.Cancel(t.Context(), "w", "x").Await(t.Context())
		must(t, err)
		reader.wantEnd(t, fleet.ErrFailed, "Hel")
	})
}
