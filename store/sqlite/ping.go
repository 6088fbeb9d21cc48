package sqlite

import (
	"context"
	"errors"

	"github.com/quorate/quorate/store/engine"
)

// Ping returns nil if Exec would currently work or, with [WithReadOnly], if Query would. It checks
// that the file has not moved, and reads from it. Unless this engine is already writing, it also
// takes and releases the write lock, subject to ctx and the busy timeout. Ping writes nothing, so
// it does not detect a full disk. It can fail with [engine.ErrUnavailable], [engine.ErrReadOnly] or
// [engine.ErrClosed].
func (e *Engine) Ping(ctx context.Context) error {
	const op = "ping"
	if err := e.usable(op, ctx); err != nil {
		return err
	}
	if err := e.inPlace(); err != nil {
		return failure(op, -1, err)
	}
	if _, err := e.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT 1 FROM sqlite_schema LIMIT 1"}}); err != nil {
		if fail, ok := errors.AsType[*engine.Error](err); ok {
			fail.Op = op
		}
		return err
	}
	if e.opts.readOnly {
		return nil
	}
	select {
	case e.writer.slot <- struct{}{}:
		defer func() { <-e.writer.slot }()
	default:
		return nil
	}
	c, fail := e.takeWriter(ctx, op)
	if fail == nil && c.wal { // or else it would be switched
		fail = e.write(ctx, op, func(*conn) (int, error) { return 0, nil })
	}
	if fail != nil {
		return fail
	}
	return nil
}
