package pgcluster

import (
	"os"
	"syscall"
)

// nobody runs the servers for root, which they refuse.
const nobody = 65534

// attributes keep a server from outliving a test that times out, and from getting the terminal's
// interrupt before its clients have finished.
func attributes() *syscall.SysProcAttr {
	a := &syscall.SysProcAttr{Pdeathsig: syscall.SIGINT, Setpgid: true}
	if os.Geteuid() == 0 {
		a.Credential = &syscall.Credential{Uid: nobody, Gid: nobody}
	}
	return a
}

// handOver gives a file to the account that runs the servers.
func handOver(path string) error {
	if os.Geteuid() != 0 {
		return nil
	}
	return os.Chown(path, nobody, nobody)
}
