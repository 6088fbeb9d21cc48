package workspace

import (
	"cmp"
	"context"
	"fmt"

	"github.com/quorate/quorate/store/engine"
)

const (
	sqlCursor     = `SELECT seq AS seq FROM quorate_ws_cursors WHERE ` + ofWorkspace + ` AND name=?3`
	sqlSaveCursor = `INSERT INTO quorate_ws_cursors(tenant_id,workspace_id,name,seq) VALUES(?1,?2,?3,?4)` +
		` ON CONFLICT(tenant_id,workspace_id,name) DO UPDATE SET seq=excluded.seq WHERE quorate_ws_cursors.seq<excluded.seq`
)

// Cursor returns the position up to which a consumer has handled the log, or 0. It blocks
// for one linearizable read.
func (s *Store) Cursor(ctx context.Context, ref Ref, name string) (int64, error) {
	if err := cmp.Or(ref.checkStored(), checkStoredName("cursor name", name)); err != nil {
		return 0, err
	}
	results, err := s.query(ctx, engine.Linearizable, engine.Statement{SQL: sqlCursor, Args: args(ref, engine.Text(name))})
	if err != nil {
		return 0, fmt.Errorf("read cursor of workspace %v: %w", ref, err)
	}
	r := rows{res: &results[0]}
	if !r.next() {
		return 0, r.err
	}
	return r.int("seq"), r.err
}

// SaveCursor stores the position up to which a consumer has handled the log, for consumers
// whose work is not in the database. A cursor never moves back: of several saves, in any
// order, the furthest counts. It neither waits for transactions nor disturbs them. A position
// that must move together with a transaction's writes is a [Document].
//
// It blocks for one request. Errors: [ErrInvalid], [ErrNested], [ErrUnavailable],
// [ErrClosed], the context's, [ErrOutcomeUnknown]; saving again is safe.
func (s *Store) SaveCursor(ctx context.Context, ref Ref, name string, seq int64) error {
	if err := cmp.Or(ref.check(), checkName("cursor name", name)); err != nil {
		return err
	}
	if seq < 0 {
		return invalid("seq", "is negative")
	}
	return s.write(ctx, "save cursor", ref, engine.Statement{SQL: sqlSaveCursor, Args: args(ref, engine.Text(name), engine.Int(seq))})
}
