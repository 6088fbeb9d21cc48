package postgres

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/base/scrub"
	"github.com/quorate/quorate/internal/sql/rowbuffer"
	"github.com/quorate/quorate/store/engine"
)

const (
	// interruptGrace is how long the server has to report the outcome of a call whose context has ended, or whose
	// engine is closing. After that, the call ends without the server's answer.
	interruptGrace = 200 * time.Millisecond
	// shortCall is the age up to which a call is left to finish when its context ends, because an interruption costs
	// the connection. That wait is part of interruptGrace. An older call is interrupted at once.
	shortCall = interruptGrace / 2
	// cleanupTimeout limits a rollback, a cancel request, and the closing of a connection.
	cleanupTimeout = 2 * time.Second
)

// conn is a connection with its prepared statements. It belongs to one call at a time. Other goroutines may only
// interrupt it, sever it, or read the state under mu.
type conn struct {
	pg            *pgconn.PgConn
	server        *server
	givenUp       context.Context // see [pool.givenUp]
	serverID      string          // identifies the running server and the database: see sqlDatabaseID
	lineage       lineage         // the server's cluster and timeline
	primary       *primary        // the pool's record of the server; nil until the connection is admitted
	commitsAsync  bool            // synchronous_commit is off
	in            *meter
	maxResponse   int64
	scrub         *scrub.Scrubber
	log           *slog.Logger
	born          time.Time
	statements    statements
	args          arguments
	rows          rowbuffer.Buffer
	compression   compression
	session       sessionState
	baseTypes     map[uint32]uint32 // the cache of baseType
	arrayTypes    []uint32          // the cache of isArray
	outcomeIfLost engine.Outcome    // the outcome to report if the driver panics now
	retired       bool              // the connection must not be used again
	panicked      bool              // the driver has panicked, so its state is unreliable
	unconfirmed   bool              // the last commit did not wait for the synchronous standby

	// These apply behind a pooler: see pooler_prepares.go.
	renamesStatements *bool // nil until the pooler has been asked
	mayPrepare        bool  // the current call prepares its statements

	// These serve the hooks and the tracer of [Like].
	pgx         *pgx.Conn       // wraps pg; nil without Like
	beforeClose func(*pgx.Conn) // may be nil
	caller      context.Context // the context of the current call; nil between calls

	mu          sync.Mutex
	inUse       bool
	interrupted bool
	since, last time.Time      // when the latest use began, and when the latest use ended
	cancels     sync.WaitGroup // the cancel requests in flight

	lastNotification pgconn.Notification
}

// meter counts the bytes that the server sends, and enforces a limit for each call. It lies below TLS, because the
// driver uses channel binding only if it has the *tls.Conn itself.
type meter struct {
	net.Conn
	remaining atomic.Int64 // the bytes that the current call may still receive
	total     atomic.Int64 // the bytes received since the connection was opened

	lastRead atomic.Int64 // when data last arrived, in nanoseconds after born
	born     time.Time
	window   *windowWatch
	onDead   func()                // called when the kernel has declared the connection dead
	severed  atomic.Pointer[error] // why the engine has severed the connection, or nil
}

var errResponseTooLarge = fmt.Errorf("the answer is %w", engine.ErrTooLarge)

func (m *meter) Read(b []byte) (int, error) {
	if m.remaining.Load() <= 0 {
		return 0, errResponseTooLarge
	}
	n, err := m.Conn.Read(b)
	m.charge(n)
	if n > 0 {
		m.lastRead.Store(int64(time.Since(m.born)))
	}
	return n, m.translateError(err)
}

func (m *meter) Write(b []byte) (int, error) {
	if why := m.severed.Load(); why != nil {
		return 0, *why
	}
	m.window.checkSoon()
	n, err := m.Conn.Write(b)
	m.window.checkSoon()
	return n, m.translateError(err)
}

// translateError returns the error to report for a read or write. If the connection was severed, that is the reason for
// severing it. Otherwise it is err, and onDead is called if err shows a dead connection.
func (m *meter) translateError(err error) error {
	if err == nil {
		return nil
	}
	if why := m.severed.Load(); why != nil {
		return *why
	}
	if isDead(err) {
		m.onDead()
	}
	return err
}

// quietFor returns how long ago the server last sent data.
func (m *meter) quietFor() time.Duration {
	return time.Since(m.born) - time.Duration(m.lastRead.Load())
}

