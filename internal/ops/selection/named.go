package selection

import (
	"cmp"
	"context"
	"errors"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Named is an execution that an operator has named by its id.
type Named struct {
	// Summary has what [fleet.Fleet.Do] needs, and the status if it can be read.
	store.Summary
	// Unreadable is why its JSON cannot be decoded, or nil.
	Unreadable error
}

// ByID finds an execution, also one whose JSON is broken. One whose first event is still waiting is
// queued, also if its id has been used before.
func ByID(ctx context.Context, f *fleet.Fleet, id string) (Named, error) {
	n := Named{Summary: store.Summary{ID: id}}
	x, err := f.Store().Load(ctx, id).Await(ctx)
	if errors.Is(err, store.ErrNotFound) || err == nil && mayBeQueued(x) {
		var in *fleet.Inspection
		if in, err = f.Inspect(ctx, id); err == nil {
			if x = in.Execution; x == nil || IsQueued(in) {
				x = &store.Execution{DefinitionID: in.Definition.DefinitionID, Status: fleet.StatusQueued}
				if in.Execution != nil {
					x.Version = in.Execution.Version
				}
			}
		}
	} else if errors.Is(err, store.ErrInvalidData) {
		n.Unreadable = err
		x, err = loadColumns(ctx, f.Store().Sync(), id)
	}
	if err != nil {
		return n, err
	}
	n.DefinitionID, n.Version, n.Status, n.CreatedAt = x.DefinitionID, x.Version, x.Status, x.CreatedAt
	return n, nil
}

// mayBeQueued reports whether an event in the inbox may be about to begin a run under the id of x.
func mayBeQueued(x *store.Execution) bool {
	phase := record.PhaseOf(x)
	return phase == record.Reusable || phase == record.Queued || record.IsReuseUnknown(x)
}

// Allows reports whether the action applies. An unreadable execution can only be terminated or deleted.
func (n Named) Allows(a fleet.Action) bool {
	if n.Unreadable != nil {
		return a == fleet.ActionTerminate || a == fleet.ActionDelete
	}
	return len(a.Narrow(store.ListQuery{Status: []store.Status{n.Status}}).Status) > 0
}

// loadColumns reads what is stored outside the execution's JSON.
func loadColumns(ctx context.Context, s *store.Store, id string) (*store.Execution, error) {
	row, err := query.First(ctx, s, "unreadable execution", `SELECT definition_id AS definition_id,version AS version FROM executions WHERE id=?`, engine.Text(id))
	if row == nil {
		return nil, cmp.Or[error](err, &store.NotFoundError{ID: id})
	}
	return &store.Execution{ID: id, DefinitionID: row.Text(0), Version: row.Int(1)}, nil
}
