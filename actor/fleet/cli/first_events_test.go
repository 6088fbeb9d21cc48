package cli

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
)

func TestAStatusSelectsWhatTheFirstEventOfAHandlerDoes(t *testing.T) {
	type deposit struct{ How string }
	inShop(t, func(s *shop) {
		release := make(chan struct{})
		defer close(release)
		s.deploy(func(f *fleet.Fleet) {
			fleet.On(fleet.Define[struct{}](f, "account"), "deposit", func(_ context.Context, _ *fleet.Step[struct{}], in deposit) error {
				switch in.How {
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
		send := func(sent *actor.DoneFuture) {
			_, err := sent.Await(s.Context())
			s.must(err)
		}
		for _, how := range []string{"slow", "bad", "bad", "flaky"} {
			send(s.fleet.Send(s.Context(), "account", "a/"+how, "deposit", deposit{how}))
		}
		send(s.fleet.Send(s.Context(), "unserved", "a/idle", "deposit", deposit{}))
		time.Sleep(3 * time.Second)

		s.cli("list -status queued", `a/idle +unserved +queued`, "!account")
		s.cli("list -status running", `a/slow +account +running`, "!a/bad", "!a/flaky", "!a/idle")
		s.cli("list -status retrying", `a/flaky +account +retrying`, "!a/bad", "!a/slow")
		s.cli("list -status parked -definition account", `a/bad +account +parked`, "!a/slow", "!a/flaky", "!(?s)a/bad.*a/bad")
		s.cli("show a/bad", "a/bad: parked")
		s.browse("?view=executions&status=queued", "a/idle unserved queued", "!a/slow", "!a/bad", "!a/flaky")
		s.browse("?view=executions&status=running", "a/slow account running", "!a/bad")
		s.browse("?view=executions&status=parked", "a/bad account parked", "!a/slow")

		s.cli("delete -status queued", "Deleted: 1 execution")
		s.cli("list", `a/slow +account +running`, `a/bad +account +parked`, `a/flaky +account +retrying`, "!a/idle")
		s.cli("delete -status parked", "Deleted: 1 execution")
		s.cli("list", "a/slow", "!a/bad")
	})
}
