package standing

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// The note that an attempt runs outlasts the lease of a worker that was killed. Another worker would replace it. If there
// is none, readers have to disregard it.

// Served tells which definitions have a worker. It reads the database only when it is first asked.
type Served struct {
	Store *store.Store

	definitions map[string]bool
	// During a shutdown or a pause, attempts go on under the locks of their executions, which name no definition.
	hasLockedExecutions bool
}

// Has reports whether a process holds a lease under which it may run an attempt of a definition.
func (s *Served) Has(ctx context.Context, definition string) (bool, error) {
	if s.definitions == nil {
		if err := s.read(ctx); err != nil {
			return false, fmt.Errorf("look for workers: %w", err)
		}
	}
	return s.definitions[definition] || s.hasLockedExecutions, nil
}

func (s *Served) read(ctx context.Context) error {
	locks := tables.Locks{Store: s.Store}
	leases, err := locks.LiveLeases(ctx)
	if err != nil {
		return err
	}
	// In this order, an attempt that is handed over meanwhile is not missed.
	if s.hasLockedExecutions, err = locks.HasLockedExecutions(ctx); err != nil {
		return err
	}
	s.definitions = make(map[string]bool)
	for _, l := range leases {
		s.definitions[l.Definition] = true
	}
	return nil
}

// Correct removes the note from an event whose attempt no worker can be running. e may be nil.
func (s *Served) Correct(ctx context.Context, e *store.InboxEntry) error {
	if e == nil || !facts.IsRunning(e.Error, time.Now()) {
		return nil
	}
	isServed, err := s.Has(ctx, e.DefinitionID)
	if err == nil && !isServed {
		e.Error = inboxrow.WithNote(e.Error, "")
	}
	return err
}

// CorrectStep lets a step wait that no worker can be running.
func (s *Served) CorrectStep(ctx context.Context, definition string, p *record.Position) error {
	if p.State != record.StepRunning {
		return nil
	}
	isServed, err := s.Has(ctx, definition)
	if err == nil && !isServed {
		p.State = record.StepWaiting
	}
	return err
}

// StatesAt is [jobrows.StatesAt] without attempts that no worker can be running. For the queued executions of the list,
// it adds [jobrows.FirstEventsAt].
func StatesAt(ctx context.Context, s *store.Store, list []store.Summary) (map[string][]jobrows.State, error) {
	definitions := make(map[string]string)
	for _, it := range list {
		definitions[it.ID] = it.DefinitionID
	}
	states, err := jobrows.StatesAt(ctx, s, slices.Sorted(maps.Keys(definitions)))
	if err != nil {
		return nil, err
	}
	if err := addFirstEvents(ctx, s, list, states); err != nil {
		return nil, err
	}
	served := Served{Store: s}
	for id, own := range states {
		if own[0] != jobrows.Running {
			continue
		}
		isServed, err := served.Has(ctx, definitions[id])
		if err != nil {
			return nil, err
		}
		if !isServed {
			own[0] = jobrows.Queued
		}
	}
	return states, nil
}

// addFirstEvents puts a handler that runs before the states of an id, and its other events behind them.
func addFirstEvents(ctx context.Context, s *store.Store, list []store.Summary, states map[string][]jobrows.State) error {
	queued := make(map[string][]string) // by definition
	for _, it := range list {
		if it.Status == record.StatusQueued {
			queued[it.DefinitionID] = append(queued[it.DefinitionID], it.ID)
		}
	}
	for _, definition := range slices.Sorted(maps.Keys(queued)) {
		found, err := jobrows.FirstEventsAt(ctx, s, definition, queued[definition])
		if err != nil {
			return err
		}
		for id, own := range found {
			if own[0] == jobrows.Running {
				states[id] = append(own, states[id]...)
			} else {
				states[id] = append(states[id], own...)
			}
		}
	}
	return nil
}
