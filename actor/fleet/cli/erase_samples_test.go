//go:build extra

package cli

import (
	"strings"
	"testing"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestEraseNamesTheTablesWithSamples(t *testing.T) {
	ctx, db := t.Context(), postgrestest.Schema(t)
	st, err := store.Open(ctx, postgres.Server(db))
	if err != nil {
		t.Fatal(err)
	}
	defer st.Close()
	const insert = `INSERT INTO executions(id,definition_id,version,data) SELECT i,'d',1,'{"id":"'||i||'","definition_id":"d","status":"DONE","version":1}'` +
		` FROM unnest(ARRAY['ann','bob']) i`
	if err := st.Engine().Define(ctx, []string{insert, `ANALYZE executions`}); err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	if code := run(ctx, []string{"erase", "-yes", "ann"}, db, nil, &out, &out); code != 0 || !strings.Contains(out.String(), "run: ANALYZE executions\n") {
		t.Errorf("exit code %d: %s", code, &out)
	}
}
