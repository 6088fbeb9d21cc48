//go:build extra

package cli

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// hasCharged checks, after some seconds, how often the payment service has been called.
func (s *shop) hasCharged(n int) {
	s.Helper()
	time.Sleep(5 * time.Second)
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.charged) != n {
		s.Errorf("%d charges, not %d", len(s.charged), n)
	}
}

// instalments charges once for each approval. Runs whose id begins with "late" ask for the first after 20 seconds.
func (s *shop) instalments() {
	s.workflow(func(r *flow.Run) (err error) {
		if strings.HasPrefix(r.ID(), "late") {
			err = flow.Sleep(r, "review", 20*time.Second)
		}
		for err == nil {
			if _, err = flow.Expect(r, flow.Message[string]("approval")).Await(); err == nil {
				_, _ = flow.Do(r, "charge", s.charge)
				err = flow.Sleep(r, "rest", 20*time.Second)
			}
		}
		return err
	})
}

const approve = `kind=approval&data={"$value":"ann"}`

func TestAnAnswerIsForTheRunThatWasAskedAbout(t *testing.T) {
	inShop(t, func(s *shop) {
		s.workflow(func(r *flow.Run) error {
			r.Finally("unlock", func(context.Context, string) error { return nil })
			_, _ = flow.Do(r, "charge", s.charge)
			return errors.New("no stock")
		})
		s.start("order", "a", 1)
		s.browse("do=restart&status=failed", "order, compensated only by unlock: no stock")
		question := s.browse("do=restart&id=a0")
		s.submit(question, "", "Restarted")
		s.hasCharged(2)
		s.submit(question, "", "has run again")
		s.hasCharged(2)
	})
	inShop(t, func(s *shop) {
		s.workflow(func(r *flow.Run) error { return flow.Sleep(r, "rest", 20*time.Second) }, fleet.WithReuse())
		s.start("order", "a", 1)
		terminate, send := s.browse("do=terminate&id=a0"), s.browse("do=send&id=a0")
		time.Sleep(25 * time.Second)
		s.start("order", "a", 1)
		s.submit(send, approve, "has run again")
		s.submit(terminate, "", "has run again")
		s.has(1, store.StatusRunning)
	})
}

func TestAnAnswerChangesNoMoreThanWasAskedAbout(t *testing.T) {
	inShop(t, func(s *shop) {
		s.instalments()
		s.start("order", "a", 2)
		s.start("order", "late", 3)
		question := s.browse("do=send&definition=order&step=approval", `Send to 2 executions\?`)
		time.Sleep(30 * time.Second)
		s.submit(question, approve, "Sent: 2 executions")
	})
	inShop(t, func(s *shop) {
		s.down.Store(true)
		s.workflow(func(r *flow.Run) error {
			_ = flow.Sleep(r, "review", 10*time.Second)
			_, err := flow.Do(r, "charge", s.charge, fleet.WithRetryPause(time.Hour))
			return err
		})
		s.start("order", "a", 1)
		time.Sleep(10 * time.Second)
		s.start("order", "b", 2)
		question := s.browse("do=terminate&error=refused&match=contains", `Terminate 1 execution\?`)
		time.Sleep(10 * time.Second)
		s.submit(question, "", "asked about 1, and 3 match")
		s.has(3, store.StatusRunning)
	})
}

func TestASlowChangeSparesWhatHasLeftItsFilter(t *testing.T) {
	testkit.Slow(t)
	for _, rate := range []string{"6/m", "2/m"} { // at the second, the run is back at the step for its next approval
		inShop(t, func(s *shop) {
			s.instalments()
			s.start("order", "a", 2)
			const message = ` approval {"$value":"ann"}`
			time.AfterFunc(2*time.Second, func() { s.cli("send order a1" + message) })
			s.cli("send -definition order -step approval -rate "+rate+message, "changed meanwhile: 1", "Sent approval: 1 ")
			time.Sleep(20 * time.Second)
			s.hasCharged(2)
		})
	}
	for _, filter := range []string{"-state retrying", "-contains refused", "-idle 1s"} {
		inShop(t, func(s *shop) {
			s.down.Store(true)
			s.workflow(func(r *flow.Run) error {
				_, _ = flow.Do(r, "charge", s.charge, fleet.WithRetryPause(15*time.Second))
				return flow.Sleep(r, "ship", time.Hour)
			})
			s.start("order", "a", 2)
			s.down.Store(false)
			s.cli("terminate -rate 2/m "+filter, "changed meanwhile: 1", "Terminated: 1 ")
		})
	}
}

func TestSuspendCountsOnlyWhatItChanges(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(s.checkout())
		s.start("order", "gift/", 5)
		s.cli("suspend gift/0 gift/1")
		s.cli("suspend -all", `Suspend 3 executions\?`, "Suspended: 3")
		s.cli(`send -definition order approval {"$value":"ann"}`, "Sent approval: 5")
	})
}
