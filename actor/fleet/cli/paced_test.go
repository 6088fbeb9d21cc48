//go:build extra

package cli

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
)

// during runs a command at a rate, and calls a function after its first change.
func (s *shop) during(command string, meanwhile func(), want ...string) {
	var running sync.WaitGroup
	running.Go(func() { s.cli(command+" -rate 6/m", want...) })
	time.Sleep(time.Second)
	meanwhile()
	running.Wait()
}

func TestPacedChangeSkipsWhatHasLostItsLabel(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(func(f *fleet.Fleet) {
			fleet.On(fleet.Define[struct{}](f, "account"), fleet.AnyKind, func(_ context.Context, step *fleet.Step[struct{}], _ struct{}) error {
				if step.Kind != "login" {
					step.Label("plan", step.Kind)
				}
				return nil
			})
		})
		send := func(id, kind string) {
			_, err := s.fleet.Send(s.Context(), "account", id, kind, nil).Await(s.Context())
			s.must(err)
		}
		for _, id := range []string{"a", "b", "c"} {
			send(id, "trial")
		}
		time.Sleep(3 * time.Second)
		s.during("terminate -label plan=trial", func() {
			send("b", "paid")
			send("c", "login")
		}, "Skipped, because they need no change or changed meanwhile: 1 execution")
		s.cli("list -status running", `\nb `, `!\nc `)
	})
}

func TestPacedChangeSkipsWhatIsNoLongerQueued(t *testing.T) {
	inShop(t, func(s *shop) {
		s.cli("send account a deposit -yes")
		s.cli("send account b deposit -yes")
		accounts := func(f *fleet.Fleet) {
			fleet.On(fleet.Define[struct{}](f, "account"), "deposit", func(context.Context, *fleet.Step[struct{}], struct{}) error { return nil })
		}
		s.during("cancel -status queued", func() { s.deploy(accounts) }, "Skipped, because they need no change or changed meanwhile: 1 execution")
		s.has(1, store.StatusRunning)
	})
}

func TestPacedMendSkipsWhatHasAnotherError(t *testing.T) {
	inShop(t, func(s *shop) {
		s.down.Store(true)
		s.deploy(func(f *fleet.Fleet) {
			flow.Define(f, "order", func(r *flow.Run, _ struct{}) (string, error) {
				return flow.Do(r, "charge", func(ctx context.Context, key string) (string, error) {
					if _, err := s.charge(ctx, key); err != nil {
						return "", err
					}
					return "", errors.New("the card is stolen")
				}, fleet.WithMaxAttempts(1))
			})
		})
		s.start("order", "acme/", 2)
		s.down.Store(false)
		s.during("mend -contains refused", func() { s.cli("mend acme/0 acme/1") }, "Skipped, because they need no change or changed meanwhile: 1 execution")
	})
}

// What the log shows meanwhile is what stays if the process is killed.
func TestBulkChangeIsRecordedBeforeItEnds(t *testing.T) {
	inShop(t, func(s *shop) {
		s.deploy(s.checkout())
		s.start("order", "gift/", 2)
		s.during("terminate -all", func() { s.cli("audit -execution gift/1", "terminate -all.*unknown outcome: it is under way") })
		s.cli("audit", `terminate -all -rate 6/m +2 changed\n`, "!under way")
	})
}
