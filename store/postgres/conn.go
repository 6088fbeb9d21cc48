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
	// grace is how long the server has to say what became of a call whose context
	// has ended, or whose engine closes. After that the call ends without knowing.
	interruptGrace = 200 * time.Millisecond
	// shortCall is the age up to which a call is left to finish when its context ends, because an interruption
	// costs the connection. That wait is part of grace. An older call is interrupted at once.
	shortCall = interruptGrace / 2
	// patience is how long a connection may take to close.
	cleanupTimeout = 2 * time.Second
)

// conn is a connection with the statements that are prepared on it. It belongs to one
// call at a time; only interrupt may be called from elsewhere.
type conn struct {
	pg            *pgconn.PgConn
	server        *server
	givenUp       context.Context // see [pool.givenUp]
	serverID      string          // which database of which running server it was found to reach
	lineage       lineage         // of that server
	primary       *primary        // that server as the pool knows it; nil until the connection is admitted
	commitsAsync  bool            // its commits do not wait for the disk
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
	baseTypes     map[uint32]uint32 // of the types that parameters have had: see baseType
	arrayTypes    []uint32          // see isArray
	outcomeIfLost engine.Outcome    // what has become of the statements if the call ends now
	retired       bool              // not to be used again
	panicked      bool              // the driver's state is not to be trusted
	unconfirmed   bool              // the last commit did not wait for the synchronous standby

	// These serve the hooks and the tracer of [Like].
	pgx         *pgx.Conn       // around pg; nil without Like
	beforeClose func(*pgx.Conn) // may be nil
	caller      context.Context // of the call under way; nil between calls

	mu          sync.Mutex
	inUse       bool
	interrupted bool
	since, last time.Time      // when the use began, and ended
	cancels     sync.WaitGroup // requests to cancel, under way

	lastNotification pgconn.Notification // the last one
}

// meter counts what the server says, against a limit for each call. It lies below TLS, since the
// driver binds a login to the channel only if it has the *tls.Conn itself.
type meter struct {
	net.Conn
	remaining atomic.Int64
	total     atomic.Int64

	lastRead atomic.Int64 // when the server last said something, in nanoseconds after born
	born     time.Time
	window   *windowWatch
	onDead   func()                // called when the kernel has given the connection up
	severed  atomic.Pointer[error] // why the engine has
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

// explain returns the error of a read or write, or why the connection was severed.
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

// quietFor returns for how long the server has said nothing.
func (m *meter) quietFor() time.Duration {
	return time.Since(m.born) - time.Duration(m.lastRead.Load())
}

// sever breaks the connection under whoever uses it. It does not block, as closing one of the application's dialer might.
func (m *meter) sever(why error) {
	if m.severed.CompareAndSwap(nil, &why) {
		go m.Close()
	}
}

// charge counts bytes, also those that an answer takes in memory only.
func (m *meter) charge(n int) {
	m.remaining.Add(-int64(n))
	m.total.Add(int64(n))
}

// NetConn returns the connection below.
func (m *meter) NetConn() net.Conn { return m.Conn }

// isGood reports whether an idle connection may be used. The server may have
// closed it: sent on such a connection, a write would have an unknown outcome.
func (c *conn) isGood(lifetime time.Duration) (good bool) {
	defer c.recover(func(error) { good = false })
	return time.Since(c.born) < lifetime && !c.pg.IsClosed() && !isClosedByServer(c.pg)
}

// recover turns a panic of the driver into an error, so that it costs one call and one
// connection. It is deferred.
func (c *conn) recover(report func(error)) {
	if v := recover(); v != nil {
		c.panicked = true
		report(fmt.Errorf("%w: the driver panicked: %s", engine.ErrProtocol, c.scrub.Text(fmt.Sprint(v))))
	}
}

// guard runs what calls the driver, and survives a panic in it.
func (c *conn) guard(f func() error) (err error) {
	defer c.recover(func(e error) { err = e })
	return f()
}

func (c *conn) begin() {
	c.in.remaining.Store(c.maxResponse)
	c.mu.Lock()
	defer c.mu.Unlock()
	c.inUse, c.interrupted, c.since = true, false, time.Now()
}

// finish ends the use of the connection and reports whether it may be used again.
// One that was interrupted may not: the interruption could hit the next call. Nor may
// one that has said a lot, which the driver may have kept.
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

// isInUseFor reports whether the call under way began at least that long ago.
func (c *conn) isInUseFor(d time.Duration) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.inUse && time.Since(c.since) >= d
}

// wasInterrupted reports whether the call was asked to end.
func (c *conn) wasInterrupted() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.interrupted
}

// isSilent reports whether the server did not answer an interrupted call in time.
func (c *conn) isSilent() bool { return c.wasInterrupted() && (c.pg.IsClosed() || c.panicked) }

// interrupt makes the call that uses the connection end soon: it asks the server to
// cancel, in the background. So a call whose context has ended can usually say what
// became of it, and leaves nothing running and no lock on the server. Without an answer,
// the call ends at the deadline. It does not block.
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

// close closes the connection and waits until all of it is gone.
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

// hasLeft reads what the server has said to an idle connection, and reports
// whether that was its end. It blocks for a millisecond.
func readsEndOfSession(pg *pgconn.PgConn) bool {
	ctx, cancel := context.WithTimeout(context.Background(), time.Millisecond)
	defer cancel()
	for {
		if _, err := pg.ReceiveMessage(ctx); err != nil {
			return !pgconn.Timeout(err)
		}
	}
}

// unresolved leaves names to the caller's own dialer.
func unresolved(_ context.Context, host string) ([]string, error) { return []string{host}, nil }
