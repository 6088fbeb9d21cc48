package coordination

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// LockOptions set up a [Lock]. The zero value means the defaults.
type LockOptions struct {
	// Lease is how long the lock is held unless it is renewed. A holder that dies
	// blocks other hosts for that long; on its own host others notice at once. At
	// least 1 ms. Default 60 s, or 15 s with KeepAlive.
	Lease time.Duration

	// RetryInterval is the pause between two looks of a waiting call. It varies by a
	// tenth at random. At least 1 ms. Default 100 ms.
	RetryInterval time.Duration

	// KeepAlive renews the lease in the background, whenever a third of it has passed,
	// until the lock is released or the provider closed. Errors are survived until the
	// lease ends. All leases of a provider that are due go in one request.
	KeepAlive bool

	// MinHold keeps the lock closed to all until this time has passed since
	// it was acquired, even if it is released before: for a job that must not run
	// twice within a period, however short it is. At most Lease. Default 0.
	MinHold time.Duration

	// Retry is used if RetryInterval is zero.
	//
	// Deprecated: Set RetryInterval.
	Retry time.Duration
}

func (o *LockOptions) complete(kind string) error {
	lease := time.Minute
	if o.KeepAlive {
		lease = 15 * time.Second
	}
	o.Lease = cmp.Or(o.Lease, lease)
	o.RetryInterval = cmp.Or(o.RetryInterval, o.Retry, 100*time.Millisecond)
	switch {
	case o.Lease < time.Millisecond || o.Lease > maxLease:
		return invalid(kind+".Lease", "is not between 1 ms and a year")
	case o.RetryInterval < time.Millisecond || o.RetryInterval > maxLease:
		return invalid(kind+".RetryInterval", "is not between 1 ms and a year")
	case o.MinHold < 0 || o.MinHold > o.Lease:
		return invalid(kind+".MinHold", "is not between 0 and the lease")
	}
	return nil
}

// maxLease bounds leases, so that sums of times stay far from overflow.
const maxLease = 366 * 24 * time.Hour

// Lock is a named lock with at most one holder in the whole database. It is not
// reentrant: an object that holds it, or waits for it, refuses to acquire it again. So
// make one object for each goroutine that contends; they are cheap. It is safe for
// concurrent use. See [Provider.Lock].
type Lock struct {
	transient
	p    *Provider
	name string
	opts LockOptions

	anchor *anchor // under which a slot is taken next; changed only while it is not busy

	mu   sync.Mutex
	busy bool
	seen watched // used only by the call that has set busy
}

// Lock returns a lock. Nothing is sent. The error is [ErrInvalidName] (see
// [NameError]) or [ErrInvalid].
func (p *Provider) Lock(name string, opts LockOptions) (*Lock, error) {
	if err := cmp.Or(checkName("lock", name), opts.complete("LockOptions")); err != nil {
		return nil, err
	}
	return &Lock{p: p, name: name, opts: opts}, nil
}

// Name returns the lock's name.
func (l *Lock) Name() string { return l.name }

// Held is the handle of a lock that was acquired. Its methods are safe for
// concurrent use.
type Held struct {
	hold
	fence int64
}

// Name returns the lock's name.
func (h *Held) Name() string { return h.name }

// Token returns the fencing token: a positive number, greater than the token of every
// earlier holder of this lock for the life of the database. Pass it to what the lock
// protects, and let that refuse a smaller token than it has seen: then even a holder
// that was paused beyond its lease does no harm.
func (h *Held) Token() int64 { return h.fence }

// Acquire takes the lock, waiting until ctx ends. Waiters of one process are served
// first come, first served, and only the first of them asks the database; between
// processes there is no order.
//
// It keeps trying while the database is unavailable. If ctx ends first, the error is
// [ErrTimeout] if another held the lock until a deadline; otherwise it matches the
// context's error and, in an outage, the last failure, such as
// [engine.ErrUnavailable]. If the request under way still gets the lock, it is given
// back in the background. Other errors: [ErrReentrant], [ErrClosed], and those of the
// engine that waiting does not cure.
func (l *Lock) Acquire(ctx context.Context) (*Held, error) { return l.acquire(ctx, true) }

// TryAcquire takes the lock if nobody holds it. It sends one write, and if that is
// refused a read, which finds out whether the holder is dead. A write without an answer
// is sent again for up to the provider's time limit. Errors: [ErrWouldBlock] if another
// holds it, [ErrReentrant], and the engine's. After an error that is
// [engine.ErrOutcomeUnknown] the lock, if taken, is given back in the background.
func (l *Lock) TryAcquire(ctx context.Context) (*Held, error) { return l.acquire(ctx, false) }

