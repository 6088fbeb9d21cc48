package coordination

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

func insert(name string) engine.Statement {
	return engine.Statement{
		SQL:  "INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us) VALUES(?1,'','',1,1,0,0)",
		Args: []engine.Value{engine.Text(name)},
	}
}

// crowd submits one operation that is held in flight and then the others, and
// returns what each got.
func crowd(f *fixture, first context.Context, names []string, others ...context.Context) (release func(), errs func() []error) {
	f.tap.mu.Lock()
	f.tap.hold = make(chan struct{})
	f.tap.execs = nil
	f.tap.mu.Unlock()
	got := make([]error, len(names))
	var wg sync.WaitGroup
	for i, name := range names {
		ctx := first
		if i > 0 {
			ctx = f.ctx
			if i-1 < len(others) {
				ctx = others[i-1]
			}
		}
		wg.Go(func() { _, got[i] = f.p.do(ctx, "test", name, insert(name), insert(name+"/2")) })
		synctest.Wait()
	}
	return func() { close(f.tap.hold) }, func() []error { wg.Wait(); return got }
}

func TestConcurrentOperationsShareARequest(t *testing.T) {
	bubble(t, func(f *fixture) {
		release, errs := crowd(f, f.ctx, []string{"a", "d", "c", "b"})
		release()
		for _, err := range errs() {
			f.ok(err)
		}
		if f.tap.writes() != 2 || len(f.tap.execs[1]) != 6 {
			t.Errorf("%d requests, want 2: one alone and one with the rest", f.tap.writes())
		}
		// In the order of their names.
		if got := fmt.Sprint(f.tap.execs[1][0].Args, f.tap.execs[1][2].Args, f.tap.execs[1][4].Args); got != `["b"] ["c"] ["d"]` {
			t.Errorf("order %s", got)
		}
	})
}

func TestRefusedOperationFailsAlone(t *testing.T) {
	bubble(t, func(f *fixture) {
		_, err := f.p.do(f.ctx, "test", "c", insert("c"))
		f.ok(err)
		release, errs := crowd(f, f.ctx, []string{"a", "b", "c", "d"})
		release()
		var refused *engine.StatementError
		for i, err := range errs() {
			if (i == 2) != errors.As(err, &refused) {
				t.Errorf("operation %d: %v", i, err)
			}
		}
		var e *Error
		if err := errs()[2]; !errors.As(err, &e) || e.Op != "test" || e.Name != "c" {
			t.Errorf("error %v", err)
		}
	})
}

// TestCallerThatLeavesIsToldAtOnce: what was not sent is taken back, what is in flight goes
// on for the others.
func TestCallerThatLeavesIsToldAtOnce(t *testing.T) {
	bubble(t, func(f *fixture) {
		a, leaveA := context.WithCancel(f.ctx)
		b, leaveB := context.WithCancel(f.ctx)
		release, errs := crowd(f, a, []string{"a", "b", "c"}, b)
		began := time.Now()
		leaveA()
		leaveB()
		synctest.Wait()
		release()
		got := errs()
		f.is(got[0], engine.ErrOutcomeUnknown)
		f.is(got[0], context.Canceled)
		f.is(got[1], engine.ErrNotApplied)
		f.is(got[1], context.Canceled)
		f.ok(got[2])
		if took := time.Since(began); took != 0 {
			t.Errorf("told after %v", took)
		}
	})
}

func TestRequestsAreBounded(t *testing.T) {
	bubble(t, func(f *fixture) {
		_, errs := crowd(f, f.ctx, []string{"a", "b"})
		began := time.Now()
		got := errs()
		f.is(got[0], engine.ErrOutcomeUnknown)
		f.is(got[1], engine.ErrNotApplied) // it was never sent
		f.is(got[1], engine.ErrUnavailable)
		for _, err := range got {
			f.is(err, context.DeadlineExceeded)
		}
		if took := time.Since(began); took != 2*time.Second {
			t.Errorf("took %v, want the limit", took)
		}
	}, WithTimeLimit(2*time.Second))
}

