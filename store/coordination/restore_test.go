package coordination

import (
	"context"
	"strings"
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

func TestTokensKeepGrowingAfterARestore(t *testing.T) {
	takes := map[string]func(f *fixture) (token int64){
		"quorate_locks": func(f *fixture) int64 {
			held := f.acquire(f.lock("job", LockOptions{}))
			f.ok(held.Release(f.ctx))
			return held.Token()
		},
		"quorate_rwlocks": func(f *fixture) int64 {
			held := f.write(f.rwlock(RWLockOptions{}))
			f.ok(held.Release(f.ctx))
			return held.Token()
		},
		"quorate_elections": func(f *fixture) (token int64) {
			f.ok(f.election(f.p, ElectionOptions{}).Lead(f.ctx, func(_ context.Context, t Term) error { token = t.Number; return nil }))
			return token
		},
		"quorate_locks WHERE name='~orders/0'": func(f *fixture) (token int64) {
			slots, err := f.p.Slots("orders", 1, SlotsOptions{})
			f.ok(err)
			ctx, cancel := context.WithCancel(f.ctx)
			f.is(slots.Run(ctx, func(_ context.Context, s *Slot) { token = s.Token; cancel() }), context.Canceled)
			return token
		},
	}
	for rows, take := range takes {
		t.Run(rows, func(t *testing.T) {
			inBubble(t, func(f *fixture) {
				table, _, _ := strings.Cut(rows, " ")
				take(f)
				f.foreign("CREATE TABLE backup AS SELECT * FROM " + rows)
				for _, restore := range []string{"INSERT OR REPLACE INTO " + table + " SELECT * FROM backup", "DELETE FROM " + rows} {
					take(f)
					last := take(f)
					after(time.Second)
					f.foreign(restore)
					if token := take(f); token <= last {
						f.Errorf("token %d follows %d after %s", token, last, restore)
					}
				}
			})
		})
	}
}
