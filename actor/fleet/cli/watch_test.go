//go:build extra

package cli

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// workflow deploys one with the name "order".
func (s *shop) workflow(run func(r *flow.Run) error, opts ...fleet.Option) {
	s.deploy(func(f *fleet.Fleet) {
		flow.Define(f, "order", func(r *flow.Run, _ struct{}) (int, error) { return 0, run(r) }, opts...)
	})
}

func TestAllIsNotWellBesideRunsThatRest(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(s *shop) {
		stop := s.deploy(s.checkout())
		s.start("order", "gift/", 2)
		stop()
		time.Sleep(25 * time.Hour)
		s.cli("status", "Nothing is late or has failed", "Not moved for a day: 2", "!All is well")
		s.browse("?", "Nothing is late or has failed", "Idle for a day: 2", "!All is well")
	})
}

func TestAShortRetentionDoesNotRaiseTheShareOfFailures(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(s *shop) {
		s.workflow(func(r *flow.Run) error {
			if strings.HasSuffix(r.ID(), "7") || s.down.Load() { //quoratevet:ignore stands for a deployment
				return errors.New("card declined")
			}
			return nil
		}, fleet.WithRetention(time.Minute, 720*time.Hour))
		s.start("order", "a", 80)
		time.Sleep(5 * time.Minute)
		s.cli("status", "Nothing is stuck") // only the declined ones are left
		s.start("order", "b", 10)
		s.cli("status", "Nothing is stuck")
		s.down.Store(true)
		s.start("order", "c", 10)
		s.cli("status", "11 of the last 20")
		time.Sleep(3 * time.Minute)
		s.cli("status", "10 of the last 10")
	})
}

func TestAShortRetentionOfFailuresDoesNotHideThem(t *testing.T) {
	inShop(t, func(s *shop) {
		s.workflow(func(r *flow.Run) error {
			if s.down.Load() { //quoratevet:ignore stands for a deployment
				return errors.New("no route")
			}
			return nil
		}, fleet.WithRetention(0, time.Minute))
		s.start("order", "a", 40)
		s.down.Store(true)
		s.start("order", "b", 10)
		time.Sleep(2 * time.Minute)
		s.start("order", "c", 10)
		s.cli("status", "10 of the last 10")
	})
}

func TestFiltersFindLongStepsAndErrors(t *testing.T) {
	testkit.Slow(t)
	const short = "payments: connection refused"
	for step, text := range map[string]string{
		"pay":                        short,
		strings.Repeat("請求", 30):     short,
		strings.Repeat("\u200b", 33): short,
		"charge":                     `Post "https://payments.example.com/` + strings.Repeat("accounts/", 15) + `": dial tcp: connection refused`,
	} {
		inShop(t, func(s *shop) {
			s.workflow(func(r *flow.Run) error {
				_, err := flow.Do(r, step, func(context.Context, string) (int, error) { return 0, errors.New(text) }, fleet.WithRetryPause(time.Hour))
				return err
			})
			s.start("order", "acme/", 2)
			s.browse("?view=executions&step="+url.QueryEscape(step), "acme/1")
			s.cli("retrying -contains refused", "acme/1")
			s.cli("retrying -contains timeout", "!acme/1")
			for command, want := range map[string]string{"retrying": "acme/1", "mend": "retried: 2", "retry-step": "retried: 2", "retry-step -label a=b": "no such"} {
				s.cli(fmt.Sprint(command, " -error ", strings.ReplaceAll(text, " ", "_")), want)
				time.Sleep(2 * time.Second)
			}
		})
	}
}

func TestTheOverviewShowsAFailureThatReadsLikeAHoldUp(t *testing.T) {
	inShop(t, func(s *shop) {
		s.workflow(func(*flow.Run) error { return errors.New("held up in customs") })
		s.start("order", "a", 1)
		s.browse("?", "held up in customs")
	})
}
