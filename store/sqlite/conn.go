package sqlite

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"math/bits"
	"math/rand/v2"
	"slices"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/vfs"

	"github.com/quorate/quorate/internal/sql/rowbuffer"
	"github.com/quorate/quorate/store/engine"
)

// conn is one connection to the database. One goroutine at a time uses it.
type conn struct {
	e     *Engine
	db    *sqlite3.Conn
	stmts statements
	rows  rowbuffer.Buffer
	files []descriptor // none in memory
	vfs   string       // name of its own file system; none in memory

	begin, commit, rollback *sqlite3.Stmt

	call    call
	notices []notice // of the open transaction

	busyTimeout time.Duration
	waitSince   time.Time // zero when not waiting for the file
	timer       *time.Timer

	wal      bool      // the file is in WAL mode, which a writer needs
	resting  *snapshot // set if the file is read without locks
	internal bool      // a statement of the engine's own is running
	broken   bool      // its state is in doubt: to be closed and replaced
}

// call is what belongs to the call that uses the connection. SQLite asks it now and
// then whether to go on, as a context.
type call struct {
	context.Context
	closing *atomic.Bool // the engine's
	left    *atomic.Bool // a caller who shares the transaction has left; may be nil
	masked  bool         // COMMIT or ROLLBACK is running and must not be interrupted

	at   time.Time // what engine.Now stands for; zero until it is needed
	room int64     // how many bytes its rows may still take

	noTemp error // why no temporary file could be made; SQLite only reports an I/O error
}

// Err returns nil as long as the running statement may go on.
func (c *call) Err() error {
	switch {
	case c.masked:
		return nil
	case c.closing.Load(), c.left != nil && c.left.Load():
		return context.Canceled
	}
	return c.Context.Err()
}

// Value hides the values of the caller's context from the SQLite library.
func (c *call) Value(any) any { return nil }

// now returns the instant that all values of engine.Now in one call stand for. The
// clock is read when the first is bound, so inside the transaction.
func (c *call) now() time.Time {
	if c.at.IsZero() {
		c.at = time.Now()
	}
	return c.at
}

// fresh prepares the connection for the statements of one call.
func (c *conn) fresh() {
	c.call.at, c.call.room, c.call.noTemp = time.Time{}, c.e.opts.maxResponse, nil
}

type role uint8

const (
	writerRole role = iota
	readerRole
	checkpointRole
	backupRole
)

// cacheKiB is the size that a connection's page cache may grow to. A reader's cache is
// worth less: SQLite empties it when another connection has written.
var cacheKiB = [...]int{writerRole: 16 << 10, readerRole: 8 << 10, checkpointRole: 256, backupRole: 256}

// maxMemory is how much memory a connection may use. SQLite's JSON functions take up
// to 30 times the size of a document. On 64-bit systems only address space is
// reserved; elsewhere the library's default stays.
const maxMemory = 1 << 30

func openContext() context.Context {
	if bits.UintSize < 64 {
		return context.Background()
	}
	return sqlite3.WithMaxMemory(context.Background(), maxMemory)
}

// openConn opens one connection. It waits for a file that is locked, under ctx and the
// busy timeout.
func (e *Engine) openConn(ctx context.Context, r role) (*conn, error) {
	for tries := 0; ; tries++ {
		c, err := e.tryConn(ctx, r)
		if e.opts.readOnly && codeOf(err) == sqlite3.CANTOPEN && tries < 10 {
			continue // the last process that wrote has just removed its log
		}
		return c, err
	}
}

func (e *Engine) tryConn(ctx context.Context, r role) (_ *conn, err error) {
	c := &conn{e: e, busyTimeout: e.opts.busyTimeout, wal: true}
	c.call = call{Context: ctx, closing: &e.closing}
	defer func() {
		if v := recover(); v != nil {
			err = &errPanic{v}
		}
		if err != nil {
			_ = c.close()
		}
	}()
	if !e.memory {
		c.vfs = c.registerFiles()
	}
	if e.opts.readOnly {
		c.resting = atRest(e.target)
	}
	if c.db, err = sqlite3.OpenContext(openContext(), c.uri()); err != nil {
		return nil, err
	}
	if !e.memory {
		if err := c.identify(); err != nil {
			return nil, err
		}
	}
	c.timer = time.NewTimer(time.Hour)
	c.timer.Stop()
	c.db.SetInterrupt(&c.call)
	// Without it, SQLite compiles a statement again for each new bound it compares with.
	if _, err := c.db.Config(sqlite3.DBCONFIG_ENABLE_QPSG, true); err != nil {
		return nil, err
	}
	if err := c.db.BusyHandler(func(_ context.Context, tries int) bool { return c.wait(tries) }); err != nil {
		return nil, err
	}
	if e.opts.logger.Enabled(ctx, slog.LevelDebug) {
		_ = c.db.ConfigLog(func(code sqlite3.ExtendedErrorCode, msg string) {
			if code.Code() != sqlite3.CONSTRAINT { // an answer, not an event
				e.opts.logger.Debug("sqlite", "code", int(code), "message", msg)
			}
		})
	}
	if err := c.configure(r); err != nil {
		return nil, err
	}
	if r == writerRole || r == readerRole {
		if err := c.addModules(); err != nil {
			return nil, err
		}
		if err := c.prepareOwn(r); err != nil {
			return nil, err
		}
	}
	c.call.Context = context.Background()
	return c, nil
}

