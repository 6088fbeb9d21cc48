package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

// job is what a worker has to do.
type job struct {
	Database trouble.Database
	Locks    []string
	Lease    time.Duration
	Tick     time.Duration
	NoClock  bool
	Seed     uint64
	Identity string

	Distance time.Duration // added to each round trip
	Lag      time.Duration // of its clock
}

// Each worker's distance and lag are a different share of these. The nearest lags most, so that none is always first.
const (
	maxDistance = 40 * time.Millisecond
	maxLag      = 60 * time.Millisecond
)

func (j *job) options() []coordination.Option {
	if j.NoClock {
		return []coordination.Option{coordination.WithoutSharedClock()}
	}
	return nil
}

func work(ctx context.Context, j job) error {
	return (&worker{job: j, teller: newTeller(os.Stdout)}).run(ctx)
}

type worker struct {
	job
	*teller
	eng    engine.Engine
	p      *coordination.Provider
	ticks  *coordination.Provider // for the schedule, the job and the limiter, which need a clock
	writes atomic.Int64
}

func (w *worker) run(ctx context.Context) (err error) {
	if w.eng, err = w.Database.Source(new(trouble.Link))(ctx); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, w.eng.Close()) }()
	far := distant{w.eng, w.Distance}
	jumping := trouble.Clock{Every: w.Lease, Seed: w.Seed}.On(far)
	var leases, ticks engine.Engine = far, clock.Engine{Engine: far, Own: behind(w.Lag)}
	switch {
	case w.eng.Traits().OwnClock:
		leases, ticks = jumping, jumping
	case w.NoClock:
		leases = jumping
	}
	for _, p := range []struct {
		at **coordination.Provider
		on engine.Engine
	}{{&w.p, leases}, {&w.ticks, ticks}} {
		if *p.at, err = coordination.New(ctx, p.on, w.options()...); err != nil {
			return err
		}
		defer func() {
			// What is held stays held: the run is over.
			closing, cancel := context.WithTimeout(context.Background(), 10*time.Second)
			defer cancel()
			_ = (*p.at).Close(closing)
		}()
	}
	var wg sync.WaitGroup
	for i, name := range w.Locks {
		rng := rand.New(rand.NewPCG(w.Seed, uint64(i)))
		wg.Go(func() { w.fight(ctx, name, rng) })
	}
	wg.Go(func() { w.campaign(ctx) })
	wg.Go(func() { w.claim(ctx) })
	for range chargers {
		wg.Go(func() { w.charge(ctx) })
	}
	wg.Go(func() { w.runJob(ctx) })
	wg.Wait()
	return nil
}

func (w *worker) met(name string, err error) {
	w.tell(event{Kind: "trouble", Name: name, At: now(), Err: err.Error()})
}

// fight acquires a lock, writes under it, and releases it or lets it expire.
func (w *worker) fight(ctx context.Context, name string, rng *rand.Rand) {
	for ctx.Err() == nil {
		o := coordination.LockOptions{Lease: w.Lease, RetryInterval: w.Lease / 40, KeepAlive: rng.IntN(2) == 0}
		l, err := w.p.Lock(name, o)
		if err != nil {
			w.met(name, err)
			return
		}
		sent := now()
		h, err := l.Acquire(ctx)
		if err != nil {
			if ctx.Err() == nil {
				w.met(name, err)
				retry.Sleep(ctx, w.Lease/10)
			}
			continue
		}
		w.tell(event{Kind: "grant", Name: name, Token: h.Token(), Sent: sent, At: now()})
		w.hold(ctx, name, h, o.KeepAlive, rng)
		retry.Sleep(ctx, rand.N(w.Lease/20))
	}
}

// hold writes under a lock for a while.
func (w *worker) hold(ctx context.Context, name string, h *coordination.Held, kept bool, rng *rand.Rand) {
	var seen atomic.Int64
	watching, stop := context.WithCancel(ctx)
	var watch sync.WaitGroup
	watch.Go(func() { w.watch(watching, name, h, &seen) })
	until := time.Now().Add(time.Duration(rng.Int64N(int64(w.Lease * 3 / 2))))
	for ctx.Err() == nil && time.Now().Before(until) {
		stale := !h.Valid()
		if stale && rng.IntN(2) > 0 {
			break // often it does as it should
		}
		w.write(ctx, name, h, stale)
		if !stale && rng.IntN(8) == 0 && h.Renew(ctx) != nil {
			break
		}
		retry.Sleep(ctx, time.Duration(rng.Int64N(int64(w.Lease/30))))
	}
	released := false
	if kept || rng.IntN(5) > 0 {
		released = h.Release(ctx) == nil
	} else {
		select {
		case <-h.Context().Done(): // it expires
			w.write(ctx, name, h, true)
		case <-ctx.Done():
		}
	}
	stop()
	watch.Wait()
	w.tell(event{Kind: "end", Name: name, Token: h.Token(), At: seen.Load(), OK: released})
}

