package main

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
)

// snapshot is all that the database holds of a run's executions, as plain SQL
// tells it.
type snapshot struct {
	executions map[string]row
	sides      []table
	timers     map[timer]int64 // the number of the commit that each is from
	gaps       []string        // executions whose trace is not numbered from zero on, without a gap
}

// row is an execution's row: version by its column and by its document.
type row struct {
	mark
	document int64
}

// table holds rows that belong to executions. Ordered ones are in the order in which they were written.
type table struct {
	name    string
	ordered bool
	rows    []sideRow
}

// sideRow is what an operation left beside a state: its execution and its name.
type sideRow struct{ exec, name string }

type timer struct{ exec, path string }

// settled takes a snapshot while nothing changes. A request that a client has
// given up may still be on its way when the run is over, so this looks again
// until nothing has changed meanwhile.
func settled(ctx context.Context, cl cluster) (*snapshot, error) {
	count := func() (string, error) {
		rows, err := cl.query(ctx, `SELECT count(*), sum(version), (SELECT count(*) FROM outbox), (SELECT count(*) FROM quorate_inbox) FROM executions`)
		return fmt.Sprint(rows), err
	}
	for range 20 {
		before, err := count()
		retry.Sleep(ctx, 300*time.Millisecond)
		s, failed := take(ctx, cl)
		after, again := count()
		if err := errors.Join(err, failed, again); err != nil {
			return nil, fmt.Errorf("read the database: %w", err)
		}
		if before == after {
			return s, nil
		}
	}
	return nil, errors.New("the database does not come to rest")
}

// take reads all tables.
func take(ctx context.Context, cl cluster) (*snapshot, error) {
	s := &snapshot{executions: make(map[string]row), timers: make(map[timer]int64)}
	err := each(ctx, cl, `SELECT id, version, json_extract(data,'$.context.n'), json_extract(data,'$.version') FROM executions WHERE definition_id='chaos' ORDER BY id`, func(r []any) {
		s.executions[fmt.Sprint(r[0])] = row{mark{integer(r[1]), integer(r[2])}, integer(r[3])}
	})
	if err != nil {
		return nil, err
	}
	err = each(ctx, cl, `SELECT execution_id, path, fire_at FROM timers ORDER BY execution_id, path`, func(r []any) {
		s.timers[timer{fmt.Sprint(r[0]), fmt.Sprint(r[1])}] = integer(r[2])
	})
	if err != nil {
		return nil, err
	}
	err = each(ctx, cl, `SELECT execution_id FROM trace GROUP BY execution_id HAVING max(idx)<>count(*)-1 ORDER BY execution_id`, func(r []any) {
		s.gaps = append(s.gaps, fmt.Sprint(r[0]))
	})
	if err != nil {
		return nil, err
	}
	for _, t := range []struct {
		name    string
		ordered bool
		sql     string
	}{
		{"outbox", true, `SELECT target_id, json_extract(event,'$.id') FROM outbox ORDER BY seq`},
		{"processed_events", false, `SELECT execution_id, event_id FROM processed_events ORDER BY execution_id, event_id`},
		{"spawns", true, `SELECT parent_id, child_id FROM spawns ORDER BY seq`},
		{"trace", true, `SELECT execution_id, 't'||json_extract(entry,'$.n') FROM trace ORDER BY execution_id, idx`},
		{"quorate_inbox", true, `SELECT execution_id, json_extract(event,'$.id') FROM quorate_inbox ORDER BY seq`},
	} {
		side := table{name: t.name, ordered: t.ordered}
		err := each(ctx, cl, t.sql, func(r []any) {
			side.rows = append(side.rows, sideRow{fmt.Sprint(r[0]), fmt.Sprint(r[1])})
		})
		if err != nil {
			return nil, err
		}
		s.sides = append(s.sides, side)
	}
	return s, nil
}

// each reads the rows of a query, page by page.
func each(ctx context.Context, cl cluster, sql string, add func(r []any)) error {
	const page = 5000
	for offset := 0; ; offset += page {
		rows, err := cl.query(ctx, sql+" LIMIT ? OFFSET ?", page, offset)
		if err != nil {
			return err
		}
		for _, r := range rows {
			add(r)
		}
		if len(rows) < page {
			return nil
		}
	}
}

func integer(v any) int64 {
	switch v := v.(type) {
	case int64:
		return v
	case float64:
		return int64(v)
	}
	return -1
}
