package nature

import (
	"testing"

	"github.com/quorate/quorate/store/engine"
)

func TestUnknownEnginesMayLoseAndDuplicate(t *testing.T) {
	for _, c := range []struct {
		traits            engine.Traits
		loses, duplicates bool
	}{
		{engine.Traits{Name: "sqlite", RowsPerStatement: 1}, false, false},
		{engine.Traits{Name: "other", RowsPerStatement: 64, Embedded: true}, false, false},
		{engine.Traits{Name: "sqlite", Replicated: true}, true, true},
		{engine.Traits{Name: "rqlite", RowsPerStatement: 1}, true, true},
		{engine.Traits{Name: "postgres", Dialect: engine.PostgreSQL}, true, false},
		{engine.Traits{Name: "other", RowsPerStatement: 1}, true, true},
		{engine.Traits{Name: "other", Dialect: engine.PostgreSQL}, true, true},
	} {
		loses, duplicates := CanLoseResponses(c.traits), MayDuplicateRequests(c.traits)
		if loses != c.loses || duplicates != c.duplicates {
			t.Errorf("%+v: loses responses: %t, duplicates requests: %t", c.traits, loses, duplicates)
		}
	}
}
