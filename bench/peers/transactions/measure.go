package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/pgcluster"
)

// servers are a PostgreSQL that syncs every commit, and a PgBouncer in front of it.
type servers struct {
	postgres *pgcluster.Server
	bouncer  *pgcluster.Bouncer
	admin    *pgx.Conn
	// processes are those of PostgreSQL and of PgBouncer.
	processes []meter.Server
}

func startServers(ctx context.Context) (_ *servers, err error) {
	s := new(servers)
	if s.postgres, err = pgcluster.Start(ctx, "--fsync=on", "--shared_buffers=128MB", "--commit_siblings=0"); err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, s.close())
		}
	}()
	if s.admin, err = pgx.Connect(ctx, s.postgres.URL()); err != nil {
		return nil, err
	}
	// The database gets an entry of its own, since PgBouncer would otherwise reach it through the proxy of the tests.
	host, port, _ := net.SplitHostPort(s.postgres.Addr)
	route := fmt.Sprintf("%s = host=%s port=%s", s.admin.Config().Database, host, port)
	if s.bouncer, err = pgcluster.StartBouncer(ctx, s.postgres.URL(), "[databases]", route); err != nil {
		return nil, err
	}
	s.processes = []meter.Server{{Root: os.Getpid(), Name: "pgbouncer"}}
	if backend, found := meter.FindProcess(int(s.admin.PgConn().PID())); found {
		s.processes = append(s.processes, meter.Server{Root: backend.Parent})
	}
	return s, nil
}

func (s *servers) close() (err error) {
	if s.admin != nil {
		err = s.admin.Close(context.Background())
	}
	if s.bouncer != nil {
		err = errors.Join(err, s.bouncer.Close())
	}
	return errors.Join(err, s.postgres.Close())
}

// result is that of one entry in one round.
type result struct{ rate, cpuMicros float64 }

// roundLimit ends a round that makes no progress.
const roundLimit = 2 * time.Minute

// measure lets a system work through a backlog, in tables that are new.
func (s *servers) measure(ctx context.Context, e *entry, cfg config) (_ result, err error) {
	ctx, cancel := context.WithTimeout(ctx, roundLimit)
	defer cancel()
	// The pooler's sessions would keep statements that were prepared for the types of the last round.
	const endSessions = "SELECT pg_terminate_backend(pid,5000) FROM pg_stat_activity WHERE backend_type='client backend' AND pid<>pg_backend_pid()"
	if _, err := s.admin.Exec(ctx, endSessions); err != nil {
		return result{}, err
	}
	const renew = "DROP SCHEMA public CASCADE; CREATE SCHEMA public; CREATE TABLE sales(id bigserial PRIMARY KEY,job bigint,tx xid8 DEFAULT pg_current_xact_id())"
	if _, err := s.admin.Exec(ctx, renew); err != nil {
		return result{}, err
	}
	url := s.postgres.URL()
	if e.pooled {
		url = s.bouncer.URL
	}
	if e.delayed > 0 {
		url += fmt.Sprint("&commit_delay=", e.delayed.Microseconds())
	}
	sys, err := e.open(ctx, url, e.sends)
	if err != nil {
		return result{}, err
	}
	defer func() { err = errors.Join(err, sys.close(ctx), s.verify(ctx, e)) }()
	if err := sys.enqueue(ctx, cfg.jobs); err != nil {
		return result{}, err
	}
	if _, err := s.admin.Exec(ctx, "ANALYZE"); err != nil {
		return result{}, err
	}
	if err := sys.start(ctx); err != nil {
		return result{}, err
	}
	// The first jobs pay for logins, and the last ones for no reads of the queue.
	first, err := s.await(ctx, func(r reading) bool { return r.done >= cfg.jobs/20 })
	if err != nil {
		return result{}, err
	}
	last, err := s.await(ctx, func(r reading) bool {
		hasLasted := r.done > first.done && r.at.Sub(first.at) >= cfg.window
		return hasLasted || r.done >= cfg.jobs/2+cfg.jobs/20
	})
	if err != nil {
		return result{}, err
	}
	steps := float64(last.done - first.done)
	return result{rate: steps / last.at.Sub(first.at).Seconds(), cpuMicros: float64((last.cpu - first.cpu).Microseconds()) / steps}, nil
}

// reading is how far a round has come.
type reading struct {
	done int
	at   time.Time
	cpu  time.Duration
}

// await returns the first reading that suffices.
func (s *servers) await(ctx context.Context, suffices func(reading) bool) (r reading, err error) {
	for {
		// The highest key is cheap to read, and ahead of the count by no more than the transactions in flight.
		if err := s.admin.QueryRow(ctx, "SELECT coalesce(max(id),0) FROM sales").Scan(&r.done); err != nil {
			return r, err
		}
		if r.at = time.Now(); suffices(r) {
			break
		}
		retry.Sleep(ctx, 20*time.Millisecond)
	}
	r.cpu = meter.Read().CPU
	for _, p := range s.processes {
		r.cpu += p.CPU()
	}
	return r, nil
}

// verify checks that each step has written once, in a transaction of its own, and has sent what it should.
func (s *servers) verify(ctx context.Context, e *entry) error {
	var rows, jobs, transactions int
	if err := s.admin.QueryRow(ctx, "SELECT count(*),count(DISTINCT job),count(DISTINCT tx) FROM sales").Scan(&rows, &jobs, &transactions); err != nil {
		return err
	}
	if rows != jobs || rows != transactions {
		return fmt.Errorf("%d rows were written by %d jobs in %d transactions", rows, jobs, transactions)
	}
	if !e.sends {
		return nil
	}
	var sent int
	if err := s.admin.QueryRow(ctx, "SELECT count(*) FROM quorate_jobs WHERE definition='receipt'").Scan(&sent); err != nil {
		return err
	}
	if sent != rows {
		return fmt.Errorf("%d steps have sent %d jobs", rows, sent)
	}
	return nil
}
