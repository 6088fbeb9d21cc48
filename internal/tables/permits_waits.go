package tables

import (
	"context"
	"encoding/json"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// NoteWaits stores a process's reports, which are by definition, for a time.
func (t Permits) NoteWaits(ctx context.Context, process string, reports map[string]record.Waits, life time.Duration) error {
	var stmts []engine.Statement
	for _, definition := range slices.Sorted(maps.Keys(reports)) {
		text, err := json.Marshal(reports[definition])
		if err != nil {
			return err
		}
		key := PermitKey{record.WaitReports, definition, process}
		stmts = append(stmts, engine.Statement{Name: "limit use", SQL: putSQL, Args: key.args(engine.Text(string(text)), engine.Now(life))})
	}
	_, err := write(ctx, t.Store, stmts)
	return err
}

// maxWaitReports is how many rows inUseSQL returns.
const maxWaitReports = 1000

// Waits returns the sum of the current reports for each definition. A definition has none if one of them cannot be read.
func (t Permits) Waits(ctx context.Context) (map[string]record.Waits, error) {
	rows, err := query.Rows(ctx, t.Store, "reached limits", inUseSQL, engine.Text(record.WaitReports), engine.Now(0))
	sums := make(map[string]record.Waits)
	var incomplete []string
	for _, row := range each(rows, nameGroupAndLedger) {
		var report record.Waits
		if json.Unmarshal([]byte(row.Ledger), &report) != nil {
			incomplete = append(incomplete, row.Name)
		}
		sum := sums[row.Name]
		sum.Add(report)
		sums[row.Name] = sum
	}
	if len(rows) == maxWaitReports {
		incomplete = append(incomplete, rows[len(rows)-1].Text(0))
	}
	for _, definition := range incomplete {
		delete(sums, definition)
	}
	return sums, err
}
