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

// walk yields the items of all pages. If a page cannot be read, the last item has only the error.
func (rs *recordSet) walk(ctx context.Context, q store.ListQuery, yield func(loadedItem) bool) {
	for {
		page, err := rs.list(ctx, q).Await(ctx)
		if err != nil {
			yield(loadedItem{err: err})
			return
		}
		for _, item := range page.items {
			if !yield(item) {
				return
			}
		}
		if page.next == "" {
			return
		}
		q.Cursor = page.next
	}
}
