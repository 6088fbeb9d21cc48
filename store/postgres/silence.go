package postgres

import (
	"context"
	"errors"
	"net"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5/pgconn"
)

// Neither end is notified when a link drops packets. So both kernels probe each connection, and drop it after about the
// same time, which is shorter than a lease. The server's probes matter most. While it waits for the rest of a request,
// it keeps the transaction's locks, and neither statement_timeout nor the timeout for idle transactions applies.

// probing configures how a kernel detects that the other end of a connection no longer responds.
type probing struct {
	keepAlive net.KeepAliveConfig // a negative number leaves the choice to the system
	// userTimeout is how long sent data may remain unacknowledged. Zero leaves the choice to the system.
	userTimeout time.Duration
}

// probing returns the probing that the keys ask for. The default detects a dead connection in about ten seconds.
func (k clientKeys) probing() probing {
	idle, interval, count := k.number("keepalives_idle", 5), k.number("keepalives_interval", 2), k.number("keepalives_count", 3)
	var p probing
	silence := 10
	if k["keepalives"] != "0" {
		p.keepAlive = net.KeepAliveConfig{Enable: true, Idle: time.Duration(idle) * time.Second, Interval: time.Duration(interval) * time.Second, Count: count}
		if min(idle, interval, count) > 0 {
			silence = int(min(int64(idle)+int64(interval)*int64(count)-1, 1<<20)) // less would cut the probes short
		}
	}
	p.userTimeout = time.Duration(max(0, k.number("tcp_user_timeout", silence*1000))) * time.Millisecond
	return p
}

// dialer returns the engine's default dialer, which applies the keys' probing.
func (k clientKeys) dialer() *net.Dialer {
	p := k.probing()
	return &net.Dialer{KeepAlive: -1, KeepAliveConfig: p.keepAlive, Control: func(network, _ string, raw syscall.RawConn) error {
		setUserTimeout(network, raw, int(p.userTimeout.Milliseconds()))
		return nil
	}}
}

// around wraps the application's dialer, and applies p to each connection that exposes a TCP socket.
func (p probing) around(dial pgconn.DialFunc) pgconn.DialFunc {
	return func(ctx context.Context, network, address string) (net.Conn, error) {
		nc, err := dial(ctx, network, address)
		if err != nil {
			return nil, err
		}
		if tcp, ok := innermost(nc).(*net.TCPConn); ok {
			_ = tcp.SetKeepAliveConfig(p.keepAlive) // as in a net.Dialer, a system may lack some of it
			if raw, err := tcp.SyscallConn(); err == nil {
				setUserTimeout("tcp", raw, int(p.userTimeout.Milliseconds()))
			}
		}
		return nc, nil
	}
}

// innermost returns the connection below TLS and other wrappers.
func innermost(nc net.Conn) net.Conn {
	for {
		wrapped, ok := nc.(interface{ NetConn() net.Conn })
		if !ok {
			return nc
		}
		nc = wrapped.NetConn()
	}
}

// onServer returns the settings that make the server probe like p. They only make sense together, so it returns none if
// the login's parameters already contain one of them.
func (p probing) onServer(params map[string]string) map[string]string {
	if !p.keepAlive.Enable || hasProbing(params) {
		return nil
	}
	settings := make(map[string]string)
	for name, n := range map[string]int64{
		"tcp_keepalives_idle":     int64(p.keepAlive.Idle / time.Second),
		"tcp_keepalives_interval": int64(p.keepAlive.Interval / time.Second),
		"tcp_keepalives_count":    int64(p.keepAlive.Count),
		"tcp_user_timeout":        p.userTimeout.Milliseconds(),
	} {
		if n > 0 {
			settings[name] = strconv.FormatInt(n, 10)
		}
	}
	return settings
}

// hasProbing reports whether a login's parameters contain one of the server's tcp_ settings.
func hasProbing(params map[string]string) bool {
	for name := range params {
		if strings.HasPrefix(strings.ToLower(name), "tcp_") {
			return true
		}
	}
	for _, word := range optionWord.FindAllStringSubmatch(params["options"], -1) {
		if name, _, _ := optionSetting(word); strings.HasPrefix(name, "tcp_") {
			return true
		}
	}
	return false
}

// adviseOnPooler logs the settings that a pooler needs, because the server's probes reach only as far as the pooler.
// The engine cannot check whether the pooler has them.
func (e *Engine) adviseOnPooler() {
	e.opts.logger.Info("quorate: the pooler needs these settings, or a short restart interrupts jobs and a failed link keeps rows locked",
		"pgbouncer", "server_login_retry=1 tcp_keepidle=5 tcp_keepintvl=2 tcp_keepcnt=3 tcp_user_timeout=10000")
}

var errSiblingDead = errors.New("another connection to the server was found dead, and this one is silent too")

// isDead reports whether the kernel has dropped a connection that did not respond. The kernel reports the last routing
// error if there was one, and otherwise a timeout.
func isDead(err error) bool {
	return errors.Is(err, syscall.ETIMEDOUT) || errors.Is(err, syscall.EHOSTUNREACH) || errors.Is(err, syscall.ENETUNREACH) ||
		errors.Is(err, windowsTimedOut) || errors.Is(err, windowsHostUnreachable) || errors.Is(err, windowsNetUnreachable) ||
		errors.Is(err, windowsNetReset)
}

// endSiblings closes the connections that are probably dead too, after one was found dead. Otherwise each would take
// the same time to fail, counted from its next request.
//
// It spares connections that have recently received data. It also spares calls that began before the silence did. They
// may be slow statements, and if not, their own probing is about to end them.
func (p *pool) endSiblings(dead *server) {
	silence := dead.probing.userTimeout
	if silence == 0 {
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	isQuiet := func(c *conn) bool { return c.in.quietFor() >= silence/2 }
	p.discardIdleIf(isQuiet)
	for c := range p.busy {
		if isQuiet(c) && !c.isInUseFor(silence) {
			c.in.sever(errSiblingDead)
		}
	}
}
