package fleet_test

import (
	"context"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store/sqlite"
)

// A step with something that cannot be sent fails, whatever it sends after that.
func TestWhatCannotBeSentIsNotForgotten(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			if s.ID == "a" {
				s.Send("order", "b", "go", make(chan int))
				s.SetTraceparent("00-1-3-01")
				s.Send("order", "b", "go", nil)
			}
			return nil
		}, fleet.WithMaxAttempts(1))(f.Fleet)
		f.Send("order", "a", "go", nil, fleet.Traceparent("00-1-2-01"))
		if w := f.Waiting("a"); len(w) != 1 || !w[0].Parked {
			t.Errorf("waiting: %v", w)
		}
	})
}

// What cannot be sent says why.
func TestSendOfWhatIsNoObject(t *testing.T) {
	f := open(t, sqlite.File(":memory:"))
	_, err := f.Send(t.Context(), "order", "a", "item", make(chan int)).Await(t.Context())
	if err == nil || !strings.Contains(err.Error(), "chan int") {
		t.Errorf("got %v", err)
	}
}
