// Package rules keeps the runs of a rule engine beside an event log: each firing of a rule,
// its attempts, and what became of it. It is for applications that react to a log of package
// workspace with rules of their own and want retries, order within a scope, and runs that
// another process takes over. It stores and finds runs; it neither evaluates rules nor
// executes anything.
//
//	engine, err := rules.New(ctx, ws) // ws is a *workspace.Store
//	err = engine.Transact(ctx, ref, func(ctx context.Context, tx *rules.Tx) error {
//		events, err := tx.Read(ctx, workspace.Query{After: position, Limit: 100})
//		...
//		return tx.SaveRuns(rules.Run{ID: id, Rule: "remind", ScopeKey: `["o-17"]`, Status: rules.Pending, NextAttemptAt: at})
//	})
//	due, err := engine.Due(ctx, time.Now(), 10, rules.Policy{}) // in any process
//
// What else a rule engine remembers are documents of the workspace (see
// [workspace.Tx.Put]): a rule's position, its state for each scope, its versions, events that
// it could not evaluate, the last tick of a schedule. All of it changes together with the
// runs, in one transaction. The program in examples/rules is such an engine.
package rules

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/byindex"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

// Status is where a run stands. Any move from one to another is allowed.
type Status string

// The statuses of a run. Pending and retrying runs wait for their next attempt; those from
// Succeeded on have come to an end.
const (
	Pending   Status = "pending"
	Retrying  Status = "retrying"
	Running   Status = "running"
	Succeeded Status = "succeeded"
	Dead      Status = "dead"
	Cancelled Status = "cancelled"
	Skipped   Status = "skipped"
)

// Run is one firing of a rule and what became of it.
type Run struct {
	// ID identifies the run in its workspace.
	ID string `json:"id"`
	// Rule is the name of the rule.
	Rule string `json:"rule"`
	// ScopeKey names what the run is about, such as `["o-17"]`, or [] for a rule without
	// scopes. It is only compared.
	ScopeKey string `json:"scope_key"`
	// FiredSeq is the position of the event that fired the run, Matched the positions of all
	// events that took part.
	FiredSeq int64   `json:"fired_seq"`
	Matched  []int64 `json:"matched,omitempty"`

	Status Status `json:"status"`
	// Attempts counts the attempts so far.
	Attempts int `json:"attempts"`
	// NextAttemptAt is when a waiting run is due. For a running one it is when another
	// process may take it over; the process that executes it saves a later time before that.
	NextAttemptAt time.Time `json:"next_attempt_at"`
	// Error is why the last attempt failed.
	Error string `json:"error,omitempty"`
	// Data is JSON of the application's own: checkpoints, output, times. Its keys keep
	// their order, and its numbers their digits.
	Data json.RawMessage `json:"data,omitempty"`
}

const (
	selectFound = `SELECT tenant_id AS tenant_id,workspace_id AS workspace_id,body AS body FROM quorate_ws_runs r`
	ofWorkspace = ` WHERE tenant_id=?1 AND workspace_id=?2`

	// Three indexes begin with the workspace, so a statement names its own by the order: see [query.NoSort].
	withID = ` AND id BETWEEN ?3 AND ?3`
	byID   = ` ORDER BY id`
)

func sqlSave(d engine.Dialect) string {
	last := `SELECT position FROM quorate_ws_runs` + query.NoSortOn(d) + ofWorkspace + ` ORDER BY position DESC LIMIT 1`
	return `INSERT INTO quorate_ws_runs(tenant_id,workspace_id,id,position,rule,scope_key,status,fired_seq,next_attempt_at,body)` +
		` VALUES(?1,?2,?3,COALESCE((` + last + `),0)+1,?4,?5,?6,?7,?8,?9)` +
		` ON CONFLICT(tenant_id,workspace_id,id) DO UPDATE SET rule=excluded.rule,scope_key=excluded.scope_key,status=excluded.status,fired_seq=excluded.fired_seq,next_attempt_at=excluded.next_attempt_at,body=excluded.body`
}

// Store finds runs in all workspaces of a [workspace.Store]. It is safe for concurrent use.
type Store struct{ ws *workspace.Store }

