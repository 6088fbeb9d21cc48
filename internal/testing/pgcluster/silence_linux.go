package pgcluster

import (
	"errors"
	"net"
	"time"

	"golang.org/x/sys/unix"
)

// CanSilence tells whether [Proxy.Tear] and [Proxy.Forget] work on this system.
const CanSilence = true

// silence makes a socket send nothing and drop all that arrives, so that its peer's kernel hears no more of it. A
// filter on one's own socket needs no rights.
func silence(c net.Conn) error {
	tcp := c.(*net.TCPConn)
	raw, err := tcp.SyscallConn()
	if err != nil {
		return err
	}
	var failed error
	err = raw.Control(func(fd uintptr) {
		// What is not acknowledged would be sent again and again, which is a sign of life.
		for end := time.Now().Add(5 * time.Second); time.Now().Before(end); time.Sleep(time.Millisecond) {
			if unacknowledged, _ := unix.IoctlGetInt(int(fd), unix.SIOCOUTQ); unacknowledged == 0 {
				break
			}
		}
		dropAll := unix.SockFilter{Code: unix.BPF_RET | unix.BPF_K}
		failed = unix.SetsockoptSockFprog(int(fd), unix.SOL_SOCKET, unix.SO_ATTACH_FILTER, &unix.SockFprog{Len: 1, Filter: &dropAll})
	})
	return errors.Join(err, failed, tcp.SetKeepAlive(false))
}
