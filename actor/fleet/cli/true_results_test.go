//go:build extra

package cli

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

func TestARepeatedActionCountsNoChange(t *testing.T) {
	const nothing = "Nothing had to be changed"
	for _, c := range []struct{ command, answer, form string }{
		{"pause order", "paused already", "do=pause&definition=order"},
		{"cancel gift/0", nothing, "do=cancel&id=gift/0"},
		{"cancel queued/0", nothing, "do=cancel&id=queued/0"},
		{"suspend gift/0", nothing, "do=suspend&id=gift/0"},
	} {
		inShop(t, func(s *shop) {
			stop := s.deploy(s.checkout())
			s.start("order", "gift/", 1)
			stop()
			s.start("order", "queued/", 1)
			s.cli(c.command, "!"+c.answer)
			s.cli(c.command, c.answer)
			s.browse(c.form+"&sure=yes", nothing)
			audit := s.cli("audit -json")
			if got := fmt.Sprint(attributes(audit, `(?i)"changed": ?([1-9])`)); got != "[1]" {
				t.Errorf("after %q the audit log counts %s:\n%s", c.command, got, audit)
			}
		})
	}
}

func TestAResumeCountsOnlyWhatWasHeldUp(t *testing.T) {
	const nothing = "Nothing had to be changed"
	inShop(t, func(s *shop) {
		stop := s.deploy(s.checkout())
		s.start("order", "gift/", 2)
		s.down.Store(true)
		s.start("order", "retrying/", 1)
		stop()
		s.start("order", "queued/", 1)
		for _, id := range []string{"gift/0", "queued/0"} {
			s.cli("suspend " + id)
			s.cli("resume "+id, "Resumed: "+id)
			s.cli("resume "+id, nothing)
			s.browse("do=resume&id="+id, nothing)
		}
		s.cli("resume -definition order -yes", "Resumed: 1 execution", "need no change .*: 2")
	})
}

func TestASecondCancellationOfAChildCountsNoChange(t *testing.T) {
	for _, c := range []struct{ command, first, second string }{
		{"cancel -definition gift -yes", "Asked to end: 2 ", "Asked to end: 0 "},
		{"cancel -all -yes", "Asked to end: 3 ", "Asked to end: 0 "},
		{"cancel box/a", "Asked to end: box/a", "Nothing had to be changed"},
		{"jobs -definition gift -cancel -yes", "Cancelled: 2 ", "!Cancelled: [12]"},
	} {
		inShop(t, func(s *shop) {
			stop := s.deploy(func(f *fleet.Fleet) {
				gift := flow.Define(f, "gift", func(r *flow.Run, _ struct{}) (int, error) { return 0, flow.Sleep(r, "rest", time.Hour) })
				flow.Define(f, "order", func(r *flow.Run, _ struct{}) (int, error) {
					_, err := flow.All(flow.SpawnAs(r, "a", gift, "box/a", struct{}{}), flow.Spawn(r, "b", gift, struct{}{}))
					return 0, err
				})
			})
			s.start("order", "order/", 1)
			stop()
			s.cli(c.command, c.first)
			s.cli(c.command, c.second)
		})
	}
}

func TestASecondCancellationOfJobsCountsNoChange(t *testing.T) {
	inShop(t, func(s *shop) {
		stop := s.deploy(s.checkout())
		s.start("order", "gift/", 2)
		stop()
		s.cli("jobs -definition order -cancel", "Cancelled: 2 jobs")
		s.cli("jobs -definition order -cancel -yes", "it is ending already", "!Cancelled: [12]")
		s.cli("cancel -definition order -yes", "!requested: [12]")
	})
}

func TestAnEventWithoutAnExecutionIsNotRetried(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(s.checkout())
		_, err := s.fleet.Send(s.Context(), "order", "gift/0", "approval", map[string]string{"$value": "yes"}).Await(s.Context())
		s.must(err)
		time.Sleep(time.Minute)
		parked, err := s.fleet.Parked(s.Context(), 0, 1)
		s.must(err)
		seq := fmt.Sprint(parked[0].Seq)
		s.cli("replay "+seq, "has no execution to handle it", "!To be handled again")
		s.browse("do=replay&seq="+seq, "has no execution to handle it", "!To be retried")
		s.start("order", "gift/", 1)
		time.Sleep(5 * time.Second)
		s.cli("jobs", "gift/0 +order +done")
	})
}

func TestALoweredLimitShowsAllThatStillRun(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "slow", func(context.Context, struct{}) (int, error) {
				time.Sleep(2 * time.Minute)
				return 0, nil
			}, fleet.WithLimit(fleet.Limit{Name: "gateway", Running: 4}))
		})
		s.start("slow", "slow/", 4)
		s.must(s.fleet.SetLimit(s.Context(), "gateway", "", fleet.Limit{Running: 1}))
		time.Sleep(30 * time.Second)
		s.cli("limits", "1 at a time +reached, 4 in use")
		s.browse("?view=limits", "1 at a time reached, 4 in use")
		time.Sleep(2 * time.Minute)
	})
}

func TestAllPagesNameTheStateOfARunAlike(t *testing.T) {
	inShop(t, func(s *shop) {
		stop := s.deploy(func(f *fleet.Fleet) {
			flow.Define(f, "trip", func(r *flow.Run, _ struct{}) (int, error) {
				r.Undo("refund", func(context.Context, string) error { return fleet.Permanent(errors.New("refused")) })
				if r.ID() == "retries/0" {
					_, _ = flow.Do(r, "book", func(context.Context, string) (int, error) { return 0, errors.New("busy") })
				}
				return 0, flow.Sleep(r, "rest", 24*time.Hour)
			})
		})
		wantState := func(id, state string) {
			t.Helper()
			s.cli("show "+id, "trip "+id+": "+state+",")
			s.cli("jobs -id "+id, "trip +"+state+"  ")
			s.cli("list -prefix "+id, "trip +"+state+"  ")
			s.browse("?id="+id, "Status "+state+" Created")
			s.browse("?view=list&prefix="+id, id+" .*"+state+" ")
			s.browse("?view=executions&prefix="+id, "trip "+state+" ")
		}
		for _, prefix := range []string{"undoes/", "retries/", "sleeps/"} {
			s.start("trip", prefix, 1)
		}
		s.cli("cancel undoes/0")
		time.Sleep(5 * time.Second)
		wantState("undoes/0", `parked \(cancelling\)`)
		wantState("retries/0", "retrying")
		s.browse("?view=list&prefix=sleeps/", "sleeping at “rest”")
		s.browse("?id=sleeps/0", "rest .*sleep sleeping")
		s.cli("show sleeps/0", "rest +sleep +sleeping")
		stop()
		s.cli("cancel sleeps/0")
		wantState("sleeps/0", `running \(cancelling\)`)
	})
}