// watch keeps asking a handle whether it is valid, and notes the latest moment before it said
// yes.
func (w *worker) watch(ctx context.Context, name string, h *coordination.Held, seen *atomic.Int64) {
	told := now()
	for ctx.Err() == nil {
		before := now()
		if !h.Valid() {
			return
		}
		seen.Store(before)
		if before-told > int64(20*time.Millisecond) {
			told = before
			w.tell(event{Kind: "seen", Name: name, Token: h.Token(), At: before})
		}
		retry.Sleep(ctx, time.Millisecond)
	}
}

// write writes to the guarded row, which refuses smaller tokens than it has seen.
func (w *worker) write(ctx context.Context, name string, h *coordination.Held, stale bool) {
	id := fmt.Sprint(w.Identity, "-", w.writes.Add(1))
	wctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	e := event{Kind: "write", Name: name, Token: h.Token(), Sent: now(), Stale: stale, ID: id}
	res, err := w.eng.Exec(wctx, []engine.Statement{
		{SQL: guardedSQL, Args: []engine.Value{engine.Int(h.Token()), engine.Text(name), engine.Text(id)}},
		{SQL: journalSQL, Args: []engine.Value{engine.Text(name), engine.Text(id)}},
	})
	if err != nil {
		e.Err = err.Error()
	} else {
		e.OK = res[0].RowsAffected == 1
	}
	e.Valid, e.At = h.Valid(), now()
	w.tell(e)
}

var chaosDDL = []string{
	"CREATE TABLE IF NOT EXISTS chaos_guard (name TEXT NOT NULL PRIMARY KEY, token BIGINT NOT NULL, n BIGINT NOT NULL, writer TEXT NOT NULL)",
	"CREATE TABLE IF NOT EXISTS chaos_journal (name TEXT NOT NULL, n BIGINT NOT NULL, token BIGINT NOT NULL, writer TEXT NOT NULL, PRIMARY KEY (name, n))",
}

const (
	guardedSQL = `UPDATE chaos_guard SET token=?1,n=n+1,writer=?3 WHERE name=?2 AND token<=?1`
	journalSQL = `INSERT INTO chaos_journal(name,n,token,writer) SELECT name,n,token,writer FROM chaos_guard WHERE name=?1 AND writer=?2`
)

const (
	electionName = "election"
	scheduleName = "schedule"
)

// campaign stands in an election, steps down now and then, and watches itself.
func (w *worker) campaign(ctx context.Context) {
	e, err := w.p.Election(electionName, coordination.ElectionOptions{ID: w.Identity, Lease: w.Lease})
	if err != nil {
		w.met(electionName, err)
		return
	}
	var wg sync.WaitGroup
	defer wg.Wait()
	wg.Go(func() { _ = e.Campaign(ctx) })
	var term, seen, told int64
	end := func() {
		if term != 0 {
			w.tell(event{Kind: "end", Name: electionName, Token: term, At: seen})
			term = 0
		}
	}
	defer end()
	for ctx.Err() == nil {
		before := now()
		t, leads := e.Term()
		after := now()
		switch {
		case !leads:
			end()
		case t.Number != term:
			end()
			term, seen, told = t.Number, before, before
			w.tell(event{Kind: "grant", Name: electionName, Token: term, Sent: before, At: after})
		default:
			seen = before
			if before-told > int64(20*time.Millisecond) {
				told = before
				w.tell(event{Kind: "seen", Name: electionName, Token: term, At: before})
			}
			if rand.IntN(4000) == 0 {
				_ = e.Resign(ctx)
			}
		}
		retry.Sleep(ctx, time.Millisecond)
	}
}

// claim claims each tick of a schedule, against all the others.
func (w *worker) claim(ctx context.Context) {
	s, err := w.ticks.Schedule(scheduleName)
	if err != nil {
		w.met(scheduleName, err)
		return
	}
	for ctx.Err() == nil {
		due := time.Now().Truncate(w.Tick)
		won, err := s.Claim(ctx, due)
		if err != nil && ctx.Err() == nil {
			w.met(scheduleName, err)
		}
		if won {
			w.tell(event{Kind: "claim", Name: scheduleName, Due: due.UnixNano(), OK: true, At: now()})
		}
		retry.Sleep(ctx, time.Until(due.Add(w.Tick)))
	}
}
