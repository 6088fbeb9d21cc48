// Package rivals lets a writer that keeps losing conflicts on an execution ask other writers for a turn.
//
// A failed commit leaves nothing in the database, so the winner cannot tell that it is starving a rival. The rival's
// [Requester] therefore stores a request, and a store that keeps an execution busy polls for requests. The file
// transact_turns.go in package actor explains how that store then pauses.
//
// Each requester has at most one row in quorate_replies, which lists all executions on which it is starving. It deletes
// the row when that list is empty. The row of a process that has crashed expires, and is deleted by a later request or
// by a fleet's sweep of expired replies.
//
// Requests affect only fairness. They are written and read in the background, and errors are ignored.
package rivals

import (
	"context"
	"encoding/json"
	"hash/crc32"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// lifetime is how long a row is valid. On rqlite, each process uses its own clock, so clocks that differ by about this
// much hide a request.
const lifetime = 5 * time.Second

// The term expires+0 keeps the planner from using the index on that column, which covers all replies.
const (
	deleteSQL = `DELETE FROM quorate_replies WHERE execution_id='quorate/turns' AND (call_id=?1 OR expires+0<CAST(?2 AS BIGINT)/1000)`
	insertSQL = `INSERT INTO quorate_replies(execution_id,call_id,expires,data) VALUES('quorate/turns',?1,CAST(?2 AS BIGINT)/1000,?3)` +
		` ON CONFLICT DO NOTHING`
	selectSQL = `SELECT data AS data FROM quorate_replies WHERE execution_id='quorate/turns' AND call_id<>?1` +
		` AND expires+0 BETWEEN CAST(?2 AS BIGINT)/1000 AND CAST(?3 AS BIGINT)/1000 LIMIT 100`
)

// key stands for an execution in a row, so that the row holds no id that an erasure would have to remove.
// A collision causes only a needless pause.
type key uint32

func keyOf(id string) key { return key(crc32.ChecksumIEEE([]byte(id))) }

// rowData is the JSON in a row's column data.
type rowData struct {
	Keys []key `json:"keys"`
	// Joint has the executions of transactions that need a turn on all of theirs at once.
	Joint []key `json:"joint,omitempty"`
}

func (d rowData) isEmpty() bool { return len(d.Keys)+len(d.Joint) == 0 }

func (d rowData) equals(other rowData) bool {
	return slices.Equal(d.Keys, other.Keys) && slices.Equal(d.Joint, other.Joint)
}

// Requests is a set of executions on which rivals want a turn. The zero value is empty.
type Requests struct{ keys, joint map[key]bool }

// Has reports whether a rival wants a turn on an execution.
func (r Requests) Has(id string) bool { return len(r.keys) > 0 && r.keys[keyOf(id)] }

// HasJoint reports whether a rival wants a joint turn that includes one of the executions.
func (r Requests) HasJoint(ids []string) bool {
	return len(r.joint) > 0 && slices.ContainsFunc(ids, func(id string) bool { return r.joint[keyOf(id)] })
}

// ReadOthers returns the requests of all other requesters. The result is empty if they cannot be read.
func (r *Requester) ReadOthers(ctx context.Context) Requests {
	ctx, cancel := context.WithTimeout(enginectx.ByIndex.Mark(ctx), lifetime)
	defer cancel()
	// Without the upper bound, a crashed process whose clock was an hour ahead would cause pauses for an hour.
	args := []engine.Value{engine.Text(r.name), engine.Now(0), engine.Now(2 * lifetime)}
	results, err := r.eng.Query(ctx, engine.Weak, []engine.Statement{{Name: "requested turns", SQL: selectSQL, Args: args}})
	if err != nil {
		return Requests{}
	}
	requests := Requests{keys: make(map[key]bool), joint: make(map[key]bool)}
	for _, row := range query.RowsOf(results...) {
		var data rowData
		if json.Unmarshal([]byte(row.Text(0)), &data) != nil {
			continue
		}
		for _, k := range data.Keys {
			requests.keys[k] = true
		}
		for _, k := range data.Joint {
			requests.joint[k] = true
		}
	}
	return requests
}

// writeRow replaces the requester's row, or deletes it if there are no keys. It also deletes expired rows.
func (r *Requester) writeRow(ctx context.Context, row rowData) error {
	ctx, cancel := context.WithTimeout(enginectx.ByIndex.Mark(ctx), lifetime)
	defer cancel()
	name := engine.Text(r.name)
	stmts := []engine.Statement{{Name: "request turns", SQL: deleteSQL, Args: []engine.Value{name, engine.Now(0)}}}
	if !row.isEmpty() {
		data, err := json.Marshal(row)
		if err != nil {
			return err
		}
		args := []engine.Value{name, engine.Now(lifetime), engine.Text(string(data))}
		stmts = append(stmts, engine.Statement{Name: "request turns", SQL: insertSQL, Args: args})
	}
	_, err := r.eng.Exec(ctx, stmts)
	return err
}
