package coordination

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// The kinds of holds.
const (
	kindLock      = "lock"
	kindReadLock  = "read lock"
	kindWriteLock = "write lock"
)

// releaseReason says why a lease is released before it expires.
type releaseReason uint8

const (
	released releaseReason = iota // the holder has finished
	unused                        // the lease was never handed to a caller
	lapsed                        // the holder already considered the lease lost
)

// hold is a holder's view of its lease. A hold ends permanently: it is never revived, even if the database would allow
// that.
type hold struct {
	p     *Provider
	kind  string
	name  string
	token string
	lease time.Duration

	// renewal returns the statement that extends the lease. That statement returns no row if the lease is lost.
	// Otherwise it returns the token, and how much later the lease ends than was requested.
	renewal func() engine.Statement
	// releaseStatements returns the statements that release the lease. The last one changes a row if the lease was
	// still held.
	releaseStatements func(why releaseReason) []engine.Statement
	// wasReleased reads whether an earlier request released the lease before it expired.
	wasReleased func(ctx context.Context) (bool, error)
	// onEnd is called once, when the hold ends.
	onEnd func()

	ctx    context.Context
	cancel context.CancelCauseFunc

	mu             sync.Mutex
	until          time.Time
	timer          *time.Timer
	endCause       error // why the hold has ended, or nil; set only after ctx has ended and onEnd was called
	isReleasing    bool  // a release has begun, so the hold is invalid even if it has not ended
	releaseUnknown bool  // a release was sent, and its outcome is unknown

	isGivenUp atomic.Bool // the hold has ended or Release has returned, so its Lock or RWLock may acquire again

	due     time.Time   // when the next background renewal is due; guarded by Provider.mu
	failing atomic.Bool // the last renewal failed; atomic because two renewals may overlap after a stall

	anchor *anchor             // set if this is the lease of an anchor
	tie    atomic.Pointer[tie] // set if this is the lease of a slot under an anchor
}

// start begins a hold whose lease was requested at the time sent. It returns true, or false and ErrLost if the lease
// has already expired.
func (h *hold) start(sent time.Time) (bool, error) {
	until := sent.Add(h.lease)
	left := time.Until(until)
	if left <= 0 {
		return false, ErrLost
	}
	h.ctx, h.cancel = context.WithCancelCause(context.Background())
	h.mu.Lock()
	defer h.mu.Unlock()
	h.until = until
	h.timer = time.AfterFunc(left, h.tick)
	return true, nil
}

// tick is called by the hold's timer. It ends the hold, or resets the timer if the lease has been extended.
func (h *hold) tick() {
	h.mu.Lock()
	defer h.mu.Unlock()
	if left := time.Until(h.until); h.endCause == nil && left > 0 {
		h.timer.Reset(left)
		return
	}
	h.endLocked(ErrLost)
}

func (h *hold) end(why error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.endLocked(why)
}

// endLocked ends the hold, unless it has already ended. Its Lock or RWLock may then acquire again. The caller must hold
// h.mu.
func (h *hold) endLocked(why error) {
	if h.endCause != nil {
		return
	}
	h.timer.Stop()
	if h.p.stopKeepAlive(h) && why == ErrLost {
		h.p.lost.Add(1)
		if !isSlot(h.name) { // slots are lost together, so Slots.logLoss logs them once
			h.p.log.Warn("coordination: a lease is lost", "kind", h.kind, "name", h.name)
		}
	}
	h.isGivenUp.Store(true)
	h.onEnd()
	h.cancel(why)
	h.endCause = why
}

// extend records that a request sent at the time sent has renewed the lease. It returns false if the hold has already
// expired or ended.
func (h *hold) extend(sent time.Time) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !time.Now().Before(h.until) {
		h.endLocked(ErrLost)
	}
	if until := sent.Add(h.lease); h.endCause == nil && until.After(h.until) {
		h.until = until
	}
	return h.endCause == nil
}

// state returns nil while the lease is certainly held, and otherwise ErrLost or ErrNotHeld.
func (h *hold) state() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !time.Now().Before(h.until) {
		h.endLocked(ErrLost) // the timer may not have fired yet
	}
	if h.endCause == nil && h.isReleasing {
		return ErrNotHeld
	}
	return h.endCause
}

