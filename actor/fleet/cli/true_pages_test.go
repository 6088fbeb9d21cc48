//go:build extra

package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// These tests hold the CLI and the web UI to the same facts.

func untilCancelled(ctx context.Context, _ struct{}) (int, error) {
	<-ctx.Done()
	return 0, ctx.Err()
}

func TestAFailingJobShowsWhenItWasLastTried(t *testing.T) {
	for state, failure := range map[string]error{"parked": fleet.Permanent(errors.New("no")), "retrying": errors.New("no")} {
		inShop(t, func(s *shop) {
			s.start("mail", "m/", 1)
			time.Sleep(3 * time.Hour)
			s.deploy(func(f *fleet.Fleet) {
				fleet.Job(f, "mail", func(context.Context, struct{}) (int, error) { return 0, failure }, fleet.WithRetryPause(time.Hour))
			})
			s.cli("jobs", state+` +1 +\ds ago`)
			s.cli("jobs -json", `"FailedAt":"2000-01-01T03:00:0`)
			s.cli("show m/0", `last attempt: failed 2000-01-01 03:00:0`)
			s.browse("?view=list", state+` 1[ of0-9]* \ds ago`)
			s.browse("?id=m/0", `Sent 3h00m ago`, `Last attempt \ds ago`)
		})
	}
}

func TestAJobThatGivesUpKeepsItsLabels(t *testing.T) {
	inShop(t, func(s *shop) {
		s.down.Store(true)
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "mail", func(ctx context.Context, _ struct{}) (int, error) {
				if !s.down.Load() {
					return 0, nil
				}
				s.must(fleet.Label(ctx, "customer", "of-"+fleet.Current(ctx).ID[2:]))
				return 0, fleet.Permanent(errors.New("no"))
			}, fleet.WithoutParking())
		})
		s.start("mail", "m/", 3)
		s.cli("jobs -label customer=of-1", `m/1 +mail +failed`, "!m/0")
		s.browse("?search=customer%3Dof-1", "m/1 no failed", "!m/0", "!Nothing matches")
		s.browse("?id=m/1", "State failed", "customer=of-1")
		s.browse("?view=list", "all 3 ", "running 0 ", "failed 3 ")
		s.browse("?view=executions&label=customer%3Dof-1", "m/1 mail failed")
		s.browse("?view=executions&status=running", "0 executions")
		s.cli("list -status running", "no such execution")

		s.down.Store(false)
		s.cli("jobs -label customer=of-0 -retry", ": 1 job")
		s.cli("jobs -label customer=of-1 -delete", ": 1 job")
		s.cli("delete m/2")
		time.Sleep(5 * time.Second)
		s.cli("list", `m/0 +mail +done`, "!m/1", "!m/2")
		s.cli("check", `ok +0 +labels`)
	})
}

func TestARunShowsItsChildItsMessageAndItsCancellation(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			slow := fleet.Job(f, "slow", untilCancelled)
			flow.Define(f, "order", func(r *flow.Run, _ struct{}) (string, error) {
				r.Undo("refund", func(context.Context, string) error { time.Sleep(20 * time.Second); return nil })
				flow.Spawn(r, "pack", slow, struct{}{})
				return flow.Receive(r, flow.Message[string]("approval"), time.Hour)
			})
		})
		s.start("order", "order/", 1)
		const waits = `waits at step "approval" for a message`
		s.cli("show order/0", "Children: 1 running", waits, "!queued")
		page := s.browse("?id=order/0", "Children 1 running", "slow running", waits, "!queued")
		s.matches("the page", page, []string{`parent=order%2F0&amp;state=running`})
		s.browse("?view=list&parent=order/0&state=running", "slow .* running")

		s.cli("cancel order/0")
		time.Sleep(5 * time.Second)
		const cancelling = `running \(cancelling\)`
		s.cli("show order/0", cancelling, "It has been cancelled")
		s.cli("list -definition order", cancelling)
		s.cli("jobs -definition order", cancelling)
		s.browse("?id=order/0", cancelling, "It has been cancelled")
		s.browse("?view=executions&definition=order", cancelling)
		s.browse("?view=list&definition=order", cancelling)
		time.Sleep(20 * time.Second)
		s.cli("jobs -definition order", "cancelled", "!cancelling")
	})
}

