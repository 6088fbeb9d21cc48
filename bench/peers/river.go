package main

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/stdlib"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/riverdriver/riversqlite"
	"github.com/riverqueue/river/rivermigrate"

	"github.com/quorate/quorate/bench/internal/database"
)

// riverSettings is River with a job for each event.
type riverSettings struct {
	workers, conns int
	stateless      bool // jobs store nothing: the speed of the queue alone
	// defaultCooldown is for processes that only insert. River notifies once per cooldown, so a short one slows them down.
	defaultCooldown bool
}

const riverCooldown, riverPoll = 2 * time.Millisecond, 20 * time.Millisecond

func (s riverSettings) intervals() (cooldown, poll time.Duration) {
	if s.defaultCooldown {
		return river.FetchCooldownDefault, river.FetchPollIntervalDefault
	}
	return riverCooldown, riverPoll
}

func (s riverSettings) queueSettings() string {
	work := "state and a deduplication row in one write, completions in River's batches, no order promised"
	if s.stateless {
		work = "jobs store no state"
	}
	cooldown, poll := s.intervals()
	return fmt.Sprintf("InsertManyFast, MaxWorkers %d, FetchCooldown %v, FetchPollInterval %v, pool of %d; %s", s.workers, cooldown, poll, s.conns, work)
}

func (s riverSettings) jobSettings() string { return s.queueSettings() }

func (s riverSettings) openJobs(ctx context.Context, db *database.Database, h *handler) (queue, error) {
	return s.openQueue(ctx, db, h)
}

// Kind makes an event the arguments of a job.
func (event) Kind() string { return "event" }

type riverQueue[Tx any] struct {
	riverSettings
	client    *river.Client[Tx]
	db        *sql.DB // on River's pool
	closePool func() error
}

func (s riverSettings) openQueue(ctx context.Context, db *database.Database, h *handler) (queue, error) {
	if db.Engine == "sqlite" {
		pool, err := sqlitePool(db, s.conns)
		if err != nil {
			return nil, err
		}
		q := &riverQueue[*sql.Tx]{riverSettings: s, db: pool, closePool: pool.Close}
		return q, q.open(ctx, riversqlite.New(pool), h, func(ctx context.Context, e event) error { return applyOnSQLite(ctx, pool, h, e) })
	}
	pool, err := postgresPool(ctx, db, s.conns)
	if err != nil {
		return nil, err
	}
	q := &riverQueue[pgx.Tx]{riverSettings: s, db: stdlib.OpenDBFromPool(pool)}
	q.closePool = func() error {
		defer pool.Close()
		return q.db.Close()
	}
	return q, q.open(ctx, riverpgxv5.New(pool), h, func(ctx context.Context, e event) error { return applyOnPostgres(ctx, pool, h, e) })
}

func (q *riverQueue[Tx]) open(ctx context.Context, driver riverdriver.Driver[Tx], h *handler, apply func(context.Context, event) error) (err error) {
	defer func() {
		if err != nil {
			err = errors.Join(err, q.closePool())
		}
	}()
	migrator, err := rivermigrate.New(driver, &rivermigrate.Config{Logger: peerLog})
	if err != nil {
		return err
	}
	if _, err := migrator.Migrate(ctx, rivermigrate.DirectionUp, nil); err != nil {
		return err
	}
	if _, err := q.db.ExecContext(ctx, riverTables); err != nil {
		return err
	}
	workers := river.NewWorkers()
	river.AddWorker(workers, river.WorkFunc(func(ctx context.Context, j *river.Job[event]) error {
		if q.stateless {
			h.handle(j.Args, state{})
			return nil
		}
		return apply(ctx, j.Args)
	}))
	cooldown, poll := q.intervals()
	q.client, err = river.NewClient(driver, &river.Config{
		Workers: workers, Logger: peerLog, FetchCooldown: cooldown, FetchPollInterval: poll,
		Queues: map[string]river.QueueConfig{river.QueueDefault: {MaxWorkers: q.workers}},
	})
	return err
}

func (q *riverQueue[Tx]) enqueue(ctx context.Context, batch []event) error {
	if len(batch) == 1 {
		_, err := q.client.Insert(ctx, batch[0], nil)
		return err
	}
	params := make([]river.InsertManyParams, len(batch))
	for i, e := range batch {
		params[i].Args = e
	}
	_, err := q.client.InsertManyFast(ctx, params)
	return err
}

func (q *riverQueue[Tx]) start(ctx context.Context) error { return q.client.Start(ctx) }

// busy is asked when all jobs have begun. It goes by the order of an index, so that asking costs River little.
func (q *riverQueue[Tx]) busy(ctx context.Context) (bool, error) {
	return q.hasJob(ctx, "id=(SELECT id FROM river_job WHERE state='running' ORDER BY queue,priority,scheduled_at,id LIMIT 1)")
}

func (q *riverQueue[Tx]) hasJob(ctx context.Context, condition string) (found bool, err error) {
	err = q.db.QueryRowContext(ctx, "SELECT EXISTS(SELECT 1 FROM river_job WHERE "+condition+")").Scan(&found)
	return found, err
}

func (q *riverQueue[Tx]) verify(ctx context.Context, entities []string) error {
	failed, err := q.hasJob(ctx, "state<>'completed' OR attempt<>1")
	if failed {
		return errors.New("verifying: a job was not completed at its first attempt")
	}
	if err != nil || q.stateless {
		return err
	}
	return verifyStates(entities, func(id string) (s state, err error) {
		var text []byte
		if err = q.db.QueryRowContext(ctx, "SELECT state FROM entities WHERE id=$1", id).Scan(&text); err == nil {
			err = json.Unmarshal(text, &s)
		}
		return s, err
	}, inOrder, swapped)
}

func (q *riverQueue[Tx]) close(ctx context.Context) error {
	return errors.Join(q.client.Stop(ctx), q.closePool())
}
