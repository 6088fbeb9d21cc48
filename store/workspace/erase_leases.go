package workspace

import (
	"context"

	"github.com/quorate/quorate/store/engine"
)

// The name of a lease is a hash, so its row is labelled with the digest of its workspace. No index has the labels.
const (
	sqlLeaseLabels = `SELECT name AS name,released AS label FROM quorate_locks WHERE name>?1 AND name<'ws;' ORDER BY name LIMIT ?2`
	// A row that has given out a fencing token must stay.
	sqlDeleteLease = `DELETE FROM quorate_locks WHERE name=?1 AND released=?2 AND fence=0`
)

// eraseLeases goes through the leases of all workspaces in pages, and removes those of one.
func (s *Store) eraseLeases(ctx context.Context, ref Ref) error {
	if exists, err := s.hasTable(ctx, "quorate_locks"); err != nil || !exists {
		return err
	}
	label := ref.digest()
	for after := "ws:"; ; {
		results, err := s.query(ctx, engine.Linearizable, engine.Statement{SQL: sqlLeaseLabels, Args: []engine.Value{engine.Text(after), engine.Int(erasedRows)}})
		if err != nil {
			return err
		}
		var removals []engine.Statement
		r := rows{res: &results[0]}
		for r.next() {
			after = r.text("name")
			if r.text("label") == label {
				removals = append(removals, engine.Statement{SQL: sqlDeleteLease, Args: texts([]string{after, label})})
			}
		}
		err = r.err
		if err == nil && len(removals) > 0 {
			_, err = s.write(ctx, ref, removals...)
		}
		if err != nil || results[0].Len() < erasedRows {
			return err
		}
	}
}
