package main

import (
	"context"
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

const (
	limiterName = "limiter"
	jobName     = "job"

	// chargers is how many goroutines of each worker call the limiter.
	chargers = 4
)

// rate is far below what the workers ask for.
var rate = coordination.Rate{Limit: 40, Window: time.Second, Burst: 4}

// charge calls the limiter, for the same key as all the others.
func (w *worker) charge(ctx context.Context) {
	l, err := w.ticks.Limiter(limiterName, rate)
	if err != nil {
		w.met(limiterName, err)
		return
	}
	for retry.Sleep(ctx, 10*time.Millisecond) {
		sent := now()
		d, err := l.Allow(ctx, "key", 1)
		switch {
		case err == nil:
			w.tell(event{Kind: "charge", Name: limiterName, Sent: sent, At: now(), OK: d.Allowed})
		case ctx.Err() == nil:
			w.met(limiterName, err)
		}
	}
}

// runJob takes part in a job whose runs often last longer than its interval.
func (w *worker) runJob(ctx context.Context) {
	r, err := w.ticks.Runner(coordination.RunnerOptions{OnMissed: func(m coordination.Missed) {
		w.tell(event{Kind: "missed", Name: jobName, Due: m.Last.UnixNano()})
	}})
	if err == nil {
		err = r.Every(jobName, w.Tick, w.runOnce, coordination.JobOptions{})
	}
	if err == nil {
		err = r.Run(ctx)
	}
	if ctx.Err() == nil {
		w.met(jobName, err)
	}
}

// runOnce keeps telling that it runs. After a long pause it stops, because it may have lost its lock without knowing yet.
func (w *worker) runOnce(ctx context.Context, t coordination.Tick) error {
	const longPause = 5 * time.Second // a third of the lock's lease
	began := time.Now()
	end := began.Add(rand.N(3 * w.Tick))
	for last, at := t.Due, began; at.Sub(last) < longPause && at.Before(end) && ctx.Err() == nil; last, at = at, time.Now() {
		w.tell(event{Kind: "running", Name: jobName, Due: t.Due.UnixNano(), Sent: began.UnixNano(), At: at.UnixNano()})
		retry.Sleep(ctx, 20*time.Millisecond)
	}
	return nil
}

// behind is a clock that is this much behind.
type behind time.Duration

func (d behind) TimeOfDay() time.Time { return time.Now().Add(-time.Duration(d)) }

// distant is an engine whose requests take on average a round trip longer.
type distant struct {
	engine.Engine
	rtt time.Duration
}

// travel takes a random time, because otherwise the same process would win every tick.
func (e distant) travel(ctx context.Context) { retry.Sleep(ctx, rand.N(e.rtt)) }

func (e distant) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	e.travel(ctx)
	defer e.travel(ctx)
	return e.Engine.Exec(ctx, stmts)
}

func (e distant) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	e.travel(ctx)
	defer e.travel(ctx)
	return e.Engine.Query(ctx, level, stmts)
}