// several is an engine that writes several requests at once, as one over a network does.
type several struct{ engine.Engine }

func (e several) Traits() engine.Traits {
	t := e.Engine.Traits()
	t.Writers, t.Readers, t.OwnClock = 4, 4, true
	return t
}

// TestHungRequestDelaysNobodyElse: one connection falls silent, and locks that have nothing to
// do with it are taken, renewed and released within moments.
func TestHungRequestDelaysNobodyElse(t *testing.T) {
	bubble(t, func(f *fixture) {
		p := f.providerOn(several{f.tap})
		kept := f.acquire(f.lockOf(p, "kept", LockOptions{Lease: 3 * time.Second, KeepAlive: true}))
		f.tap.mu.Lock()
		f.tap.hold = make(chan struct{})
		f.tap.mu.Unlock()
		hung := make(chan error)
		go func() { _, err := f.lockOf(p, "hung", LockOptions{}).TryAcquire(f.ctx); hung <- err }()
		synctest.Wait()
		f.tap.mu.Lock()
		f.tap.hold = nil // for those that come after it
		f.tap.mu.Unlock()
		began := time.Now()
		for i := range 10 {
			f.ok(f.acquire(f.lockOf(p, fmt.Sprint(i), LockOptions{})).Release(f.ctx))
		}
		if took := time.Since(began); took > 100*time.Millisecond {
			t.Errorf("10 other locks took %v", took)
		}
		<-hung
		after(10 * time.Second)
		if !kept.Valid() {
			t.Error("a lease that is kept alive was lost")
		}
		f.ok(kept.Release(f.ctx))
	})
}

// Leases of other lengths are renewed in other requests, which do not wait for one another.
func TestHungRenewalDelaysNoOther(t *testing.T) {
	bubble(t, func(f *fixture) {
		p := f.providerOn(several{f.tap})
		var kept []*Held
		for i := range 4 {
			kept = append(kept, f.acquire(f.lockOf(p, fmt.Sprint(i), LockOptions{Lease: time.Duration(3+i) * time.Second, KeepAlive: true})))
		}
		f.tap.mu.Lock()
		f.tap.hold = make(chan struct{})
		f.tap.mu.Unlock()
		after(2100 * time.Millisecond) // the first renewal of each hangs
		f.tap.mu.Lock()
		f.tap.hold = nil // for those that come after it
		f.tap.mu.Unlock()
		after(10 * time.Second)
		for i, h := range kept {
			if !h.Valid() {
				t.Errorf("the lease of %d s was lost", 3+i)
			}
		}
	})
}

func TestLargeGroupsAreSplit(t *testing.T) {
	bubble(t, func(f *fixture) {
		names := make([]string, maxOperations+2)
		for i := range names {
			names[i] = fmt.Sprintf("%04d", i)
		}
		release, errs := crowd(f, f.ctx, names)
		release()
		for _, err := range errs() {
			f.ok(err)
		}
		if n := f.tap.writes(); n != 3 {
			t.Errorf("%d requests, want 3", n)
		}
	})
}

func TestCloseCutsOffWhatHangs(t *testing.T) {
	bubble(t, func(f *fixture) {
		h := f.acquire(f.lock("job", LockOptions{}))
		_, errs := crowd(f, f.ctx, []string{"a", "b"})
		go h.Release(f.ctx)
		synctest.Wait()
		ctx, cancel := context.WithTimeout(f.ctx, time.Second)
		defer cancel()
		began := time.Now()
		f.is(f.p.Close(ctx), context.DeadlineExceeded)
		if took := time.Since(began); took != time.Second {
			t.Errorf("closed after %v", took)
		}
		got := errs()
		f.is(got[0], engine.ErrOutcomeUnknown)
		f.is(got[1], engine.ErrNotApplied)
		f.is(got[1], ErrClosed)
	})
}

