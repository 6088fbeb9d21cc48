package coordination

import (
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// RWLockOptions configures an [RWLock]. The fields have the same meaning as in [LockOptions].
type RWLockOptions struct {
	// Lease is how long a lock is held unless it is renewed, and how long a waiting
	// writer that dies keeps new readers out. By default it is 15 s, and is renewed until the lock
	// is released. A lease that you set expires, unless you also set KeepAlive.
	Lease time.Duration
	// RetryInterval is how often a waiting call polls the lock. The default is 100 ms.
	RetryInterval time.Duration
	// KeepAlive renews the lease in the background. It is always on if Lease is 0.
	KeepAlive bool
}

// RWLock is a named lock that can be held by many readers or by one writer. Create it with
// [Provider.RWLock]. A waiting writer blocks new readers, so readers cannot starve it. Writers
// cannot starve anybody either: once a writer has overtaken a waiting call, later writers wait for
// that call. A read lock cannot be upgraded, but [WriteHeld.Downgrade] atomically turns a write lock
// into a read lock.
//
// Like a [Lock], an RWLock is safe for concurrent use, but each value can hold or await only one
// lock at a time.
type RWLock struct {
	p    *Provider
	name string
	opts LockOptions

	seat seat
	seen rwWatch // used only by the call that is acquiring
}

// RWLock returns the named read-write lock, without acquiring it or contacting the database. It can
// fail with [ErrInvalidName] or [ErrInvalid].
func (p *Provider) RWLock(name string, opts RWLockOptions) (*RWLock, error) {
	if err := checkName("read-write lock", name); err != nil {
		return nil, err
	}
	o := LockOptions{Lease: opts.Lease, RetryInterval: opts.RetryInterval, KeepAlive: opts.KeepAlive}
	if err := o.complete("RWLockOptions"); err != nil {
		return nil, err
	}
	return &RWLock{p: p, name: name, opts: o}, nil
}

// Name returns the lock's name.
func (l *RWLock) Name() string { return l.name }

// wake wakes the first waiting writer and the first waiting reader in this process.
func (l *RWLock) wake() {
	l.p.wakeFirst(l.queue(kindWriteLock))
	l.p.wakeFirst(l.queue(kindReadLock))
}

func (l *RWLock) queue(kind string) string { return kind + " " + l.name }

// AcquireRead takes a read lock. It blocks while a writer holds or awaits the lock, until ctx ends.
// It fails like [Lock.Acquire].
func (l *RWLock) AcquireRead(ctx context.Context) (*ReadHeld, error) {
	return l.acquireRead(ctx, untilFree)
}

// TryAcquireRead takes a read lock if no writer holds the lock or waits for it. It
// fails as [Lock.TryAcquire] does.
func (l *RWLock) TryAcquireRead(ctx context.Context) (*ReadHeld, error) {
	return l.acquireRead(ctx, tryOnce)
}

// AcquireWrite takes the write lock. It blocks until the current holders have released the lock or
// ctx ends, and keeps new readers out in the meantime. It fails like [Lock.Acquire], or with
// [ErrUpgrade] if l holds a read lock.
func (l *RWLock) AcquireWrite(ctx context.Context) (*WriteHeld, error) {
	return l.acquireWrite(ctx, untilFree)
}

// TryAcquireWrite takes the write lock if there is no reader or writer, and it is not a waiter's
// turn. A failed attempt does not block new readers. It fails like [Lock.TryAcquire], or with
// [ErrUpgrade] if l holds a read lock.
func (l *RWLock) TryAcquireWrite(ctx context.Context) (*WriteHeld, error) {
	return l.acquireWrite(ctx, tryOnce)
}

func (l *RWLock) acquireRead(ctx context.Context, wait waitMode) (*ReadHeld, error) {
	h := l.newRead(l.p.tokenFor(l.name))
	err := l.acquire(ctx, &h.hold, wait, func(c *contender) ([]engine.Statement, func([]engine.Result) bool) {
		var passesWriters int64
		if c.refusalLeavesRows || c.follows {
			passesWriters = 1
		}
		read := l.p.rwTaking(rwReadSQL, l.name, h.token, h.lease)
		read.Args, read.Returning = append(read.Args, engine.Int(passesWriters)), true
		list := []engine.Statement{read}
		if c.refusalLeavesRows {
			list = append(list, l.p.rwTaking(rwReadNextSQL, l.name, h.token, h.lease))
		}
		return list, func(res []engine.Result) bool {
			if res[0].Len() == 0 {
				return false
			}
			h.generation, _ = res[0].Row(0)[0].Int()
			c.fence = h.generation
			return true
		}
	})
	if err != nil {
		return nil, err
	}
	return h, nil
}

func (l *RWLock) acquireWrite(ctx context.Context, wait waitMode) (*WriteHeld, error) {
	h := &WriteHeld{l: l}
	h.hold = l.newHold(kindWriteLock, newToken())
	h.renewal = func() engine.Statement { return l.p.rwRenew(rwRenewWriteSQL, l.name, h.token, h.lease) }
	h.releaseStatements = func(why releaseReason) []engine.Statement {
		switch why {
		case unused:
			return l.p.rwAbandon(rwUnusedWriteSQL, l.name, h.token, h.lease)
		case lapsed:
			return []engine.Statement{rwStatement(rwLapseWriteSQL, l.name, h.token, l.p.expiryCutoff())}
		}
		return []engine.Statement{rwStatement(rwReleaseWriteSQL, l.name, h.token, l.p.expiryCutoff())}
	}
	h.wasReleased = func(ctx context.Context) (bool, error) {
		rows, err := l.p.readRWRows(ctx, l.name)
		switch {
		case err != nil:
			return false, err
		case rows.released == h.token:
			return true, nil
		case rows.writer == h.token:
			return false, nil
		}
		return false, errOutcomeOverwritten
	}
	err := l.acquire(ctx, &h.hold, wait, func(c *contender) ([]engine.Statement, func([]engine.Result) bool) {
		write := l.p.rwTaking(rwWriteSQL, l.name, h.token, h.lease)
		write.Args = append(write.Args, l.p.now(0))
		write.Returning = true
		list := []engine.Statement{write}
		if c.refusalLeavesRows {
			list = append(list, rwStatement(rwIntentDoneSQL, l.name, h.token), l.p.rwTaking(rwIntentSQL, l.name, h.token, h.lease))
		}
		return list, func(res []engine.Result) bool {
			if res[0].Len() == 0 {
				return false
			}
			row := res[0].Fields(0, 2)
			h.generation, _ = row[0].Int()
			h.poisoned = isOne(row[1])
			return true
		}
	})
	if err != nil {
		return nil, err
	}
	return h, nil
}

func (l *RWLock) newHold(kind, token string) hold {
	return hold{p: l.p, kind: kind, name: l.name, token: token, lease: l.opts.Lease, onEnd: l.wake}
}

func (l *RWLock) newRead(token string) *ReadHeld {
	h := &ReadHeld{hold: l.newHold(kindReadLock, token)}
	h.renewal = func() engine.Statement { return l.p.rwRenew(rwRenewReadSQL, l.name, token, h.lease) }
	h.releaseStatements = func(why releaseReason) []engine.Statement {
		if why != released {
			return l.p.rwAbandon(rwReleaseWriteSQL, l.name, token, h.lease)
		}
		return []engine.Statement{rwStatement(rwReleaseReadSQL, l.name, token, l.p.expiryCutoff(), l.p.now(h.lease))}
	}
	h.wasReleased = func(ctx context.Context) (bool, error) {
		res, err := l.p.reads.do(ctx, "", "", []engine.Statement{rwStatement(rwReaderSQL, l.name, token)})
		switch {
		case err != nil:
			return false, err
		case res[0].Len() == 0:
			return false, errOutcomeOverwritten
		}
		return res[0].Fields(0, 1)[0] == engine.Text(kindGone), nil
	}
	return h
}

// acquire acquires the read or write lock for h. ask returns the statements of one attempt, and a function that reports
// from their results whether the lock was granted.
func (l *RWLock) acquire(ctx context.Context, h *hold, wait waitMode, ask func(*contender) ([]engine.Statement, func([]engine.Result) bool)) error {
	previous, err := l.seat.enter(h.kind)
	if err != nil {
		return h.fail("acquire", err)
	}
	w := &l.seen
	w.stale, w.dead = noRevision, nil
	isReader := h.kind == kindReadLock
	var sent time.Time
	// A refused attempt leaves a row if the contender is a waiting writer, or a reader that a writer has overtaken.
	c := &contender{
		p: l.p, queue: l.queue(h.kind), pause: l.opts.RetryInterval, abandon: func() { h.abandon(unused) },
		skipsQueue: isReader, refusalLeavesRows: !isReader && wait == untilFree,
	}
	c.try = func(ctx context.Context) (bool, error) {
		sent = time.Now()
		first := slices.Concat([]engine.Statement{l.p.rwExpire(l.name, w.stale)}, previous.pendingRelease(), w.reap(l, isReader))
		list, verdict := ask(c)
		res, err := l.p.submit(ctx, h.token, h.order(), append(first, list...))
		if err != nil || !verdict(res[len(first):]) {
			return false, err
		}
		return h.start(sent)
	}
	c.poll = func(ctx context.Context) (bool, error) {
		rows, err := l.p.readRWRows(ctx, l.name)
		if err != nil {
			return false, err
		}
		isWriting, blockers := w.update(rows)
		switch {
		case c.refusalLeavesRows && time.Since(sent) >= h.lease/renewShare: // the contender's row must be renewed
			return true, nil
		case !isReader:
			return !isWriting && !blockers[kindReader], nil
		case !c.refusalLeavesRows && c.isOvertaken(rows.generation):
			c.refusalLeavesRows = true
			return true, nil
		}
		return !isWriting && (c.refusalLeavesRows || !blockers[kindIntent]), nil
	}
	if err := c.contend(ctx, wait); err != nil {
		l.seat.leave(nil)
		l.wake()
		return h.fail("acquire", err)
	}
	l.seat.leave(h)
	if l.opts.KeepAlive {
		l.p.keepAlive(h, sent)
	}
	return nil
}

// RWState is a snapshot of a read-write lock: see [RWLock.State].
type RWState struct {
	// Generation is the fencing token of the latest writer, or 0 if there was none.
	Generation int64
	// Writing reports whether there is a writer.
	Writing bool
	// Readers counts the holders of read locks, and WaitingWriters counts the writers that are
	// waiting.
	Readers, WaitingWriters int
}

// State reads the lock's current state from the database. It returns the zero value for an unused
// name. With [WithoutSharedClock], a dead holder is reported until another process takes over.
// Errors come from the engine.
func (l *RWLock) State(ctx context.Context) (RWState, error) {
	rows, err := l.p.readRWRows(ctx, l.name)
	if err != nil {
		return RWState{}, &Error{"look at read-write lock", l.name, err}
	}
	s := RWState{Generation: rows.generation, Writing: rows.writing}
	for _, h := range rows.holders {
		switch {
		case !h.live:
		case h.kind == kindReader && !rows.writing: // while there is a writer, a reader's row means that it waits
			s.Readers++
		case h.kind == kindIntent:
			s.WaitingWriters++
		}
	}
	return s, nil
}