// sever closes the connection, even while a call uses it. It closes in the background, because Close might block on a
// connection from the application's dialer.
func (m *meter) sever(why error) {
	if m.severed.CompareAndSwap(nil, &why) {
		go m.Close()
	}
}

// charge counts n bytes against the limit. It is also called for the memory that decoded values take.
func (m *meter) charge(n int) {
	m.remaining.Add(-int64(n))
	m.total.Add(int64(n))
}

// NetConn returns the wrapped connection, for [innermost].
func (m *meter) NetConn() net.Conn { return m.Conn }

// isGood reports whether an idle connection may be used. It checks that the server has not closed it, because a write
// on a closed connection would have an unknown outcome.
func (c *conn) isGood(lifetime time.Duration) (good bool) {
	defer c.recover(func(error) { good = false })
	return time.Since(c.born) < lifetime && !c.pg.IsClosed() && !isClosedByServer(c.pg)
}

// recover turns a panic of the driver into an error for report, so that the panic costs only one call and one
// connection. It must be called with defer.
func (c *conn) recover(report func(error)) {
	if v := recover(); v != nil {
		c.panicked = true
		report(fmt.Errorf("%w: the driver panicked: %s", engine.ErrProtocol, c.scrub.Text(fmt.Sprint(v))))
	}
}

// guard runs f, which calls the driver, and turns a panic into an error.
func (c *conn) guard(f func() error) (err error) {
	defer c.recover(func(e error) { err = e })
	return f()
}

// begin marks the connection as in use, and renews its limit on received bytes.
func (c *conn) begin() {
	c.in.remaining.Store(c.maxResponse)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.inUse, c.interrupted, c.since = true, false, time.Now()
}

// finish ends the use of the connection, and reports whether it may be used again. An interrupted connection may not,
// because the cancel request could hit the next call. Nor may one that has received many bytes, because the driver may
// have retained them.
func (c *conn) finish() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.inUse, c.last = false, time.Now()
	isUnusable := c.interrupted || c.retired || c.panicked || c.in.severed.Load() != nil
	if isUnusable || c.in.total.Load() >= 4*c.maxResponse {
		return false
	}
	return !c.pg.IsClosed() && !c.pg.IsBusy() && c.pg.TxStatus() == 'I'
}

// isInUseFor reports whether a call has been using the connection for at least d.
func (c *conn) isInUseFor(d time.Duration) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.inUse && time.Since(c.since) >= d
}

func (c *conn) wasInterrupted() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.interrupted
}

// isSilent reports whether the server did not answer an interrupted call in time.
func (c *conn) isSilent() bool { return c.wasInterrupted() && (c.pg.IsClosed() || c.panicked) }

// interrupt makes the current call end soon, by sending a cancel request in the background. The call can then usually
// report a definite outcome, and leaves no running statement or lock on the server. If the server does not answer, the
// call ends at deadline. interrupt does not block.
func (c *conn) interrupt(deadline time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.inUse || c.interrupted {
		return
	}
	c.interrupted = true
	_ = c.in.SetDeadline(deadline)
	c.cancels.Go(func() {
		ctx, cancel := context.WithTimeout(c.givenUp, cleanupTimeout)
		defer cancel()
		_ = c.pg.CancelRequest(ctx)
	})
}

// close closes the connection, and waits for its cancel requests and for the driver's cleanup.
func (c *conn) close() {
	c.cancels.Wait()
	if c.beforeClose != nil {
		c.beforeClose(c.pgx)
	}
	if c.panicked {
		_ = c.in.Close()
		return
	}
	ctx, cancel := context.WithTimeout(c.givenUp, cleanupTimeout)
	defer cancel()
	_ = c.pg.Close(ctx)
	select {
	case <-c.pg.CleanupDone():
	case <-ctx.Done():
		_ = c.in.Close()
		<-c.pg.CleanupDone()
	}
}

// readsEndOfSession reads the messages that the server has sent to an idle connection, and reports whether the session
// has ended. It blocks for a millisecond.
func readsEndOfSession(pg *pgconn.PgConn) bool {
	ctx, cancel := context.WithTimeout(context.Background(), time.Millisecond)
	defer cancel()
	for {
		if _, err := pg.ReceiveMessage(ctx); err != nil {
			return !pgconn.Timeout(err)
		}
	}
}

// unresolved is a lookup function that returns host unchanged, so that the application's dialer resolves it.
func unresolved(_ context.Context, host string) ([]string, error) { return []string{host}, nil }
