package postgres

import (
	"net"
	"sync/atomic"
	"syscall"
	"time"

	"golang.org/x/sys/unix"
)

// The server reads nothing while it runs a statement, so the rest of a large request fills its receive window. Linux counts
// that time against TCP_USER_TIMEOUT, although the server's kernel answers each probe. So the timeout is lifted for as long
// as the window is full and the probes are answered.

// windowWatch lifts and restores the timeout of one connection. A nil windowWatch does nothing.
type windowWatch struct {
	socket    syscall.RawConn
	timeout   int         // in milliseconds
	isPlanned atomic.Bool // a check is scheduled
}

// watchWindow returns a watch for nc, or nil if nc has no TCP_USER_TIMEOUT.
func watchWindow(nc net.Conn) *windowWatch {
	tcp, ok := innermost(nc).(*net.TCPConn)
	if !ok {
		return nil
	}
	socket, err := tcp.SyscallConn()
	if err != nil {
		return nil
	}
	w := &windowWatch{socket: socket}
	_ = socket.Control(func(fd uintptr) { w.timeout, _ = unix.GetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT) })
	if w.timeout <= 0 {
		return nil
	}
	return w
}

// checkSoon schedules a check, unless one is scheduled. It is called before each write, which may block, and again
// after it, because the kernel may not have sent the bytes yet.
func (w *windowWatch) checkSoon() {
	if w != nil && w.isPlanned.CompareAndSwap(false, true) {
		time.AfterFunc(time.Duration(w.timeout)*time.Millisecond/4, w.check)
	}
}

// check lifts the timeout if data is waiting and the server answers the probes, and otherwise restores it. It
// reschedules itself until all data is sent or the connection is closed.
func (w *windowWatch) check() {
	w.isPlanned.Store(false)
	_ = w.socket.Control(func(fd uintptr) {
		info, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO)
		if err != nil {
			return
		}
		hasUnsent := info.Notsent_bytes > 0
		isAnswered := info.Unacked == 0 && info.Probes <= 1 // one probe may be under way
		timeout := w.timeout
		if hasUnsent && isAnswered {
			timeout = 0
		}
		_ = unix.SetsockoptInt(int(fd), unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, timeout)
		if hasUnsent {
			w.checkSoon()
		}
	})
}
