package plan

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// Quorate cannot add a condition to the application's statements. They therefore come last, after a guard that aborts
// the transaction if any of their commits has lost. The guard also stops the second copy of a request. The optimistic
// forms need no guard, because they check all commits.
//
// After an abort, the store finds the losers with one read, and resends the other writes. Package appsql rejects
// statements that could commit the transaction, because rqlite would run them.
var (
	guardSQLite = NewText("check", `WITH w(id) AS (VALUES {(?)}) INSERT INTO quorate_lost(id) SELECT NULL FROM w WHERE NOT `+isNotLost)
	// The cast fails on purpose, with a message for whoever reads the server's log.
	guardPostgres = NewText("check", `WITH w(id,token) AS (VALUES {(?,?)}) SELECT ('quorate repeats this batch without the commits that lost: '||count(*))::int`+
		` FROM w WHERE (`+isWinner+`) IS NOT TRUE HAVING count(*)>0`)
)

// applicationLock serializes batches that have statements of the application. They lock the application's rows in no
// particular order, and could otherwise deadlock. A single commit skips this lock, so that it delays no other batch
// while it waits for a row. The first key is arbitrary, and the second distinguishes stores.
var applicationLock = engine.Statement{Name: ApplicationLockName, SQL: `SELECT pg_advisory_xact_lock(1366650738,'executions'::regclass::oid::int)::text`}

// ApplicationLockName is the name of the statement that takes applicationLock.
const ApplicationLockName = "turn"

// HasStatements reports whether the write is a commit with statements of the application.
func (w *Write) HasStatements() bool {
	return w.Kind == KindCommit && w.SideEffects != nil && len(w.Statements) > 0
}

// emitGuard emits the guard for the commits that have statements without a condition. It must precede the deletion of
// the executions that a joint removes, whose rows it reads.
func (p *Plan) emitGuard() {
	var guard Rows
	for _, w := range p.commits {
		if !w.HasStatements() && !w.releasesKeys() {
			continue
		}
		switch p.form {
		case &sqliteConditional:
			guard.Text, guard.Args = guardSQLite, append(guard.Args, engine.Text(w.ID))
		case &postgresConditional:
			guard.Text, guard.Args = guardPostgres, append(guard.Args, engine.Text(w.ID), engine.Text(w.Token))
		}
	}
	if guard.Text != nil {
		p.Statements = guard.Emit(p.Statements, p.traits)
	}
}

// emitApplication emits the application's statements, after the lock if that is needed.
func (p *Plan) emitApplication() {
	var stmts []engine.Statement
	commits := 0
	for _, w := range p.commits {
		if !w.HasStatements() {
			continue
		}
		stmts = append(stmts, w.Statements...)
		if commits > 0 && p.traits.Dialect == engine.PostgreSQL {
			stmts[len(stmts)-len(w.Statements)].Name = appsql.NextName
		}
		commits++
	}
	if p.traits.Dialect == engine.PostgreSQL && commits > 1 {
		p.Statements = append(p.Statements, applicationLock)
	}
	p.Statements = append(p.Statements, stmts...)
}

// SkipApplicationLock removes applicationLock from the plan. It is for a part of a split batch, which must not wait
// for blocked batches, and whose lock timeout is too short for a deadlock.
func (p *Plan) SkipApplicationLock() {
	p.Statements = slices.DeleteFunc(p.Statements, func(st engine.Statement) bool { return st.Name == ApplicationLockName })
}

// AttributeError rewrites the error of a plan that was not applied, if a statement of the application caused it. The
// new error quotes that statement, and its index counts only the application's statements. A violation of a deferred
// constraint is attributed to the last statement.
func (p *Plan) AttributeError(err error) error {
	cause, ok := errors.AsType[*engine.Error](err)
	if !ok || !slices.ContainsFunc(p.commits, (*Write).HasStatements) {
		return err
	}
	// SQLite and rqlite report a deferred constraint at the COMMIT, so that error names no statement.
	const deferredViolation = "FOREIGN KEY constraint failed"
	last := len(p.Statements) - 1
	refused, ok := errors.AsType[*engine.StatementError](err)
	if !ok {
		failedAtCommit := cause.Reason == nil && strings.Contains(err.Error(), deferredViolation)
		if !failedAtCommit {
			return err
		}
		refused = &engine.StatementError{Index: last, Message: deferredViolation}
	}
	refusedIndex := min(refused.Index, last) // The sender may have appended a notification to the plan's statements.
	firstOfApplication := p.firstApplicationIndex()
	if refusedIndex < firstOfApplication {
		return err
	}
	return &engine.Error{Op: cause.Op, Outcome: engine.NotApplied, Reason: cause.Reason,
		Err: fmt.Errorf("%w, in %.60q", &engine.StatementError{Index: refusedIndex - firstOfApplication, Message: refused.Message}, p.Statements[refusedIndex].SQL)}
}

// firstApplicationIndex returns the index of the application's first statement.
func (p *Plan) firstApplicationIndex() int {
	first := len(p.Statements)
	for _, w := range p.commits {
		if w.HasStatements() {
			first -= len(w.Statements)
		}
	}
	return first
}

// A Culprit is the commit at whose SQL the database has refused a plan. It may still succeed alone, because it may
// only have clashed with another commit of the plan.
type Culprit struct {
	Write  *Write // nil if the error names no statement of the application
	Passed int    // the number of commits whose SQL succeeded before
}

// CulpritOf returns the commit that the engine's error points to.
func (p *Plan) CulpritOf(err error) Culprit {
	refused, ok := errors.AsType[*engine.StatementError](err)
	end := p.firstApplicationIndex()
	if !ok || refused.Index < end {
		return Culprit{}
	}
	passed := 0
	for _, w := range p.commits {
		if !w.HasStatements() {
			continue
		}
		end += len(w.Statements)
		if refused.Index < end {
			return Culprit{Write: w, Passed: passed}
		}
		passed++
	}
	return Culprit{}
}
