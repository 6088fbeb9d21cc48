//go:build extra

package control_test

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
)

var (
	must      = harness.Must
	errBroken = fleet.Permanent(errors.New("broken"))
)

type none = struct{}

// notes keeps what handlers have done.
type notes struct {
	mu  sync.Mutex
	all []string
}

func (n *notes) add(s string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.all = append(n.all, s)
}

func (n *notes) want(t *testing.T, want ...string) {
	t.Helper()
	n.mu.Lock()
	defer n.mu.Unlock()
	if !slices.Equal(n.all, want) {
		t.Errorf("got %q, want %q", n.all, want)
	}
}

func send[In, Out any](t *testing.T, f *fleettest.Fleet, m *fleet.Method[In, Out], id string, in In, opts ...fleet.SendOption) {
	t.Helper()
	_, err := m.Send(t.Context(), id, in, opts...).Await(t.Context())
	must(t, err)
	f.Advance(time.Second)
}

func in(d time.Duration) fleet.SendOption { return fleet.At(time.Now().Add(d)) }

func parked(t *testing.T, f *fleettest.Fleet, want int) (seqs []int64) {
	t.Helper()
	all, err := f.Parked(t.Context(), 0, 1000)
	must(t, err)
	for _, e := range all {
		seqs = append(seqs, e.Seq)
	}
	if want >= 0 && len(seqs) != want {
		t.Fatalf("%d events are parked, want %d", len(seqs), want)
	}
	return seqs
}

func replayAll(t *testing.T, f *fleettest.Fleet) {
	t.Helper()
	must(t, f.Replay(t.Context(), parked(t, f, -1)...))
	f.Advance(5 * time.Second)
}

func queued(t *testing.T, f *fleettest.Fleet, definition string) []store.Summary {
	t.Helper()
	found, _, err := f.Find(t.Context(), store.ListQuery{DefinitionID: definition, Status: []store.Status{fleet.StatusQueued}}, 1000)
	must(t, err)
	return found
}

// stop ends what an id does, in one of the ways that an operator has.
type stop func(t *testing.T, f *fleettest.Fleet, definition, id string)

var stops = map[string]stop{
	"cancel": func(t *testing.T, f *fleettest.Fleet, definition, id string) {
		_, err := f.Cancel(t.Context(), definition, id).Await(t.Context())
		must(t, err)
	},
	"terminate": func(t *testing.T, f *fleettest.Fleet, _, id string) { must(t, f.Terminate(t.Context(), id)) },
	"delete": func(t *testing.T, f *fleettest.Fleet, definition, id string) {
		must(t, f.Do(t.Context(), fleet.ActionDelete, store.Summary{ID: id, DefinitionID: definition, Status: fleet.StatusQueued}))
	},
	"erase": func(t *testing.T, f *fleettest.Fleet, _, id string) {
		_, err := f.Erase(t.Context(), id)
		must(t, err)
	},
}

var (
	ends   = []string{"cancel", "terminate"}
	anyWay = []string{"cancel", "terminate", "delete", "erase"}
)

func eachStop(t *testing.T, ways []string, test func(t *testing.T, f *fleettest.Fleet, stop func(definition, id string))) {
	for _, way := range ways {
		t.Run(way, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				test(t, f, func(definition, id string) {
					stops[way](t, f, definition, id)
					f.Advance(5 * time.Second)
				})
			})
		})
	}
}

func within(t *testing.T, d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), d)
	t.Cleanup(cancel)
	return ctx
}
