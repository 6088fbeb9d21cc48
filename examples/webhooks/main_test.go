//go:build extra

package main

import (
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func Example() {
	main()
	// Output:
	// acme is disabled: the endpoint has answered 410
	// the customer gets ping
	// the customer gets order.created
	// the customer gets order.paid
	// the customer gets order.shipped
	// log: "order.shipped" was answered with 200, last error ""
	// log: "order.paid" was answered with 200, last error ""
	// log: "order.created" was answered with 200, last error "the endpoint has answered 410"
}

// internet has the hosts "dead" and "busy", and any number that take all events.
type internet struct {
	mu       sync.Mutex
	requests map[string][]string // the events, by host
}

func (n *internet) RoundTrip(r *http.Request) (*http.Response, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	event, err := io.ReadAll(r.Body)
	host := r.URL.Host
	n.requests[host] = append(n.requests[host], string(event))
	w := httptest.NewRecorder()
	switch {
	case host == "dead":
		w.WriteHeader(http.StatusBadGateway)
	case host == "busy" && len(n.requests[host]) == 1:
		w.Header().Set("Retry-After", "1800")
		w.WriteHeader(http.StatusTooManyRequests)
	}
	return w.Result(), err
}

func (n *internet) got(host string) []string {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Clone(n.requests[host])
}

func withService(t *testing.T, test func(t *testing.T, f *fleettest.Fleet, s *Service, n *internet)) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		n := &internet{requests: make(map[string][]string)}
		s := NewService(f.Fleet, &http.Client{Transport: n})
		f.Wait()
		test(t, f, s, n)
	}, fleet.WithLogger(slog.New(slog.DiscardHandler)))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestADeadEndpointIsDisabledAfterThreeDaysAndMissesNothing(t *testing.T) {
	withService(t, func(t *testing.T, f *fleettest.Fleet, s *Service, n *internet) {
		ctx := t.Context()
		wantState := func(want fleet.JobState) {
			t.Helper()
			info, err := s.Status(ctx, "acme")
			must(t, err)
			if info.State != want {
				t.Fatalf("the delivery is %+v, want it %s", info, want)
			}
		}
		must(t, s.SetURL(ctx, "acme", "http://dead"))
		must(t, s.Send(ctx, "acme", "1"))
		must(t, s.Send(ctx, "acme", "2"))
		f.Advance(72 * time.Hour)
		wantState(fleet.JobRetrying)
		f.Advance(12 * time.Hour)
		wantState(fleet.JobParked)
		must(t, s.Send(ctx, "acme", "3"))
		f.Advance(time.Minute)
		if got := n.got("dead"); len(got) != 25 || slices.Contains(got, "2") {
			t.Errorf("the dead endpoint has got %v", got)
		}

		must(t, s.SetURL(ctx, "acme", "http://new"))
		f.Advance(time.Minute)
		wantState(fleet.JobDone)
		if got := n.got("new"); !slices.Equal(got, []string{"1", "2", "3"}) {
			t.Errorf("the new endpoint has got %v", got)
		}
	})
}

func TestACorrectedURLEndsTheBackoff(t *testing.T) {
	withService(t, func(t *testing.T, f *fleettest.Fleet, s *Service, n *internet) {
		must(t, s.SetURL(t.Context(), "acme", "http://dead"))
		must(t, s.Send(t.Context(), "acme", "1"))
		f.Advance(time.Hour)
		must(t, s.SetURL(t.Context(), "acme", "http://new"))
		f.Advance(5 * time.Second)
		if got := n.got("new"); len(got) != 1 {
			t.Errorf("the new endpoint has got %v", got)
		}
	})
}

func TestAPingFailsAtOnce(t *testing.T) {
	withService(t, func(t *testing.T, f *fleettest.Fleet, s *Service, n *internet) {
		id, err := s.Ping(t.Context(), "http://dead")
		must(t, err)
		f.Wait()
		info, err := s.PingStatus(t.Context(), id)
		if info.State != fleet.JobFailed || info.Error != "the endpoint has answered 502" || len(n.got("dead")) != 1 {
			t.Errorf("the ping is %+v: %v", info, err)
		}
	})
}

func TestRetryAfterIsFollowed(t *testing.T) {
	withService(t, func(t *testing.T, f *fleettest.Fleet, s *Service, n *internet) {
		must(t, s.SetURL(t.Context(), "acme", "http://busy"))
		must(t, s.Send(t.Context(), "acme", "1"))
		f.Advance(29 * time.Minute)
		before := len(n.got("busy"))
		f.Advance(2 * time.Minute)
		if after := len(n.got("busy")); before != 1 || after != 2 {
			t.Errorf("%d requests before the half hour, and %d after it", before, after)
		}
	})
}

func TestEachCustomerGetsTheRateOfItsPlan(t *testing.T) {
	withService(t, func(t *testing.T, f *fleettest.Fleet, s *Service, n *internet) {
		ctx := t.Context()
		for _, plan := range []string{"free", "team"} {
			must(t, s.SetURL(ctx, plan, "http://"+plan))
			must(t, s.SetPlan(ctx, plan, plan))
			for i := range 130 {
				must(t, s.Send(ctx, plan, fmt.Sprint(i)))
			}
		}
		time.Sleep(10 * time.Second)
		free, team := len(n.got("free")), len(n.got("team"))
		if free < 9 || free > 13 || team < 90 || team > 115 {
			t.Errorf("in ten seconds the free plan has got %d events, and the team's %d", free, team)
		}
	})
}
