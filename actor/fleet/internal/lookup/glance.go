package lookup

import (
	"context"

	"github.com/quorate/quorate/internal/inboxrow"
)

// MaxGlance is the most that a glance can take.
const MaxGlance = scanPage

// Glance is Scan over a part of the events, and needs the store's search indexes. Of each definition it takes the first n
// or the latest n that are plain, and as many of the others. It reports whether there may be more.
func (q *Unstarted) Glance(ctx context.Context, n int, latest bool, visit func([]Ref)) (more bool, _ error) {
	for _, index := range []string{plain, inboxrow.SQLAside} {
		err := q.eachDefinition(ctx, index, func(definition string) error {
			refs, last, err := q.page(ctx, index, definition, 0, n, latest)
			visit(refs)
			more = more || last > 0
			return err
		})
		if err != nil {
			return false, err
		}
	}
	return more, nil
}
