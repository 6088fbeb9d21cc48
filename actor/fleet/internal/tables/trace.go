package tables

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// AuditLog is the rows of the table trace that hold the operators' changes. Package auditlog says what is in them.
type AuditLog struct{ Store *store.Store }

// EraseAction is what the log calls an erasure.
const EraseAction = "erase"

// Logged is a row of the log.
type Logged struct {
	Index int64
	Entry string
}

func loggedIn(row query.Row) Logged { return Logged{Index: row.Int(0), Entry: row.Text(1)} }

// Latest returns the last rows, the newest first. Unless text is "", they have that as a string of JSON.
func (t AuditLog) Latest(ctx context.Context, text string, limit int) ([]Logged, error) {
	sql, args := `SELECT idx,entry FROM trace WHERE execution_id=?`, []engine.Value{engine.Text(record.SettingsID)}
	if text != "" {
		quoted, _ := json.Marshal(text) // a string always encodes
		sql, args = sql+" AND "+query.Instr(t.Store.Traits().Dialect)+"(entry,?)>0", append(args, engine.Text(string(quoted)))
	}
	rows, err := query.Rows(ctx, t.Store, onCall, sql+` ORDER BY idx DESC LIMIT ?`, append(args, engine.Int(int64(limit)))...)
	return each(rows, loggedIn), err
}

// Replace puts an entry in the place of another, and reports whether that was there.
func (t AuditLog) Replace(ctx context.Context, old, with string) (bool, error) {
	// The second text lets a repetition of the request find the row too.
	update := engine.Statement{Name: "end of change", SQL: `UPDATE trace SET entry=?1 WHERE execution_id=?2 AND entry IN (?1,?3)`,
		Args: []engine.Value{engine.Text(with), engine.Text(record.SettingsID), engine.Text(old)}}
	results, err := t.Store.Engine().Exec(enginectx.ByIndex.Mark(ctx), []engine.Statement{update})
	if err != nil {
		return false, err
	}
	return len(results) == 1 && results[0].RowsAffected > 0, nil
}

// Redactable returns the last rows of the audit log that name executions, without those of erasures.
func (t Erasure) Redactable(ctx context.Context, limit int) ([]Logged, error) {
	const isRedactable = `entry LIKE '%"executions":%' AND entry NOT LIKE '%"action":"` + EraseAction + `"%'`
	sql := fmt.Sprint(`SELECT idx AS idx,entry AS entry FROM trace WHERE execution_id=? AND `, isRedactable, ` ORDER BY idx DESC LIMIT `, limit)
	rows, err := t.DB.Rows(ctx, onCall, sql, engine.Text(record.SettingsID))
	return each(rows, loggedIn), err
}

// Redaction is a row of the audit log as it was read, and its new entry.
type Redaction struct {
	Logged
	Redacted string
}

// Redact changes the rows that are still as they were read. What another erasure has taken out must not come back.
func (t Erasure) Redact(ctx context.Context, redactions []Redaction) error {
	for some := range slices.Chunk(redactions, 100) {
		stmts := make([]engine.Statement, len(some))
		for i, r := range some {
			args := []engine.Value{engine.Text(r.Redacted), engine.Text(record.SettingsID), engine.Int(r.Index), engine.Text(r.Entry)}
			stmts[i] = engine.Statement{Name: "erase", SQL: `UPDATE trace SET entry=? WHERE execution_id=? AND idx=? AND entry=?`, Args: args}
		}
		if _, err := t.DB.Exec(ctx, stmts); err != nil {
			return err
		}
	}
	return nil
}
