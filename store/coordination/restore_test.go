package coordination

import (
	"context"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/store/engine"
)

const restoredLease = 30 * time.Second

// exclusives are the things that one process holds at a time. Each take blocks until it has succeeded or ctx has ended.
var exclusives = map[string]struct {
	// replace leaves the row as it would be if, after a restore, a new holder had reached the same version.
	replace string
	take    func(ctx context.Context, f *fixture, p *Provider) error
}{
	"lock": {"UPDATE quorate_locks SET token='new'", func(ctx context.Context, f *fixture, p *Provider) error {
		_, err := f.lockOf(p, "job", LockOptions{Lease: restoredLease}).Acquire(ctx)
		return err
	}},
	"write lock": {"UPDATE quorate_rwlocks SET writer='new'", func(ctx context.Context, f *fixture, p *Provider) error {
		l, err := p.RWLock("doc", RWLockOptions{Lease: restoredLease})
		f.ok(err)
		_, err = l.AcquireWrite(ctx)
		return err
	}},
	"election": {"UPDATE quorate_elections SET holder='new'", func(ctx context.Context, f *fixture, p *Provider) error {
		e := f.election(p, ElectionOptions{Lease: restoredLease})
		if isFirst := p == f.p; isFirst {
			f.stands(e, 0)
			return nil
		}
		return e.Lead(ctx, func(context.Context, Term) error { return nil })
	}},
	"named lease": {"UPDATE quorate_locks SET token='new'", func(ctx context.Context, f *fixture, p *Provider) error {
		for holder := p.tokenFor("job"); ; after(time.Second) {
			if taken, err := p.AcquireLease(ctx, "job", holder, restoredLease); taken || err != nil {
				return err
			}
		}
	}},
}

// beforeWrites calls a function before each write.
type beforeWrites struct {
	engine.Engine
	call func()
}

func (e beforeWrites) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	e.call()
	return e.Engine.Exec(ctx, stmts)
}

func TestNewHolderAtARememberedVersionKeepsItsLease(t *testing.T) {
	for name, kind := range exclusives {
		for _, moment := range []string{"between two reads", "before the takeover arrives"} {
			t.Run(name+"/"+moment, func(t *testing.T) {
				bubble(t, func(f *fixture) {
					ctx, cancel := context.WithTimeout(f.ctx, 4*restoredLease)
					defer cancel()
					f.ok(kind.take(ctx, f, f.p))
					began := time.Now()
					restore := sync.OnceValue(func() time.Time {
						f.foreign(kind.replace)
						return time.Now()
					})
					if moment == "between two reads" {
						time.AfterFunc(restoredLease/2, func() { restore() })
					}
					eng := beforeWrites{f.tap, func() {
						if time.Since(began) >= restoredLease {
							restore()
						}
					}}
					f.ok(kind.take(ctx, f, f.providerOn(eng, WithoutSharedClock())))
					if held := time.Since(restore()); held < restoredLease {
						f.Errorf("the new holder lost a lease of %v after %v", restoredLease, held)
					}
				}, WithoutSharedClock())
			})
		}
	}
}
