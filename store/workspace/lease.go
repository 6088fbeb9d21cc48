package workspace

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

// AcquireLease tries to take a lease, a lock that expires after ttl, and reports whether it
// succeeded. key names the lease, and holder is an id that you choose for its owner, such as a
// worker's name. AcquireLease succeeds if the lease is free or has expired. If holder already has
// it, the lease is reset to ttl, which may shorten it. Keys are scoped to the workspace.
//
// Leases do not wait for or conflict with the workspace's transactions, although SQLite still has
// only one writer at a time. A holder can be paused beyond the end of its lease, so validate its
// work in a transaction.
//
// The method calls [coordination.Provider.AcquireLease] with [LeaseName], using the clock from
// [WithClock] if one is set. The first call creates the coordination tables if necessary. It can
// fail with [ErrInvalid], [ErrNested], [ErrUnavailable], [ErrClosed], the context's error, or
// [ErrOutcomeUnknown], after which it is safe to retry.
func (s *Store) AcquireLease(ctx context.Context, ref Ref, key, holder string, ttl time.Duration) (acquired bool, err error) {
	err = s.onLease(ctx, ref, key, func(p *coordination.Provider, name string) (err error) {
		acquired, err = p.AcquireLease(lease.WithLabel(ctx, ref.digest()), name, holder, ttl)
		return err
	})
	return acquired, err
}

// ReleaseLease frees the lease named key that holder took with [Store.AcquireLease]. It does
// nothing if holder does not have the lease. Errors are as for [Store.AcquireLease].
func (s *Store) ReleaseLease(ctx context.Context, ref Ref, key, holder string) error {
	return s.onLease(ctx, ref, key, func(p *coordination.Provider, name string) error {
		return p.ReleaseLease(ctx, name, holder)
	})
}

// LeaseName returns the name of the lock in package coordination that [Store.AcquireLease] takes
// for ref and key. Pass it to [coordination.Provider.Lock] to wait for the lease, renew it in the
// background, or get a fencing token.
func LeaseName(ref Ref, key string) string { return lease.Name(ref.Tenant, ref.Workspace, key) }

func (s *Store) onLease(ctx context.Context, ref Ref, key string, f func(p *coordination.Provider, name string) error) error {
	if err := cmp.Or(ref.check(), checkName("lease key", key), s.Outside(ctx)); err != nil {
		return err
	}
	p, err := s.leases.get(ctx, s.openProvider)
	if err == nil {
		err = f(p, LeaseName(ref, key))
	}
	if e, ok := errors.AsType[*coordination.Error](err); ok {
		err = e.Err // the hashed name would tell the caller nothing
	}
	switch {
	case err == nil:
		return nil
	case errors.Is(err, ErrOutcomeUnknown), errors.Is(err, engine.ErrApplied):
		return &UnknownError{Ref: ref, Err: err}
	}
	return fmt.Errorf("lease %q of workspace %v: %w", key, ref, err)
}

func (s *Store) openProvider(ctx context.Context) (*coordination.Provider, error) {
	eng := s.eng
	if s.clock != nil {
		eng = clock.Shared{Engine: clock.Engine{Engine: eng, Own: clockFunc(s.clock)}}
	}
	return coordination.New(ctx, eng, coordination.WithLogger(s.log), coordination.WithTimeLimit(s.timeout))
}

type clockFunc func() time.Time

func (now clockFunc) TimeOfDay() time.Time { return now() }

// lazyProvider is opened on first use, so that a store without leases needs no further tables.
type lazyProvider struct {
	mu     sync.Mutex
	p      *coordination.Provider
	closed bool
}

func (l *lazyProvider) get(ctx context.Context, open func(context.Context) (*coordination.Provider, error)) (*coordination.Provider, error) {
	if p, err := l.offer(nil); p != nil || err != nil {
		return p, err
	}
	// Without the mutex, so that each caller waits no longer than its own context allows.
	opened, err := open(ctx)
	if err != nil {
		return nil, err
	}
	p, err := l.offer(opened)
	if p != opened {
		_ = opened.Close(ctx) // it was never used
	}
	return p, err
}

// offer keeps p unless there is a provider already, and returns the one that is kept.
func (l *lazyProvider) offer(p *coordination.Provider) (*coordination.Provider, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.closed {
		return nil, &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: ErrClosed}
	}
	l.p = cmp.Or(l.p, p)
	return l.p, nil
}

// close waits for the requests under way, which the time limit bounds.
func (l *lazyProvider) close() {
	l.mu.Lock()
	p := l.p
	l.closed = true
	l.mu.Unlock()
	if p != nil {
		_ = p.Close(context.Background()) // it fails only when its context ends
	}
}
