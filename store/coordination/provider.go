package coordination

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/grace"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/statistics"
	"github.com/quorate/quorate/store/engine"
)

// Provider creates locks, read-write locks, slots, elections, schedules, caches and limiters on one
// database. Create one per engine with [New], so that all concurrent operations can share requests.
// It is safe for concurrent use.
type Provider struct {
	options
	eng    engine.Engine
	traits engine.Traits
	writes *requestQueue
	reads  *requestQueue
	// Caches and limiters get as many calls as a service gets requests. They have queues of their own, so that no lease
	// waits behind them.
	bulkWrites, bulkReads *requestQueue

	readGroups readGroups
	slots      slotWatch
	id         string // random; part of the tokens of slots
	phase      int64  // offsets the grid of nextTick, in nanoseconds

	silence      silence
	skewedLeases leaseWatch
	anchors      anchors
	reaped       reapedNames
	flights      flights
	backlog      backlog
	statistics   *statistics.Guard

	ctx   context.Context // for background work; ends when Close has finished or stops waiting
	abort context.CancelCauseFunc
	quit  chan struct{} // closed when Close begins
	tasks sync.WaitGroup

	sweeper, leaseSweeper sync.Once // each starts its sweep

	mu      sync.Mutex
	closed  bool
	waiting map[string]*queue
	renew   renewer
	lost    atomic.Int64 // counts the leases that were lost despite automatic renewal
}

// New returns a provider on an open engine, such as a store's, and creates any missing tables.
// Several processes may call it concurrently. ctx applies only to this call. Close the provider
// before you close the engine. New fails with [ErrInvalid] for an invalid option, or with an error
// from the engine.
func New(ctx context.Context, eng engine.Engine, opts ...Option) (*Provider, error) {
	if eng == nil {
		return nil, invalid("engine", "is nil")
	}
	o, err := newOptions(opts)
	if err != nil {
		return nil, err
	}
	if err := migration.Coordination.Run(enginectx.WithIdentityWish(ctx, enginectx.EstablishIdentity), eng); err != nil {
		return nil, fmt.Errorf("open the coordination provider: %w", err)
	}
	timed, err := withServerClock(enginectx.ByIndex.Mark(ctx), eng)
	if err != nil {
		return nil, fmt.Errorf("open the coordination provider: %w", err)
	}
	p := &Provider{options: o, eng: timed, traits: eng.Traits(), phase: rand.Int64N(int64(time.Hour)), quit: make(chan struct{})}
	p.id = lease.KnowsStore8 + strconv.FormatUint(rand.Uint64(), 36)
	p.anchors = anchors{p: p, acquiring: make(chan struct{}, 1), byLease: make(map[time.Duration]*anchor)}
	p.slots = slotWatch{p: p, waiters: make(map[time.Duration][]*slotWaiter)}
	p.writes = newRequestQueue(eng, "exec", o.limit, p.traits.Writers, p.traits.MaxBatchBytes, func(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
		p.statistics.Wrote(len(stmts))
		// Elections and manual renewals use this queue, and so do callers with short deadlines. Every batch is urgent,
		// because one without a renewal would otherwise hold up the renewals behind it.
		return p.eng.Exec(p.forUrgent(ctx), stmts)
	})
	p.bulkWrites = newRequestQueue(eng, "exec", o.limit, p.traits.Writers, p.traits.MaxBatchBytes, func(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
		p.statistics.Wrote(len(stmts))
		return p.eng.Exec(enginectx.ByIndex.Mark(ctx), stmts)
	})
	p.reads = newRequestQueue(eng, "query", o.limit, p.traits.Readers, p.traits.MaxBatchBytes, p.query)
	p.bulkReads = newRequestQueue(eng, "query", o.limit, p.traits.Readers, p.traits.MaxBatchBytes, p.query)
	p.ctx, p.abort = context.WithCancelCause(context.Background())
	p.statistics = statistics.NewGuard(eng, o.log)
	p.statistics.Look(ctx)
	return p, nil
}

func (p *Provider) query(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	p.silence.begin()
	results, err := p.eng.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, stmts)
	if err == nil {
		p.silence.end()
	}
	return results, err
}

// Close stops renewing leases, and waits for requests and releases in progress. If ctx ends first,
// it aborts them and returns the context's error. If ctx has ended before the call, Close waits for
// up to 10 s. Locks that are still held are not released, but expire with their leases. Later calls
// fail with [ErrClosed]. It is safe to call Close more than once.
func (p *Provider) Close(ctx context.Context) error {
	ctx, cancel := grace.ForClose(ctx, grace.Period)
	defer cancel()
	p.mu.Lock()
	if !p.closed {
		p.closed = true
		close(p.quit)
	}
	p.mu.Unlock()
	p.statistics.Close()
	idle := make(chan struct{})
	go func() {
		p.tasks.Wait()
		close(idle)
	}()
	var err error
	select {
	case <-idle:
	case <-ctx.Done():
		p.abort(ErrClosed)
		<-idle
		err = context.Cause(ctx)
	}
	// The tasks send requests, so the queues close after them.
	err = cmp.Or(err, p.writes.Close(ctx), p.reads.Close(ctx), p.bulkWrites.Close(ctx), p.bulkReads.Close(ctx))
	p.abort(ErrClosed)
	if err != nil {
		return fmt.Errorf("close the coordination provider: %w", err)
	}
	return nil
}

// usable returns an error that matches [ErrClosed] once Close has begun, and nil before.
func (p *Provider) usable() error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return unsent(ErrClosed)
	}
	return nil
}

// spawn runs f on a goroutine for which Close waits. If the provider is closed, it returns false and does not run f.
// The context of f ends when Close stops waiting.
func (p *Provider) spawn(f func(ctx context.Context)) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if !p.closed {
		p.tasks.Go(func() { f(p.ctx) })
	}
	return !p.closed
}

// Stats is a snapshot of a [Provider]'s counters.
type Stats struct {
	// Writes and Reads count operations. WriteRequests and ReadRequests count the database requests
	// into which they were batched.
	Writes, WriteRequests, Reads, ReadRequests uint64
	// Leases is the number of leases that are being kept alive.
	Leases int
	// Lost counts the leases that were lost despite automatic renewal.
	Lost int64
}

// Stats returns a snapshot of the provider's counters, without contacting the database.
func (p *Provider) Stats() Stats {
	w, bulkW, r, bulkR := p.writes.Stats(), p.bulkWrites.Stats(), p.reads.Stats(), p.bulkReads.Stats()
	s := Stats{
		Writes: w.Items + bulkW.Items, WriteRequests: w.Batches + bulkW.Batches,
		Reads: r.Items + bulkR.Items, ReadRequests: r.Batches + bulkR.Batches,
		Lost: p.lost.Load(),
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	s.Leases = len(p.renew.holds)
	return s
}
