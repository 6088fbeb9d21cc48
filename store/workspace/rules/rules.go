// Package rules provides storage for your own rule engine on top of an event log from package
// workspace. It records each firing of a rule as a run, with its attempts and outcome, and finds
// the runs that are due. That supports retries, ordering within a scope, and takeover by another
// process. The package does not evaluate rules or execute runs.
//
//	engine, err := rules.New(ctx, ws) // ws is a *workspace.Store
//	err = engine.Transact(ctx, ref, func(ctx context.Context, tx *rules.Tx) error {
//		events, err := tx.Read(ctx, workspace.Query{After: position, Limit: 100})
//		...
//		return tx.SaveRuns(rules.Run{ID: id, Rule: "remind", ScopeKey: `["o-17"]`, Status: rules.Pending, NextAttemptAt: at})
//	})
//	due, err := engine.Due(ctx, time.Now(), 10, rules.Policy{}) // in any process
//
// Keep the rule engine's other state in workspace documents ([workspace.Tx.Put]), such as each
// rule's position, state, versions and dead letters. A transaction changes runs, documents and the
// log atomically, and reads have the same guarantees as in package workspace. examples/rules is a
// complete rule engine.
//
// What release 0.1 has stored for rules is in such documents. So is what later releases stored with methods such as
// SaveState and SaveProgress:
//
//	kind               name                  JSON
//	rules:state:RULE   the scope key         the state
//	rules:progress     the rule              cursor, generation, definition, deadlines, silent_through,
//	                                         and position in the order of creation
//	rules:schedule     the schedule          ticked_at in Unix microseconds, and position
//	rules:dead-letter  sorts oldest first    rule, seq, error
//	rules:rule         the rule              version, status, rule, provenance
package rules

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

// Status is the state of a run. The package allows any transition between statuses.
type Status string

// These are the statuses of a run. Pending and Retrying runs wait for their next attempt.
// Succeeded, Dead, Cancelled and Skipped runs have finished.
const (
	Pending   Status = "pending"
	Retrying  Status = "retrying"
	Running   Status = "running"
	Succeeded Status = "succeeded"
	Dead      Status = "dead"
	Cancelled Status = "cancelled"
	Skipped   Status = "skipped"
)

// Run records one firing of a rule, with its attempts and outcome.
type Run struct {
	// ID identifies the run in its workspace.
	ID string `json:"id"`
	// Rule is the name of the rule.
	Rule string `json:"rule"`
	// ScopeKey identifies what the run is about, such as `["o-17"]` for one order. Use `[]` for a
	// rule that does not track subjects separately. The package only compares keys for equality.
	ScopeKey string `json:"scope_key"`
	// FiredSeq is the position of the event that fired the rule. Matched holds the positions of all
	// events that contributed.
	FiredSeq int64   `json:"fired_seq"`
	Matched  []int64 `json:"matched,omitempty"`

	Status Status `json:"status"`
	// Attempts counts the attempts so far.
	Attempts int `json:"attempts"`
	// NextAttemptAt is when a waiting run is due. For a running run, it is when another process may
	// take over, so the executing process must extend it in time.
	NextAttemptAt time.Time `json:"next_attempt_at"`
	// Error is why the last attempt failed.
	Error string `json:"error,omitempty"`
	// Data is your own JSON, such as checkpoints or output. Key order and numbers are preserved
	// exactly.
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

// Store saves and finds the [Run] records of all workspaces in a [workspace.Store]. Create one with
// [New]. It is safe for concurrent use.
type Store struct{ ws *workspace.Store }

// New returns a store that keeps [Run] records in the database of ws, and creates the table of runs
// if necessary. The caller remains responsible for closing ws. New blocks until the table is ready
// or ctx ends. It can fail with [workspace.ErrInvalid], [workspace.ErrUnavailable] or the context's
// error.
func New(ctx context.Context, ws *workspace.Store) (*Store, error) {
	if ws == nil {
		return nil, &engine.InvalidError{Field: "store", Reason: "is nil"}
	}
	if err := migration.Rules.Run(ctx, ws.Engine()); err != nil {
		return nil, fmt.Errorf("open rules: %w", err)
	}
	return &Store{ws}, nil
}

// Transact runs fn in a transaction on one workspace, like [workspace.Store.Transact]. The
// transaction can also read and save the workspace's [Run] records.
func (s *Store) Transact(ctx context.Context, ref workspace.Ref, fn func(ctx context.Context, tx *Tx) error) error {
	return s.ws.Transact(ctx, ref, func(ctx context.Context, tx *workspace.Tx) error {
		return fn(ctx, &Tx{Tx: tx, dialect: s.dialect(), saved: make(map[string]savedRun)})
	})
}

func (s *Store) dialect() engine.Dialect { return s.ws.Engine().Traits().Dialect }

// Found pairs a run that [Store.Due] returned with the workspace to which it belongs.
type Found struct {
	workspace.Ref
	Run Run
}

// query reads runs.
func (s *Store) query(ctx context.Context, sql string, args []engine.Value) ([]Found, error) {
	results, err := s.ws.Engine().Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, []engine.Statement{{SQL: sql, Args: args}})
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

// Filter selects runs for [Store.Runs]. Zero fields are ignored.
type Filter struct {
	ID       string
	Rule     string
	ScopeKey string
	Status   Status
	// Limit is how many runs to return at most; 0 means all.
	Limit int
}

// Runs returns a workspace's runs that match f, most recently created first. It takes one read, and
// can fail with [workspace.ErrInvalid], [workspace.ErrUnavailable], [workspace.ErrClosed] or the
// context's error.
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
