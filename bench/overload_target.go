package main

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// asyncCallerFactor multiplies -callers for the asynchronous store, which reaches its capacity only with full batches.
const asyncCallerFactor = 16

// The capacity is the best of capacityRuns, because one stall of the nodes would otherwise lower every offered load.
const capacityRuns = 3

// overloadTarget is one mode at one of the overload workloads.
type overloadTarget struct {
	*deployment
	mode *mode
	op   *op

	ids   []string // the executions that are loaded, in rotation
	loads atomic.Uint64

	definition       string // of the executions that are committed
	applied, unknown atomic.Int64
}

func openOverload(ctx context.Context, env *environment, m *mode, o *op) (*overloadTarget, error) {
	d, err := deploy(ctx, env, m, 1, env.cfg.connections())
	if err != nil {
		return nil, err
	}
	return &overloadTarget{deployment: d, mode: m, op: o, definition: store.NewID()}, nil
}

// sweep measures the capacity, and then the goodput at each offered load.
func (t *overloadTarget) sweep(ctx context.Context) (sweep, error) {
	capacity, err := t.capacity(ctx)
	if err != nil {
		return sweep{}, fmt.Errorf("measuring the capacity: %w", err)
	}
	if err := t.prepare(ctx, t.mostPending(capacity)); err != nil {
		return sweep{}, err
	}
	s := sweep{Capacity: capacity}
	for _, offered := range offeredLoads {
		p, err := t.offer(ctx, offered, capacity)
		if err != nil {
			return sweep{}, fmt.Errorf("at %g times the capacity: %w", offered, err)
		}
		s.Points = append(s.Points, p)
	}
	return s, t.verify(ctx)
}

// mostPending is the largest number of operations whose callers wait at once in the open loop.
func (t *overloadTarget) mostPending(capacity float64) int {
	if t.mode == tryMode {
		return max(1, int(capacity/2))
	}
	longestWait := min(callerDeadline, t.env.cfg.warmup+t.env.cfg.window())
	return int(slices.Max(offeredLoads) * capacity * longestWait.Seconds())
}

// prepare makes room for a number of pending operations. Each pending load needs an execution of its own, because the
// asynchronous store would answer concurrent loads of one execution with a single read.
func (t *overloadTarget) prepare(ctx context.Context, pending int) error {
	if t.mode == tryMode {
		return t.shedAbove(ctx, pending)
	}
	if t.op != opOverloadLoad || pending <= len(t.ids) {
		return nil
	}
	more, err := t.populate(ctx, pending-len(t.ids), t.env.data.execution)
	t.ids = append(t.ids, more...)
	return err
}

// capacity returns the operations per second of callers that have no deadline and wait for each result.
func (t *overloadTarget) capacity(ctx context.Context) (float64, error) {
	cfg := t.env.cfg
	callers := slices.Max(cfg.callers)
	if t.mode.isAsynchronous() {
		callers *= asyncCallerFactor
	}
	// A caller may submit again while its previous operation still counts as pending.
	if err := t.prepare(ctx, 4*callers); err != nil {
		return 0, err
	}
	runtime.GC()
	steps := slices.Repeat([]step{{1, t.operate}}, callers)
	best := 0.0
	for range capacityRuns {
		// Results arrive in large batches, which a short window would miscount. So a run counts up to its last result.
		began := time.Now()
		r, err := runFor(ctx, steps, 0, cfg.window()/2)
		if err != nil {
			return 0, err
		}
		best = max(best, float64(r.allOps)/time.Since(began).Seconds())
	}
	return best, nil
}

func (t *overloadTarget) offer(ctx context.Context, offered, capacity float64) (goodputPoint, error) {
	cfg := t.env.cfg
	l := &openLoop{do: t.operate, rate: offered * capacity, warmup: cfg.warmup, window: cfg.window(), seed: cfg.seed}
	runtime.GC()
	if err := l.run(ctx); err != nil {
		return goodputPoint{}, err
	}
	good := float64(l.good) / l.window.Seconds()
	return goodputPoint{
		Offered: offered,
		Started: float64(l.started) / l.window.Seconds(),
		Good:    good,
		Goodput: good / capacity,
		P99:     l.latency.quantile(0.99),
	}, t.drain(ctx)
}

func (t *overloadTarget) operate(ctx context.Context) error {
	if t.op == opOverloadLoad {
		_, err := t.services[0].read(ctx, t.ids[t.loads.Add(1)%uint64(len(t.ids))])
		return err
	}
	e := t.env.data.execution()
	e.DefinitionID = t.definition
	err := t.services[0].create(ctx, e)
	if err == nil {
		t.applied.Add(1)
	} else if !errors.Is(err, engine.ErrNotApplied) {
		t.unknown.Add(1)
	}
	return err
}

// verify checks that the number of stored executions agrees with the outcomes that callers were told.
func (t *overloadTarget) verify(ctx context.Context) error {
	stored, err := database.Number(ctx, t.conns[0].eng, "SELECT count(*) FROM executions WHERE definition_id='"+t.definition+"'")
	if err != nil {
		return err
	}
	applied, unknown := int(t.applied.Load()), int(t.unknown.Load())
	if stored < applied || stored > applied+unknown {
		return fmt.Errorf("%d executions are stored, but %d commits succeeded and %d have an unknown outcome", stored, applied, unknown)
	}
	return nil
}
