//go:build extra

package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

func TestMendedEventsAreNotLateForTheTimeInWhichTheyWereParked(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(s *shop) {
		s.down.Store(true)
		stop := s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "mail", func(ctx context.Context, _ struct{}) (string, error) { return s.charge(ctx, "") }, fleet.WithMaxAttempts(1))
		})
		s.start("mail", "m", 10)
		stop()
		time.Sleep(3 * time.Hour)
		s.down.Store(false)
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "mail", func(ctx context.Context, _ struct{}) (string, error) { return s.charge(ctx, "") }, fleet.WithLimit(fleet.Limit{Rate: 1, Per: 20 * time.Second}))
		})
		s.cli("mend -all", "To be retried: 10")
		time.Sleep(5 * time.Second)
		s.cli("status -late 1m", "nothing is late by more than", "!alarm")
		s.browse("?", "All is well")
		time.Sleep(time.Minute)
		s.cli("status -late 1m", "has waited for 1m05s", "alarm")
	})
}

func TestALatenessOfZeroAlarmsForAnyEventThatWaits(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			send := func(context.Context, struct{}) (string, error) { return "", nil }
			fleet.Job(f, "mail", send, fleet.WithLimit(fleet.Limit{Rate: 1, Per: 20 * time.Second}))
		})
		s.cli("status -late 0s", "!alarm")
		s.start("mail", "m", 3)
		time.Sleep(5 * time.Second)
		s.cli("status", "!alarm")
		s.cli("status -late 0s", "has waited for", "!nothing is late", "alarm")
		s.cli("status -late 0s -json", "alarm")
	})
}

func TestAListByErrorLeadsToParkedAndRetryingJobs(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			fail := func(context.Context, struct{}) (string, error) { return "", errors.New("no route") }
			fleet.Job(f, "mail", fail, fleet.WithMaxAttempts(1))
			fleet.Job(f, "text", fail, fleet.WithRetryPause(time.Hour))
		})
		s.start("mail", "m", 1)
		s.start("text", "t", 1)
		time.Sleep(5 * time.Second)
		for definition, state := range map[string]string{"mail": "parked", "text": "retrying"} {
			hint := state + " -by error -definition " + definition
			s.cli("list -by error -definition "+definition, "quorate jobs -state .* -definition "+definition)
			s.cli("list -by error -status failed -definition "+definition, "quorate "+hint)
			s.cli(hint, "no route")
		}
	})
}

func TestAnErrorFindsTheRunsThatAListShowsWithIt(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			for name, opts := range map[string][]fleet.Option{"order": {fleet.WithRetryPause(time.Hour)}, "payout": {fleet.WithMaxAttempts(1), fleet.WithHalt()}} {
				flow.Define(f, name, func(r *flow.Run, _ struct{}) (int, error) {
					return flow.Do(r, "charge", func(context.Context, string) (int, error) {
						if strings.HasSuffix(r.ID(), "2") {
							return 0, fmt.Errorf("%s: status 402", r.ID())
						}
						return 0, fmt.Errorf("%s: status 503", r.ID())
					}, opts...)
				})
			}
			flow.Define(f, "refund", func(r *flow.Run, _ struct{}) (int, error) { return 0, errors.New(r.ID() + ": status 503") })
		})
		s.start("order", "o", 3)
		s.start("payout", "p", 3)
		s.start("refund", "r", 1)
		for filter, want := range map[string]string{
			"-error #:_status_503":                    "p0 p1 o0 o1 r0",
			"-error #:_status_503 -limit 3":           "p0 p1 o0",
			"-error #:_status_#":                      "p0 p1 p2 o0 o1 o2 r0",
			"-error o1:_status_503 -exact":            "o1",
			"-error #:_status_503 -definition order":  "o0 o1",
			"-error #:_status_503 -state retrying":    "o0 o1",
			"-error #:_status_503 -status suspended":  "p0 p1",
			"-error #:_status_503 -status failed":     "r0",
			`-error step_"charge":_#:_status_402`:     "p2",
			"-error status_503":                       "",
			"-error #:_status_402 -prefix o -newest":  "o2",
			"-error #:_status_503 -contains P1:_stat": "p1",
		} {
			var ids []string
			for line := range strings.Lines(s.cli("list " + filter)) {
				if id, _, _ := strings.Cut(line, " "); len(id) == 2 && id != "ID" {
					ids = append(ids, id)
				}
			}
			if got := strings.Join(ids, " "); got != want {
				t.Errorf("list %s: %q, want %q", filter, got, want)
			}
		}
		s.cli("list -by error -error #:_status_402", `2 +#: status 402`)
		s.cli("list -by error -contains 503", `1 +held up.*o1: status 503`, `1 +r0: status 503`)
		s.browse("?view=executions&error=%23:+status+503", "5 executions", "o1 order retrying")
		s.cli("terminate -error #:_status_402", ": 2")
		s.has(2, store.StatusCancelled)
	})
}

func TestAHungHandlerCanBeMended(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(s *shop) {
		release := make(chan struct{})
		var finished atomic.Int32
		work := func() {
			if s.down.Load() {
				<-release
			}
		}
		s.down.Store(true)
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "mail", func(context.Context, struct{}) (int, error) { work(); return 0, nil }, fleet.WithTimeout(5*time.Second))
			fleet.Job(f, "report", func(context.Context, struct{}) (int, error) { work(); return 0, nil },
				fleet.WithTimeout(5*time.Second), fleet.WithLimit(fleet.Limit{Running: 1}))
			carts := fleet.Define[struct{}](f, "cart", fleet.WithTimeout(5*time.Second))
			fleet.On(carts, fleet.Start, func(_ context.Context, c *fleet.Step[struct{}], _ struct{}) error {
				c.After("expire", time.Second)
				return nil
			})
			fleet.OnTimer(carts, "expire", func(_ context.Context, c *fleet.Step[struct{}]) error {
				work()
				c.Send("log", "log", fleet.Start, nil)
				c.Finish("expired")
				return nil
			})
			fleet.On(fleet.Define[struct{}](f, "log"), fleet.Start, func(context.Context, *fleet.Step[struct{}], struct{}) error { finished.Add(1); return nil })
		})
		s.start("mail", "m", 3)
		s.cli("mend m0", "cannot be mended") // it is within its timeout
		s.start("cart", "c", 1)
		s.start("report", "r", 2)
		time.Sleep(10 * time.Second)
		s.cli("status", "mail .* quorate mend -definition mail", "report .* restart its process", `in process \d+ on`)
		s.cli("show m0", "→ quorate mend m0", "!,hung")
		s.browse("?id=m0", "Retry", "ignores its timeout Discard", "!,hung")
		s.browse("?", "ignores its timeout Retry all", "restart that process")

		s.cli("mend m0", "retried")
		time.Sleep(10 * time.Second) // and it hangs again
		s.down.Store(false)
		s.browse("do=mend&id=m1")
		s.has(1, store.StatusDone)
		s.cli("mend -all", "2 × mail, hung", "1 × cart, hung", "To be retried: 4")
		s.has(4, store.StatusDone) // the limit holds

		close(release)
		s.has(6, store.StatusDone)
		s.cli("status", "All is well")
		if finished.Load() != 1 {
			t.Errorf("the cart has expired %d times", finished.Load())
		}
	})
}
