package postgres

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// job is a list of statements that are sent in one round trip.
type job struct {
	stmts []engine.Statement
	texts []*text // the parsed SQL of each statement
	// outcomeIfLost is the outcome to report if the connection breaks after the statements were sent.
	outcomeIfLost engine.Outcome
	// commits is true if a COMMIT statement ends the transaction. Otherwise the final Sync message ends it, unless a
	// BEGIN has opened it.
	commits bool
	// afterCommit is how many statements follow that COMMIT. Their results and errors are discarded: see wakeup.go.
	afterCommit int
	// unprepared is true if all statements are sent as text, without prepared statements.
	unprepared bool
}

// newJob parses stmts and validates their arguments, so that an invalid statement fails before anything is sent.
func (e *Engine) newJob(c *conn, stmts []engine.Statement, lost engine.Outcome) (*job, *failure) {
	j := &job{stmts: stmts, texts: make([]*text, len(stmts)), outcomeIfLost: lost, unprepared: e.unprepared.Load() && !c.mayPrepare}
	for i := range stmts {
		t := e.texts.get(stmts[i].SQL)
		if stmts[i].Arrays {
			if err := checkArrays(&stmts[i]); err != nil {
				return nil, invalidStatement(i, err)
			}
		}
		if t.count != width(&stmts[i]) {
			return nil, invalidStatement(i, fmt.Errorf("%d parameters for %d arguments", t.count, width(&stmts[i])))
		}
		for n, v := range stmts[i].Args {
			if s, ok := v.Text(); ok {
				if err := checkText(s); err != nil {
					return nil, invalidStatement(i, fmt.Errorf("parameter %d: %w", n+1, err))
				}
			}
		}
		if stmts[i].Expect > 0 {
			t = t.counting()
		}
		j.texts[i] = t
		// After a statement such as CREATE TABLE, the later ones may need its table, so they cannot be prepared in
		// advance.
		j.unprepared = j.unprepared || !t.isPreparable && stmts[i].Name != nameBoundary
	}
	return j, nil
}

// last returns the number of statements that the server answers before the transaction ends.
func (j *job) last() int {
	if j.commits {
		return len(j.stmts) - j.afterCommit - 1
	}
	return len(j.stmts)
}

// invalidStatement returns the failure of a statement that the engine refuses to send.
func invalidStatement(index int, err error) *failure {
	return &failure{outcome: engine.NotApplied, err: &engine.StatementError{Index: index, Message: err.Error()}}
}

// runAfter runs the engine's setup statements and then stmts, and returns the results of both. The index in a failure
// refers to stmts. lost is the outcome to report if the connection breaks.
func (e *Engine) runAfter(c *conn, setup, stmts []engine.Statement, lost engine.Outcome) (results []engine.Result, f *failure) {
	list := stmts
	if len(setup) > 0 {
		list = slices.Concat(setup, stmts)
	}
	j, f := e.newJob(c, list, lost)
	if f == nil {
		results, f = c.run(j)
	}
	return results, adjustStatementIndex(f, len(setup), len(stmts))
}

// queryOptional returns the values of a query that the engine can do without. If the server refuses the query, it
// returns neither values nor a failure. It fails only if the connection is unusable or was interrupted.
func (e *Engine) queryOptional(c *conn, query engine.Statement) ([]engine.Value, *failure) {
	results, f := e.queryAllOptional(c, []engine.Statement{query})
	if len(results) == 0 {
		return nil, f
	}
	return results[0].Values, nil
}

// queryAllOptional is queryOptional for several queries. It returns a result for each, or none at all.
func (e *Engine) queryAllOptional(c *conn, queries []engine.Statement) ([]engine.Result, *failure) {
	setup := e.readSettings(true)
	results, f := e.runAfter(c, setup, queries, engine.NotApplied)
	switch {
	case f == nil:
		return results[len(setup):], nil
	case c.retired || f.retry == retryOnNewConn || c.wasInterrupted():
		return nil, f
	}
	return nil, nil
}

// safely runs body, and turns a panic into a failure.
func (c *conn) safely(body func(*conn) *failure) (f *failure) {
	c.outcomeIfLost = engine.NotApplied
	defer c.recover(func(err error) { f = &failure{outcome: c.outcomeIfLost, reason: engine.ErrProtocol, err: err} })
	return body(c)
}

