package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivermigrate"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
)

// Both systems get what a fleet has by default.
const workers, conns = 256, 16

const insertSale = "INSERT INTO sales(job) VALUES($1)"

var errorLog = slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelError}))

// system runs jobs that insert a sale in the transaction that ends them.
type system interface {
	enqueue(ctx context.Context, jobs int) error
	start(ctx context.Context) error
	close(ctx context.Context) error
}

type sale struct{ Job int }

// Kind makes a sale the arguments of River's job.
func (sale) Kind() string { return "sale" }

type quorate struct {
	*fleet.Fleet
	sell *fleet.Method[sale, struct{}]
}

func openQuorate(ctx context.Context, url string, sends bool) (system, error) {
	f, err := fleet.Open(ctx, postgres.Server(url, postgres.WithLogger(errorLog)), fleet.WithLogger(errorLog))
	if err != nil {
		return nil, err
	}
	receipt := fleet.NewMethod[sale, struct{}](f, "receipt", fleet.Start)
	sell := fleet.Job(f, "sale", func(ctx context.Context, s sale) (none struct{}, err error) {
		if err := fleet.Exec(ctx, insertSale, s.Job); err != nil || !sends {
			return none, err
		}
		return none, fleet.SendTo(ctx, receipt, fmt.Sprint("receipt/", s.Job), s)
	})
	return quorate{f, sell}, nil
}

func (q quorate) enqueue(ctx context.Context, jobs int) error {
	sent := make([]*actor.DoneFuture, jobs)
	for i := range sent {
		sent[i] = q.sell.Send(ctx, fmt.Sprint("sale/", i), sale{i})
	}
	for _, future := range sent {
		if _, err := future.Await(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (q quorate) start(ctx context.Context) error {
	go func() { // Close waits for it
		if err := q.Run(ctx); !errors.Is(err, store.ErrClosed) && ctx.Err() == nil {
			errorLog.Error("the fleet has stopped", "error", err)
		}
	}()
	return nil
}

func (q quorate) close(ctx context.Context) error { return q.Close(ctx) }

type riverClient struct {
	*river.Client[pgx.Tx]
	pool *pgxpool.Pool
}

// openRiverPooled uses the fastest mode of pgx that works behind the pooler at url.
func openRiverPooled(ctx context.Context, url string, sends bool) (system, error) {
	mayPrepare, err := tracksStatements(ctx, url)
	if err != nil {
		return nil, err
	}
	if !mayPrepare {
		url += "&default_query_exec_mode=cache_describe"
	}
	return openRiver(ctx, url, sends)
}

// tracksStatements reports whether the pooler at url keeps track of prepared statements. Such a pooler renames them.
func tracksStatements(ctx context.Context, url string) (isRenamed bool, err error) {
	conn, err := pgx.Connect(ctx, url)
	if err != nil {
		return false, err
	}
	defer func() { err = errors.Join(err, conn.Close(ctx)) }()
	err = pgx.BeginFunc(ctx, conn, func(tx pgx.Tx) error {
		if _, err := tx.Prepare(ctx, "probe", "SELECT count(*)=0 FROM pg_prepared_statements WHERE name='probe'"); err != nil {
			return err
		}
		if err := tx.QueryRow(ctx, "probe").Scan(&isRenamed); err != nil {
			return err
		}
		return conn.Deallocate(ctx, "probe")
	})
	return isRenamed, err
}

func openRiver(ctx context.Context, url string, _ bool) (_ system, err error) {
	pool, err := pgxpool.New(ctx, fmt.Sprint(url, "&pool_max_conns=", conns))
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			pool.Close()
		}
	}()
	driver := riverpgxv5.New(pool)
	migrator, err := rivermigrate.New(driver, &rivermigrate.Config{Logger: errorLog})
	if err != nil {
		return nil, err
	}
	if _, err := migrator.Migrate(ctx, rivermigrate.DirectionUp, nil); err != nil {
		return nil, err
	}
	kinds := river.NewWorkers()
	river.AddWorker(kinds, river.WorkFunc(func(ctx context.Context, job *river.Job[sale]) error {
		return pgx.BeginFunc(ctx, pool, func(tx pgx.Tx) error {
			if _, err := tx.Exec(ctx, insertSale, job.Args.Job); err != nil {
				return err
			}
			_, err := river.JobCompleteTx[*riverpgxv5.Driver](ctx, tx, job)
			return err
		})
	}))
	client, err := river.NewClient(driver, &river.Config{
		Workers: kinds, Logger: errorLog, FetchCooldown: 2 * time.Millisecond, FetchPollInterval: 20 * time.Millisecond,
		Queues: map[string]river.QueueConfig{river.QueueDefault: {MaxWorkers: workers}},
	})
	return riverClient{client, pool}, err
}

func (r riverClient) enqueue(ctx context.Context, jobs int) error {
	params := make([]river.InsertManyParams, jobs)
	for i := range params {
		params[i].Args = sale{i}
	}
	_, err := r.InsertManyFast(ctx, params)
	return err
}

func (r riverClient) start(ctx context.Context) error { return r.Start(ctx) }

func (r riverClient) close(ctx context.Context) error {
	defer r.pool.Close()
	return r.Stop(ctx)
}
