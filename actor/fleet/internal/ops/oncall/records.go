package oncall

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// RecordCount is how many typed records a definition has, up to 1,000.
type RecordCount struct {
	DefinitionID string
	store.Count
	ChangedAt time.Time
	Keys      []string // the declared ones, as in "email (unique)"
}

// Records has the definitions with typed records.
type Records []RecordCount

// CountRecords tells those definitions by the status pending, which a record has by default and a fleet never stores.
func CountRecords(ctx context.Context, s *store.Store, all []fleet.Status) (records Records, _ error) {
	var pending, newest, every []store.ListQuery
	for _, status := range all {
		if status.Jobs == nil {
			pending = append(pending, store.ListQuery{DefinitionID: status.DefinitionID, Status: []store.Status{store.StatusPending}, Limit: 1})
		}
	}
	if len(pending) == 0 {
		return nil, nil
	}
	_, found, err := hidden.Of(s).ListAndCount(ctx, store.Linearizable, nil, pending)
	if err != nil {
		return nil, fmt.Errorf("count records: %w", err)
	}
	for i, q := range pending {
		if found[i].N > 0 {
			newest = append(newest, store.ListQuery{DefinitionID: q.DefinitionID, NewestFirst: true, Limit: 1})
			every = append(every, store.ListQuery{DefinitionID: q.DefinitionID, Limit: 1000})
		}
	}
	if len(every) == 0 {
		return nil, nil
	}
	pages, counts, err := hidden.Of(s).ListAndCount(ctx, store.Linearizable, newest, every)
	if err != nil {
		return nil, fmt.Errorf("count records: %w", err)
	}
	declaredKeys, err := keysByDefinition(ctx, s)
	if err != nil {
		return nil, fmt.Errorf("read the declared keys: %w", err)
	}
	for i, q := range every {
		if latest := pages[i].Items; len(latest) > 0 {
			records = append(records, RecordCount{q.DefinitionID, counts[i], latest[0].MovedAt, declaredKeys[q.DefinitionID]})
		}
	}
	return records, nil
}

func keysByDefinition(ctx context.Context, s *store.Store) (map[string][]string, error) {
	declarations, err := keys.Declarations(ctx, s.Engine())
	described := make(map[string][]string)
	for _, d := range declarations {
		text := d.Field.Text()
		if d.IsUnique {
			text += " (unique)"
		}
		described[d.Field.Definition] = append(described[d.Field.Definition], text)
	}
	return described, err
}

// IsAllOf reports whether a definition has only records, and neither workers nor events nor failures.
func (r Records) IsAllOf(s *fleet.Status) bool {
	hasWork := s.Processes+s.Due.N+s.Retrying.N+s.Parked.N+s.Delayed.N+s.Failed.N > 0 || s.Paused
	return !hasWork && slices.ContainsFunc(r, func(c RecordCount) bool { return c.DefinitionID == s.DefinitionID })
}