func (h *hold) isOver() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.endCause != nil
}

// fail wraps err in an [*Error] for an operation on this hold, replacing any such wrapper that err already has.
func (h *hold) fail(op string, err error) error {
	if e, ok := errors.AsType[*Error](err); ok {
		err = e.Err
	}
	return &Error{op + " " + h.kind, h.name, err}
}

// Context returns a context for the work that needs the lock. It is cancelled when the lock is
// released or lost, or when the lease expires by this process's monotonic clock. The cause is
// [ErrNotHeld] or [ErrLost]. A paused process notices the expiry only shortly after it resumes, so
// use the fencing token where that is too late.
func (h *hold) Context() context.Context { return h.ctx }

// Valid reports whether the lease is certainly held at this moment.
func (h *hold) Valid() bool { return h.state() == nil }

// Until returns when the lease expires, unless it is renewed or released. The lease is measured
// from just before its request was sent. The time has a monotonic reading, so setting the clock
// does not affect it.
func (h *hold) Until() time.Time {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.until
}

// Renew extends the lease to its full duration, measured from now. It blocks until the database
// responds or ctx ends.
//
// It fails with [ErrLost] if the lease has expired or been taken over, and with [ErrNotHeld] if it
// has been released. The lock's context has then ended, and you can acquire the lock again. After
// any other error, rely on the lease only until [Held.Until]. It is safe to retry.
func (h *hold) Renew(ctx context.Context) error {
	if err := h.state(); err != nil {
		return h.fail("renew", err)
	}
	sent := time.Now()
	res, err := h.p.submit(ctx, "", h.order(), []engine.Statement{h.renewal()})
	if err == nil {
		err = h.applyRenewal(sent, parseRenewals(&res[0]))
	}
	if err != nil {
		return h.fail("renew", err)
	}
	return nil
}

// order returns the sort key of the hold's operations. All operations that lock rows of one name have the same key: see
// operation.order.
func (h *hold) order() string {
	if h.kind == kindLock {
		return "lock " + h.name
	}
	return "rwlock " + h.name
}

// parseRenewals decodes the result of a renewal statement. It maps the token of each renewed lease to how many
// microseconds later the lease ends than was requested.
func parseRenewals(res *engine.Result) map[string]int64 {
	m := make(map[string]int64, res.Len())
	for i := range res.Len() {
		row := res.Fields(i, 2)
		token, _ := row[0].Text()
		m[token], _ = row[1].Int()
	}
	return m
}

// applyRenewal extends or ends the hold after a renewal that was sent at the time sent. renewed is the result of
// parseRenewals, and the lease is lost if its token is missing there.
func (h *hold) applyRenewal(sent time.Time, renewed map[string]int64) error {
	beyond, found := renewed[h.token]
	if !found {
		h.mu.Lock()
		if !h.isReleasing { // a release also makes the renewal find no row
			h.endLocked(ErrLost)
		}
		h.mu.Unlock()
		return h.state()
	}
	if !h.p.isProlonged(beyond) {
		return nil
	}
	return h.prolong(sent)
}

// prolong extends the hold after a successful renewal that was sent at the time sent. If the hold has ended in the
// meantime, it returns the cause.
func (h *hold) prolong(sent time.Time) error {
	if !h.extend(sent) {
		over := h.state()
		if over == ErrLost {
			// The response arrived after the hold had expired. Release the renewed lease, which no longer has an owner.
			h.abandon(lapsed)
		}
		return over
	}
	return nil
}

