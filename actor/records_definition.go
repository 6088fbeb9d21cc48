package actor

import (
	"fmt"

	"github.com/quorate/quorate/store"
)

// checkDefinition refuses an empty definition, which in a list would select the executions of all definitions.
func (rs *recordSet) checkDefinition() error {
	if rs.definition == "" {
		return &store.InvalidError{Field: "definition", Reason: "is empty"}
	}
	return nil
}

// decode sets value to the data of e, unless e belongs to another definition.
func (rs *recordSet) decode(op string, e *store.Execution, value any) error {
	if e.DefinitionID != rs.definition {
		return fmt.Errorf("%w in the definition %q: the id belongs to %q", &store.NotFoundError{ID: e.ID}, rs.definition, e.DefinitionID)
	}
	return rs.codec.decode(op, e, value)
}
