package store

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/plan"
)

// A conflict tells the caller of a creation that the record exists, and so that the request was a repeat. That error
// must not stand for an id that something else has taken.

// conflictError returns the error of the commit w, which has lost.
func (w *Write) conflictError(conflict *ConflictError) error {
	var owner string
	switch {
	case w.encoded.Base > 0 || w.reloadsAfterConflict:
		return conflict
	case conflict.isFleetWork:
		owner = fmt.Sprintf("a job or workflow named %q", conflict.definition)
	case conflict.definition != "" && conflict.definition != w.encoded.Definition:
		owner = fmt.Sprintf("the definition %q", conflict.definition)
	default:
		return conflict
	}
	const format = "%q is in use by %s, so %q cannot have it; ids must be unique across definitions"
	return &InvalidError{Field: "Execution.ID", Reason: fmt.Sprintf(format, w.encoded.ID, owner, w.encoded.Definition)}
}

// markFleetWork marks the rows of jobs and workflows that have the id and the name of a new typed record. A row with a
// random version is a record, so an ordinary repeat takes no further request.
func (s *Store) markFleetWork(ctx context.Context, writes []*Write, rows versionRows) error {
	var ids []string
	for _, w := range writes {
		row := rows.get(w.encoded.ID)
		if w.createsTypedRecord() && !w.reloadsAfterConflict && row.definition == w.encoded.Definition && plan.CountsChanges(row.version) {
			ids = append(ids, w.encoded.ID)
		}
	}
	if len(ids) == 0 {
		return nil
	}
	executions, err := s.LoadMany(ctx, ids...)
	if err != nil && !errors.Is(err, ErrInvalidData) {
		return err
	}
	for _, e := range executions {
		if e != nil {
			row := rows[e.ID]
			row.isFleetWork = facts.IsFleetWork(e.ID, e.DefinitionID, e.CreatedAt, e.Context, e.History)
			rows[e.ID] = row
		}
	}
	return nil
}

func (w *Write) createsTypedRecord() bool {
	return w.IsCommit() && w.encoded.Base == 0 && !plan.CountsChanges(w.encoded.Version)
}