// Release cancels the lock's context, and then releases the lock. It returns nil if the lock was held
// until now, [ErrLost] if the lease had expired, and [ErrNotHeld] if it had already been released.
//
// If ctx ends first, or the database is unavailable, Release returns [engine.ErrOutcomeUnknown].
// The release then continues in the background, until it succeeds, the lease expires or the
// provider is closed. A deferred Release therefore works with a cancelled context, provided that
// the process keeps running or calls [Provider.Close]. If responses were lost and others have held
// the lock since, the outcome remains unknown, but this process no longer holds the lock.
//
// Whatever Release returns, you can acquire the lock again through the same value. It is also safe
// to call Release again.
func (h *hold) Release(ctx context.Context) error {
	if err := h.beginRelease(); err != nil {
		return h.fail("release", err)
	}
	isFirst := !h.isGivenUp.Load()
	defer h.isGivenUp.Store(true)
	answer := make(chan error, 1)
	isOpen := h.p.spawn(func(ctx context.Context) {
		err := h.vacate(ctx)
		if h.isOver() || !isTransient(err) {
			answer <- err
			return
		}
		answer <- asUnknownOutcome(err)
		if isFirst {
			_ = h.p.retryDuringOutage(err, h.Until(), func() error { // the caller already has its error
				if h.isOver() {
					return nil
				}
				return h.vacate(ctx)
			})
		}
	})
	if !isOpen {
		return h.fail("release", unsent(ErrClosed))
	}
	var err error
	select {
	case err = <-answer:
	case <-ctx.Done():
		select {
		case err = <-answer:
		default:
			err = &engine.Error{Op: "exec", Outcome: engine.Unknown, Err: retry.Ended(ctx)}
		}
	}
	if err != nil {
		return h.fail("release", err)
	}
	return nil
}

// beginRelease makes the hold invalid, cancels its context and stops its renewals. If the hold has already ended, it
// returns the cause.
func (h *hold) beginRelease() error {
	h.mu.Lock()
	if h.endCause != nil {
		defer h.mu.Unlock()
		return h.endCause
	}
	h.isReleasing = true
	h.mu.Unlock()
	h.cancel(ErrNotHeld)
	h.p.stopKeepAlive(h)
	return nil
}

// vacate sends the release and determines its outcome. It ends the hold, unless a request fails.
func (h *hold) vacate(ctx context.Context) error {
	done := false
	err := resendUntilDefinite(ctx, h.p.limit, func(ctx context.Context) error {
		res, err := h.p.writes.do(ctx, "", h.order(), h.releaseStatements(released))
		if err == nil {
			done = res[len(res)-1].RowsAffected > 0
		} else if engine.OutcomeOf(err) != engine.NotApplied {
			h.mu.Lock()
			h.releaseUnknown = true
			h.mu.Unlock()
		}
		return err
	})
	if err == nil && !done {
		// An earlier copy of the request may have released the lease. This process or a database node may have resent
		// it.
		done, err = h.wasReleased(ctx)
	}
	switch {
	case err == nil && done:
		h.end(ErrNotHeld)
		return nil
	case err == nil, err == errOutcomeOverwritten && !h.isReleaseUnknown():
		h.end(ErrLost)
		return ErrLost
	case err == errOutcomeOverwritten:
		h.end(ErrNotHeld)
		return &engine.Error{Op: "exec", Outcome: engine.Unknown, Err: err}
	case h.isReleaseUnknown():
		return asUnknownOutcome(err)
	}
	return err
}

func (h *hold) isReleaseUnknown() bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.releaseUnknown
}

// errOutcomeOverwritten means that a later holder has changed the row, which no longer shows whether a release
// succeeded.
var errOutcomeOverwritten = errors.New("other processes have held the lease since, so its row no longer shows the outcome")

// abandon releases, in the background, a lease that no caller is using. The release is queued behind any request with
// the same token, because that request may still acquire the lease.
func (h *hold) abandon(why releaseReason) {
	h.p.spawn(func(ctx context.Context) {
		release := func() error {
			return resendUntilDefinite(ctx, 2*h.p.limit, func(ctx context.Context) error {
				_, err := h.p.writes.do(ctx, h.token, h.order(), h.releaseStatements(why))
				return err
			})
		}
		end := time.Now().Add(h.lease)
		if err := h.p.retryDuringOutage(release(), end, release); err != nil {
			h.p.log.Warn("coordination: failed to release an unused lease; other processes must wait for it to expire", "kind", h.kind, "name", h.name, "error", err)
		}
	})
}
