package actor

import (
	"context"

	"github.com/quorate/quorate/store"
)

func (rs *recordSet) list(ctx context.Context, q store.ListQuery) *Future[loadedPage] {
	if err := rs.checkDefinition(); err != nil {
		return Failed[loadedPage](err)
	}
	if q.DefinitionID != "" && q.DefinitionID != rs.definition {
		return Failed[loadedPage](&store.InvalidError{Field: "DefinitionID", Reason: "is not the definition of these records"})
	}
	q.DefinitionID = rs.definition
	return rs.s.listAndLoad(ctx, q)
}
