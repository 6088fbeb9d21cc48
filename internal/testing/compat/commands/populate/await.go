package main

import (
	"errors"
	"log"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

// A condition is what the program waits for.
type condition func(*fleet.Inspection) bool

func (s shift) await(name string, holds condition) {
	for pause := 5 * time.Millisecond; ; pause = min(2*pause, 200*time.Millisecond) {
		time.Sleep(pause)
		in, err := s.Inspect(s, s.id(name))
		if err == nil && holds(in) {
			return
		}
		if err != nil && !errors.Is(err, store.ErrNotFound) {
			log.Fatalf("waiting for %s: %v", name, err)
		}
	}
}

func has(status store.Status) condition {
	return func(in *fleet.Inspection) bool { return in.Execution != nil && in.Execution.Status == status }
}

// standsAs waits for the state of a run's step.
func standsAs(state string) condition {
	if state == "parked" {
		return has(store.StatusSuspended)
	}
	return func(in *fleet.Inspection) bool {
		return in.Execution != nil && strings.Contains(in.Execution.ActivePath, ";is="+state)
	}
}

func hasEventWith(text string) condition {
	return func(in *fleet.Inspection) bool {
		return slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool { return strings.Contains(e.Error, text) })
	}
}

func isParked(in *fleet.Inspection) bool {
	return slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool { return e.Parked })
}

func isRetrying(in *fleet.Inspection) bool {
	return slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool { return !e.Parked && !e.RetryAt.IsZero() })
}

func hasOnlyTimers(in *fleet.Inspection) bool {
	return !slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool { return e.Name == "" })
}
