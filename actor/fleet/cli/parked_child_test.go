//go:build extra

package cli

import (
	"context"
	"errors"
	"html"
	"regexp"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// withParkedChild runs a test for each sort of child that the run order/0 may wait for.
func withParkedChild(t *testing.T, test func(s *shop)) {
	refuse := func(context.Context, string) (string, error) { return "", errors.New("no route") }
	for _, sort := range []string{"job", "job at a chosen id", "run"} {
		t.Run(sort, func(t *testing.T) {
			inShop(t, func(s *shop) {
				s.deploy(func(f *fleet.Fleet) {
					job := fleet.Job(f, "ship", refuse, fleet.WithMaxAttempts(1))
					run := flow.Define(f, "freight", func(r *flow.Run, _ string) (string, error) {
						return flow.Do(r, "load", refuse, fleet.WithMaxAttempts(1), fleet.WithHalt())
					})
					flow.Define(f, "order", func(r *flow.Run, _ struct{}) (string, error) {
						switch sort {
						case "job":
							return flow.Spawn(r, "deliver", job, "books").Await()
						case "run":
							return flow.Spawn(r, "deliver", run, "books").Await()
						}
						return flow.SpawnAs(r, "deliver", job, "parcel", "books").Await()
					})
				})
				s.start("order", "order/", 1)
				test(s)
			})
		})
	}
}

func TestParentCallsItsParkedChildParked(t *testing.T) {
	withParkedChild(t, func(s *shop) {
		s.cli("show order/0", "Children: 1 parked", "deliver +child +parked", "!queued")
		page := s.browse("?id=order/0", "Children 1 parked", "child parked", "!queued")
		link := regexp.MustCompile(`href="([^"]*)">1 parked`).FindStringSubmatch(page)
		if link == nil {
			s.Fatal("the count is no link")
		}
		s.browse(html.UnescapeString(link[1]), "no route")
	})
}

func TestCancelledParentLeavesNoParkedChild(t *testing.T) {
	withParkedChild(t, func(s *shop) {
		s.cli("status", `1 \w+ parked`)
		s.cli("jobs -id order/0 -cancel", "Cancelled: 1 job")
		time.Sleep(5 * time.Second)
		s.cli("status", "All is well")
		s.cli("jobs -parent order/0", `cancelled .*"books"`)
		s.cli("show order/0", "order/0: cancelled")
	})
}
