//go:build unix

package postgres

import (
	"runtime"
	"strings"
	"syscall"

	"github.com/jackc/pgx/v5/pgconn"
	"golang.org/x/sys/unix"
)

// isClosedByServer reports whether the server has closed an idle connection, or has sent an error that ends the
// session. It blocks only if a message has arrived, and then for a millisecond.
func isClosedByServer(pg *pgconn.PgConn) bool {
	sc, ok := innermost(pg.Conn()).(syscall.Conn)
	if !ok {
		return false
	}
	raw, err := sc.SyscallConn()
	if err != nil {
		return true
	}
	var n int
	var peekErr error
	// raw.Read would wait for a background reader that the driver may have left running.
	err = raw.Control(func(fd uintptr) {
		var b [1]byte
		n, _, peekErr = unix.Recvfrom(int(fd), b[:], unix.MSG_PEEK|unix.MSG_DONTWAIT)
	})
	switch {
	case err != nil:
		return true
	case peekErr == unix.EAGAIN || peekErr == unix.EINTR:
		return false
	case peekErr != nil || n == 0:
		return true
	}
	return readsEndOfSession(pg) // the server has sent a message
}

// setUserTimeout makes Linux drop a connection whose sent data stays unacknowledged for millis milliseconds. The
// default is about fifteen minutes.
func setUserTimeout(network string, raw syscall.RawConn, millis int) {
	const tcpUserTimeout = 18
	if runtime.GOOS == "linux" && strings.HasPrefix(network, "tcp") {
		_ = raw.Control(func(fd uintptr) {
			_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, tcpUserTimeout, millis)
		})
	}
}
