package coordination

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// RWLockOptions configures an [RWLock]. The fields have the same meaning as in [LockOptions].
type RWLockOptions struct {
	// Lease is how long a lock is held unless it is renewed, and how long a waiting
	// writer that dies keeps new readers out. Default 60 s, or 15 s with KeepAlive.
	Lease time.Duration
	// RetryInterval is how often a waiting call polls the lock. The default is 100 ms.
	RetryInterval time.Duration
	// KeepAlive renews the lease in the background.
	KeepAlive bool
}

// RWLock is a named lock that can be held by many readers or by one writer. Create it with
// [Provider.RWLock]. A waiting writer blocks new readers, so readers cannot starve it. There is no
// order among writers. A read lock cannot be upgraded, but [WriteHeld.Downgrade] atomically turns a
// write lock into a read lock.
//
// Like a [Lock], an RWLock is safe for concurrent use, but each value can hold or await only one
// lock at a time.
type RWLock struct {
	p    *Provider
	name string
	opts LockOptions

	mu   sync.Mutex
	mode rwMode
	seen rwWatch // used only by the call that has set mode
}

type rwMode uint8

const (
	rwIdle rwMode = iota
	rwReading
	rwWriting
)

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

// enter notes that the object is in use.
func (l *RWLock) enter(mode rwMode) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	switch {
	case l.mode == rwIdle:
		l.mode = mode
		return nil
	case l.mode == rwReading && mode == rwWriting:
		return ErrUpgrade
	}
	return ErrReentrant
}

func (l *RWLock) leave() { l.become(rwIdle) }

// become sets what the object does now, and wakes those who may get in for it.
func (l *RWLock) become(mode rwMode) {
	l.mu.Lock()
	l.mode = mode
	l.mu.Unlock()
	l.p.wakeFirst(l.queue(rwWriting))
	l.p.wakeFirst(l.queue(rwReading))
}

func (l *RWLock) queue(mode rwMode) string {
	if mode == rwWriting {
		return "write lock " + l.name
	}
	return "read lock " + l.name
}

// AcquireRead takes a read lock. It blocks while a writer holds or awaits the lock, until ctx ends.
// It fails like [Lock.Acquire].
func (l *RWLock) AcquireRead(ctx context.Context) (*ReadHeld, error) { return l.acquireRead(ctx, true) }

// TryAcquireRead takes a read lock if no writer holds the lock or waits for it. It
// fails as [Lock.TryAcquire] does.
func (l *RWLock) TryAcquireRead(ctx context.Context) (*ReadHeld, error) {
	return l.acquireRead(ctx, false)
}

// AcquireWrite takes the write lock. It blocks until the current holders have released the lock or
// ctx ends, and keeps new readers out in the meantime. It fails like [Lock.Acquire], or with
// [ErrUpgrade] if l holds a read lock.
func (l *RWLock) AcquireWrite(ctx context.Context) (*WriteHeld, error) {
	return l.acquireWrite(ctx, true)
}

// TryAcquireWrite takes the write lock if there is no reader or writer. A failed attempt does not
// block new readers. It fails like [Lock.TryAcquire], or with [ErrUpgrade] if l holds a read lock.
func (l *RWLock) TryAcquireWrite(ctx context.Context) (*WriteHeld, error) {
	return l.acquireWrite(ctx, false)
}

func (l *RWLock) acquireRead(ctx context.Context, wait bool) (*ReadHeld, error) {
	h := l.newRead(l.p.tokenFor(l.name))
	err := l.acquire(ctx, rwReading, &h.hold, wait, func(list []engine.Statement) ([]engine.Statement, func([]engine.Result) bool) {
		read := l.p.rwTaking(rwReadSQL, l.name, h.token, h.lease)
		read.Returning = true
		list = append(list, read)
		return list, func(res []engine.Result) bool {
			got := &res[len(list)-1]
			if got.Len() == 0 {
				return false
			}
			h.generation, _ = got.Row(0)[0].Int()
			return true
		}
	})
	if err != nil {
		return nil, err
	}
	return h, nil
}

