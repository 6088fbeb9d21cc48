package tables

import (
	"context"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// This file finds the ids at which a list by id has to look. jobs_at.go reads the jobs there.

// Candidate is a row of an index. Each field but ID is zero if the index does not tell.
type Candidate struct {
	ID, Definition string
	// State is Done also for an earlier job that was cancelled.
	State   jobrows.State
	MovedAt time.Time
}

// IDBounds are the ids from one on, and below another unless that is "".
type IDBounds struct{ From, Below string }

// Has reports whether an id is among them.
func (b IDBounds) Has(id string) bool { return id >= b.From && (b.Below == "" || id < b.Below) }

// IDIndex makes the statement for the n candidates with the greatest ids within bounds.
type IDIndex func(within IDBounds, n int) engine.Statement

// byID returns the index of a query that ends in its conditions. args are their numbered parameters, and order ends with the id.
func byID(sql string, order []string, args ...engine.Value) IDIndex {
	column := order[len(order)-1]
	return func(within IDBounds, n int) engine.Statement {
		s := engine.Statement{Name: "ids of jobs", SQL: sql, Args: append([]engine.Value{}, args...)}
		bind := func(v engine.Value) string {
			s.Args = append(s.Args, v)
			return "?" + strconv.Itoa(len(s.Args))
		}
		s.SQL += ` AND ` + column + `>=substr(` + bind(query.Bound(within.From)) + `,2)`
		if within.Below != "" {
			s.SQL += ` AND ` + column + `<substr(` + bind(query.Bound(within.Below)) + `,2)`
		}
		s.SQL += ` ORDER BY ` + strings.Join(order, " DESC,") + ` DESC LIMIT ` + bind(engine.Int(int64(n)))
		return s
	}
}

// isFirst compares the first column of an index with the first parameter, and keeps it in the order: see [query.NoSort].
func isFirst(d engine.Dialect, column string) string {
	if d == engine.PostgreSQL {
		return column + `=ANY(ARRAY[substr(?1,2)])`
	}
	return column + `=substr(?1,2)`
}

// StartsByID returns the index of all starts.
func (t Jobs) StartsByID() IDIndex {
	return func(within IDBounds, n int) engine.Statement {
		d := t.dialect()
		state, args := jobrows.StateAt(d, clock.Now(t.Store.Engine()))
		sql := `SELECT q.execution_id AS id,q.definition_id AS definition,` + state + ` AS state` +
			` FROM quorate_inbox q` + query.NoSortOn(d) + ` WHERE ` + jobrows.Starts(d)
		return byID(sql, []string{"q.execution_id"}, args...)(within, n)
	}
}

// ParkedByID returns the index of the parked events of a definition.
func (t Jobs) ParkedByID(definition string) IDIndex {
	sql := `SELECT execution_id AS id FROM quorate_inbox` + query.NoSortOn(t.dialect()) +
		` WHERE ` + jobrows.ParkedOfDefinition + ` AND definition_id=substr(?1,2)`
	return byID(sql, []string{"execution_id"}, query.Bound(definition))
}

// ShelvesOf returns all that a definition can have, also those that are empty now.
func ShelvesOf(definition string) (shelves []Shelf) {
	for _, status := range []store.Status{store.StatusRunning, store.StatusSuspended, store.StatusDone, store.StatusFailed, store.StatusCancelled} {
		for _, list := range []string{string(status), string(status) + "+"} {
			shelves = append(shelves, Shelf{Definition: definition, Status: status, list: list})
		}
	}
	return shelves
}

// ShelfByID returns the index of a shelf.
func (t Jobs) ShelfByID(s Shelf) IDIndex {
	d := t.dialect()
	sql := `SELECT id AS id,'' AS definition,'' AS state,quorate_moved AS moved FROM executions` + query.NoSortOn(d) +
		` WHERE ` + isFirst(d, "definition_id") + ` AND quorate_list=?2`
	return byID(sql, []string{"definition_id", query.InByteOrder(d, "id")}, query.Bound(s.Definition), engine.Text(s.list))
}

// EarlierJobsByID returns the index of all earlier jobs.
func (t Jobs) EarlierJobsByID() IDIndex {
	sql := `SELECT execution_id AS id,definition_id AS definition,ending AS state,finished AS moved` +
		` FROM quorate_history` + query.NoSortOn(t.dialect()) + ` WHERE true`
	return byID(sql, []string{"execution_id"})
}

// LabelledByID returns the index of the ids that have a label.
func (t Jobs) LabelledByID(label store.Label) IDIndex {
	sql := `SELECT execution_id AS id FROM quorate_labels` + query.NoSortOn(t.dialect()) +
		` WHERE ` + isFirst(t.dialect(), "name") + ` AND value=substr(?2,2)`
	return byID(sql, []string{"name", "execution_id"}, query.Bound(label.Name), query.Bound(label.Value))
}

// MostProbed is how many rows an [IDProbe] reads.
const MostProbed = 1000

// IDProbe reads candidates from an index that is not in the order of ids. That is of use only if it gets them all.
type IDProbe engine.Statement

const probeName = "ids of few jobs"

// ProbeEvents returns the probe of a range of the inbox.
func (t Jobs) ProbeEvents(r jobrows.Range) IDProbe {
	latest, args := r.Latest(t.dialect(), 0, MostProbed)
	return IDProbe{Name: probeName, SQL: `SELECT (SELECT i.execution_id FROM quorate_inbox i WHERE i.seq=l.seq) AS id FROM (` + latest + `) l`, Args: args}
}

// ProbeShelf returns that of the executions on a shelf that have moved since a time.
func (t Jobs) ProbeShelf(s Shelf, since time.Time) IDProbe {
	return IDProbe{
		Name: probeName,
		SQL: `SELECT id AS id FROM executions` + query.NoSortOn(t.dialect()) +
			` WHERE definition_id=substr(?,2) AND quorate_list=? AND quorate_moved>=? ORDER BY quorate_moved DESC LIMIT ?`,
		Args: []engine.Value{query.Bound(s.Definition), engine.Text(s.list), engine.Int(since.UnixMicro()), engine.Int(MostProbed)},
	}
}

// ProbeEnded returns that of the earlier jobs that have ended since a time, which may be zero.
func (t Jobs) ProbeEnded(e Ended, since time.Time) IDProbe {
	return IDProbe{
		Name: probeName,
		SQL:  `SELECT h.execution_id AS id` + ofEnding(t.dialect()) + ` AND h.finished>=?3 ORDER BY h.finished DESC LIMIT ?4`,
		Args: []engine.Value{query.Bound(e.Definition), engine.Text(e.ending), engine.Int(max(0, since.UnixMicro())), engine.Int(MostProbed)},
	}
}

// Candidates reads n rows of each index, and the probes, on one snapshot.
func (t Jobs) Candidates(ctx context.Context, indexes []IDIndex, within IDBounds, n int, probes []IDProbe) (indexed, probed [][]Candidate, _ error) {
	var stmts []engine.Statement
	for _, index := range indexes {
		stmts = append(stmts, index(within, n))
	}
	for _, probe := range probes {
		stmts = append(stmts, engine.Statement(probe))
	}
	results, err := query.All(ctx, t.Store, stmts...)
	if err != nil {
		return nil, nil, err
	}
	found := make([][]Candidate, len(results))
	for i := range results {
		found[i] = each(query.RowsOf(results[i]), candidateIn)
	}
	return found[:len(indexes)], found[len(indexes):], nil
}

func candidateIn(row query.Row) Candidate {
	c := Candidate{ID: row.Text(0), Definition: row.Text(1), State: jobrows.State(row.Text(2))}
	if moved := row.Int(3); moved > 0 {
		c.MovedAt = time.UnixMicro(moved)
	}
	return c
}

// StoredChildren returns the ids at which an execution or an earlier job has a parent. One may come twice.
func (t Jobs) StoredChildren(ctx context.Context, parent string) ([]string, error) {
	const name = "ids of children"
	args := []engine.Value{query.Bound(parent)}
	labelled := `SELECT execution_id AS id FROM quorate_labels` + query.NoSortOn(t.dialect()) +
		` WHERE name='.parent' AND value BETWEEN substr(?1,2) AND substr(?1,2) ORDER BY value,execution_id`
	results, err := query.All(ctx, t.Store,
		engine.Statement{Name: name, SQL: labelled, Args: args},
		engine.Statement{Name: name, SQL: `SELECT execution_id AS id FROM quorate_history WHERE parent=substr(?1,2)`, Args: args})
	return each(query.RowsOf(results...), firstText), err
}
