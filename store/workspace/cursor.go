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

// Cursor returns the log position ([Envelope.Seq]) that [Store.SaveCursor] has stored for the named
// consumer, or 0 if there is none.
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

// SaveCursor records that a consumer has handled the log up to the position seq, an [Envelope.Seq].
// name is your name for the consumer, under which [Store.Cursor] reads the position back. Use
// SaveCursor if the consumer's effects are outside the database. To save a position atomically with
// a transaction's writes, use a [Document] instead. A cursor never moves backwards, so saving a
// lower position has no effect.
//
// SaveCursor takes one request, does not wait for or conflict with transactions, and is safe to
// retry. It can fail with [ErrInvalid], [ErrNested], [ErrUnavailable], [ErrClosed],
// [ErrOutcomeUnknown] or the context's error.
func (s *Store) SaveCursor(ctx context.Context, ref Ref, name string, seq int64) error {
	if err := cmp.Or(ref.check(), checkName("cursor name", name)); err != nil {
		return err
	}
	if seq < 0 {
		return invalid("seq", "is negative")
	}
	return s.write(ctx, "save cursor", ref, engine.Statement{SQL: sqlSaveCursor, Args: args(ref, engine.Text(name), engine.Int(seq))})
}
