package plan

import (
	"errors"

	"github.com/quorate/quorate/store/engine"
)

// ConflictAbortsBatch reports whether one commit that loses could take others with it. Alone, or
// as one row among others with nothing beside the state, it harms no other.
func ConflictAbortsBatch(writes []*Write, traits *engine.Traits) bool {
	if traits.Dialect == engine.PostgreSQL {
		return suitsPostgresOptimistic(writes, traits)
	}
	commits, undoable := 0, traits.RowsPerStatement > 1
	for _, w := range writes {
		if w.Kind == KindCommit {
			commits++
			undoable = undoable || w.countSideRows() > 0
		}
	}
	return commits > 1 && undoable
}

// AbortedByConflict reports whether err says that a batch was taken back because not all of its
// commits won. [Build] it again then, apart, unless it was [Plan.Guarded].
func (p *Plan) AbortedByConflict(err error) bool {
	var refused *engine.StatementError
	if engine.OutcomeOf(err) != engine.NotApplied || !errors.As(err, &refused) {
		return false
	}
	if refused.Index < 0 || refused.Index >= len(p.Statements) {
		return false
	}
	if refused.Miscounted {
		return true
	}
	switch p.Statements[refused.Index].Name {
	case "check":
		return true
	case aheadName:
		return p.form == &sqliteOptimistic
	case "create": // The id of the new execution may be taken.
		return p.IsPostgresOptimistic()
	}
	return false
}

// IsConditional reports whether only a commit with statements can undo the plan. No form helps then: the
// batch has to go without that commit.
func (p *Plan) IsConditional() bool { return p.form != &sqliteOptimistic && !p.IsPostgresOptimistic() }
