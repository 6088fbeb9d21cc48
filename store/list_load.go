package store

import (
	"context"

	"github.com/quorate/quorate/store/engine"
)

// A list can select its executions in the same statement, which saves the request that would load them. It leaves to
// such a load every execution that is large, or that would cause an error.

const (
	listAndLoadName = "list and load"
	// byKey ends the name of a statement that also selects a sorted key.
	byKey = " by key"
	// maxLoadedPage keeps the response within the bounds of large.go.
	maxLoadedPage = 1000
)

// mayLoad reports whether the statement may select the executions, which must be as fresh as those of a load.
func (l *listBuilder) mayLoad(level Consistency) bool {
	return level == Linearizable && l.limit <= maxLoadedPage && !l.readsEdits
}

// decodeListed sets the execution of each item, if it can. The items are the first rows of the result.
func (s *Store) decodeListed(ctx context.Context, res *engine.Result, items []listedRow) error {
	cols, err := columns(res, "id", "version", "token", "data", "definition_id", "created", "moved")
	if err != nil {
		return err
	}
	hasExpiry := false
	for i := range items {
		r := Read{id: items[i].ID}
		if s.limits.name("id", r.id) != nil || r.decodeRow(res.Row(i), &cols, 0) != nil {
			continue
		}
		// The cache could not be read before the request, so a later version may be that of a concurrent commit.
		r.knownBefore = s.versions.lookup(r.id)
		if s.checkLoadedVersion(&r, true /* isTentative */) == nil {
			items[i].execution = r.exec
			hasExpiry = hasExpiry || r.foundExpiry()
		}
	}
	if hasExpiry {
		_, err = expiry{s}.Now(ctx) // Its callers can then judge the expiry without waiting.
	}
	return err
}
