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

// leaving is why a lease is given back before it ends.
type releaseReason uint8

const (
	released releaseReason = iota // the holder has finished
	unused                        // no holder ever knew of it
	lapsed                        // the holder had already taken it for lost
)

// hold is what a holder knows about its lease. Once it is over it stays over: a
// lease that ended is never taken back, even if the database would allow it.
type hold struct {
	p     *Provider
	kind  string
	name  string
	token string
	lease time.Duration

	// renewal returns the statement that prolongs the lease. It returns no row if the
	// lease is lost, else the token and how much later than asked for the lease ends.
	renewal func() engine.Statement
	// vacating returns the list that gives the lease back. Its last statement changes a
	// row if the lease was still held.
	releaseStatements func(why releaseReason) []engine.Statement
	// vacated reads whether the lease was released in time.
	wasReleased func(ctx context.Context) (bool, error)
	// freed is called once, when it is over.
	onEnd func()

	ctx    context.Context
	cancel context.CancelCauseFunc

	mu             sync.Mutex
	until          time.Time
	timer          *time.Timer
	endCause       error // why it is over, or nil; set only when ctx has ended and freed was called
	isReleasing    bool  // a release began: it is no longer certain, but not over
	releaseUnknown bool  // a release was sent and not answered

	isGivenUp atomic.Bool // it is over, or Release has returned; its value may acquire again

	due     time.Time   // of the next renewal in the background; guarded by Provider.mu
	failing atomic.Bool // the last renewal failed; after a stall two may overlap

	anchor *anchor             // if it is the lease of one
	tie    atomic.Pointer[tie] // if it is that of a slot under one
}

// start begins a hold whose lease was requested at the moment sent. It returns true,
// or ErrLost if the lease has ended already.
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

// tick ends the hold if its time is up.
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

// endLocked makes it over, unless it is. After that it may be acquired again.
func (h *hold) endLocked(why error) {
	if h.endCause != nil {
		return
	}
	h.timer.Stop()
	if h.p.stopKeepAlive(h) && why == ErrLost {
		h.p.lost.Add(1)
		if !isSlot(h.name) { // those are lost together, and told once
			h.p.log.Warn("coordination: a lease is lost", "kind", h.kind, "name", h.name)
		}
	}
	h.isGivenUp.Store(true)
	h.onEnd()
	h.cancel(why)
	h.endCause = why
}

// extend notes that the lease was renewed by a request made at the moment sent. It
// returns false if the holder had taken it for lost by then.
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

// state returns nil while it is certain that the lease is held.
func (h *hold) state() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	if !time.Now().Before(h.until) {
		h.endLocked(ErrLost) // the timer is about to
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

// order puts all that locks rows of one name side by side.
func (h *hold) order() string {
	if h.kind == kindLock {
		return "lock " + h.name
	}
	return "rwlock " + h.name
}

// renewals returns what renewal statements have returned: by token, how much later
// than asked for the lease ends.
func parseRenewals(res *engine.Result) map[string]int64 {
	m := make(map[string]int64, res.Len())
	for i := range res.Len() {
		row := res.Fields(i, 2)
		token, _ := row[0].Text()
		m[token], _ = row[1].Int()
	}
	return m
}

// renewed takes the answer to a renewal that was sent at the moment sent.
func (h *hold) applyRenewal(sent time.Time, renewed map[string]int64) error {
	beyond, found := renewed[h.token]
	if !found {
		h.mu.Lock()
		if !h.isReleasing { // otherwise the release explains it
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

// prolong takes a successful renewal that was sent at the moment sent.
func (h *hold) prolong(sent time.Time) error {
	if !h.extend(sent) {
		over := h.state()
		if over == ErrLost {
			// The answer came too late. The row must not stay behind without an owner.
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
			_ = h.p.retryDuringOutage(err, h.Until(), func() error { // the caller has been told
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

// beginLeaving ends the hold for its holder, and stops its renewals. If the hold is already over, it returns why.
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

// vacate sends the release, and finds out what became of it.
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
		// An earlier request may have done it, ours or one that a node repeated.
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

// errUntold: too much has happened since to know.
var errOutcomeOverwritten = errors.New("other processes have held the lease since, so its row no longer shows the outcome")

// abandon gives back in the background what is not used. It goes behind the
// request that may still acquire it.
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
