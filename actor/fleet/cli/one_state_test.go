//go:build extra

package cli

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
)

func TestACancelledRunAndItsChildHaveOneStateEach(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			booking := flow.Define(f, "booking", func(r *flow.Run, _ struct{}) (int, error) {
				r.Undo("release", func(context.Context, string) error { time.Sleep(25 * time.Second); return nil })
				return 0, flow.Sleep(r, "hold", time.Hour)
			})
			flow.Define(f, "trip", func(r *flow.Run, _ struct{}) (string, error) {
				flow.SpawnAs(r, "hotel", booking, "b", struct{}{})
				return flow.Receive(r, flow.Message[string]("approval"), time.Hour)
			})
		})
		s.start("trip", "t/", 1)
		s.offers("?id=t/0", "send")
		s.cli("cancel t/0")
		time.Sleep(5 * time.Second)

		for _, command := range []string{"steps", "list -definition trip"} {
			s.cli(command, `hotel\W+awaiting`, "!approval")
		}
		for _, view := range []string{"steps", "list&definition=trip", "executions&definition=trip"} {
			s.browse("?view="+view, "hotel", "!approval")
		}
		const cancelling = `running \(cancelling\)`
		s.browse("?id=b", "Status "+cancelling)
		s.browse("?id=t/0", "b booking "+cancelling, "child "+cancelling)
		s.cli("show t/0", "b +booking +"+cancelling, "child +"+cancelling)

		s.offers("?id=t/0", "!send")
		s.browse("do=send&id=t/0&sure=yes&kind=approval", "Nothing was sent")
		s.cli("send trip t/0 approval", "nothing was sent")
		s.cli("send -definition trip approval", "!Sent approval: 1")
		s.browse("do=send&definition=trip", "does not apply")
		time.Sleep(time.Minute)
		s.has(2, store.StatusCancelled)
		s.cli("parked", "no such event")
	})
}

func TestAChildThatHasNotBegunIsQueuedInItsStepToo(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			pack := fleet.NewMethod[struct{}, int](f, "pack", fleet.Start)
			flow.Define(f, "order", func(r *flow.Run, _ struct{}) (int, error) {
				return flow.SpawnAs(r, "packing", pack, "p", struct{}{}).Await()
			})
		})
		s.start("order", "o/", 1)
		s.browse("?id=o/0", "child queued", "p pack queued")
		s.cli("show o/0", "child +queued", "p +pack +queued")
	})
}

func TestTheAdviceAfterARollbackStrandsNoRun(t *testing.T) {
	withStep := func(name string, opts ...fleet.Option) func(*fleet.Fleet) {
		return func(f *fleet.Fleet) {
			flow.Define(f, "order", func(r *flow.Run, _ struct{}) (int, error) {
				if _, err := flow.Do(r, name, nothing); err != nil {
					return 0, err
				}
				return 0, flow.Sleep(r, "rest", time.Minute)
			}, opts...)
		}
	}
	inShop(t, func(s *shop) {
		for _, step := range []string{"charge", "pay"} {
			stop := s.deploy(withStep(step))
			s.start("order", step+"/", 1)
			stop()
		}
		stop := s.deploy(withStep("charge"))
		s.start("order", "later/", 1)
		time.Sleep(55 * time.Second)
		const advice = `run the code that stored it in a second process.* raise flow.WithVersion in both`
		s.cli("show pay/0", advice, "terminate it", "!restore")
		s.browse("?id=pay/0", advice, "!restore")
		s.browse("?", advice, "!restore")

		stop()
		s.deploy(withStep("charge", flow.WithVersion(1, 0)))
		s.deploy(withStep("pay", flow.WithVersion(1, 0)))
		time.Sleep(5 * time.Minute)
		s.has(3, store.StatusDone)
	})
}

func TestTheAuditLogHasTheWordsOfTheButtons(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "mail", func(context.Context, struct{}) (int, error) { return 0, fleet.Permanent(errors.New("no")) })
		})
		s.start("mail", "m/", 1)
		for _, form := range []string{"do=mend&id=m/0", "do=replay&definition=mail", "do=cancel-list&definition=mail", "do=rerun-list&state=cancelled"} {
			if page := s.browse(form); form != "do=mend&id=m/0" {
				s.submit(page, "")
			}
			time.Sleep(5 * time.Second)
		}
		s.browse("?view=audit", `UI\) retry mail m/0`, `UI\) retry 1 job \(no`, `UI\) run again jobs`, "!mend", "!replay", "!rerun")
		s.cli("audit -json", `"action":"mend"`)
	})
}
