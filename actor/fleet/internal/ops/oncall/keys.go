package oncall

import (
	"context"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// Keys returns the keys of a record, by field.
func Keys(ctx context.Context, s *store.Store, id string) (map[string]string, error) {
	return tables.Keys{Store: s}.Of(ctx, id)
}

// ParseKey returns the query for the records with a key that is written as DEFINITION:FIELD=VALUE.
func ParseKey(text string) (q store.ListQuery, isKey bool) {
	name, value, _ := strings.Cut(text, "=")
	at := strings.LastIndex(name, ":")
	if at <= 0 || value == "" {
		return q, false
	}
	return store.ListQuery{DefinitionID: name[:at], Labels: []store.Label{{Name: keys.LabelPrefix + name[at+1:], Value: value}}}, true
}
