package shape

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// sleepers works off a backlog that ideally takes 3 s, but 5 to 15 handlers one after the other.
// The clock starts with the first handler.
func sleepers(ctx context.Context, t *trial) error {
	concurrency := t.scaled(5000)
	n := concurrency * min(15, max(5, int(t.scaledTime(3*time.Second)/t.Sleep)))
	f, err := t.open(ctx, fleet.WithConcurrency(concurrency))
	if err != nil {
		return err
	}
	var running gauge
	began, handled := sync.OnceValue(time.Now), make(signals, n)
	fleet.On(fleet.Define[counter](f, jobs), jobKind, func(_ context.Context, s *fleet.Step[counter], _ job) error {
		began()
		running.add(1)
		time.Sleep(t.Sleep)
		running.add(-1)
		s.State.N++
		handled.give()
		return nil
	})
	if err := sendJobs(ctx, f, n, n, 0); err != nil {
		return err
	}
	s, err := t.measure(ctx, func() error {
		t.background(ctx, f.Run)
		return handled.take(ctx, n)
	})
	if err != nil {
		return err
	}
	s.took = time.Since(began())
	record := t.column(fmt.Sprint("concurrency=", concurrency))
	record.cost(s, n)
	record("peak_handlers", float64(running.highest()))
	record("ratio", float64(n/concurrency)*t.Sleep.Seconds()/s.took.Seconds())
	return t.verify(ctx, n)
}

// gauge is a number that remembers its peak.
type gauge struct {
	mu        sync.Mutex
	now, peak int
}

func (g *gauge) add(n int) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.now += n
	g.peak = max(g.peak, g.now)
}

func (g *gauge) highest() int {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.peak
}
