package tables

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Waits are the reports in which workers tell why events wait: see [jobrows.WaitsPrefix].
type Waits struct{ Store *store.Store }

// Note stores a process's reports, which are by definition, for a time.
func (t Waits) Note(ctx context.Context, process string, reports map[string]record.Waits, life time.Duration) error {
	const (
		remove = `DELETE FROM quorate_replies WHERE execution_id=?1 AND call_id=?2`
		insert = `INSERT INTO quorate_replies(execution_id,call_id,expires,data) VALUES(?1,?2,CAST(?3 AS BIGINT)/1000,?4) ON CONFLICT DO NOTHING`
	)
	var stmts []engine.Statement
	for _, definition := range slices.Sorted(maps.Keys(reports)) {
		text, err := json.Marshal(reports[definition])
		if err != nil {
			return err
		}
		id, author := engine.Text(jobrows.WaitsPrefix+definition), engine.Text(process)
		stmts = append(stmts,
			engine.Statement{Name: "report waits", SQL: remove, Args: []engine.Value{id, author}},
			engine.Statement{Name: "report waits", SQL: insert, Args: []engine.Value{id, author, engine.Now(life), engine.Text(string(text))}})
	}
	_, err := write(ctx, t.Store, stmts)
	return err
}

// maxWaitReports is for how many processes of a definition they are read.
const maxWaitReports = 1000

// Of returns the sum of the current reports for each of some definitions. That is empty if one of them cannot be read.
func (t Waits) Of(ctx context.Context, definitions []string) (map[string]record.Waits, error) {
	const sql = `SELECT data AS data FROM quorate_replies WHERE execution_id=?1 AND expires+0>CAST(?2 AS BIGINT)/1000 LIMIT ?3`
	if len(definitions) == 0 {
		return nil, nil
	}
	stmts := make([]engine.Statement, len(definitions))
	for i, definition := range definitions {
		args := []engine.Value{engine.Text(jobrows.WaitsPrefix + definition), engine.Now(0), engine.Int(maxWaitReports + 1)}
		stmts[i] = engine.Statement{Name: "reported waits", SQL: sql, Args: args}
	}
	results, err := query.All(ctx, t.Store, stmts...)
	sums := make(map[string]record.Waits)
	for i, res := range results {
		sums[definitions[i]] = sumOfWaits(query.RowsOf(res))
	}
	return sums, err
}

func sumOfWaits(rows []query.Row) (sum record.Waits) {
	if len(rows) > maxWaitReports {
		return record.Waits{}
	}
	for _, row := range rows {
		var report record.Waits
		if json.Unmarshal([]byte(row.Text(0)), &report) != nil {
			return record.Waits{}
		}
		sum.Add(report)
	}
	return sum
}
