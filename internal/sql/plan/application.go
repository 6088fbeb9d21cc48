package plan

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// The application's statements cannot be given a condition. So they come last, behind a guard that
// fails the transaction unless each commit that has some has won in it. The second copy of a request
// fails there too. The forms together and optimistic need no guard: they check all commits.
//
// When the guard has undone a batch, one read finds the losers, and the store sends the rest again. Package appsql
// admits only statements that cannot commit the transaction, since rqlite would run those.
var (
	guardSQLite = NewText("check", `WITH w(id) AS (VALUES {(?)}) INSERT INTO quorate_lost(id) SELECT NULL FROM w WHERE NOT `+isNotLost)
	// The cast fails, with a text for whoever reads the server's log.
	guardPostgres = NewText("check", `WITH w(id,token) AS (VALUES {(?,?)}) SELECT ('quorate repeats this batch without the commits that lost: '||count(*))::int`+
		` FROM w WHERE (`+isWinner+`) IS NOT TRUE HAVING count(*)>0`)
)

// applicationLock keeps batches from deadlocking on the application's rows, which they lock in no
// particular order. A single commit does without, so that it holds up nobody while it waits for a
// row. The first number is arbitrary, the second tells stores apart.
var applicationLock = engine.Statement{Name: ApplicationLockName, SQL: `SELECT pg_advisory_xact_lock(1366650738,'executions'::regclass::oid::int)::text`}

// ApplicationLockName is the name of the statement by which batches take turns.
const ApplicationLockName = "turn"

// HasStatements reports whether the write is a commit with statements of the application.
func (w *Write) HasStatements() bool {
	return w.Kind == KindCommit && w.SideEffects != nil && len(w.Statements) > 0
}

func (p *Plan) emitApplication() {
	var guard Rows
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
	if p.traits.Dialect == engine.PostgreSQL && commits > 1 {
		p.Statements = append(p.Statements, applicationLock)
	}
	p.Statements = append(p.Statements, stmts...)
}

// SkipApplicationLock is for a request that gives up too soon for a deadlock, and must not wait for batches that
// are held up.
func (p *Plan) SkipApplicationLock() {
	p.Statements = slices.DeleteFunc(p.Statements, func(st engine.Statement) bool { return st.Name == ApplicationLockName })
}

// AttributeError restates the error of a plan that was not applied, if a statement of the application caused
// it. With one commit, the index becomes that among its statements. A deferred constraint counts
// against the last one.
func (p *Plan) AttributeError(err error) error {
	cause, ok := errors.AsType[*engine.Error](err)
	if !ok || !slices.ContainsFunc(p.commits, (*Write).HasStatements) {
		return err
	}
	// SQLite and rqlite report this for the COMMIT, not for a statement.
	const deferred = "FOREIGN KEY constraint failed"
	last := len(p.Statements) - 1
	refused, ok := errors.AsType[*engine.StatementError](err)
	if !ok {
		if cause.Reason != nil || !strings.Contains(err.Error(), deferred) {
			return err
		}
		refused = &engine.StatementError{Index: last, Message: deferred}
	}
	at := min(refused.Index, last) // a notification may follow
	first := p.firstApplicationIndex()
	if at < first {
		return err
	}
	return &engine.Error{Op: cause.Op, Outcome: engine.NotApplied, Reason: cause.Reason,
		Err: fmt.Errorf("%w, in %.60q", &engine.StatementError{Index: at - first, Message: refused.Message}, p.Statements[at].SQL)}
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
