//go:build extra

package queue

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// link is a database at a distance, which counts requests and stays open when one of its fleets is closed.
type link struct {
	*sqlite.Engine
	distance      time.Duration
	reads, writes atomic.Int64
}

func (*link) Close() error { return nil }

func (l *link) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	l.writes.Add(1)
	time.Sleep(l.distance / 2)
	defer time.Sleep(l.distance / 2)
	return l.Engine.Exec(ctx, stmts)
}

func (l *link) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	l.reads.Add(1)
	time.Sleep(l.distance / 2)
	defer time.Sleep(l.distance / 2)
	return l.Engine.Query(ctx, level, stmts)
}

// outcome is what a fleet has made of a load.
type outcome struct {
	tries         [][]try // by job
	reads, writes int64
}

var errFirstAttempt = errors.New("the first attempt fails")

// run sends the jobs to a fleet.
func (l load) run(t *testing.T, seed uint64, jobs []job) outcome {
	out := outcome{tries: make([][]try, len(jobs))}
	faketime.Test(t, func(t *testing.T) {
		database, err := sqlite.Open(":memory:")
		must(t, err)
		defer database.Close()
		db := &link{Engine: database, distance: l.distance}
		source := func(context.Context) (engine.Engine, error) {
			if l.polls {
				return struct{ engine.Engine }{db}, nil
			}
			return db, nil
		}
		open := func(options ...fleet.Option) *fleet.Fleet {
			f, err := fleet.Open(t.Context(), source, append(options, fleet.WithLogger(slog.New(slog.DiscardHandler)))...)
			must(t, err)
			return f
		}
		var (
			mu             sync.Mutex
			began          time.Time
			ended, running sync.WaitGroup
		)
		// begin notes an attempt, and reports whether it is the first.
		begin := func(i int) bool {
			mu.Lock()
			defer mu.Unlock()
			due := jobs[i].sent + jobs[i].delay
			for _, failed := range out.tries[i] {
				due = failed.began + jobs[i].takes + l.backoff()
			}
			out.tries[i] = append(out.tries[i], try{due, time.Since(began)})
			return len(out.tries[i]) == 1
		}
		work := func(_ context.Context, i int) (int, error) {
			isFirst := begin(i)
			time.Sleep(jobs[i].takes)
			if isFirst && jobs[i].fails {
				return 0, errFirstAttempt
			}
			ended.Done()
			return i, nil
		}
		options := []fleet.Option{fleet.WithBackoff(func(int, error) time.Duration { return l.backoff() })}
		if l.limit > 0 {
			options = append(options, fleet.WithLimit(fleet.Limit{Running: l.limit}))
		}
		ctx, stop := context.WithCancel(t.Context())
		defer running.Wait()
		defer stop()
		for range l.machines {
			machine := open(fleet.WithConcurrency(l.workers), fleet.WithTimeout(24*time.Hour))
			defer machine.Close(context.Background())
			fleet.Job(machine, "ordinary", work, options...)
			fleet.Job(machine, "urgent", work, fleet.WithPriority(4))
			running.Go(func() { _ = machine.Run(ctx) }) // it returns why ctx has ended
		}
		time.Sleep(10 * time.Second)

		sender := open()
		defer sender.Close(context.Background())
		ordinary := fleet.NewMethod[int, int](sender, "ordinary", fleet.Start)
		urgent := fleet.NewMethod[int, int](sender, "urgent", fleet.Start)
		db.reads.Store(0)
		db.writes.Store(0)
		began = time.Now()
		ended.Add(len(jobs))
		for i, j := range jobs {
			time.Sleep(time.Until(began.Add(j.sent)))
			method, options := ordinary, j.options()
			if j.urgent && l.bySend {
				options = append(options, fleet.Priority(4))
			} else if j.urgent {
				method = urgent
			}
			sent := method.Send(ctx, fmt.Sprint(seed, "/", i), i, options...)
			running.Go(func() {
				if _, err := sent.Await(ctx); err != nil {
					t.Error(err)
					ended.Done()
				}
			})
		}
		ended.Wait()
		time.Sleep(time.Second)
		out.reads, out.writes = db.reads.Load(), db.writes.Load()
	})
	return out
}

func (j job) options() (options []fleet.SendOption) {
	if j.delay > 0 {
		options = append(options, fleet.At(time.Now().Add(j.delay)))
	}
	if j.unique {
		options = append(options, fleet.Unique())
	}
	return options
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
