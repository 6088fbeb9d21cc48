package main

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivermigrate"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/store/engine"
)

// conns bounds each pool, since many processes share one server.
const conns = 3

var onlyErrors = slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelError}))

// task is the input of a job.
type task struct {
	Number int
	Takes  time.Duration
	// Reports tells that its start is of interest.
	Reports bool
}

// Kind makes it the arguments of River's jobs.
func (task) Kind() string { return "task" }

// system is a job queue on a database.
type system interface {
	send(ctx context.Context, t task, isUrgent bool) error
	// serve runs jobs until ctx ends.
	serve(ctx context.Context) error
	close()
}

func openSystem(ctx context.Context, s setup, handle func(task)) (system, error) {
	if s.System == "river" {
		return openRiver(ctx, s, handle)
	}
	return openQuorate(ctx, s, handle)
}

type quorate struct {
	*fleet.Fleet
	job, urgentJob *fleet.Method[task, struct{}]
}

func openQuorate(ctx context.Context, s setup, handle func(task)) (*quorate, error) {
	source := func(ctx context.Context) (engine.Engine, error) { return s.Database.Open(ctx, s.Conns) }
	f, err := fleet.Open(ctx, source, fleet.WithConcurrency(s.Workers), fleet.WithLogger(onlyErrors))
	if err != nil {
		return nil, err
	}
	run := func(_ context.Context, t task) (struct{}, error) {
		handle(t)
		return struct{}{}, nil
	}
	q := &quorate{Fleet: f, job: fleet.Job(f, "job", run, fleet.WithTimeout(time.Hour))}
	if s.HasUrgentDefinition {
		q.urgentJob = fleet.Job(f, "urgent", run, fleet.WithPriority(4))
	}
	return q, nil
}

func (q *quorate) send(ctx context.Context, t task, isUrgent bool) error {
	job := q.job
	var options []fleet.SendOption
	if isUrgent && q.urgentJob != nil {
		job = q.urgentJob
	} else if isUrgent {
		options = append(options, fleet.Priority(4))
	}
	_, err := job.Send(ctx, fleet.NewID(), t, options...).Await(ctx)
	return err
}

func (q *quorate) serve(ctx context.Context) error { return q.Run(ctx) }
func (q *quorate) close()                          { _ = q.Close(context.Background()) } // the database is removed next

// riverQueue has River's default settings.
type riverQueue struct {
	client *river.Client[pgx.Tx]
	pool   *pgxpool.Pool
}

func riverPool(ctx context.Context, db *database.Database) (*pgxpool.Pool, error) {
	cfg, err := pgxpool.ParseConfig(db.Where[0])
	if err != nil {
		return nil, errors.New("pgx cannot use the server's URL") // err may quote the password
	}
	cfg.MaxConns = conns
	return pgxpool.NewWithConfig(ctx, cfg)
}

func migrateRiver(ctx context.Context, db *database.Database) error {
	pool, err := riverPool(ctx, db)
	if err != nil {
		return err
	}
	defer pool.Close()
	migrator, err := rivermigrate.New(riverpgxv5.New(pool), &rivermigrate.Config{Logger: onlyErrors})
	if err != nil {
		return err
	}
	_, err = migrator.Migrate(ctx, rivermigrate.DirectionUp, nil)
	return err
}

func openRiver(ctx context.Context, s setup, handle func(task)) (*riverQueue, error) {
	pool, err := riverPool(ctx, s.Database)
	if err != nil {
		return nil, err
	}
	workers := river.NewWorkers()
	river.AddWorker(workers, river.WorkFunc(func(_ context.Context, job *river.Job[task]) error {
		handle(job.Args)
		return nil
	}))
	client, err := river.NewClient(riverpgxv5.New(pool), &river.Config{
		Workers: workers, Logger: onlyErrors, JobTimeout: time.Hour,
		Queues: map[string]river.QueueConfig{river.QueueDefault: {MaxWorkers: s.Workers}},
	})
	if err != nil {
		pool.Close()
		return nil, err
	}
	return &riverQueue{client, pool}, nil
}

func (q *riverQueue) send(ctx context.Context, t task, isUrgent bool) error {
	priority := 4 // River's lowest
	if isUrgent {
		priority = 1
	}
	_, err := q.client.Insert(ctx, t, &river.InsertOpts{Priority: priority})
	return err
}

func (q *riverQueue) serve(ctx context.Context) error {
	if err := q.client.Start(ctx); err != nil {
		return err
	}
	<-q.client.Stopped()
	return nil
}

func (q *riverQueue) close() { q.pool.Close() }
