//go:build extra

package tables_test

import (
	"slices"
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestSamplesOfEarlierJobsAreReported(t *testing.T) {
	ctx := t.Context()
	s, err := store.Open(ctx, postgres.Server(postgrestest.Schema(t)))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	const fill = `INSERT INTO quorate_history(execution_id,ending,place,definition_id,finished,data) SELECT 'ann','done',i,'mail',i,'{}' FROM generate_series(1,5) i`
	if err := s.Engine().Define(ctx, []string{fill, `ANALYZE quorate_history`}); err != nil {
		t.Fatal(err)
	}
	if sampled, err := tables.Sampled(ctx, s); !slices.Contains(sampled, "quorate_history") {
		t.Errorf("got %q and %v", sampled, err)
	}
}