// uri returns the name under which SQLite opens the connection.
func (c *conn) uri() string {
	switch {
	case c.e.memory:
		return "file:/" + c.e.shared + "?vfs=memdb"
	case c.resting != nil:
		return fileURI(c.e.path, c.vfs) + "&mode=ro&immutable=1"
	case c.e.opts.readOnly:
		return fileURI(c.e.path, c.vfs) + "&mode=ro"
	}
	return fileURI(c.e.path, c.vfs) + "&mode=rw"
}

// configure sets what a connection of role r needs. Each step may find the file locked
// for a moment, even where SQLite does not ask the busy handler.
func (c *conn) configure(r role) error {
	var settings []string
	if c.e.memory {
		settings = append(settings, "synchronous=OFF")
	} else {
		// A plain sync leaves the data in the drive's cache on macOS. Normal needs this for checkpoints.
		settings = append(settings, "fullfsync=ON")
		// With the default, 2 MiB, SQLite reads pages again and again.
		settings = append(settings, "cache_size=-"+strconv.Itoa(cacheKiB[r]), "journal_size_limit="+journalSizeLimit)
		if c.e.opts.durability == Normal {
			settings = append(settings, "synchronous=NORMAL")
		} else {
			settings = append(settings, "synchronous=FULL")
		}
	}
	if r == backupRole || r == writerRole && !c.e.memory {
		// An erasure cannot find what earlier updates and deletions have left in free space.
		settings = append(settings, "secure_delete=ON")
	}
	if r == readerRole {
		settings = append(settings, "query_only=ON")
	}
	for _, s := range settings {
		if _, err := c.pragma(s); err != nil {
			return err
		}
	}
	if c.e.memory {
		return nil
	}
	if err := c.db.WALAutoCheckpoint(0); err != nil {
		return err
	}
	if r != writerRole {
		// From its first read on, the connection keeps the log from being removed.
		_, err := c.pragma("schema_version")
		return err
	}
	c.e.checkpoints.watch(c.db)
	return c.inspect()
}

// pragma runs one PRAGMA and returns what it says.
func (c *conn) pragma(text string) (answer string, err error) {
	c.internal = true
	defer func() { c.internal = false }()
	err = c.patiently(func() error {
		s, _, err := c.db.Prepare("PRAGMA " + text)
		if err != nil {
			return err
		}
		if s.Step() {
			answer = s.ColumnText(0)
		}
		err = s.Err()
		closeErr := s.Close()
		if err == nil {
			err = closeErr
		}
		return err
	})
	return answer, err
}

// inspect looks at a file that is to be written. An empty one is switched to WAL mode; one
// that others made stays as it is until the first write.
func (c *conn) inspect() error {
	if only, _ := c.db.ReadOnly("main"); only {
		return sqlite3.READONLY
	}
	mode, err := c.pragma("journal_mode")
	if err != nil {
		return err
	}
	if c.wal = mode == "wal"; c.wal {
		return nil
	}
	pages, err := c.pragma("page_count")
	if err != nil || pages != "0" {
		return err
	}
	return c.enterWAL()
}

// enterWAL switches the file to WAL mode, which stays with the file. SQLite does not
// ask the busy handler for that; without patience, processes that open a new file
// together would fail at random.
func (c *conn) enterWAL() error {
	mode, err := c.pragma("journal_mode=WAL")
	if err == nil && mode != "wal" {
		err = errors.New("the journal mode is " + mode + ", not wal: the file system does not support shared memory")
	}
	c.wal = err == nil
	return err
}

// prepareOwn prepares the statements around transactions, and then refuses them to
// callers.
func (c *conn) prepareOwn(r role) error {
	begin := "BEGIN IMMEDIATE"
	if r == readerRole {
		begin = "BEGIN DEFERRED"
	}
	if err := c.db.SetAuthorizer(c.authorize); err != nil {
		return err
	}
	c.internal = true
	defer func() { c.internal = false }()
	for _, own := range []struct {
		stmt **sqlite3.Stmt
		sql  string
	}{{&c.begin, begin}, {&c.commit, "COMMIT"}, {&c.rollback, "ROLLBACK"}} {
		s, _, err := c.db.PrepareFlags(own.sql, sqlite3.PREPARE_PERSISTENT)
		if err != nil {
			return err
		}
		*own.stmt = s
	}
	c.stmts.init(c.db)
	return nil
}

