package rules

import (
	"cmp"
	"context"
	"math"
	"slices"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

// Tx is a [workspace.Tx] that can also read and save [Run] records. [Store.Transact] creates it.
type Tx struct {
	*workspace.Tx
	dialect engine.Dialect
	saved   map[string]savedRun
	order   []string // of first saving
}

// savedRun is a run that the transaction saved. It is kept encoded, so that it shares no memory
// with the caller and reads as it will after the commit.
type savedRun struct {
	rule, scopeKey string
	status         Status
	body           string
}

// SaveRuns stores runs, replacing any with the same ids. The write is sent when the transaction
// commits. SaveRuns can fail with [workspace.ErrInvalid] or [workspace.ErrTxDone].
func (t *Tx) SaveRuns(runs ...Run) error {
	stmts := make([]engine.Statement, len(runs))
	bodies := make([]string, len(runs))
	for i, r := range runs {
		for field, name := range map[string]string{"Run.ID": r.ID, "Run.Rule": r.Rule, "Run.ScopeKey": r.ScopeKey, "Run.Status": string(r.Status)} {
			if err := names.Check(field, name, workspace.MaxName); err != nil {
				return err
			}
		}
		body, err := strictjson.Marshal(r)
		if err != nil {
			return &engine.InvalidError{Field: "Run", Reason: err.Error()}
		}
		bodies[i] = body
		stmts[i] = engine.Statement{SQL: sqlSave(t.dialect), Args: []engine.Value{
			engine.Text(t.Ref().Tenant), engine.Text(t.Ref().Workspace), engine.Text(r.ID), engine.Text(r.Rule), engine.Text(r.ScopeKey),
			engine.Text(string(r.Status)), engine.Int(r.FiredSeq), engine.Int(r.NextAttemptAt.UnixMicro()), engine.Text(body),
		}}
	}
	if err := t.Exec(stmts...); err != nil {
		return err
	}
	for i, r := range runs {
		if _, again := t.saved[r.ID]; !again {
			t.order = append(t.order, r.ID)
		}
		t.saved[r.ID] = savedRun{r.Rule, r.ScopeKey, r.Status, bodies[i]}
	}
	return nil
}

// Run reads the workspace's [Run] record with the given id. It returns false if there is none.
func (t *Tx) Run(ctx context.Context, id string) (Run, bool, error) {
	if saved, own := t.saved[id]; own {
		if err := t.Exec(); err != nil { // the transaction is over or has failed
			return Run{}, false, err
		}
		r, err := decodeRun(saved.body)
		return r, err == nil, err
	}
	found, err := t.query(ctx, t.selectRuns(withID+byID, id))
	if err != nil || len(found) == 0 {
		return Run{}, false, err
	}
	return found[id].Run, true, nil
}

// ScopeRuns returns the runs with the given rule name and [Run.ScopeKey], omitting those that have
// succeeded. They are sorted by [Run.FiredSeq], and then by order of creation.
func (t *Tx) ScopeRuns(ctx context.Context, rule, scopeKey string) ([]Run, error) {
	all := []Run{}
	stmts := []engine.Statement{ // with <> it would go through all that have succeeded
		t.selectRuns(" AND rule=?3 AND scope_key=?4 AND status<'succeeded' ORDER BY status,fired_seq", rule, scopeKey),
		t.selectRuns(" AND rule=?3 AND scope_key=?4 AND status>'succeeded' ORDER BY status,fired_seq", rule, scopeKey),
	}
	for _, id := range t.order {
		saved := t.saved[id]
		if saved.rule != rule || saved.scopeKey != scopeKey || saved.status == Succeeded {
			continue
		}
		r, err := decodeRun(saved.body)
		if err != nil {
			return nil, err
		}
		all = append(all, r)
		// It keeps its position even if it is stored as succeeded, or in another scope.
		stmts = append(stmts, t.selectRuns(withID+byID, id))
	}
	stored, err := t.query(ctx, stmts...)
	if err != nil {
		return nil, err
	}
	for id, r := range stored {
		if _, replaced := t.saved[id]; !replaced {
			all = append(all, r.Run)
		}
	}
	position := func(r Run) int64 {
		if s, ok := stored[r.ID]; ok {
			return s.position
		}
		return math.MaxInt64 // new runs come last, in the order of saving
	}
	slices.SortStableFunc(all, func(a, b Run) int {
		return cmp.Or(cmp.Compare(a.FiredSeq, b.FiredSeq), cmp.Compare(position(a), position(b)))
	})
	return all, nil
}

// storedRun is a run and its position in the order of creation.
type storedRun struct {
	Run
	position int64
}

func (t *Tx) selectRuns(condition string, values ...string) engine.Statement {
	args := []engine.Value{engine.Text(t.Ref().Tenant), engine.Text(t.Ref().Workspace)}
	for _, v := range values {
		args = append(args, engine.Text(v))
	}
	return engine.Statement{SQL: "SELECT position AS position,body AS body FROM quorate_ws_runs" + query.NoSortOn(t.dialect) + ofWorkspace + condition, Args: args}
}

// query returns the runs that the statements find, by id.
func (t *Tx) query(ctx context.Context, stmts ...engine.Statement) (map[string]storedRun, error) {
	results, err := t.Query(enginectx.ByIndex.Mark(ctx), stmts...)
	if err != nil {
		return nil, err
	}
	found := make(map[string]storedRun)
	for _, res := range results {
		for i := range res.Len() {
			row := res.Fields(i, 2)
			position, _ := row[0].Int()
			body, _ := row[1].Text()
			r, err := decodeRun(body)
			if err != nil {
				return nil, err
			}
			found[r.ID] = storedRun{r, position}
		}
	}
	return found, nil
}
