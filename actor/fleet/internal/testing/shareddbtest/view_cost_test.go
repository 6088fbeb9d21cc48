//go:build extra

package shareddbtest

import (
	"encoding/json"
	"testing"

	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// By default PostgreSQL compiles a query that it expects to cost more than 100,000.
func TestAQueryOverSomeThousandJobsIsNotCompiled(t *testing.T) {
	s := openService(t, postgrestest.Schema(t))
	s.exec(`INSERT INTO quorate_inbox(definition_id,execution_id,slot,event) SELECT 'mail','queued/'||i,0,'{"kind":"start","data":{}}' FROM generate_series(1,2000) i;
		INSERT INTO executions(id,definition_id,version,quorate_listed,commit_token,quorate_list,data)
		SELECT list||i,'mail',1,1,'0',list,'{"history":{"quorate_reusable":true}}' FROM generate_series(1,2000) i,unnest('{DONE,RUNNING}'::text[]) list;
		ANALYZE executions,quorate_inbox`)
	for _, query := range []string{"SELECT * FROM quorate_jobs", "SELECT state,count(*) FROM quorate_jobs GROUP BY state"} {
		var text []byte
		must(t, s.pool.QueryRow(s.ctx, "EXPLAIN (FORMAT JSON) "+query).Scan(&text))
		var explained [1]struct {
			Plan struct {
				Cost float64 `json:"Total Cost"`
			}
		}
		must(t, json.Unmarshal(text, &explained))
		if cost := explained[0].Plan.Cost; cost == 0 || cost > 100_000 {
			t.Errorf("%s is expected to cost %.0f", query, cost)
		}
	}
}
