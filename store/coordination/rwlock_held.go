package coordination

import (
	"context"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// ReadHeld is the handle of a read lock. Its methods are safe for concurrent use.
type ReadHeld struct {
	hold
	generation int64
}

// Name returns the lock's name.
func (h *ReadHeld) Name() string { return h.name }

// Generation returns the [WriteHeld.Token] of the last writer that held the lock before this
// reader, or 0 if there was none. It identifies the version of the data that the lock protects.
func (h *ReadHeld) Generation() int64 { return h.generation }

// WriteHeld is the handle of a write lock. Its methods are safe for concurrent use.
type WriteHeld struct {
	hold
	l          *RWLock
	generation int64
	poisoned   bool
}

// Name returns the lock's name.
func (h *WriteHeld) Name() string { return h.name }

// Token returns the fencing token, a number that increases with each writer: see [Held.Token].
// Readers that follow this writer get it from [ReadHeld.Generation].
func (h *WriteHeld) Token() int64 { return h.generation }

// Poisoned reports that the previous writer's lease ended before it released the lock,
// so what the lock protects may be half-written.
func (h *WriteHeld) Poisoned() bool { return h.poisoned }

// Downgrade atomically turns the write lock into a read lock, so that no other writer can get in
// between. The write handle becomes invalid before the request is sent. Downgrade blocks until the
// database responds or ctx ends. If the response is lost, it resends the request for up to the
// provider's time limit.
//
// It fails with [ErrLost] if the write lock had already been lost. After [engine.ErrNotApplied],
// the database still records the write lock, so call Downgrade again or call Release. After
// [engine.ErrOutcomeUnknown], the lock is released in the background.
func (h *WriteHeld) Downgrade(ctx context.Context) (*ReadHeld, error) {
	if err := h.beginRelease(); err != nil {
		return nil, h.fail("downgrade", err)
	}
	if h.isGivenUp.Load() { // its release continues in the background
		return nil, h.fail("downgrade", ErrNotHeld)
	}

	read := h.l.newRead(h.token)
	read.generation = h.generation
	sent, rows, err := h.downgrade(ctx)
	switch {
	case err != nil && engine.OutcomeOf(err) == engine.NotApplied:
		return nil, h.fail("downgrade", err)
	case err != nil:
		read.abandon(unused)
		h.end(ErrNotHeld)
		return nil, h.fail("downgrade", err)
	case rows == 0:
		h.end(ErrLost)
		return nil, h.fail("downgrade", ErrLost)
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.endCause == nil {
		_, err = read.start(sent)
	}
	if h.endCause != nil || err != nil {
		read.abandon(unused)
		h.endLocked(ErrLost)
		return nil, h.fail("downgrade", ErrLost)
	}
	h.l.seat.leave(&read.hold) // the RWLock value now holds the read lock
	h.endLocked(ErrNotHeld)
	if h.l.opts.KeepAlive {
		h.p.keepAlive(&read.hold, sent)
	}
	return read, nil
}

// downgrade sends the request, and resends it if the response is lost. It returns when the last attempt was sent, and
// the number of reader's rows that it wrote, which is 0 if the write lock was lost.
func (h *WriteHeld) downgrade(ctx context.Context) (sent time.Time, rows int64, err error) {
	err = resendUntilDefinite(ctx, h.p.limit, func(ctx context.Context) error {
		sent = time.Now()
		res, err := h.p.submit(ctx, h.token, h.order(), []engine.Statement{
			h.p.rwLock(h.name), // in a resent request, the next statement may find no row to lock
			rwStatement(rwReleaseWriteSQL, h.name, h.token, h.p.expiryCutoff()),
			h.p.rwTaking(rwDowngradedSQL, h.name, h.token, h.lease),
		})
		if err == nil {
			rows = res[2].RowsAffected
		}
		return err
	})
	return sent, rows, err
}
