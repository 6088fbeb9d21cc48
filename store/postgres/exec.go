package postgres

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// rowsPerStatement is the most rows that one of the store's statements carries: see "Prepared statements" in the
// package comment.
const rowsPerStatement = 64

// Exec runs stmts in order in one transaction, and returns one Result for each. All statements are
// sent in one message. The isolation level is the database's default, normally READ COMMITTED.
// LastInsertID is always 0, so use RETURNING instead.
//
// Exec waits for an unavailable server, subject to ctx and [WithRetryTimeout], and retries after a
// deadlock or a serialization failure. The error matches [engine.ErrOutcomeUnknown] if the connection
// breaks after the statements were sent, or if the response is too large. Other errors match
// [engine.ErrNotApplied].
//
// When ctx ends, a request that is under way may still succeed. Once it has run for 100 ms, Exec asks the
// server to cancel it, which costs the connection but usually gives a definite outcome. Exec waits for the
// answer until 200 ms after the end of ctx.
//
// With a synchronous standby, success means that the standby has everything that stmts wrote or
// read. If it does not confirm that, the outcome is also unknown. For statements that change no
// rows, the confirmation takes up to two more round trips.
//
// In addition to the errors of [Open], Exec can fail with:
//
//   - a [*engine.StatementError] if the server rejects a statement;
//   - [engine.ErrLocked] if a statement waits more than 200 ms for a lock;
//   - [engine.ErrInterrupted] if a statement exceeds the server's statement_timeout;
//   - [engine.ErrFull], [engine.ErrReadOnly] or [engine.ErrTooLarge].
func (e *Engine) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if len(stmts) == 0 {
		return nil, e.checkUsable(ctx, "exec")
	}
	if f := e.rejectForbidden(stmts); f != nil {
		return nil, f.toError("exec")
	}
	given := len(stmts)
	stmts = e.narrow(ctx, stmts)
	stage, _ := heldup.Of(ctx)
	if !stage.IsBlocked() && slices.ContainsFunc(stmts, beginsOwnTransaction) {
		stage.State = heldup.OwnTransaction
	}
	if stage.State == heldup.Refused {
		if err := e.quotas.refused.Enter(ctx, stage.Group); err != nil {
			return nil, err
		}
		defer e.quotas.refused.Leave()
	}
	in, allowed, f := e.admit(ctx, stage)
	if f != nil {
		return nil, f.toError("exec")
	}
	m := waitForServer
	if in != nil {
		m |= in.mode
		defer in.leave()
	} else if !stage.Batch {
		m |= useSinglesQuota
	}
	var results []engine.Result
	var transientLockWait time.Duration
	tries := 0
	err := e.do(ctx, "exec", m, func(c *conn) (f *failure) {
		if f := e.learnIdentity(ctx, c); f != nil {
			return f
		}
		allowed = e.quotas.currentAllowance(allowed)
		limited := allowed
		mustNotWait := allowed == firstTry || stage.Divisible
		if mustNotWait && e.pool.servers[0].local["lock_timeout"] != "" {
			limited.lock = 200 * time.Millisecond // the connection string's timeout is for writes that wait alone
		}
		limited.lock = max(limited.lock, transientLockWait)
		if results, f = e.runLimited(c, stmts, limited, stage); f == nil {
			return nil
		}
		if f.code == "53100" { // disk full; 53400 is ErrFull too, but concerns only one statement
			e.fullness.Note(f.toError("exec"))
		}
		if transientLockWait < maxTransientLockWait && e.waitedForTransientLock(c, stage, f) {
			transientLockWait, f.retry = max(2*transientLockWait, minTransientLockWait), retryAtOnce
			return f
		}
		// A deadlock can take as long as a lock timeout, and recur as often, so it is reported like one.
		tries++
		isDeadlock := f.code == "40P01"
		keepsLosing := f.retry == retryAtOnce && tries > 2
		if stage.State != heldup.Unmanaged && (isDeadlock || keepsLosing) {
			f.reason = engine.ErrLocked
		}
		if errors.Is(f.reason, engine.ErrLocked) {
			f.retry = noRetry
		}
		hasTimedOut := f.reason == engine.ErrInterrupted && ctx.Err() == nil
		if allowed == firstTry && (f.reason == engine.ErrLocked || hasTimedOut) {
			e.quotas.lastHeldUp.Store(new(time.Now())) // before the next call gets the connection
		}
		return f
	})
	if err != nil {
		return nil, err
	}
	e.notified(ctx, stmts)
	return results[:given], nil
}

