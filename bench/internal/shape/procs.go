package shape

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/bench/internal/database"
)

func procs(ctx context.Context, m *measurement) error {
	return growth(ctx, m, []int{1, m.scaled(4), m.scaled(16)}, func(ctx context.Context, t *trial, processes int) error {
		if err := t.startWorkers(ctx, processes, setup{Definitions: 1}); err != nil {
			return err
		}
		warmup := t.scaled(200)
		n, executions := t.scaled(3*t.Rate), warmup
		if t.Rate == 0 {
			n = t.scaled(20_000)
			executions = n // so that no two events share a commit
		}
		if err := t.feedWorkers(ctx, func(string, float64) {}, warmup, warmup, 0); err != nil {
			return err
		}
		record := t.column(fmt.Sprint("processes=", processes))
		if err := t.feedWorkers(ctx, record, n, executions, t.Rate); err != nil {
			return err
		}
		if t.db.Engine == "postgres" {
			if err := t.serverStatistics(ctx, record, warmup+n); err != nil {
				return err
			}
		}
		return t.verify(ctx, warmup+n)
	})
}

// serverStatistics records all client connections of a PostgreSQL server, and how many rows of the
// inbox it has fetched for each event. It ends the workers: a session reports its counts then.
func (t *trial) serverStatistics(ctx context.Context, record recorder, events int) error {
	conns, err := database.Number(ctx, t.admin, "SELECT count(*) FROM pg_stat_activity WHERE backend_type='client backend'")
	if err != nil {
		return err
	}
	t.killWorkers()
	if err := t.pause(ctx, 500*time.Millisecond); err != nil {
		return err
	}
	scanned, err := database.Number(ctx, t.admin, "SELECT seq_tup_read+idx_tup_fetch FROM pg_stat_user_tables WHERE relid='quorate_inbox'::regclass")
	record("connections", float64(conns))
	record("rows_scanned", float64(scanned)/float64(events))
	return err
}

func idleProcs(ctx context.Context, m *measurement) error {
	return growth(ctx, m, []int{1, m.scaled(50)}, func(ctx context.Context, t *trial, definitions int) error {
		if err := t.startWorkers(ctx, t.scaled(16), setup{Definitions: definitions}); err != nil {
			return err
		}
		if definitions > 1 { // there are more slots to divide
			if err := t.pause(ctx, 4*time.Second); err != nil {
				return err
			}
		}
		s, err := t.measure(ctx, func() error { return t.pause(ctx, 5*time.Second) }) // each lease is renewed once
		if err != nil {
			return err
		}
		t.column(fmt.Sprint("definitions=", definitions)).costPer(s, s.took.Seconds())

		// Workers that had stopped looking for work would be cheap too.
		if _, err := t.measure(ctx, func() error { return sendJobs(ctx, t.fleet, 1, 1, 0) }); err != nil {
			return err
		}
		return t.verify(ctx, 1)
	})
}

func crowd(ctx context.Context, t *trial) error {
	processes, n := t.scaled(80), t.scaled(1500)
	// Each also has a connection that listens, so PostgreSQL has to allow 200.
	if err := t.startWorkers(ctx, processes, setup{Definitions: 1, Conns: 1}); err != nil {
		return err
	}
	if err := t.pause(ctx, 3*time.Second); err != nil {
		return err
	}
	record := t.column(fmt.Sprint("processes=", processes))
	if err := t.feedWorkers(ctx, record, n, n, 500); err != nil {
		return err
	}
	reports, err := t.askAll(ctx, askUsage)
	if err != nil {
		return err
	}
	working := 0
	for _, r := range reports {
		if r.Handled > 0 {
			working++
		}
	}
	record("ratio", float64(working)/float64(processes))
	return t.verify(ctx, n)
}
