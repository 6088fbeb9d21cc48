//go:build extra

package main

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
)

// The test's own binary is the encoder that the example starts.
func TestMain(m *testing.M) {
	if os.Getenv(encoderEnv) != "" {
		main()
	}
	goleak.VerifyTestMain(m)
}

func Example() {
	main()
	// Output:
	// holiday: done
	// mistake: cancelled
	// letter: failed
	// advert: done
}

const encodingTime = time.Minute

// studio is the service in fake time. A file's content names its video.
type studio struct {
	customer

	mu            sync.Mutex
	begun         map[string][]time.Time // by video
	running, most int
}

// direct hands requests to a handler without a network.
type direct struct{ http.Handler }

func (d direct) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	d.ServeHTTP(w, r)
	return w.Result(), nil
}

func newStudio(t *testing.T, f *fleettest.Fleet) *studio {
	s := &studio{customer: customer{&http.Client{Transport: direct{newAPI(f.Fleet, t.TempDir())}}, ""}}
	s.begun = make(map[string][]time.Time)
	define(f.Fleet, s.encode)
	f.Wait()
	return s
}

func (s *studio) encode(ctx context.Context, r Rendition) (string, error) {
	name := string(must(os.ReadFile(r.File)))
	s.mu.Lock()
	s.begun[name] = append(s.begun[name], time.Now())
	s.running++
	s.most = max(s.most, s.running)
	s.mu.Unlock()
	defer func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.running--
	}()

	if name == "broken" && r.Height == 720 {
		return "", fleet.Permanent(errors.New("no video"))
	}
	select {
	case <-time.After(encodingTime):
		return name, nil
	case <-ctx.Done():
		return "", ctx.Err()
	}
}

func (s *studio) seen() (begun map[string][]time.Time, running, most int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.begun), s.running, s.most
}

func TestPayingCustomerGoesFirstAndTwoRunAtOnce(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		s := newStudio(t, f)
		for range 4 {
			s.upload("free", "free")
		}
		f.AdvanceExactly(10 * time.Second)
		paid := s.upload("paid", "paid")

		f.AdvanceExactly(2 * encodingTime)
		if got := s.status(paid).State; got != (Progress{Done: 2, Total: 3}) {
			t.Errorf("the progress is %+v", got)
		}
		f.AdvanceExactly(7 * encodingTime)
		begun, _, most := s.seen()
		if len(begun["free"]) != 12 || len(begun["paid"]) != 3 || most != 2 {
			t.Fatalf("at most %d ran at once, and they began at %v", most, begun)
		}
		// Both workers come free at the same instant, and their goroutines run in any order. So this compares times.
		if nextFree, lastPaid := begun["free"][2], begun["paid"][2]; nextFree.Before(lastPaid) {
			t.Errorf("a free rendition began at %v, and a paid one waited until %v", nextFree, lastPaid)
		}
	})
}

func TestCancelTakesSecondsWhetherAVideoRunsOrWaits(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		s := newStudio(t, f)
		running := s.upload("free", "running")
		f.AdvanceExactly(10 * time.Second)
		waiting := s.upload("free", "waiting")
		f.AdvanceExactly(10 * time.Second)

		for _, id := range []string{waiting, running} {
			s.cancel(id)
			f.AdvanceExactly(5 * time.Second)
			if got := s.status(id).Status; got != store.StatusCancelled {
				t.Errorf("the video is %s", got)
			}
		}
		if begun, running, _ := s.seen(); running > 0 || len(begun["waiting"]) > 0 {
			t.Errorf("%d still run of %v", running, begun)
		}
	})
}

func TestBrokenFileFailsItsVideoAtOnce(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		s := newStudio(t, f)
		id := s.upload("free", "broken")
		f.AdvanceExactly(10 * time.Second)
		if _, running, _ := s.seen(); s.status(id).Status != store.StatusFailed || running > 0 {
			t.Errorf("the video is %s, and %d renditions run", s.status(id).Status, running)
		}
	})
}

func TestImpossibleIDIsTheCustomersMistake(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		w := httptest.NewRecorder()
		define(f.Fleet, encodeInSubprocess)
		newAPI(f.Fleet, t.TempDir()).ServeHTTP(w, httptest.NewRequest("DELETE", "/videos/%00", nil))
		if w.Code != http.StatusBadRequest {
			t.Errorf("the answer is %d: %s", w.Code, w.Body)
		}
	})
}
