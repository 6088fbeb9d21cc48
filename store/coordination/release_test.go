package coordination

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// acquirer takes one kind of lock, always through the same value.
type acquirer func(ctx context.Context, how waitMode) (*hold, error)

// acquirers returns a new value for each kind of lock. Only the read locks share their name.
var acquirers = map[string]func(f *fixture, p *Provider) acquirer{
	"lock": func(f *fixture, p *Provider) acquirer {
		l := f.lockOf(p, "doc", LockOptions{})
		return func(ctx context.Context, how waitMode) (*hold, error) {
			h, err := l.acquire(ctx, how)
			if err != nil {
				return nil, err
			}
			return &h.hold, nil
		}
	},
	"write lock": func(f *fixture, p *Provider) acquirer {
		l := f.rwlockOf(p, RWLockOptions{})
		return func(ctx context.Context, how waitMode) (*hold, error) {
			h, err := l.acquireWrite(ctx, how)
			if err != nil {
				return nil, err
			}
			return &h.hold, nil
		}
	},
	"read lock": func(f *fixture, p *Provider) acquirer {
		l := f.rwlockOf(p, RWLockOptions{})
		return func(ctx context.Context, how waitMode) (*hold, error) {
			h, err := l.acquireRead(ctx, how)
			if err != nil {
				return nil, err
			}
			return &h.hold, nil
		}
	},
}

// rivals has the kind of lock that each kind keeps out.
var rivals = map[string]string{"lock": "lock", "write lock": "write lock", "read lock": "write lock"}

func (f *fixture) tries(acquire acquirer) *hold {
	f.Helper()
	h, err := acquire(f.ctx, tryOnce)
	if err != nil {
		f.Fatal(err)
	}
	return h
}

func TestReleaseIsCompletedAfterAnOutage(t *testing.T) {
	for kind, rival := range rivals {
		t.Run(kind, func(t *testing.T) {
			inBubble(t, func(f *fixture) {
				h := f.tries(acquirers[kind](f, f.p))
				f.tap.spoil(down)
				f.is(h.Release(f.ctx), engine.ErrOutcomeUnknown)
				after(8 * time.Second)
				f.tap.spoil(nil)
				after(time.Second)
				f.ok(f.tries(acquirers[rival](f, f.provider())).Release(f.ctx))
			})
		})
	}
}

func TestReleaseIsNotRepeatedBeyondTheLease(t *testing.T) {
	bubble(t, func(f *fixture) {
		h := f.acquire(f.lock("job", LockOptions{}))
		f.tap.spoil(down)
		f.is(h.Release(f.ctx), engine.ErrUnavailable)
		after(16 * time.Second)
		f.tap.spoil(nil)
		after(time.Minute)
		if n := f.tap.writes(); n != 0 {
			f.Errorf("%d requests after the end of the lease", n)
		}
	})
}

func TestValueCanBeUsedAgainWhenReleaseHasReturned(t *testing.T) {
	for kind, rival := range rivals {
		for name, release := range map[string]func(f *fixture, h *hold){
			"outage": func(f *fixture, h *hold) {
				f.tap.spoil(down)
				f.is(h.Release(f.ctx), engine.ErrUnavailable)
				f.tap.spoil(nil)
			},
			"ended context": func(f *fixture, h *hold) { f.is(h.Release(f.ended()), context.Canceled) },
		} {
			t.Run(kind+"/"+name, func(t *testing.T) {
				bubble(t, func(f *fixture) {
					acquire := acquirers[kind](f, f.distantProvider(20*time.Millisecond))
					release(f, f.tries(acquire))
					next := f.tries(acquire)
					after(time.Minute) // the first release must not end the second hold
					_, err := acquire(f.ctx, tryOnce)
					f.is(err, ErrReentrant)
					_, err = acquirers[rival](f, f.p)(f.ctx, tryOnce)
					f.is(err, ErrWouldBlock)
					f.ok(next.Release(f.ctx))
				})
			})
		}
	}
}

func TestWriterThatGivesUpInAnOutageLetsReadersInAfterIt(t *testing.T) {
	bubble(t, func(f *fixture) {
		f.read(f.rwlock(RWLockOptions{}))
		ctx, cancel := context.WithTimeout(f.ctx, time.Second)
		defer cancel()
		time.AfterFunc(time.Second/2, func() { f.tap.spoil(down) })
		_, err := f.rwlock(RWLockOptions{}).AcquireWrite(ctx)
		f.is(err, context.DeadlineExceeded)
		after(time.Second)
		f.tap.spoil(nil)
		after(time.Second)
		f.state(RWState{Readers: 1})
	})
}
