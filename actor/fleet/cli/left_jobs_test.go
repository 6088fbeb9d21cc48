//go:build extra

package cli

import (
	"context"
	"errors"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestAFilterOfExecutionsLeadsToTheJobsThatItLeavesOut(t *testing.T) {
	const open = "quorate jobs -state scheduled,queued,running,retrying,parked"
	inMailShop(t, func(s *shop) {
		s.cli("list", `done +mail +done`, `parked +mail +done`, `!retrying +mail`, open+"\n")
		s.cli("list -prefix done", `done +mail +done`, "!Left out")
		s.cli("list -contains ROUTE", "no such execution", open+" -contains ROUTE\n")
		s.cli("list -error mailbox_#_is_full", "has no -error", open+"\n")
		s.cli("list -state parked -label customer=bob", "!quorate jobs") // The parked job has not set that label.
		s.cli("list -status parked -definition mail", "-state parked and your other filters", "quorate parked")
		s.cli("list -waiting", "-state")
		s.browse("?view=executions&definition=mail", "2 executions", "leave out jobs that have not ended")

		for _, verb := range []string{"cancel", "terminate", "suspend"} {
			s.cli(verb+" -definition mail", "nothing was changed", open+" -definition mail\n")
		}
		s.cli("delete -state parked -definition mail", "nothing was changed", "quorate jobs -state parked -definition mail\n")
		s.cli("delete -contains full", "nothing was changed", "Add -delete", "-state scheduled,queued,retrying,parked -contains full\n")
		s.cli("delete -status queued,done", "Deleted: 1 execution", "waits in another state: 1 execution")
		s.cli("jobs", `retrying +mail +retrying`, `parked +mail +parked`, `parked +mail +done`, `!done +mail`)
	})
}

func TestOnlyALineWithAllFiltersIsOfferedForAChange(t *testing.T) {
	inMailShop(t, func(s *shop) {
		s.cli("enqueue mail -under fresh/ -at 1h")
		s.cli("cancel -prefix fresh/ -idle 30d", "no such execution", "!quorate jobs")
		s.cli("delete -definition mail -status queued", "no such execution", "!quorate jobs")
		time.Sleep(time.Minute)
		s.cli("cancel -prefix fresh/ -idle 1s -roots", "nothing was changed", "has no -roots or -idle", "-prefix fresh/\n", "!-cancel")
		s.cli("cancel -error mailbox_#_is_full", "nothing was changed", "has no -error", "!-cancel", "!17")
		s.cli("cancel -prefix fresh/ -since 1h", "Add -cancel", "-prefix fresh/ -since 1h\n")
		s.cli("suspend -definition mail", "quorate pause mail", "!-cancel")
		s.browse("?view=executions&when=idle+1s", "cannot filter by idle time", "wider list")
		s.browse("?view=executions&error=no+route", "cannot filter by error", "wider list")
		s.matches("the link", s.browse("?view=executions&when=since+1h", "See those jobs"), []string{`since=1h&amp;state=`})
	})
}

func TestAChangeFailsIfItLeavesJobsThatItWasMeantFor(t *testing.T) {
	testkit.Slow(t)
	for commands, want := range map[string]int{
		"cancel -prefix pk/ -contains full":                   exitUsage,
		"cancel -state scheduled":                             exitUsage,
		"delete -prefix pk/":                                  exitUsage,
		"cancel -prefix acme/":                                exitFailed,
		"jobs -prefix acme/ -cancel; cancel -prefix acme/":    0,
		"jobs -definition slow -cancel; cancel -prefix slow/": 0,
		"cancel -state parked":                                0, // only for runs
		"delete -definition mail":                             exitFailed,
		"delete -prefix pk/ -status done,failed,cancelled":    0,
		"mend -status running":                                0,
	} {
		t.Run(commands, func(t *testing.T) {
			inMailShop(t, func(s *shop) {
				release := make(chan struct{})
				defer close(release)
				s.deploy(func(f *fleet.Fleet) {
					fleet.Job(f, "slow", func(context.Context, struct{}) (int, error) { <-release; return 0, nil })
				})
				s.start("slow", "slow/", 1)
				s.mail("pk/1", "park")
				s.cli("enqueue mail -under pk/ -at 1h")
				s.cli("enqueue mail -under acme/ -at 1h")
				s.cli("send unserved acme/account deposit")
				for command := range strings.SplitSeq(commands, ";") {
					var out strings.Builder
					c := &call{Context: s.Context(), self: "quorate", out: &out, stdout: &out, stderr: &out}
					if got := complain(&out, c.self, c.runOn(s.db, strings.Fields(command+" -yes"))); got != want {
						s.Errorf("%s exits with %d, not %d:\n%s", command, got, want, &out)
					}
				}
			})
		})
	}
}

func TestARetryCountsOnlyTheErrorsThatItCovers(t *testing.T) {
	inMailShop(t, func(s *shop) {
		s.mail("superseded", "park", "ann")
		s.browse("do=replay&state=parked", "1 × mailbox", "newer job")
		s.cli("replay -all", "1 × mailbox", "newer job")
	})
}

func TestAJobIsReportedAsLeftOutOnce(t *testing.T) {
	withParkedMail(t, func(s *shop, _ func()) {
		s.cliReading(lateYes(func() {
			s.cli("jobs -definition mail -retry")
			time.Sleep(3 * time.Second)
		}), "jobs -definition mail -retry", "Left out 2 jobs", "!since you were asked")
	})
}

func TestTheAuditNamesTheIDsOfTickedJobs(t *testing.T) {
	withParkedMail(t, func(s *shop, _ func()) {
		tick := regexp.MustCompile(`name="job" value="([^"]+)"`).FindStringSubmatch(s.browse("?view=list&prefix=m/1"))[1]
		s.submit(s.browse("do=delete-rows&job="+url.QueryEscape(tick)), "", "Deleted: 1 job")
		s.cli("audit", `delete 1 job, id "m/1"`)
		s.cli("erase m/1")
		s.cli("audit", "delete", "!delete.*m/1")
	})
}

func TestAChangeByTheStatusQueuedSparesFirstEventsThatHaveBeenTried(t *testing.T) {
	inShop(t, func(s *shop) {
		release := make(chan struct{})
		defer close(release)
		s.deploy(func(f *fleet.Fleet) {
			fleet.On(fleet.Define[struct{}](f, "account"), fleet.AnyKind, func(_ context.Context, step *fleet.Step[struct{}], _ struct{}) error {
				switch step.ID {
				case "slow":
					<-release
				case "bad":
					return fleet.Permanent(errors.New("refused"))
				case "flaky":
					return errors.New("try again")
				}
				return nil
			})
		})
		for _, id := range []string{"good", "slow", "bad", "flaky"} {
			s.cli("send account " + id + " deposit")
		}
		s.cli("send unserved idle deposit")
		time.Sleep(3 * time.Second)
		s.cli("pause account")
		time.Sleep(untilPauseIsNoticed)
		s.cli("send account new start")

		s.cli("list -status queued", `bad +account +queued`, `flaky +account +queued`, `slow +account +queued`, `idle +unserved +queued`, `new +account +queued`)
		s.cli("delete -status queued", "Deleted: 2 executions", "waits in another state: 3 executions")
		s.cli("list", "slow", "bad", "flaky", "!idle", "!new")
	})
}

func TestErrorsWithoutSpacesAreCountedApart(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			for name, opts := range map[string][]fleet.Option{"parks": nil, "fails": {fleet.WithoutParking()}} {
				fleet.Job(f, name, func(ctx context.Context, _ struct{}) (int, error) {
					if fleet.Current(ctx).ID == name+"/0" {
						return 0, fleet.Permanent(errors.New("订单200疑似欺诈已被拒绝"))
					}
					return 0, fleet.Permanent(errors.New("订单100支付网关超时"))
				}, opts...)
			}
		})
		s.start("parks", "parks/", 3)
		s.start("fails", "fails/", 3)
		time.Sleep(2 * time.Second)
		s.cli("list -by error", `2 +订单100支付网关超时`, `1 +订单200疑似欺诈已被拒绝`)
		s.cli("list -error 订单#疑似欺诈已被拒绝", "fails/0", "!/1")
		s.cli("parked -by error", "超时", "拒绝")
	})
}