func (l *Lock) acquire(ctx context.Context, wait bool) (*Held, error) {
	if !l.enter() {
		return nil, &Error{"acquire lock", l.name, ErrReentrant}
	}
	h, err := l.contend(ctx, wait)
	if err != nil {
		l.leave()
		return nil, &Error{"acquire lock", l.name, err}
	}
	return h, nil
}

func (l *Lock) enter() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	entered := !l.busy
	l.busy = true
	return entered
}

func (l *Lock) leave() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.busy = false
}

func (l *Lock) contend(ctx context.Context, wait bool) (*Held, error) {
	h := &Held{hold: hold{p: l.p, kind: kindLock, name: l.name, token: l.p.tokenFor(l.name), lease: l.opts.Lease}}
	if l.anchor != nil {
		h.token = l.anchor.slotToken()
	}
	var sent time.Time // when the request left that got it
	h.renewal = func() engine.Statement { return l.p.lockRenew(h.name, h.token, h.lease) }
	h.vacating = func(why leaving) []engine.Statement {
		var linger time.Duration
		if why == released && l.opts.MinHold > 0 {
			linger = l.opts.MinHold - time.Since(sent)
		}
		return l.releasing(h.token, linger)
	}
	h.vacated = func(ctx context.Context) (bool, error) { return l.p.lockVacated(ctx, h.name, h.token) }
	h.freed = func() {
		l.leave()
		l.p.wakeFirst(h.order())
	}

	seen := int64(never) // the version at which it may be taken from a dead holder
	c := contender{
		p: l.p, queue: h.order(), pause: l.opts.RetryInterval,
		try: func(ctx context.Context) (bool, error) {
			sent = time.Now()
			res, err := l.p.submit(ctx, h.token, h.order(), []engine.Statement{l.acquiring(h.token, seen)})
			if err != nil || res[0].Len() == 0 {
				return false, err
			}
			h.fence, _ = res[0].Row(0)[0].Int()
			return h.start(sent)
		},
		look: func(ctx context.Context) (bool, error) {
			row, err := l.p.lockRow(ctx, l.name)
			if err != nil {
				return false, err
			}
			seen = never
			if anchor, tied := row.anchor(); tied && isSlot(l.name) {
				return l.p.anchors.reclaimOne(ctx, l.name, anchor)
			}
			if row.live && (l.seen.idle(row.version) >= row.lease || dead(row.token)) {
				seen = row.version
			}
			return !row.live || seen != never, nil
		},
		withdraw: func() { h.abandon(unused) },
	}
	if err := c.contend(ctx, wait); err != nil {
		return nil, err
	}
	if l.opts.KeepAlive {
		l.p.keep(&h.hold, sent)
	}
	return h, nil
}

// LockState is a snapshot of a lock: see [Lock.State].
type LockState struct {
	// Held reports whether the lock is held, or kept closed by MinHold.
	Held bool
	// Token is the fencing token of the latest holder, or 0 if there was none.
	Token int64
}

// State returns a snapshot of the lock, by one linearizable read. Without a shared
// clock a holder that died counts until another takes over. Errors are the engine's.
func (l *Lock) State(ctx context.Context) (LockState, error) {
	row, err := l.p.lockRow(ctx, l.name)
	if err != nil {
		return LockState{}, &Error{"look at lock", l.name, err}
	}
	return LockState{Held: row.live, Token: row.fence}, nil
}

// lockRow is a row of quorate_locks.
type lockRow struct {
	token, released string
	fence, version  int64
	lease           time.Duration
	live            bool
}

// lockRow reads a row; an unknown name's is vacant.
func (p *Provider) lockRow(ctx context.Context, name string) (lockRow, error) {
	res, err := p.reads.do(ctx, "", "", []engine.Statement{p.lockLook(name)})
	if err != nil || res[0].Len() == 0 {
		return lockRow{}, err
	}
	row := res[0].Fields(0, 6)
	var r lockRow
	r.token, _ = row[0].Text()
	r.released, _ = row[1].Text()
	r.fence, _ = row[2].Int()
	r.version, _ = row[3].Int()
	r.lease = microseconds(row[4])
	r.live = isOne(row[5])
	return r, nil
}

// lockVacated finds out what became of a release whose answer was lost, when
// sending it again has found nothing to release.
func (p *Provider) lockVacated(ctx context.Context, name, token string) (bool, error) {
	row, err := p.lockRow(ctx, name)
	switch {
	case err != nil:
		return false, err
	case row.released == token:
		return true, nil
	case row.token == token:
		return false, nil
	}
	return false, errUntold
}