func (l *RWLock) acquireWrite(ctx context.Context, wait bool) (*WriteHeld, error) {
	h := &WriteHeld{l: l}
	h.hold = l.newHold("write lock", newToken())
	h.renewal = func() engine.Statement { return l.p.rwRenew(rwRenewWriteSQL, l.name, h.token, h.lease) }
	h.vacating = func(why leaving) []engine.Statement {
		switch why {
		case unused:
			return l.p.rwAbandon(rwUnusedWriteSQL, l.name, h.token, h.lease)
		case lapsed:
			return []engine.Statement{rwStatement(rwLapseWriteSQL, l.name, h.token, l.p.judge())}
		}
		return []engine.Statement{rwStatement(rwReleaseWriteSQL, l.name, h.token, l.p.judge())}
	}
	h.vacated = func(ctx context.Context) (bool, error) {
		rows, err := l.p.rwLook(ctx, l.name)
		switch {
		case err != nil:
			return false, err
		case rows.released == h.token:
			return true, nil
		case rows.writer == h.token:
			return false, nil
		}
		return false, errUntold
	}
	err := l.acquire(ctx, rwWriting, &h.hold, wait, func(list []engine.Statement) ([]engine.Statement, func([]engine.Result) bool) {
		write := l.p.rwTaking(rwWriteSQL, l.name, h.token, h.lease)
		write.Returning = true
		list = append(list, write)
		at := len(list) - 1
		if wait {
			list = append(list, rwStatement(rwIntentDoneSQL, l.name, h.token), l.p.rwTaking(rwIntentSQL, l.name, h.token, h.lease))
		}
		return list, func(res []engine.Result) bool {
			if res[at].Len() == 0 {
				return false
			}
			row := res[at].Fields(0, 2)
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
	return hold{p: l.p, kind: kind, name: l.name, token: token, lease: l.opts.Lease, freed: l.leave}
}

func (l *RWLock) newRead(token string) *ReadHeld {
	h := &ReadHeld{hold: l.newHold("read lock", token)}
	h.renewal = func() engine.Statement { return l.p.rwRenew(rwRenewReadSQL, l.name, token, h.lease) }
	h.vacating = func(why leaving) []engine.Statement {
		if why != released {
			return l.p.rwAbandon(rwReleaseWriteSQL, l.name, token, h.lease)
		}
		return []engine.Statement{rwStatement(rwReleaseReadSQL, l.name, token, l.p.judge(), l.p.now(h.lease))}
	}
	h.vacated = func(ctx context.Context) (bool, error) {
		rows, err := l.p.rwLook(ctx, l.name)
		if err != nil {
			return false, err
		}
		for _, r := range rows.holders {
			if r.token == token {
				return r.kind == kindGone, nil
			}
		}
		return false, errUntold
	}
	return h
}

// acquire contends for h. ask returns the list to send, which begins with the one
// given, and what reads its verdict.
func (l *RWLock) acquire(ctx context.Context, mode rwMode, h *hold, wait bool, ask func(list []engine.Statement) ([]engine.Statement, func([]engine.Result) bool)) error {
	if err := l.enter(mode); err != nil {
		return h.fail("acquire", err)
	}
	w := &l.seen
	w.stale, w.dead = never, nil
	var sent time.Time
	c := contender{
		p: l.p, queue: l.queue(mode), pause: l.opts.RetryInterval, withdraw: func() { h.abandon(unused) },
		together: mode == rwReading, leaves: mode == rwWriting && wait,
		try: func(ctx context.Context) (bool, error) {
			sent = time.Now()
			list, verdict := ask(w.expire(l))
			res, err := l.p.submit(ctx, h.token, h.order(), list)
			if err != nil || !verdict(res) {
				return false, err
			}
			return h.start(sent)
		},
		look: func(ctx context.Context) (bool, error) {
			rows, err := l.p.rwLook(ctx, l.name)
			if err != nil {
				return false, err
			}
			// A waiting writer has to renew its intent, too.
			return w.ready(rows, mode) || mode == rwWriting && time.Since(sent) >= h.lease/renewShare, nil
		},
	}
	if err := c.contend(ctx, wait); err != nil {
		l.leave()
		return h.fail("acquire", err)
	}
	if l.opts.KeepAlive {
		l.p.keep(h, sent)
	}
	return nil
}

// rwWatch is what an object has seen of the others: since when each row is as it is,
// and whose holders are dead.
type rwWatch struct {
	writer  watched
	holders map[[2]string]*watched
	stale   revision // that of a dead writer, or never
	dead    []rwHolder
}

// ready reports whether it makes sense to try now.
func (w *rwWatch) ready(rows *rwRows, mode rwMode) bool {
	w.stale, w.dead = never, nil
	if rows.writing && (w.writer.idle(rows.writer, rows.version) >= rows.lease || dead(rows.writer)) {
		w.stale = w.writer.revision
	}
	free := !rows.writing || w.stale != never
	seen := w.holders
	w.holders = make(map[[2]string]*watched, len(rows.holders))
	for _, h := range rows.holders {
		key := [2]string{h.kind, h.token}
		s := seen[key]
		if s == nil {
			s = new(watched)
		}
		w.holders[key] = s
		blocksWriter := h.kind == kindReader && mode == rwWriting
		blocksReader := h.kind == kindIntent && mode == rwReading
		if s.idle(h.token, h.version) >= h.lease || h.kind != kindGone && dead(h.token) {
			w.dead = append(w.dead, h)
		} else if h.live && (blocksWriter || blocksReader) {
			free = false
		}
	}
	return free
}

// expire returns the statements that end what is over, before anything else.
func (w *rwWatch) expire(l *RWLock) []engine.Statement {
	p, name := l.p, engine.Text(l.name)
	list := []engine.Statement{
		p.rwExpire(l.name, w.stale),
		{SQL: rwReapSQL, Args: []engine.Value{name, p.judge(), p.now(0)}},
	}
	for _, h := range w.dead {
		list = append(list, engine.Statement{SQL: rwReapOneSQL, Args: []engine.Value{
			name, engine.Text(h.kind), engine.Text(h.token), engine.Int(h.version),
		}})
	}
	return list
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
	rows, err := l.p.rwLook(ctx, l.name)
	if err != nil {
		return RWState{}, &Error{"look at read-write lock", l.name, err}
	}
	s := RWState{Generation: rows.generation, Writing: rows.writing}
	for _, h := range rows.holders {
		switch {
		case !h.live:
		case h.kind == kindReader:
			s.Readers++
		case h.kind == kindIntent:
			s.WaitingWriters++
		}
	}
	return s, nil
}
