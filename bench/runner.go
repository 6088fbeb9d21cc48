package main

import (
	"context"
	"fmt"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/internal/base/retry"
)

// round is one measured stretch of one mode.
type round struct {
	ops     uint64 // finished within the window
	latency histogram
	used    meter.Usage // within the window
	allOps  uint64      // with those of the warm-up
}

// contest measures modes against each other: one operation, one number of callers.
type contest struct {
	op      *op
	callers int
	rtt     time.Duration
	nodeRTT time.Duration
	results []*result
}

// run measures in interleaved rounds: every mode once, then every mode once more, so that
// background load affects all alike. Each round starts with another mode, so that none always
// comes first.
func (c *contest) run(ctx context.Context, env *environment, progress func(text string)) error {
	for i := range env.cfg.rounds {
		for k := range c.results {
			r := c.results[(i+k)%len(c.results)]
			if err := c.round(ctx, env, r); err != nil {
				return fmt.Errorf("%s, %s, %d callers: %w", r.mode.Name, c.op.name, c.callers, err)
			}
			progress(fmt.Sprintf("%s, %d callers, round %d of %d: %s %.0f/s", c.op.name, c.callers, i+1, env.cfg.rounds, r.mode.Name, r.rounds[i]))
		}
	}
	return nil
}

func (c *contest) round(ctx context.Context, env *environment, r *result) error {
	runtime.GC() // no mode starts with the garbage of another
	requests := r.target.requests()
	entries, err := env.logEntries(ctx, r.target)
	if err != nil {
		return err
	}
	one, err := r.target.round(ctx, c.op, c.callers)
	if err != nil {
		return err
	}
	now, err := env.logEntries(ctx, r.target)
	r.add(one, r.target.requests()-requests, now-entries)
	return err
}

// logEntries returns how many entries a target's Raft log has had so far; zero where there is none.
func (env *environment) logEntries(ctx context.Context, t target) (int64, error) {
	if env.cfg.engine != "rqlite" {
		return 0, nil
	}
	nodes := env.backend.Where
	if own, ok := t.(interface{ nodes() []string }); ok {
		nodes = own.nodes()
	}
	l, err := leader(ctx, nodes)
	return l.logEntries, err
}

// The phases of a round.
const (
	warming int32 = iota
	measuring
	stopping
)

// runFor runs steps, each in a loop of its own, for a warm-up and a window. An operation counts if
// it finished within the window. Every operation that was begun is finished before runFor
// returns.
func runFor(ctx context.Context, steps []step, warmup, window time.Duration) (*round, error) {
	var phase atomic.Int32
	var mu sync.Mutex
	sum := &round{}
	finished := make(chan struct{}, 1) // an operation, within the window
	loops, ctx := errgroup.WithContext(ctx)
	for _, s := range steps {
		loops.Go(func() error {
			var mine round
			for phase.Load() != stopping {
				began := time.Now()
				if err := s.do(ctx); err != nil {
					return err
				}
				mine.allOps += uint64(s.n)
				if phase.Load() != measuring {
					continue
				}
				if mine.ops == 0 {
					select {
					case finished <- struct{}{}:
					default:
					}
				}
				mine.ops += uint64(s.n)
				mine.latency.record(time.Since(began), s.n)
			}
			mu.Lock()
			defer mu.Unlock()
			sum.merge(&mine)
			return nil
		})
	}
	retry.Sleep(ctx, warmup)
	begin := meter.Read()
	phase.Store(measuring)
	retry.Sleep(ctx, window)
	select {
	case <-finished: // a window in which nothing was finished would say nothing
	case <-ctx.Done():
	}
	used := meter.Read().Since(begin)
	phase.Store(stopping)
	err := loops.Wait()
	sum.used = used
	return sum, err
}

// merge adds another round.
func (r *round) merge(other *round) {
	r.ops += other.ops
	r.allOps += other.allOps
	r.latency.merge(&other.latency)
	r.used.Time += other.used.Time
	r.used.CPU += other.used.CPU
	r.used.Allocs += other.used.Allocs
}