// runLimited runs the statements of Exec within their allowance. If some are the application's, it chooses how to
// isolate them, and repeats the request if the catalog has changed or a trigger may have caught a timeout.
func (e *Engine) runLimited(c *conn, stmts []engine.Statement, a allowance, stage heldup.Stage) ([]engine.Result, *failure) {
	if !slices.ContainsFunc(stmts, isApplication) {
		list := frame(stmts, a, nil)
		return list.unframe(e.runConfirmed(c, nil, list.stmts))
	}
	mayReset := c.session.isPristine || e.opts.namesSettings
	isOwn := slices.ContainsFunc(stmts, beginsOwnTransaction)
	several := slices.ContainsFunc(stmts, beginsNextCommit)
	run := func(l limits) ([]engine.Result, *failure) {
		if isOwn {
			return e.runOwnTransaction(c, stmts, a, l, mayReset)
		}
		iso, f := e.newIsolation(c, l, several, mayReset)
		if f != nil {
			return nil, f
		}
		if !iso.separatesCommits() {
			// A workspace's statements are not steps, and the options that the warning names do nothing for them.
			if slices.ContainsFunc(stmts, func(st engine.Statement) bool { return st.Name == appsql.Name }) {
				e.quotas.unbatchedWarning.Do(func() { e.warnOfUnsharedSteps(iso) })
			}
			if several {
				return nil, &failure{outcome: engine.NotApplied, err: appsql.ErrUnshared}
			}
		}
		list := frame(stmts, a, iso)
		results, f := list.unframe(e.runConfirmed(c, list.first, list.stmts))
		if showsChangedCatalog(f) {
			iso.deferrable.isOutdated.Store(true)
		}
		return results, f
	}
	l := limits{lock: a.lock, time: a.application}
	// A lock timeout also sets a deadline, which a slow write would always miss.
	if l.lock == 0 && stage.State != heldup.Slow && e.pool.servers[0].local["lock_timeout"] == "" {
		l.lock = lockLimit()
	}
	// A statement that queues behind others waits twice: for its place in the row's queue, and then for the row. Those
	// waits must not make it count as slow.
	if isOwn && l.time > 0 {
		l.time = max(l.time, 3*l.lock)
	}
	for {
		began := time.Now()
		results, f := run(l)
		if showsChangedCatalog(f) && c.isIdle() {
			began = time.Now()
			results, f = run(l)
		}
		mayOmitBoundary := !several && !isOwn
		if mayOmitBoundary && isRefusedByBoundary(f) && !c.wasInterrupted() {
			mayTakeLong := a == allowance{}
			if !mayTakeLong || !c.isIdle() {
				return nil, overdueFailure() // The sender retries it as a slow write.
			}
			return e.runWithoutBoundary(c, stmts, mayReset)
		}
		if f == nil || !l.mayBeCaught(f, time.Since(began)) {
			return results, f
		}
		if l.deadline() == l.time || !c.isIdle() {
			return nil, overdueFailure()
		}
		l.lock = 0 // now a wait for a lock counts as a slow statement
	}
}

// rejectForbidden returns a failure if a statement begins or ends a transaction, because the engine controls
// transactions itself. It also rejects the application's statements if they would miss a hook of the application's
// pool.
func (e *Engine) rejectForbidden(stmts []engine.Statement) *failure {
	for i := range stmts {
		if e.texts.get(stmts[i].SQL).controlsTx {
			return invalidStatement(i, errors.New("a statement may not begin or end a transaction"))
		}
		if e.opts.appPool.preparesEachUse() && isApplication(stmts[i]) && !changesOwnTable.MatchString(stmts[i].SQL) {
			return invalidStatement(i, errHookSkipped)
		}
	}
	return nil
}