// authorize refuses, when a statement is compiled, whatever would end the engine's
// transaction or change its connection.
func (c *conn) authorize(action sqlite3.AuthorizerActionCode, name, arg, _, _ string) sqlite3.AuthorizerReturnCode {
	if c.internal {
		return sqlite3.AUTH_OK
	}
	switch action {
	case sqlite3.AUTH_TRANSACTION, sqlite3.AUTH_SAVEPOINT, sqlite3.AUTH_ATTACH, sqlite3.AUTH_DETACH:
		return sqlite3.AUTH_DENY
	case sqlite3.AUTH_PRAGMA:
		switch name {
		case "user_version", "application_id",
			"table_info", "table_xinfo", "table_list", "index_info", "index_xinfo", "index_list",
			"foreign_key_list", "foreign_key_check", "integrity_check", "quick_check", "database_list":
		case "journal_mode", "synchronous", "page_size", "page_count", "freelist_count",
			"schema_version", "data_version", "encoding", "compile_options", "query_only":
			if arg != "" {
				return sqlite3.AUTH_DENY
			}
		default:
			return sqlite3.AUTH_DENY
		}
	}
	return sqlite3.AUTH_OK
}

// own runs one of the engine's own statements.
func (c *conn) own(s *sqlite3.Stmt) error {
	c.internal = true
	err := s.Exec()
	c.internal = false
	return err
}

// wait waits a little for a locked file. It reports false when the busy timeout is
// over, the call's context has ended, or the engine closes. SQLite calls it through the
// busy handler, with tries counting from 0 for each wait.
func (c *conn) wait(tries int) bool {
	now := time.Now()
	if c.waitSince.IsZero() {
		c.waitSince = now
	}
	left := c.busyTimeout - now.Sub(c.waitSince)
	if left <= 0 || c.call.Err() != nil {
		return false
	}
	if c.e.memory && !c.call.masked && tries < 20 { // it has most likely met a COMMIT, which locks readers out
		c.e.committing.RLock()
		defer c.e.committing.RUnlock()
		return true
	}
	// Commits take from 20 µs to some milliseconds, and others poll too. Short random
	// waits find the gap between two of their transactions.
	limit := 500 * time.Microsecond
	if tries > 20 {
		limit = 3 * time.Millisecond
	}
	c.timer.Reset(min(left, limit/4+rand.N(limit)))
	defer c.timer.Stop()
	select {
	case <-c.timer.C:
		return true
	case <-c.call.Context.Done():
	case <-c.e.done:
	}
	return false
}

// patiently runs f until it does not find the file locked, under the call's context and
// the busy timeout.
func (c *conn) patiently(f func() error) error {
	c.waitSince = time.Time{}
	for tries := 0; ; tries++ {
		err := f()
		if err == nil || !isBusy(err) || !c.wait(tries) {
			return err
		}
	}
}

// waited returns how long the connection has been waiting for the file.
func (c *conn) waited() time.Duration {
	if c.waitSince.IsZero() {
		return 0
	}
	return time.Since(c.waitSince)
}

// undo rolls back the transaction, if there is one.
func (c *conn) undo() {
	c.call.masked = true
	if !c.db.GetAutocommit() {
		if c.rollback == nil || c.own(c.rollback) != nil || !c.db.GetAutocommit() {
			c.broken = true
		}
	}
	c.call.masked = false
	c.notices = c.notices[:0]
}

// close closes the connection and its statements. It does not panic. After a panic
// inside SQLite the first attempt may end in another one; the second finds less to do.
func (c *conn) close() error {
	defer vfs.Unregister(c.vfs)
	if c.db == nil {
		return nil
	}
	c.call.Context, c.call.masked = context.Background(), true
	return closeSafely(func() error {
		err := c.closeOnce()
		if _, ok := errors.AsType[*errPanic](err); ok {
			err = c.closeOnce()
		}
		return err
	}, c.files...)
}

func (c *conn) closeOnce() (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = &errPanic{v}
		}
	}()
	for _, s := range slices.Collect(c.db.Stmts()) {
		_ = s.Close() // reports the last run's error once more
	}
	return c.db.Close()
}

// failed builds the error of a call that failed with err and changed nothing. If the
// call's own end caused the failure, that is the reason.
func (c *conn) failed(op string, index int, err error) *engine.Error {
	if isBusy(err) || codeOf(err) == sqlite3.INTERRUPT {
		switch {
		case c.call.Context.Err() != nil:
			return ended(op, c.call.Context)
		case c.call.closing.Load():
			return closed(op)
		case c.call.left != nil && c.call.left.Load():
			return &engine.Error{Op: op, Outcome: engine.NotApplied, Err: errCallerLeft}
		case isBusy(err):
			return c.e.busy(op, c.waited())
		}
	}
	if cause := c.call.noTemp; cause != nil && index >= 0 {
		err = fmt.Errorf("%w: %w", err, cause)
	}
	return failure(op, index, err)
}
