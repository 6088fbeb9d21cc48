package workspace

import (
	"cmp"
	"context"
	"fmt"

	"github.com/quorate/quorate/store/engine"
)

const (
	sqlCursor     = `SELECT seq AS seq FROM quorate_ws_cursors WHERE ` + ofWorkspace + ` AND name=?3`
	sqlSaveCursor = `INSERT INTO quorate_ws_cursors(tenant_id,workspace_id,name,seq) SELECT ?1,?2,?5,?4 WHERE NOT ` + isOfErasedLog + keepHigherCursor
	sqlIsErased   = `SELECT 1 AS one WHERE ` + isOfErasedLog

	// A subscriber may still be handling events when they are erased. Its cursor would keep the workspace's name, and
	// make it skip the events of a new log.
	isOfErasedLog = `(EXISTS(SELECT 1` + whileErasing + `) OR ` + erasuresOfWorkspace + `>0` +
		` AND NOT EXISTS(SELECT 1 FROM quorate_ws_workspaces WHERE ` + ofWorkspace + ` AND head_seq>=?4))`

	keepHigherCursor = ` ON CONFLICT(tenant_id,workspace_id,name) DO UPDATE SET seq=excluded.seq WHERE quorate_ws_cursors.seq<excluded.seq`
)

// Cursor returns the log position ([Envelope.Seq]) that [Store.SaveCursor] has stored for the named
// consumer, or 0 if there is none.
func (s *Store) Cursor(ctx context.Context, ref Ref, name string) (int64, error) {
	if err := cmp.Or(ref.checkStored(), checkStoredName("cursor name", name)); err != nil {
		return 0, err
	}
	results, err := s.lookUp(ctx, engine.Statement{SQL: sqlCursor, Args: args(ref, engine.Text(name))})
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
// a transaction's writes, use [Store.Consume] instead. A cursor never moves backwards, so saving a
// lower position has no effect.
//
// SaveCursor takes one request if the cursor moves, does not wait for or conflict with transactions,
// and is safe to retry. It fails with [ErrErased] if the workspace was erased, unless a new log has
// reached seq. It can also fail with [ErrInvalid], [ErrNested], [ErrUnavailable], [ErrClosed],
// [ErrOutcomeUnknown] or the context's error.
func (s *Store) SaveCursor(ctx context.Context, ref Ref, name string, seq int64) error {
	if err := cmp.Or(ref.check(), checkName("cursor name", name), s.Outside(ctx)); err != nil {
		return err
	}
	if seq < 0 {
		return invalid("seq", "is negative")
	}
	if err := s.saveCursor(ctx, ref, name, seq); err != nil {
		return fmt.Errorf("save cursor of workspace %v: %w", ref, err)
	}
	return nil
}

func (s *Store) saveCursor(ctx context.Context, ref Ref, name string, seq int64) error {
	digest := engine.Text(ref.digest())
	results, err := s.write(ctx, ref, engine.Statement{SQL: sqlSaveCursor, Args: args(ref, digest, engine.Int(seq), engine.Text(name))})
	if err != nil || len(results) == 1 && results[0].RowsAffected > 0 {
		return err
	}
	results, err = s.query(ctx, engine.Linearizable, engine.Statement{SQL: sqlIsErased, Args: args(ref, digest, engine.Int(seq))})
	if err != nil {
		return &UnknownError{Ref: ref, Err: err} // an earlier copy of the request may have moved the cursor
	}
	if results[0].Len() > 0 {
		return errErased
	}
	return nil
}
