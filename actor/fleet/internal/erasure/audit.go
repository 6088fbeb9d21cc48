package erasure

import (
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/ops/auditlog"
	"github.com/quorate/quorate/store/engine"
)

// logged is an entry of the audit log that names executions.
type logged struct {
	index int64
	entry string
}

// readChanges returns the entries that an erasure may have to redact.
func (e *Erasure) readChanges(ctx context.Context) ([]logged, error) {
	sql := fmt.Sprint(`SELECT idx AS idx,entry AS entry FROM trace WHERE execution_id=? AND `, auditlog.SQLRedactable, ` ORDER BY idx DESC LIMIT `, auditlog.MaxChanges)
	rows, err := e.db.Rows(ctx, "on call", sql, engine.Text(auditlog.ID))
	changes := make([]logged, len(rows))
	for i, row := range rows {
		changes[i] = logged{index: row.Int(0), entry: row.Text(1)}
	}
	return changes, err
}

// redactChanges takes the victims out of the audit log. That comes before their removal, after which nothing
// would tell that a descendant was one.
func (s *survey) redactChanges(ctx context.Context) error {
	// Another erasure may have redacted the entry since it was read, and what that took out must not come back.
	const update = `UPDATE trace SET entry=? WHERE execution_id=? AND idx=? AND entry=?`
	for range maxPasses {
		var stmts []engine.Statement
		for _, c := range s.changes {
			if redacted, changed := auditlog.Redact(c.entry, s.covers); changed {
				args := []engine.Value{engine.Text(redacted), engine.Text(auditlog.ID), engine.Int(c.index), engine.Text(c.entry)}
				stmts = append(stmts, engine.Statement{Name: "erase", SQL: update, Args: args})
			}
		}
		if len(stmts) == 0 {
			return nil
		}
		for some := range slices.Chunk(stmts, 100) {
			if _, err := s.db.Exec(ctx, some); err != nil {
				return err
			}
		}
		var err error
		if s.changes, err = s.readChanges(ctx); err != nil {
			return err
		}
	}
	return errArriving
}
