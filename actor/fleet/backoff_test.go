package fleet_test

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
)

// tries notes when handlers were tried, by a key.
type tries struct {
	mu sync.Mutex
	at map[string][]time.Time
}

func (t *tries) add(key string) (n int) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.at == nil {
		t.at = make(map[string][]time.Time)
	}
	t.at[key] = append(t.at[key], time.Now())
	return len(t.at[key])
}

// paused checks that each key was tried n times, with pauses between.
func (t *tries) paused(test *testing.T, n int, pause time.Duration) {
	test.Helper()
	t.mu.Lock()
	defer t.mu.Unlock()
	for key, at := range t.at {
		ok := len(at) == n
		for i := 1; i < len(at); i++ {
			ok = ok && at[i].Sub(at[i-1]) >= pause
		}
		if !ok {
			test.Errorf("%s was tried at %v", key, at)
		}
	}
	if len(t.at) == 0 {
		test.Error("nothing was tried")
	}
}

// What goes before all others waits for its next attempt like them: a request to cancel, and an
// event that is replayed.
func TestUrgentEventsKeepTheirPauses(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var tried tries
		orders := fleet.Define[order](f.Fleet, "order", fleet.WithRetryPause(time.Minute))
		fleet.OnCancel(orders, func(_ context.Context, s *fleet.Step[order]) error {
			if n := tried.add(s.ID); n < 3 {
				return errors.New("the bank is closed")
			} else if n < 5 {
				return fleet.Again(time.Minute)
			}
			s.Finish("refunded")
			return nil
		})
		fleet.On(orders, "item", add)
		f.Send("order", "a", "item", item{1})
		f.Cancel(t.Context(), "order", "a")
		f.Advance(10 * time.Minute)
		tried.paused(t, 5, 30*time.Second)
	})
}

// Replay lets an event that has failed be tried at once, also a message.
func TestReplayEndsAPause(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var tried tries
		fail := func(what string) error {
			if tried.add(what) == 1 {
				return errors.New("the bank is closed")
			}
			return nil
		}
		handling(func(_ context.Context, s *fleet.Step[order]) error { s.Publish("mail", nil); return fail("a") }, fleet.WithRetryPause(4*time.Minute))(f.Fleet)
		f.Publisher("mail", func(context.Context, []fleet.Message) error { return fail("mail") }, fleet.WithRetryPause(4*time.Minute))
		f.Send("order", "a", "go", nil)
		for _, what := range []string{"order", "publisher:mail", ""} {
			left, err := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
			if what == "" && len(left) == 0 && err == nil {
				break
			}
			if err != nil || len(left) != 1 || left[0].DefinitionID != what {
				t.Fatalf("waiting are %+v, %v, want one of %q", left, err, what)
			}
			must(t, f.Replay(t.Context(), left[0].Seq))
			time.Sleep(time.Second)
		}
	})
}

// Resume lets an event that has failed be tried at once.
func TestResumeEndsAPause(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var tried tries
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			if tried.add("a") == 2 {
				return errors.New("the bank is closed")
			}
			return nil
		}, fleet.WithRetryPause(time.Minute))(f.Fleet)
		f.Send("order", "a", "go", nil)
		f.Send("order", "a", "go", nil)
		if w := f.Waiting("a"); len(w) != 1 {
			t.Fatalf("waiting: %v", w)
		}
		must(t, f.Resume(t.Context(), "a"))
		time.Sleep(time.Second)
		if w := f.Waiting("a"); len(w) != 0 {
			t.Errorf("waiting: %v", w)
		}
	})
}

func TestLongBackoff(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var tried tries
		handling(func(context.Context, *fleet.Step[order]) error {
			if tried.add("a") < 3 {
				return errors.New("not now")
			}
			return nil
		}, fleet.WithRetryPause(time.Hour))(f.Fleet)
		f.Send("order", "a", "go", nil)
		f.Advance(2*time.Hour + time.Minute)
		tried.paused(t, 3, 57*time.Minute)
	})
}