// run sends the job's statements in one round trip, and returns a result for each. They form one transaction, unless
// one is already open. Preparing new statements and asking for parameter types take extra round trips beforehand.
func (c *conn) run(j *job) (_ []engine.Result, f *failure) {
	if c.isTraced() {
		end := c.trace(j)
		defer func() { end(f) }()
	}
	plans := make([]*prepared, len(j.stmts))
	if !j.unprepared {
		if f := c.prepare(j, plans); f != nil {
			return nil, f
		}
	}
	types, f := c.describe(j)
	if f != nil {
		return nil, f
	}
	p := c.pg.StartPipeline(context.Background())
	// Without a COMMIT, the final Sync message ends the transaction. If the write fails, the Sync has not arrived, and
	// the server rolls back. A COMMIT precedes the Sync, so it may have arrived although the write failed.
	c.unconfirmed = false
	if err := c.send(p, j, plans, types); err != nil {
		_ = p.Close()
		if j.commits {
			return nil, c.broken(j.outcomeIfLost, err)
		}
		return nil, c.broken(engine.NotApplied, err)
	}
	results, f := c.receive(p, j, plans)
	// Close reads the remaining replies. If the connection breaks meanwhile, the driver closes it, and the pool drops it.
	if err := p.Close(); err != nil && f == nil && j.afterCommit == 0 {
		f = c.broken(j.outcomeIfLost, err)
	}
	if f == nil && c.unconfirmed {
		f = &failure{outcome: j.outcomeIfLost, reason: engine.ErrUnavailable, err: errUnconfirmed, unconfirmed: true}
	}
	if f != nil {
		return nil, f
	}
	return results, nil
}

// receive reads the job's results, up to the reply that confirms the end of the transaction.
func (c *conn) receive(p *pgconn.Pipeline, j *job, plans []*prepared) ([]engine.Result, *failure) {
	results := make([]engine.Result, len(j.stmts)-j.afterCommit)
	for i := range results {
		got, err := p.GetResults()
		if err == nil {
			rows, ok := got.(*pgconn.ResultReader)
			if !ok {
				return nil, c.broken(j.outcomeIfLost, unexpected("%T where the rows of a statement were expected", got))
			}
			var columns []string
			if plans[i] != nil {
				columns = plans[i].columns
			}
			err = c.readRows(rows, columns, &results[i])
			if n := j.stmts[i].Expect; n > 0 {
				results[i].RowsAffected = int64(n) // with any other count, it would have failed
			}
		}
		if err != nil {
			if isOverdue(&j.stmts[i], err) {
				return nil, overdueFailure()
			}
			if f := c.applicationFailure(i, &j.stmts[i], err); f != nil {
				return nil, f
			}
			f := c.failed(i, j.last(), j.outcomeIfLost, err)
			f.inBoundary = j.stmts[i].Name == nameBoundary
			f.inApplication = runsApplication(&j.stmts[i])
			f.mayBeTransientLock = f.mayBeTransientLock && !mayTakeAnyLock(&j.stmts[i])
			if st := &j.stmts[i]; st.Name == appsql.Name && (f.reason == engine.ErrLocked || f.reason == engine.ErrInterrupted) {
				f.err = &heldup.StatementError{SQL: st.SQL, Err: f.err}
			}
			if refused, ok := errors.AsType[*engine.StatementError](f.err); ok {
				refused.Miscounted = isMiscounted(&j.stmts[i], err)
			}
			return nil, f
		}
	}
	if j.afterCommit > 0 {
		return results, nil
	}
	got, err := p.GetResults()
	if err != nil && j.commits { // COMMIT has succeeded, so this error cannot mean a rollback
		return nil, c.broken(j.outcomeIfLost, err)
	}
	if err != nil {
		f := c.failed(len(j.stmts), j.last(), j.outcomeIfLost, err)
		if refused, ok := errors.AsType[*engine.StatementError](f.err); ok {
			refused.Index-- // a deferred constraint failed at the end: blame the last statement
		}
		return nil, f
	}
	if _, ok := got.(*pgconn.PipelineSync); !ok {
		return nil, c.broken(j.outcomeIfLost, unexpected("%T where the end of the transaction was expected", got))
	}
	return results, nil
}

// unexpected returns the error for a reply that violates the protocol.
func unexpected(format string, args ...any) error {
	return fmt.Errorf("%w: %s", engine.ErrProtocol, fmt.Sprintf(format, args...))
}

// valueSize is the number of bytes that a value takes in memory, not counting its text.
const valueSize = 32

