package store

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// fetchOnce sends reads in one request. It returns those whose executions were withheld,
// and reports the others.
func (s *Store) fetchOnce(reads []*Read, q fetchQuery, report func(i int, err error)) (large []largeValue) {
	if len(reads) == 0 {
		return nil
	}
	d := s.traits.Dialect
	loads, forEvent, ledger := plan.Rows{Text: plan.Load[d]}, plan.Rows{Text: plan.LoadForEvent[d]}, plan.Rows{Text: plan.IsProcessed}
	byID := make([]int, 0, len(reads)) // positions of the loads
	for i, r := range reads {
		*r = Read{kind: r.kind, id: r.id, event: r.event}
		if r.kind != readIsProcessed {
			r.knownBefore = s.versions.lookup(r.id)
		}
		switch r.kind {
		case readLoad:
			byID = append(byID, i)
		case readLoadForEvent:
			forEvent.Args = append(forEvent.Args, engine.Int(int64(i)), engine.Text(r.id), engine.Text(r.event))
		case readIsProcessed:
			ledger.Args = append(ledger.Args, engine.Int(int64(i)), engine.Text(r.id), engine.Text(r.event))
		}
	}
	slices.SortFunc(byID, func(i, j int) int { return strings.Compare(reads[i].id, reads[j].id) })
	for n, i := range byID {
		if n == 0 || reads[i].id != reads[byID[n-1]].id {
			loads.Args = append(loads.Args, engine.Text(reads[i].id))
		}
	}
	var stmts []engine.Statement
	for _, r := range []*plan.Rows{&loads, &forEvent, &ledger} {
		if len(r.Args) > 0 {
			stmts = r.Emit(stmts, &s.traits)
		}
	}
	results, err := q.run(stmts)
	if err != nil {
		for i := range reads {
			report(i, fmt.Errorf("load: %w", err))
		}
		return nil
	}
	errs := make(map[int]error)
	stray := false
	for _, r := range []*plan.Rows{&loads, &forEvent, &ledger} {
		for k := range r.Count {
			if err := take(reads, byID, r == &loads, r == &ledger, &results[r.First+k], errs, &stray); err != nil {
				for i := range reads {
					report(i, fmt.Errorf("load: %w", err))
				}
				return nil
			}
		}
	}
	for i, r := range reads {
		if r.exec != nil && errs[i] == nil {
			version, created := r.exec.Version, r.exec.base.created
			if errs[i] = s.versions.detectRollback(s.log, r.id, r.knownBefore, version, created); errs[i] == nil {
				s.versions.acknowledge(r.id, version, created)
			}
		}
		switch {
		case errs[i] != nil:
			report(i, errs[i])
		case r.withheldSize > 0 && q.withholds:
			large = append(large, largeValue{int64(i), r.withheldSize})
		case r.withheldSize > 0:
			report(i, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrProtocol, Err: errors.New("the answer lacks the execution's data")})
		case r.kind == readLoad && r.exec == nil && stray:
			// In a table that others made, ids may compare in ways of their own.
			report(i, &InvalidDataError{ID: r.id, Reason: "the id in the row is another text, or none"})
		case r.kind == readLoad && r.exec == nil:
			report(i, &NotFoundError{ID: r.id})
		default:
			report(i, nil)
		}
	}
	return large
}

// take puts the rows of one result into the reads they are for. byID holds the
// positions of the loads, in the order of their ids; stray is set if there is a row
// with an id that none of them asked for. It returns an error if the result as a
// whole cannot be understood.
func take(reads []*Read, byID []int, load, ledger bool, res *engine.Result, errs map[int]error, stray *bool) error {
	names := []string{"n", "version", "token", "data", "definition", "created", "moved", "processed"}
	switch {
	case load:
		names = names[:7]
		names[0] = "id"
	case ledger:
		names = names[:1]
	}
	cols, err := columns(res, names...)
	if err != nil {
		return err
	}
	next, withheld := 0, res.Column("withheld")
	for i := range res.Len() {
		row := res.Row(i)
		if load {
			id, _ := row[cols[0]].Bytes()
			// The rows come in the order of the ids in practice, but nothing promises
			// it.
			if next == len(byID) || reads[byID[next]].id != id {
				var found bool
				next, found = slices.BinarySearchFunc(byID, id, func(i int, id string) int { return strings.Compare(reads[i].id, id) })
				if !found {
					*stray = true
					continue
				}
			}
			for ; next < len(byID) && reads[byID[next]].id == id; next++ {
				if err := reads[byID[next]].decodeRow(row, &cols, withheldSize(row, withheld)); err != nil {
					errs[byID[next]] = err
				}
			}
			continue
		}
		n, ok := row[cols[0]].Int()
		if !ok || n < 0 || n >= int64(len(reads)) {
			return &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrProtocol, Err: fmt.Errorf("column %q does not name a row that was asked for", names[0])}
		}
		r := reads[n]
		if ledger {
			r.processed = true
			continue
		}
		if err := r.decodeRow(row, &cols, withheldSize(row, withheld)); err != nil {
			errs[int(n)] = err
			continue
		}
		p, _ := row[cols[7]].Int()
		r.processed = p != 0
	}
	return nil
}

// decodeRow puts one row of executions into the read.
func (r *Read) decodeRow(row []engine.Value, cols *[9]int, withheld int64) error {
	version, ok := row[cols[1]].Int()
	if !ok {
		return &InvalidDataError{ID: r.id, Reason: invalidVersion}
	}
	created, _ := row[cols[5]].Int()
	r.stamp, r.withheldSize = rowStamp{version, created}, withheld
	if withheld > 0 {
		return nil
	}
	data, ok := row[cols[3]].Bytes()
	if !ok {
		return &InvalidDataError{ID: r.id, Reason: "data is not text"}
	}
	e, err := decode(r.id, data, version)
	if err != nil {
		return err
	}
	token, ok := row[cols[2]].Bytes()
	// The row's own definition, which others may have written differently from the
	// JSON's.
	definition, _ := row[cols[4]].Bytes()
	moved, _ := row[cols[6]].Int()
	if ok {
		e.base = base{token: token, definition: definition, list: listKey(e.Status, e.ParentID), parent: e.ParentID, err: e.Error, created: created, moved: moved}
	}
	r.exec = e
	return nil
}

// decode decodes one row. Should the decoder panic on some input, that fails
// this row and none beside it.
func decode(id, data string, version int64) (e *Execution, err error) {
	defer func() {
		if p := recover(); p != nil {
			e, err = nil, &InvalidDataError{ID: id, Reason: fmt.Sprintf("decoding panicked: %v", p)}
		}
	}()
	return decodeExecution(id, data, version)
}
