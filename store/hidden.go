package store

import (
	"context"

	"github.com/quorate/quorate/internal/cleanup"
	"github.com/quorate/quorate/internal/hidden"
	"github.com/quorate/quorate/internal/plan"
)

// What the fleet reaches through [hidden.Of]. It is no part of the API.
type (
	inside  = hidden.Field[bridge]       // of a Store
	journal = hidden.Field[journalWrite] // of a Commit
)

type bridge struct{ s *Store }

// MaxState returns that limit.
func (b bridge) MaxState() int { return b.s.limits.MaxState }

// Uncreate removes an execution as Delete does, but leaves the events that wait for it, their keys and
// their replies. It reports false if the row has changed or is gone.
func (b bridge) Uncreate(ctx context.Context, x *Execution) (bool, error) {
	return cleanup.Uncreate(ctx, b.s.tables(), victimOf(x))
}

type journalWrite struct {
	rows  []plan.JournalRow
	needs []plan.InboxRow
}

// Set gives a commit its journal rows, and makes it need an event unless that is nil.
func (j *journalWrite) Set(rows []plan.JournalRow, needs *InboxEntry) {
	if j.rows = rows; needs != nil {
		j.needs = []plan.InboxRow{needs.row()}
	}
}