// New returns a store on ws, which stays the caller's, and creates the table of runs if it is
// missing. It blocks until the table is there or ctx ends. Errors: [workspace.ErrInvalid],
// [workspace.ErrUnavailable], the context's.
func New(ctx context.Context, ws *workspace.Store) (*Store, error) {
	if ws == nil {
		return nil, &engine.InvalidError{Field: "store", Reason: "is nil"}
	}
	if err := migration.Rules.Run(ctx, ws.Engine()); err != nil {
		return nil, fmt.Errorf("open rules: %w", err)
	}
	return &Store{ws}, nil
}

// Transact runs fn in a transaction, as [workspace.Store.Transact] does, on the log, the
// documents and the runs of a workspace.
func (s *Store) Transact(ctx context.Context, ref workspace.Ref, fn func(ctx context.Context, tx *Tx) error) error {
	return s.ws.Transact(ctx, ref, func(ctx context.Context, tx *workspace.Tx) error {
		return fn(ctx, &Tx{Tx: tx, dialect: s.dialect(), saved: make(map[string]savedRun)})
	})
}

func (s *Store) dialect() engine.Dialect { return s.ws.Engine().Traits().Dialect }

// Found is a run and its workspace.
type Found struct {
	workspace.Ref
	Run Run
}

// query reads runs.
func (s *Store) query(ctx context.Context, sql string, args []engine.Value) ([]Found, error) {
	results, err := s.ws.Engine().Query(byindex.Mark(ctx), engine.Linearizable, []engine.Statement{{SQL: sql, Args: args}})
	if err != nil {
		return nil, fmt.Errorf("read runs: %w", err)
	}
	return decode(results)
}

func decode(results []engine.Result) ([]Found, error) {
	var out []Found
	for i := range results[0].Len() {
		row := results[0].Fields(i, 3)
		var f Found
		f.Tenant, _ = row[0].Text()
		f.Workspace, _ = row[1].Text()
		body, _ := row[2].Text()
		var err error
		if f.Run, err = decodeRun(body); err != nil {
			return nil, err
		}
		out = append(out, f)
	}
	return out, nil
}

func decodeRun(body string) (r Run, err error) {
	if err := json.Unmarshal([]byte(body), &r); err != nil {
		return Run{}, fmt.Errorf("stored run: %w", err)
	}
	return r, nil
}

// Filter narrows [Store.Runs]. Zero fields narrow nothing.
type Filter struct {
	ID       string
	Rule     string
	ScopeKey string
	Status   Status
	// Limit is how many runs to return at most; 0 means all.
	Limit int
}

// Runs returns the runs of a workspace that match all of the filter, the newest first. Saving
// a run again does not move it. It blocks for one linearizable read. Errors:
// [workspace.ErrInvalid], [workspace.ErrUnavailable], [workspace.ErrClosed], the context's.
func (s *Store) Runs(ctx context.Context, ref workspace.Ref, f Filter) ([]Run, error) {
	if f.Limit < 0 {
		return nil, &engine.InvalidError{Field: "Filter.Limit", Reason: "is negative"}
	}
	args := []engine.Value{engine.Text(ref.Tenant), engine.Text(ref.Workspace)}
	sql, order := selectFound+query.NoSortOn(s.dialect())+ofWorkspace, " ORDER BY position DESC"
	switch {
	case f.ID != "":
		sql, order, args = sql+withID, byID, append(args, engine.Text(f.ID))
	case f.Rule != "" || f.Status != "": // a search, for which another index may be better
		sql = selectFound + ofWorkspace
	}
	for _, c := range []struct{ column, value string }{{"rule", f.Rule}, {"scope_key", f.ScopeKey}, {"status", string(f.Status)}} {
		if c.value != "" {
			args = append(args, engine.Text(c.value))
			sql += fmt.Sprintf(" AND %s=?%d", c.column, len(args))
		}
	}
	sql += order
	if f.Limit > 0 {
		args = append(args, engine.Int(int64(f.Limit)))
		sql += fmt.Sprintf(" LIMIT ?%d", len(args))
	}
	found, err := s.query(ctx, sql, args)
	return runs(found), err
}

func runs(found []Found) []Run {
	out := make([]Run, len(found))
	for i := range found {
		out[i] = found[i].Run
	}
	return out
}
