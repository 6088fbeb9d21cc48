package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/bench/internal/trouble"
)

// row is an entry with its results.
type row struct {
	*entry
	database string               // for people
	rounds   map[string][]float64 // by column
}

// measureAll interleaves the rounds, so that background load affects all entries alike. Each round
// begins with another entry.
func measureAll(ctx context.Context, cfg *config, progress io.Writer) ([]*row, error) {
	var rows []*row
	for _, e := range cfg.entries {
		rows = append(rows, &row{entry: e, rounds: make(map[string][]float64)})
	}
	for round := range cfg.rounds {
		for i := range rows {
			r, began := rows[(i+round*len(rows)/cfg.rounds)%len(rows)], time.Now()
			if err := r.addRound(ctx, cfg, progress); err != nil {
				return nil, fmt.Errorf("%v: %w", r, err)
			}
			rate := r.load().rate
			fmt.Fprintf(progress, "round %d of %d, %v: %.0f %s (took %.1f s)\n", round+1, cfg.rounds, r, r.rounds[rate][round], rate, time.Since(began).Seconds())
		}
	}
	return rows, nil
}

// addRound measures in a new process on a new database, so no system inherits another's heap or rows.
func (r *row) addRound(ctx context.Context, cfg *config, progress io.Writer) (err error) {
	ctx, cancel := context.WithTimeoutCause(ctx, cfg.timeout, errors.New("took longer than -timeout"))
	defer cancel()
	db, err := createDatabase(ctx, r.engine, cfg.url)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	db.RTT = r.rtt()
	var result figures
	process, err := trouble.Spawn(job{Entry: slices.Index(entries, r.entry), DB: db, Scale: cfg.scale, CPUProfile: cfg.cpuprofile}, trouble.Progress{Writer: progress}, func(f figures) { result = f })
	if err != nil {
		return err
	}
	select {
	case <-process.Done():
	case <-ctx.Done():
		process.Kill()
		return context.Cause(ctx)
	}
	if result == nil {
		return errors.New("its process failed")
	}
	r.database = db.About + "; CPU time " + db.CPUScope()
	for column, value := range result {
		r.rounds[column] = append(r.rounds[column], value)
	}
	return nil
}

// job is one round of one entry.
type job struct {
	Entry      int
	DB         *database.Database
	Scale      float64
	CPUProfile string
	Worker     bool // this process is one of those that work in it
}

func serve(ctx context.Context, j job, asked <-chan string) error {
	if j.Worker {
		c, _ := entries[j.Entry].undelayed()
		return c.(workplace).work(ctx, j, asked)
	}
	var result figures
	err := meter.ProfileCPU(j.CPUProfile, func() (err error) {
		result, err = entries[j.Entry].measure(ctx, j)
		return err
	})
	if err != nil {
		return err
	}
	return json.NewEncoder(os.Stdout).Encode(result)
}

func (j job) scaled(n int) int { return max(2, int(float64(n)*j.Scale)) }

// cpu returns the microseconds that this process and the database have used so far.
func (j job) cpu() float64 { return float64((meter.Read().CPU + j.DB.Server.CPU()).Microseconds()) }

// inParallel has so many callers do the numbers below n.
func inParallel(ctx context.Context, callers, n int, do func(ctx context.Context, i int) error) error {
	g, ctx := errgroup.WithContext(ctx)
	var next atomic.Int64
	for range min(callers, n) {
		g.Go(func() error {
			for i := int(next.Add(1)) - 1; i < n; i = int(next.Add(1)) - 1 {
				if err := do(ctx, i); err != nil {
					return err
				}
			}
			return nil
		})
	}
	return g.Wait()
}

// scatter makes an id that is spread over the index, as an application's are.
func scatter(i int) string { return fmt.Sprintf("%016x", uint64(i+1)*0x9e3779b97f4a7c15) }
