package main

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"sync"
	"time"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
)

// setup is what a worker's process is told.
type setup struct {
	System         string
	Database       *database.Database
	Workers, Conns int
	// HasUrgentDefinition tells that urgent jobs are of another definition, and not sent with a priority.
	HasUrgentDefinition bool
}

// start is what it answers for a job.
type start struct {
	Number int
	At     time.Time
}

// work is the life of such a process.
func work(ctx context.Context, s setup) error {
	var mu sync.Mutex
	out := json.NewEncoder(os.Stdout)
	queue, err := openSystem(ctx, s, func(t task) {
		if t.Reports {
			mu.Lock()
			_ = out.Encode(start{t.Number, time.Now()}) // it fails only if nobody listens any more
			mu.Unlock()
		}
		retry.Sleep(ctx, t.Takes)
	})
	if err != nil {
		return err
	}
	defer queue.close()
	return queue.serve(ctx)
}

// settling is how long processes get to start and to divide the work.
const settling = 10 * time.Second

// deployment is a new database with workers' processes, and a sender in this one.
type deployment struct {
	sender    system
	database  *database.Database
	processes []*trouble.Process
	starts    chan start
}

// deploy returns one that has settled. reports is how many starts may be unread.
func deploy(ctx context.Context, engine string, s setup, processes, reports int) (_ *deployment, err error) {
	if s.Database, err = database.Create(ctx, database.Options{Engine: engine}); err != nil {
		return nil, err
	}
	d := &deployment{database: s.Database, starts: make(chan start, reports)}
	defer func() {
		if err != nil {
			err = errors.Join(err, d.close())
		}
	}()
	if s.System == "river" {
		if err := migrateRiver(ctx, s.Database); err != nil {
			return nil, err
		}
	}
	sender, err := openSystem(ctx, s, func(task) {})
	if err != nil {
		return nil, err
	}
	d.sender = sender
	for range processes {
		p, err := trouble.Spawn(s, trouble.Progress{Writer: os.Stderr}, func(s start) { d.starts <- s })
		if err != nil {
			return nil, err
		}
		d.processes = append(d.processes, p)
	}
	if !retry.Sleep(ctx, settling) {
		return nil, ctx.Err()
	}
	return d, nil
}

// nextStart waits for a job to begin.
func (d *deployment) nextStart(ctx context.Context) (start, error) {
	select {
	case s := <-d.starts:
		return s, nil
	case <-time.After(5 * time.Minute):
		return start{}, errors.New("no job has begun for five minutes")
	case <-ctx.Done():
		return start{}, ctx.Err()
	}
}

func (d *deployment) close() error {
	for _, p := range d.processes {
		p.Kill()
	}
	if d.sender != nil {
		d.sender.close()
	}
	return d.database.Close()
}