func TestTheJobOfADeadWorkerWaits(t *testing.T) {
	inShop(t, func(s *shop) {
		stop := s.deploy(func(f *fleet.Fleet) { fleet.Job(f, "slow", untilCancelled) })
		s.start("slow", "s/", 1)
		waiting, err := s.fleet.Store().Sync().Waiting(s.Context(), "s/0", "slow")
		s.must(err)
		stopped := make(chan struct{})
		go func() { stop(); close(stopped) }()
		time.Sleep(3 * time.Second)
		s.cli("jobs", `s/0 +slow +running`) // while its worker shuts down
		<-stopped
		// A worker that is killed leaves its note, which outlasts its lease.
		_, err = s.fleet.Store().Sync().Engine().Exec(s.Context(), []engine.Statement{
			{SQL: `UPDATE quorate_inbox SET error=?`, Args: []engine.Value{engine.Text(waiting[0].Error)}},
		})
		s.must(err)

		s.cli("jobs", `s/0 +slow +queued`)
		s.cli("jobs -state queued -limit all", `s/0 +slow +queued`)
		s.cli("jobs -state running", "no such job")
		s.cli("show s/0", "s/0: queued", "No process runs slow", "!running")
		s.cli("status", `slow +\S+ +0 +1 +0 `)
		s.browse("?view=list", "queued 1 running 0", "s/0 queued")
		s.browse("?id=s/0", "State queued", "!Process", "!running")
		s.browse("?view=executions&status=running", "0 executions")
		info, err := fleet.NewMethod[struct{}, int](s.fleet, "slow", fleet.Start).Info(s.Context(), "s/0")
		if err != nil || info.State != fleet.JobQueued {
			s.Errorf("Info returns the state %q and the error %v", info.State, err)
		}
	})
}

func TestErrorsAreShortInListsAndWholeOnTheirPage(t *testing.T) {
	huge := "begins " + strings.Repeat("x ", 4000) + "middle " + strings.Repeat("y ", 4000) + "ends"
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "job", func(context.Context, struct{}) (int, error) { return 0, fleet.Permanent(errors.New(huge)) })
			fleet.On(fleet.Define[struct{}](f, "parks"), fleet.Start, func(context.Context, *fleet.Step[struct{}], struct{}) error {
				return fleet.Permanent(errors.New(huge))
			})
			fleet.On(fleet.Define[struct{}](f, "fails"), fleet.Start, func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
				s.Fail(errors.New(huge))
				return nil
			})
			flow.Define(f, "run", func(r *flow.Run, _ struct{}) (int, error) {
				return flow.Do(r, "charge", func(context.Context, string) (int, error) { return 0, errors.New("first line\nsecond line") })
			}, fleet.WithRetryPause(time.Hour))
		})
		for definition, whole := range map[string]string{"job": "middle", "parks": "middle", "fails": "middle", "run": "second line"} {
			s.start(definition, definition+"/", 1)
			s.cli("show "+definition+"/0", whole)
			s.browse("?id="+definition+"/0", whole)
		}
		for _, list := range []string{"?errors=all", "?view=list", "?view=executions", "?view=events"} {
			s.browse(list, "begins x", "!middle")
		}
		s.browse("?view=list&q=x+x+x…y+y+ends", "job/0")
	})
}

func TestRecordsAreCountedAndFound(t *testing.T) {
	inShop(t, func(s *shop) {
		wallets := actor.RecordsOf[struct{ Cents int }](s.fleet.Store(), "wallet")
		for i := range 30 {
			c, err := wallets.NewCommit(actor.Record[struct{ Cents int }]{ID: fmt.Sprint("w/", i)})
			s.must(err)
			c.Labels = []store.Label{{Name: "owner", Value: fmt.Sprint("o", i%15)}}
			_, err = s.fleet.Store().Commit(s.Context(), c).Await(s.Context())
			s.must(err)
		}
		time.Sleep(time.Hour)
		s.cli("status", `RECORDS +COUNT +LAST CHANGE\nwallet +30 +1h00m ago`, "!nobody")
		s.cli("show w/1", `created 2000-01-01 00:00:00.*1h00m ago`)
		s.browse("?", "Records .* wallet – 30 1h00m ago", "!Handlers and publishers")
		s.browse("?id=w/1", "Created 1h00m ago Updated 1h00m ago")
		for _, search := range []string{"?search=owner%3Do1", "?search=owner:+o1"} {
			s.browse(search, "2 executions", "w/1 ", "w/16 ")
		}
		s.browse("?view=list&q=owner%3Do1", "also matches records", "!Nothing matches")
	})
}