// readRows reads the rows of one statement into res. If columns is nil, their names come from the reply.
func (c *conn) readRows(rows *pgconn.ResultReader, columns []string, res *engine.Result) error {
	fields := rows.FieldDescriptions()
	if columns == nil {
		columns = columnNames(fields)
	}
	res.Columns = columns
	defer func() { res.Values = c.rows.Take() }()
	var bad error
	for rows.NextRow() {
		values := rows.Values()
		if len(values) != len(fields) || len(fields) != len(columns) {
			bad = cmp.Or(bad, unexpected("a row of %d values for %d columns", len(values), len(columns)))
		}
		if bad != nil {
			continue // read on to the end, which shows the transaction's outcome
		}
		c.in.charge(len(values) * valueSize)
		for k, raw := range values {
			v, err := decode(&fields[k], raw)
			if err != nil {
				bad = unexpected("column %d holds no value of type %d", k, fields[k].DataTypeOID) // err would quote the whole value
				break
			}
			c.rows.Add(v)
		}
	}
	tag, err := rows.Close()
	if err != nil {
		return err
	}
	if bad != nil {
		return bad
	}
	if tag.Insert() || tag.Update() || tag.Delete() {
		res.RowsAffected = tag.RowsAffected()
	}
	return nil
}

// failed returns the failure of a job that was sent, and whose first index statements were answered. The transaction
// ends after last answers. lost is the outcome to report if the error does not show a rollback.
//
// An ordinary error, from a statement or from the commit, means that the transaction was rolled back. So does a
// termination of the session before the last answer. After that answer, a terminated session may have committed. A
// pooler that has lost the server sends its own error in place of any answer, which says nothing about the transaction.
func (c *conn) failed(index, last int, lost engine.Outcome, err error) *failure {
	var pg *pgconn.PgError
	if !errors.As(err, &pg) {
		return c.broken(lost, err)
	}
	f := refused(c.scrub, index, pg)
	severity := cmp.Or(pg.SeverityUnlocalized, pg.Severity)
	switch {
	case severity != "FATAL" && severity != "PANIC" && !strings.HasPrefix(pg.Code, "08"):
		return f
	case pg.Code == "57P01" && index < last: // the server itself has terminated the session
		return c.broken(engine.NotApplied, f.err)
	}
	return c.broken(lost, errors.New(c.scrub.Text(message(pg))))
}

// sessionCodes usually mean that a login was refused, or that a pooler has switched sessions. They mean neither if a
// function raises them.
var sessionCodes = []string{"26000", "28000", "28P01", "3D000", "42P05"}

// applicationFailure returns the failure for an error that affects only the application's statement, or nil for other
// errors.
//
// Some errors normally mean that the server is unavailable, so the engine would retry. Examples are a lack of memory or
// temporary space, and an unreachable foreign server. If the application's own statement causes such an error, the
// server is still usable, and the engine must not retry. An error without a Routine comes from a pooler, and is never
// the statement's fault.
func (c *conn) applicationFailure(index int, st *engine.Statement, err error) *failure {
	pg, ok := errors.AsType[*pgconn.PgError](err)
	isServersError := ok && pg.SeverityUnlocalized == "ERROR" && pg.Routine != ""
	if !isServersError || !runsApplication(st) || st.Name == appsql.TxName {
		return nil
	}
	f := refused(c.scrub, index, pg)
	// The engine's writes succeeded earlier in this transaction, so the application must have made it read-only.
	isMadeReadOnly := pg.Code == "25006"
	isFromFunction := pg.Where != ""
	if isMadeReadOnly || isFromFunction && slices.Contains(sessionCodes, pg.Code) {
		return &failure{outcome: engine.NotApplied, code: pg.Code, err: &engine.StatementError{Index: index, Message: f.err.Error()}}
	}
	if pg.Code != "53400" && (f.retry != retryWithBackoff || f.reason != engine.ErrUnavailable) {
		return nil
	}
	f.reason, f.retry = engine.ErrInterrupted, noRetry
	return f
}

// broken retires c, and returns the failure for the error that has made it unusable.
func (c *conn) broken(outcome engine.Outcome, err error) *failure {
	c.retired = true
	f := &failure{outcome: outcome, reason: reasonOf(err), err: fmt.Errorf("%w: %w", errLost, c.scrub.Error(err))}
	if outcome == engine.NotApplied && f.reason == engine.ErrUnavailable {
		f.retry = retryOnNewConn
	}
	return f
}

// worthPreparing reports whether st should be prepared. The application's statements in commits are not, because their
// tables may depend on earlier statements. Nor are large statements, or those for which takesColumnTypes is true.
func worthPreparing(st *engine.Statement) bool {
	return st.Name != appsql.Name && width(st) <= maxPreparedParams && !takesColumnTypes(st)
}

