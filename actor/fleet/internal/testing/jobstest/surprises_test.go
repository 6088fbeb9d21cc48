//go:build extra

package jobstest

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestAnAmbiguousRateIsRefused(t *testing.T) {
	for _, c := range []struct {
		program, set time.Duration
		want         error
	}{{time.Minute, 0, store.ErrInvalid}, {time.Minute, time.Second, nil}, {time.Minute, time.Minute, nil}, {0, 0, nil}} {
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			f := open(t, eng)
			fleet.Job(f, "mail", func(context.Context, int) (int, error) { return 0, nil }, fleet.WithLimit(fleet.Limit{Name: "mails", Rate: 60, Per: c.program}))
			if err := f.SetLimit(t.Context(), "mails", "", fleet.Limit{Rate: 120, Per: c.set}); !errors.Is(err, c.want) {
				t.Errorf("%+v: %v", c, err)
			}
		})
	}
}

func TestInspectSaysThatItListsOnlySomeEvents(t *testing.T) {
	for _, c := range []struct {
		due, delayed int
		isCut        bool
	}{{1234, 0, true}, {0, 1001, true}, {600, 600, false}} {
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			f := open(t, eng)
			var sends []*actor.DoneFuture
			for i := range c.due + c.delayed {
				var opts []fleet.SendOption
				if i >= c.due {
					opts = append(opts, fleet.At(time.Now().Add(time.Hour)))
				}
				sends = append(sends, f.Send(t.Context(), "account", "a", "debit", struct{}{}, opts...))
			}
			for _, sent := range sends {
				_, err := sent.Await(t.Context())
				must(t, err)
			}
			in, err := f.Inspect(t.Context(), "a")
			must(t, err)
			if strings.Contains(in.Why, "1,000") != c.isCut || in.MoreWaiting != c.isCut {
				t.Errorf("%+v: %d are listed: %s", c, len(in.Waiting), in.Why)
			}
		})
	}
}

func TestARunWhoseTimerIsGoneIsFoundAndMended(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		flow.Define(f, "nap", func(r *flow.Run, _ int) (int, error) { return 0, flow.Sleep(r, "night", time.Minute) })
		stop := run(t, f)
		for _, id := range []string{"lost", "sound"} {
			harness.Send(t, ctx, fleet.NewMethod[int, int](f, "nap", fleet.Start), id, 1)
		}
		until(t, "both sleep", func() bool { return count(t, f, "quorate_inbox WHERE name IS NOT NULL") == 2 })
		stop()
		complaints := func() (all string) {
			checks, _, err := tables.Checks(ctx, eng)
			must(t, err)
			for _, k := range checks {
				n, err := k.Exceptions(ctx, eng)
				must(t, err)
				if n > 0 && !k.Harmless {
					all += k.Cause
				}
			}
			return all
		}
		if got := complaints(); got != "" {
			t.Fatal(got)
		}
		_, err := eng.Exec(ctx, []engine.Statement{{SQL: "DELETE FROM quorate_inbox WHERE execution_id='lost'"}})
		must(t, err)

		if got := complaints(); !strings.Contains(got, `"lost"`) || strings.Contains(got, "sound") {
			t.Errorf("the check says: %s", got)
		}
		for id, isLost := range map[string]bool{"lost": true, "sound": false} {
			in, err := f.Inspect(ctx, id)
			must(t, err)
			if strings.Contains(in.Why, "timer is gone") != isLost {
				t.Errorf("%s: %s", id, in.Why)
			}
			if err := f.Do(ctx, fleet.ActionMend, store.Summary{ID: id, DefinitionID: "nap"}); (err == nil) != isLost {
				t.Fatalf("mend %s: %v", id, err)
			}
		}
		began := time.Now()
		again := open(t, eng)
		flow.Define(again, "nap", func(r *flow.Run, _ int) (int, error) { return 0, flow.Sleep(r, "night", time.Minute) })
		run(t, again)
		until(t, "it wakes", func() bool { return count(t, f, "executions WHERE id='lost' AND quorate_list='DONE'") == 1 })
		if slept := time.Since(began); slept < 30*time.Second {
			t.Errorf("the mend has cut its sleep to %v", slept)
		}
	})
}
