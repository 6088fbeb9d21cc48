package harness

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
)

// ParkedWith fails the test unless the one event of an execution is parked with a text.
func ParkedWith(t *testing.T, f *fleettest.Fleet, id, text string) {
	t.Helper()
	if w := f.Waiting(id); len(w) != 1 || !w[0].Parked || !strings.Contains(w[0].Error, text) {
		t.Errorf("%s has the events %+v, want one that is parked with %q", id, w, text)
	}
}

// TheParked returns the one event of an execution, which must be parked with these words in its error.
func TheParked(t *testing.T, f *fleettest.Fleet, id string, words ...string) store.InboxEntry {
	t.Helper()
	waiting := f.Waiting(id)
	if len(waiting) != 1 || !waiting[0].Parked || slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(waiting[0].Error, w) }) {
		t.Fatalf("%s has %v, want one event parked with %q", id, waiting, words)
	}
	entries, err := f.Store().Sync().Waiting(t.Context(), id)
	Must(t, err)
	return entries[0]
}

// StatusOf returns the status of one definition, which is empty if the fleet has none.
func StatusOf(t *testing.T, f *fleet.Fleet, definition string) *fleet.Status {
	t.Helper()
	found := new(fleet.Status)
	Surely(t, func() error {
		all, err := f.Status(t.Context())
		for _, s := range all {
			if s.DefinitionID == definition {
				found = &s
			}
		}
		return err
	})
	return found
}

func AwaitEmptyInbox(t *testing.T, f *fleet.Fleet) {
	t.Helper()
	Until(t, "the inbox is empty", func() bool { return Count(t, f, "quorate_inbox WHERE parked=0") == 0 })
}

// WantRecord checks the status of a job, which is "" if there is none.
func WantRecord[In, Out any](t *testing.T, m *fleet.Method[In, Out], id string, want store.Status) {
	t.Helper()
	var got store.Status
	if _, x, err := m.Load(t.Context(), id); !errors.Is(err, store.ErrNotFound) {
		Must(t, err)
		got = x.Status
	}
	if got != want {
		t.Errorf("%s is %q, want %q", id, got, want)
	}
}
