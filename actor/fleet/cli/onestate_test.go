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
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// mailing has a job that does what its input says, and labels its id if it succeeds.
func mailing(f *fleet.Fleet) {
	fleet.Job(f, "mail", func(ctx context.Context, in string) (int, error) {
		switch in {
		case "park":
			return 0, fleet.Permanent(errors.New("mailbox 17 is full"))
		case "retry":
			return 0, errors.New("no route")
		}
		return len(in), fleet.Label(ctx, "customer", in)
	}, fleet.WithRetryPause(time.Hour))
	fleet.Job(f, "thumb", func(context.Context, string) (int, error) { return 1, nil })
}

// mail sends each input to an id, and lets its job run.
func (s *shop) mail(id string, inputs ...string) {
	for _, in := range inputs {
		s.cli(fmt.Sprintf("send mail %s start %q", id, in), "Sent")
		time.Sleep(2 * time.Second)
	}
}

func (s *shop) lacks(text string, parts ...string) {
	s.Helper()
	for _, part := range parts {
		if strings.Contains(text, part) {
			s.Errorf("%q is in:\n%s", part, text)
		}
	}
}

func inMailShop(t *testing.T, test func(s *shop)) {
	inShop(t, func(s *shop) {
		s.deploy(mailing)
		time.Sleep(3 * time.Second)
		s.mail("done", "ann")
		s.mail("parked", "bob", "park")
		s.mail("retrying", "retry")
		test(s)
	})
}

func TestAJobHasOneState(t *testing.T) {
	inMailShop(t, func(s *shop) {
		s.lacks(s.cli("status", `JOBS +LATE +SCHEDULED.*RUN BY\nmail +- +0 +0 +0 +1 +1 +2 +0 +0 +1 process`, "1 job parked", "1 job retrying"), "DUE")
		s.cli("show retrying", `^mail retrying: retrying\n`, `Input\n  "retry"`)
		s.lacks(s.cli("show done", `Input\n  "ann"`, `Result\n  3\n`), "$value", "State")
		s.cli("list -status sleeping", "use -state sleeping")
	})
}

func TestJobsListsTheNewestFirst(t *testing.T) {
	inMailShop(t, func(s *shop) {
		s.cli("jobs", `^ID +DEFINITION +STATE +ATTEMPTS +WHEN +INPUT +ERROR\n`+
			`retrying +mail +retrying +1 .* "retry" +no route\nparked +mail +parked .*"park" +mailbox 17 is full\n`+
			`parked +mail +done .*"bob"\ndone +mail +done .*"ann"\n$`)
		s.lacks(s.cli("jobs ANN", `done +mail +done`), "parked")
		s.lacks(s.cli("jobs -label customer=bob", `"bob"`), `"park"`)
		s.cli("jobs -contains route -json", `^\{"ID":"retrying","DefinitionID":"mail","State":"retrying",.*"Input":"retry".*\}\n$`)
		s.lacks(s.cli("jobs -limit 1", "These are the newest 1"), "parked")
		s.cli("jobs nobody", "no such job or run")
		s.cli("jobs -state hung", "none of")
	})
}

func TestShowListsEarlierJobsAndMendTakesOne(t *testing.T) {
	inShop(t, func(s *shop) {
		var fixed atomic.Bool
		s.deploy(func(f *fleet.Fleet) {
			fleet.Job(f, "mail", func(_ context.Context, in string) (string, error) {
				time.Sleep(250 * time.Millisecond)
				if in == "invoice" && !fixed.Load() {
					return "", fleet.Permanent(errors.New("no address"))
				}
				return in, nil
			}, fleet.WithoutParking())
		})
		s.mail("ann", "invoice", "receipt")
		shown := s.cli("show ann", `last attempt: began .*, took 250ms, in \S`, `Earlier jobs of this id\n.*\n  failed .*"invoice" +no address\n  → `)
		s.cli("show ann -json", `"Earlier":\[\{"State":"failed"`)
		s.lacks(s.cli("status", `1 job failed .*jobs -state failed -definition`), "All is well")
		s.cli("mend -job nothing ann", "no failed job with that key")
		s.cli("retry -job nothing", "-job needs one id")

		fixed.Store(true)
		_, advice, _ := strings.Cut(shown, "→ quorate retry -job ")
		advice, _, _ = strings.Cut(advice, "\n")
		s.cli("retry -job "+advice, "To be retried")
		time.Sleep(2 * time.Second)
		s.lacks(s.cli("show ann", `Result\n  "invoice"`, `mend +-job`), "Earlier jobs")
	})
}

func TestRetryTakesIDs(t *testing.T) {
	inMailShop(t, func(s *shop) {
		s.cli("retry parked retrying", "To be retried: parked retrying")
		time.Sleep(2 * time.Second)
		s.cli("show retrying", "after 2 attempts")
		s.cli("retry 99999", "do not wait any more")
		s.cli("retry 1 parked", "not a sequence number")
		s.cli("retry -retrying parked", "not for ids")
	})
}

func TestShowSaysWhatHelpsAJobAtTheIDOfAnotherDefinition(t *testing.T) {
	testkit.Slow(t)
	inMailShop(t, func(s *shop) {
		_, err := fleet.NewMethod[string, int](s.fleet, "thumb", fleet.Start).Send(s.Context(), "done", "x").Await(s.Context())
		s.must(err)
		time.Sleep(2 * time.Second)
		s.cli("parked -by error -definition thumb", "will not help. See: quorate show done")
		shown := s.cli("show done", "is for thumb, and is parked because this id belongs to mail", "not at this id")
		s.lacks(shown, "quorate mend")
		s.lacks(shown, "-retry")
		_, advice, _ := strings.Cut(shown, "give up the record of mail: ")
		advice, _, _ = strings.Cut(advice, "\n")
		for command := range strings.SplitSeq(advice, " && ") {
			s.cli(strings.TrimPrefix(command, "quorate "))
		}
		time.Sleep(3 * time.Second)
		s.cli("show done", "^thumb done: done")
	})
}

func TestOnlyATerminalGetsColour(t *testing.T) {
	printed := func(onTerminal bool) string {
		var out strings.Builder
		jobs := newTable("", "ID", "STATE", " PARKED")
		jobs.add("failed\x1b[5m", "parked", "0")
		jobs.print(forPeople(&out, onTerminal))
		return out.String()
	}
	const plain = "ID          STATE   PARKED\nfailed\uFFFD[5m  parked       0\n"
	t.Setenv("TERM", "xterm")
	t.Setenv("NO_COLOR", "")
	if got := printed(true); !strings.HasSuffix(got, "\nfailed\uFFFD[5m  \x1b[31mparked\x1b[0m       0\n") {
		t.Errorf("on a terminal: %q", got)
	}
	if got := printed(false); got != plain {
		t.Errorf("in a pipe: %q", got)
	}
	t.Setenv("NO_COLOR", "1")
	if got := printed(true); got != plain {
		t.Errorf("with NO_COLOR: %q", got)
	}
}

func TestCompletionOfDefinitions(t *testing.T) {
	db := aFleet(t)
	do(t, db, "", 0, "pause", "-yes", "or $(x)")
	// The bubble's clock does not run out on a slow machine.
	faketime.Test(t, func(t *testing.T) {
		for typed, want := range map[string]string{"list -definition or": "order\n", "pause or": "order\n", "send order or": "", "-db missing.db pause or": ""} {
			if got := do(t, db, "", 0, strings.Split(completeCommand+" "+typed, " ")...); got != want {
				t.Errorf("%q: %q, want %q", typed, got, want)
			}
		}
	})
}
