package client

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// asWritten holds the parameters that keep a node from rewriting times and random values in a write. The client does
// that itself: see [appsql.Replicate].
//
// Reads must not get norwrandom, which turns their rewriting on before rqlite 10.2.7. Later versions rewrite only
// strong reads, which get noparse to prevent that.
const asWritten = "norwtime&norwrandom"

// deterministicWrite is a write that has the same result on all nodes.
type deterministicWrite struct {
	stmts        []engine.Statement
	guards       []int // the indexes of the statements that were added, in order
	randomPerRow []int // the indexes of the caller's statements that draw a value for each row
	// names has [appsql.Replicated.Names] by the indexes of the caller's statements.
	names map[int]map[string]string
}

// replicate rewrites stmts so that every node computes the same times and random values. After some statements it adds
// a guard, a statement that fails the transaction if the rewrite was not valid.
func (e *Engine) replicate(ctx context.Context, stmts []engine.Statement) (deterministicWrite, error) {
	w := deterministicWrite{stmts: make([]engine.Statement, 0, len(stmts))}
	facts := e.replicationFacts(time.Now())
	hasRefreshed := false
	for i, st := range stmts {
		r, err := appsql.Replicate(st.SQL, st.Args, facts)
		if r.DependsOnSchema && !hasRefreshed {
			hasRefreshed = true
			e.refreshSchema(ctx)
			facts = e.replicationFacts(facts.Now)
			r, err = appsql.Replicate(st.SQL, st.Args, facts)
		}
		if err != nil {
			return w, refuseStatement("exec", i, err.Error())
		}
		e.noteReplicated(r)
		st.SQL = trimSQL(r.SQL)
		if !st.Returning && isFromApplication(ctx) {
			// The caller may read the rows without having set the flag.
			st.Returning, _ = appsql.ReturnsOwnRows(st.SQL)
		}
		if st.Returning {
			st.SQL = appsql.SpaceAfterReturning(st.SQL)
		}
		w.stmts = append(w.stmts, st)
		if r.DrawsByRow {
			w.randomPerRow = append(w.randomPerRow, i)
		}
		if r.Names != nil {
			if w.names == nil {
				w.names = make(map[int]map[string]string)
			}
			w.names[i] = r.Names
		}
		if r.Guard != "" {
			w.guards = append(w.guards, len(w.stmts))
			w.stmts = append(w.stmts, engine.Statement{SQL: r.Guard})
		}
	}
	return w, nil
}

// restoreResults translates the results or the error back to the caller's statements. It removes the results of guards,
// and restores the original column names.
func (w deterministicWrite) restoreResults(results []engine.Result, err error) ([]engine.Result, error) {
	if len(w.guards)+len(w.randomPerRow)+len(w.names) == 0 {
		return results, err
	}
	if err == nil {
		for _, at := range slices.Backward(w.guards) {
			results = slices.Delete(results, at, at+1)
		}
		for at, names := range w.names {
			for i, sent := range results[at].Columns {
				results[at].Columns[i] = cmp.Or(names[sent], sent)
			}
		}
		return results, nil
	}
	if refused, ok := errors.AsType[*engine.StatementError](err); ok {
		earlier, isGuard := slices.BinarySearch(w.guards, refused.Index)
		refused.Index -= earlier
		if isGuard {
			refused.Index, refused.Message = refused.Index-1, appsql.GuardFailure
		} else if slices.Contains(w.randomPerRow, refused.Index) {
			refused.Message = appsql.ExplainKey(refused.Message)
		}
	}
	if value, ok := errors.AsType[*DecodeError](err); ok {
		earlier, _ := slices.BinarySearch(w.guards, value.Statement)
		value.Statement -= earlier
	}
	return nil, err
}

// replicateSchema is replicate for schema statements. It refuses a statement that would need a guard.
func (e *Engine) replicateSchema(ddl []string) ([]string, error) {
	texts := make([]string, len(ddl))
	for i, sql := range ddl {
		// The statements before this one may put a view in the place of a table.
		facts := e.replicationFacts(time.Now())
		facts.WithRowids = nil
		r, err := appsql.Replicate(sql, nil, facts)
		if err != nil {
			return nil, refuseStatement("define", i, err.Error())
		}
		if r.Guard != "" {
			return nil, refuseStatement("define", i, appsql.GuardFailure)
		}
		e.noteReplicated(r)
		texts[i] = r.SQL
	}
	return texts, nil
}

// refuseStatement returns an error with the statement's index, so that the store can resend the other commits of a
// batch.
func refuseStatement(op string, index int, why string) error {
	return &engine.Error{Op: op, Outcome: engine.NotApplied, Err: &engine.StatementError{Index: index, Message: why}}
}