// prepare sets plans[i] to the prepared statement for j.stmts[i], if that is worth preparing. It prepares the missing
// and expired ones in one round trip.
func (c *conn) prepare(j *job, plans []*prepared) *failure {
	var missing []int
	now := time.Now()
	for i := range j.stmts {
		st := &j.stmts[i]
		if !worthPreparing(st) {
			continue
		}
		plan := c.statements.find(j.texts[i].sql, st)
		if plan != nil && now.Sub(plan.since) > maxPreparedAge {
			c.statements.remove(plan)
			plan = nil
		}
		plans[i] = plan
		if plan == nil && !containsEquivalent(j.stmts, missing, st) {
			missing = append(missing, i)
		}
	}
	if len(missing) == 0 {
		return nil
	}
	p := c.pg.StartPipeline(context.Background())
	needed := []string{nameLimit}
	if c.mayPrepare { // A pooler's session lacks the search path and the role.
		needed = append(needed, nameLocal)
	}
	settings := c.sendSettings(p, j, needed...)
	for _, name := range c.statements.drop {
		p.SendDeallocate(name)
	}
	drops := len(c.statements.drop)
	names := make([]string, len(missing))
	types := make([]uint32, 0, 16)
	for k, i := range missing {
		types = types[:0]
		for n := range paramCount(&j.stmts[i]) {
			oid, _ := paramType(&j.stmts[i], n)
			types = append(types, oid)
		}
		names[k] = c.statements.name()
		p.SendPrepare(names[k], j.texts[i].render(j.stmts[i].Args), types)
	}
	if err := p.Sync(); err != nil {
		_ = p.Close()
		return c.broken(engine.NotApplied, err)
	}
	f := func() *failure {
		if f := c.skipResults(p, settings+drops); f != nil {
			return f
		}
		c.statements.drop = c.statements.drop[:0]
		for k, i := range missing {
			got, err := p.GetResults()
			if err != nil {
				return c.failed(i, len(j.stmts)+1, engine.NotApplied, err)
			}
			desc, ok := got.(*pgconn.StatementDescription)
			if !ok || len(desc.ParamOIDs) != paramCount(&j.stmts[i]) || sizeOf(desc.Fields) > maxDescription {
				return c.broken(engine.NotApplied, unexpected("%T where a statement's description was expected", got))
			}
			desc.Name, desc.SQL = names[k], j.texts[i].sql
			c.statements.add(newPrepared(j.texts[i].sql, &j.stmts[i], desc))
		}
		return nil
	}()
	if err := p.Close(); err != nil && f == nil {
		f = c.broken(engine.NotApplied, err)
	}
	if f != nil {
		return f
	}
	for i := range j.stmts {
		if plans[i] == nil && worthPreparing(&j.stmts[i]) {
			// If the new prepared statement does not fit the arguments either, the statement is sent as text.
			plans[i] = c.statements.find(j.texts[i].sql, &j.stmts[i])
		}
	}
	return nil
}

// sendSettings queues those statements of the job that have one of the names, and returns their number. They make
// settings that must also apply while other statements are prepared or described.
func (c *conn) sendSettings(p *pgconn.Pipeline, j *job, names ...string) (sent int) {
	for i := range j.stmts {
		st, a := &j.stmts[i], &c.args
		if slices.Contains(names, st.Name) {
			a.set(st, nil)
			p.SendQueryParams(j.texts[i].render(st.Args), a.values, a.types, a.formats, nil)
			sent++
		}
	}
	return sent
}

// skipResults reads and discards the next n results.
func (c *conn) skipResults(p *pgconn.Pipeline, n int) *failure {
	for range n {
		got, err := p.GetResults()
		if rows, ok := got.(*pgconn.ResultReader); ok && err == nil {
			_, err = rows.Close()
		}
		if err != nil {
			return c.failed(0, 1, engine.NotApplied, err)
		}
	}
	return nil
}

// containsEquivalent reports whether a statement at one of the indexes has the same SQL and parameter types as st.
func containsEquivalent(stmts []engine.Statement, index []int, st *engine.Statement) bool {
	for _, i := range index {
		if o := &stmts[i]; o.SQL == st.SQL && sameTypes(o, st) {
			return true
		}
	}
	return false
}

// sameTypes reports whether b's arguments fit a statement that was prepared for a's. An untyped argument of b fits any
// type.
func sameTypes(a, b *engine.Statement) bool {
	if paramCount(a) != paramCount(b) {
		return false
	}
	for i := range paramCount(a) {
		has, hasNow := paramType(a, i)
		if oid, now := paramType(b, i); now != hasNow || oid != 0 && oid != has {
			return false
		}
	}
	return true
}