// checkUsable returns an error if the engine is closed or ctx has ended. It answers a call without statements.
func (e *Engine) checkUsable(ctx context.Context, op string) error {
	if !e.pool.enter() {
		return closedFailure().toError(op)
	}
	defer e.pool.users.Done()
	if ctx.Err() != nil {
		return contextFailure(ctx).toError(op)
	}
	return nil
}

// beginSnapshot and commitTx surround the statements of a query, so that they see one snapshot and change nothing.
// commitTx also ends writes.
var (
	beginSnapshot = engine.Statement{SQL: "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY"}
	commitTx      = engine.Statement{SQL: "COMMIT"}
	// beginSeparate replaces beginSnapshot if the query has enginectx.SeparateSnapshots.
	beginSeparate = engine.Statement{SQL: "BEGIN ISOLATION LEVEL READ COMMITTED READ ONLY"}
)

// Query runs read-only stmts on one snapshot, and returns one Result for each. It ignores the
// consistency level and always reads from the primary, so it sees every commit that was
// acknowledged before the call. It waits for the server and ends with ctx like [Engine.Exec], and
// also waits for table locks. All errors match [engine.ErrNotApplied].
func (e *Engine) Query(ctx context.Context, _ engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if len(stmts) == 0 {
		return nil, e.checkUsable(ctx, "query")
	}
	if f := e.rejectForbidden(stmts); f != nil {
		return nil, f.toError("query")
	}
	// A single plain SELECT has one snapshot anyway. Anything else runs in a read-only transaction.
	single := len(stmts) == 1 && e.texts.get(stmts[0].SQL).isPlainSelect
	confirm := enginectx.Replicated.In(ctx)
	opening := beginSnapshot
	if enginectx.SeparateSnapshots.In(ctx) {
		opening = beginSeparate
	}
	var results []engine.Result
	err := e.do(ctx, "query", waitForServer, func(c *conn) *failure {
		if f := e.learnIdentity(ctx, c); f != nil {
			return f
		}
		if enginectx.MendSequences.In(ctx) {
			if f := e.mendSequences(c); f != nil {
				return f
			}
		}
		setup, list := e.readSettings(enginectx.ByIndex.In(ctx)), stmts
		if !single {
			setup, list = slices.Insert(setup, 0, opening), append(slices.Clip(stmts), commitTx)
		}
		if confirm {
			setup = append(setup, hasStandby)
		}
		all, f := e.runAfter(c, setup, list, engine.NotApplied)
		if !single {
			c.rollbackIfOpen()
			if f = adjustStatementIndex(f, 0, len(stmts)); f != nil && f.code == "25006" {
				f.reason, f.retry, f.err = nil, noRetry, &engine.StatementError{Message: "a query cannot write"}
			}
		}
		if f == nil && confirm {
			f = e.awaitStandby(c, all[len(setup)-1], engine.NotApplied)
		}
		if f == nil {
			results = all[len(setup):][:len(stmts)]
		}
		return f
	})
	return results, err
}

// isIdle reports whether the call can send another transaction on the connection.
func (c *conn) isIdle() bool {
	isUnusable := c.retired || c.wasInterrupted()
	return !isUnusable && !c.pg.IsClosed() && c.pg.TxStatus() == 'I'
}

// rollbackIfOpen rolls back the connection's transaction, if one is open. It retires the connection if that fails.
func (c *conn) rollbackIfOpen() {
	if c.pg.IsClosed() || c.pg.TxStatus() == 'I' {
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), cleanupTimeout)
	defer cancel()
	err := c.guard(func() error {
		_, err := c.pg.Exec(ctx, "ROLLBACK").ReadAll()
		return err
	})
	if err != nil {
		c.retired = true
	}
}

