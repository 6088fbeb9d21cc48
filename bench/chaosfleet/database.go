package main

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// remains is what a run has left in the database.
type remains struct {
	rows      []row
	stored    map[string][]int // the numbers of the events that were stored for each chain, in their order
	delivered []delivery       // what the publishers got, in its order
	parked    []parkedEvent
	balances  map[string]int64
}

// row is an execution.
type row struct {
	id, definition string
	status         string
	state          state
	failure        string
}

// delivery is a message that a publisher got.
type delivery struct {
	execution, id string
	n             int
}

// ask runs a query until there is an answer, a minute at most: the cluster may be failing.
func (r *run) ask(ctx context.Context, sql string, args ...engine.Value) (engine.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	res, err := r.eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: sql, Args: args}})
	if err != nil {
		return engine.Result{}, err
	}
	return res[0], nil
}

// each reads a table page by page, by its first column.
func (r *run) each(ctx context.Context, table, columns string, after engine.Value, add func(v []engine.Value) error) error {
	const page = 1000
	key, _, _ := strings.Cut(columns, ",")
	for {
		res, err := r.ask(ctx, "SELECT "+columns+" FROM "+table+" WHERE "+key+">? ORDER BY "+key+" LIMIT ?", after, engine.Int(page))
		if err != nil {
			return err
		}
		for i := range res.Len() {
			after = res.Row(i)[0]
			if err := add(res.Row(i)); err != nil {
				return fmt.Errorf("%s %v: %w", table, after, err)
			}
		}
		if res.Len() < page {
			return nil
		}
	}
}

// rows reads all executions.
func (r *run) rows(ctx context.Context) (rows []row, err error) {
	err = r.each(ctx, "executions", "id,definition_id,data", engine.Text(""), func(v []engine.Value) error {
		var doc struct {
			Status  string
			Error   string
			Context state
		}
		err := json.Unmarshal([]byte(text(v[2])), &doc)
		rows = append(rows, row{text(v[0]), text(v[1]), doc.Status, doc.Context, doc.Error})
		return err
	})
	return rows, err
}

// read reads all that a run has left.
func (r *run) read(ctx context.Context) (*remains, error) {
	left := &remains{stored: make(map[string][]int)}
	var err error
	if left.rows, err = r.rows(ctx); err != nil {
		return nil, err
	}
	if left.balances, err = r.balances(ctx); err != nil {
		return nil, err
	}
	if left.parked, err = r.parked(ctx); err != nil {
		return nil, err
	}
	err = r.each(ctx, "chaos_world", "seq,execution,id,n", engine.Int(0), func(v []engine.Value) error {
		n, _ := v[3].Int()
		left.delivered = append(left.delivered, delivery{text(v[1]), text(v[2]), int(n)})
		return nil
	})
	if err != nil {
		return nil, err
	}
	return left, r.each(ctx, "chaos_stored", "seq,execution,event", engine.Int(0), func(v []engine.Value) error {
		var e struct {
			Kind string
			Data item
		}
		err := json.Unmarshal([]byte(text(v[2])), &e)
		if e.Kind == known || e.Kind == newer {
			left.stored[text(v[1])] = append(left.stored[text(v[1])], e.Data.N)
		}
		return err
	})
}

func text(v engine.Value) string {
	s, _ := v.Text()
	return s
}

// parked reads the events that were given up.
func (r *run) parked(ctx context.Context) (parked []parkedEvent, err error) {
	err = r.each(ctx, "(SELECT * FROM quorate_inbox WHERE parked=1) p", "seq,execution_id,event,error", engine.Int(0), func(v []engine.Value) error {
		var e struct{ Kind string }
		err := json.Unmarshal([]byte(text(v[2])), &e)
		parked = append(parked, parkedEvent{text(v[1]), e.Kind, text(v[3])})
		return err
	})
	return parked, err
}

// waiting returns how many events wait, and the last number that one got. It reports those that
// were wrongly given up.
func (r *run) waiting(ctx context.Context) (n, last int64, err error) {
	res, err := r.ask(ctx, "SELECT count(*),coalesce(max(seq),0) FROM quorate_inbox WHERE parked<>1")
	if err != nil {
		return 0, 0, err
	}
	v := res.Row(0)
	n, _ = v[0].Int()
	last, _ = v[1].Int()
	parked, err := r.parked(ctx)
	judgeParked(parked, r.report)
	return n, last, err
}

// describe returns some of the events that wait.
func (r *run) describe(ctx context.Context, which string) string {
	const columns = "seq,definition_id,execution_id,due,attempts,retry_at,error,event"
	res, err := r.ask(ctx, "SELECT "+columns+" FROM quorate_inbox WHERE "+which+" ORDER BY seq LIMIT 5")
	if err != nil {
		return " " + err.Error()
	}
	text := " " + columns
	for i := range res.Len() {
		text += fmt.Sprintf("\n              %v", res.Row(i))
	}
	return text
}