func TestCloseWaitsForReleases(t *testing.T) {
	bubble(t, func(f *fixture) {
		h := f.acquire(f.lock("job", LockOptions{}))
		f.tap.hold = make(chan struct{})
		released := make(chan error)
		go func() { released <- h.Release(f.ctx) }()
		synctest.Wait()
		closed := make(chan error)
		go func() { closed <- f.p.Close(f.ctx) }()
		synctest.Wait()
		close(f.tap.hold)
		f.ok(<-released)
		f.ok(<-closed)
	})
}

func TestReadsThatMeetShareARequest(t *testing.T) {
	bubble(t, func(f *fixture) {
		net := &network{Engine: f.tap}
		p, err := New(f.ctx, net)
		if err != nil {
			f.Fatal(err)
		}
		defer p.Close(f.ctx)
		c := f.cache(p, "reads", CacheOptions{})
		for i := range 100 {
			f.set(c, fmt.Sprint(i), fmt.Sprint("value-", i), time.Hour)
		}
		net.set(nil, constant(time.Millisecond), nil)
		f.tap.mu.Lock()
		f.tap.reads = 0
		f.tap.mu.Unlock()
		var all sync.WaitGroup
		for i := range 100 {
			all.Go(func() { f.has(c, map[string]string{fmt.Sprint(i): fmt.Sprint("value-", i)}) })
		}
		all.Wait()
		f.tap.mu.Lock()
		defer f.tap.mu.Unlock()
		if f.tap.reads > 4 {
			f.Errorf("%d requests for 100 reads", f.tap.reads)
		}
	})
}

// TestReadIsNeverJoinedAfterItWasSent: who comes later sees what was written in
// between.
func TestReadIsNeverJoinedAfterItWasSent(t *testing.T) {
	bubble(t, func(f *fixture) {
		net := &network{Engine: f.tap}
		p, err := New(f.ctx, net)
		if err != nil {
			f.Fatal(err)
		}
		defer p.Close(f.ctx)
		c, direct := f.cache(p, "reads", CacheOptions{}), f.cache(f.p, "reads", CacheOptions{})
		net.set(nil, constant(time.Second), nil)
		var all sync.WaitGroup
		for range 10 {
			all.Go(func() { f.has(c, map[string]string{"k": ""}) })
		}
		synctest.Wait() // two are in flight, eight wait
		after(1500 * time.Millisecond)
		// Now the eight are in flight, and were answered from before.
		f.set(direct, "k", "new", time.Hour)
		for range 10 {
			all.Go(func() { f.has(c, map[string]string{"k": "new"}) })
		}
		all.Wait()
	})
}

func TestReaderLeavesAndOthersGetTheirAnswer(t *testing.T) {
	bubble(t, func(f *fixture) {
		net := &network{Engine: f.tap}
		link := &wire.Wire{Engine: net}
		p, err := New(f.ctx, link)
		if err != nil {
			f.Fatal(err)
		}
		c := f.cache(p, "reads", CacheOptions{})
		f.set(c, "k", "v", time.Hour)
		net.set(nil, constant(time.Second), nil)
		var all sync.WaitGroup
		for range 5 {
			all.Go(func() { f.has(c, map[string]string{"k": "v"}) })
		}
		synctest.Wait()
		ctx, cancel := context.WithTimeout(f.ctx, 100*time.Millisecond)
		defer cancel()
		_, _, err = c.Get(ctx, "k")
		f.is(err, context.DeadlineExceeded)
		f.is(err, engine.ErrNotApplied)
		all.Wait()
		// One whose request fails for a reason of its own asks alone. If all five
		// shared it, their five round trips must fit into its time limit.
		net.set(nil, constant(p.reads.limit/10), nil)
		var failed atomic.Int32
		link.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if len(stmts) > 1 {
				failed.Add(1)
				return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Err: errors.New("broken")}
			}
			return send()
		})
		for _, key := range []string{"a", "b", "c", "d", "e"} { // equal reads would be one statement
			all.Go(func() { f.has(c, map[string]string{key: ""}) })
		}
		all.Wait()
		if failed.Load() == 0 {
			f.Error("no request was shared")
		}
		f.ok(p.Close(f.ctx))
		_, _, err = c.Get(f.ctx, "k")
		f.is(err, ErrClosed)
	})
}