// adjustStatementIndex makes the index of a refused statement refer to the caller's count statements, and returns f.
// before is the number of the engine's statements that preceded them. If one of the engine's statements failed, the
// caller's nearest statement is blamed. f may be nil.
func adjustStatementIndex(f *failure, before, count int) *failure {
	if f == nil {
		return nil
	}
	if st, ok := errors.AsType[*engine.StatementError](f.err); ok {
		st.Index = min(max(st.Index-before, 0), count-1)
	}
	return f
}

// lockSchema serialises concurrent calls of Define. Two CREATE TABLE IF NOT EXISTS may fail if both find no table. The
// number is arbitrary.
var lockSchema = engine.Statement{SQL: "SELECT pg_advisory_xact_lock(5791837264019283746)"}

// Define runs schema statements in order in one transaction. Each must be idempotent, so add
// columns with ADD COLUMN IF NOT EXISTS. It waits for the server and fails like [Engine.Exec], and
// can also return [ErrForeignOwner].
//
// To avoid blocking other sessions, Define waits at most 400 ms for a lock. After a lock timeout or
// an unknown outcome, it retries until ctx ends.
//
// If ddl is a single CREATE INDEX CONCURRENTLY or DROP INDEX CONCURRENTLY, it runs outside a
// transaction, waits for locks indefinitely, and is not retried. A failure may leave an invalid
// index.
func (e *Engine) Define(ctx context.Context, ddl []string) error {
	if len(ddl) == 0 {
		return e.checkUsable(ctx, "define")
	} else if isConcurrent(ddl) {
		return e.defineConcurrently(ctx, ddl[0])
	}
	stmts := append(e.writeSettings("0", false), lockSchema, engine.Statement{})
	first := len(stmts)
	for i, sql := range ddl {
		if strings.TrimSpace(sql) == "" {
			return invalidStatement(i, errors.New("an empty statement")).toError("define")
		}
		stmts = append(stmts, engine.Statement{SQL: sql})
	}
	// CREATE IF NOT EXISTS accepts an object that another role has created since the login, so check the owners again.
	stmts = append(stmts, e.opts.inspection()...)
	for tries, locked := 0, 0; ; tries++ {
		// Everyone who needs a table queues behind a statement that waits for its lock, so the waits are short. Their
		// length varies, because only a longer wait gets past overlapping transactions.
		stmts[first-1] = limitLocks(nameLimit, millis(50*time.Millisecond<<(locked%4)))
		err := e.do(ctx, "define", waitForServer, func(c *conn) *failure {
			j, f := e.newJob(c, stmts, engine.Unknown)
			if f != nil {
				return f
			}
			j.unprepared = true
			results, f := c.run(j)
			if f != nil && errors.Is(f.reason, engine.ErrLocked) {
				f.retry = noRetry
			} else if f != nil {
				var st *engine.StatementError
				if errors.As(f.err, &st) && tries < maxRetriesOnNewConn && existsAlready(st.Message) {
					f.retry = retryAtOnce // another program has just created it, without lockSchema
				}
			}
			if f == nil {
				if err := c.checkOwners(results); err != nil {
					return &failure{outcome: engine.Applied, err: err}
				}
			}
			return adjustStatementIndex(f, first, len(ddl))
		})
		if errors.Is(err, engine.ErrLocked) {
			locked++
			if locked == 4 {
				e.opts.logger.Warn("quorate: a change of the schema waits for another transaction, such as that of pg_dump")
			}
			pause := 100 * time.Millisecond << min(locked-1, 3)
			if e.sleep(ctx, pause+rand.N(pause)) {
				continue
			}
			if ctx.Err() == nil {
				return closedFailure().toError("define")
			}
			return fmt.Errorf("%w: %w", retry.Ended(ctx), err)
		}
		if !errors.Is(err, engine.ErrOutcomeUnknown) || errors.Is(err, engine.ErrClosed) || !e.sleep(ctx, cleanupTimeout/100) {
			return err
		}
	}
}

// existsAlready reports whether an error message says that a table, index or type with that name already exists.
func existsAlready(message string) bool {
	return strings.Contains(message, "42P07") || strings.Contains(message, "pg_type_typname_nsp_index") || strings.Contains(message, "pg_class_relname_nsp_index")
}
