//go:build unix

package postgres

import (
	"runtime"
	"strings"
	"syscall"

	"github.com/jackc/pgx/v5/pgconn"
	"golang.org/x/sys/unix"
)

// isCut reports whether the server has closed an idle connection, or has said
// something that it will close it for. It does not block.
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
	// Not raw.Read, which waits for a reader that the driver may have left behind
	// in the background.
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
	return readsEndOfSession(pg) // it has something to say
}

// setUserTimeout lets Linux give up a connection when what was sent stays unanswered
// by the other machine's kernel for so many milliseconds, not after fifteen minutes.
func setUserTimeout(network string, raw syscall.RawConn, millis int) {
	const tcpUserTimeout = 18
	if runtime.GOOS == "linux" && strings.HasPrefix(network, "tcp") {
		_ = raw.Control(func(fd uintptr) {
			_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, tcpUserTimeout, millis)
		})
	}
}
