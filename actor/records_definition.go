package actor

import (
	"fmt"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/store"
)

// checkDefinition refuses an empty definition, which in a list would select the executions of all definitions.
func (rs *recordSet) checkDefinition() error {
	if rs.definition == "" {
		return &store.InvalidError{Field: "definition", Reason: "is empty"}
	}
	return nil
}

// decode sets value to the data of e, unless e belongs to another definition, or to a job or workflow.
func (rs *recordSet) decode(op string, e *store.Execution, value any) error {
	if err := rs.checkOwn(e); err != nil {
		return err
	}
	return rs.codec.decode(op, e, value)
}

// checkOwn returns [store.ErrNotFound] unless e is one of these records.
func (rs *recordSet) checkOwn(e *store.Execution) error {
	if e.DefinitionID != rs.definition {
		return fmt.Errorf("%w in the definition %q: the id belongs to %q", &store.NotFoundError{ID: e.ID}, rs.definition, e.DefinitionID)
	}
	if isFleetWork(e) {
		return fmt.Errorf("%w among the records of %q: the id belongs to a job or workflow of that name", &store.NotFoundError{ID: e.ID}, rs.definition)
	}
	return nil
}

func isFleetWork(e *store.Execution) bool {
	return facts.IsFleetWork(e.ID, e.DefinitionID, e.CreatedAt, e.Context, e.History)
}
