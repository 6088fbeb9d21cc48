package coordination

import (
	"crypto/sha256"
	"encoding/hex"
	"os"
	"strconv"
	"strings"
	"sync"
	"syscall"
)

// thisProcess returns the identity of this process. It returns "" if /proc is missing or shows another PID namespace,
// or if the process's mark cannot be written.
var thisProcess = sync.OnceValue(func() string {
	pid := strconv.Itoa(os.Getpid())
	boot, err := os.ReadFile("/proc/sys/kernel/random/boot_id")
	self, err2 := os.Readlink("/proc/self")
	pids, err3 := os.Readlink("/proc/self/ns/pid")
	state, started := processState(pid)
	unreadable := err != nil || err2 != nil || err3 != nil
	if unreadable || self != pid || state == "" {
		return ""
	}
	mark := leaveMark(markFolder)
	if !hasMark(markFolder, mark) {
		return ""
	}
	clock, _ := os.Readlink("/proc/self/ns/time") // start times depend on it; older kernels have none
	host := sha256.Sum256([]byte(string(boot) + pids + clock))
	return hex.EncodeToString(host[:8]) + "-" + mark + "." + pid + "." + started
})

// processEnded reports whether a process that was on this host is gone.
func processEnded(identity string) bool {
	if identity == thisProcess() {
		return false
	}
	host, process, ok := strings.Cut(identity, ".")
	pid, started, ok2 := strings.Cut(process, ".")
	host, mark, _ := strings.Cut(host, "-")
	if own, _, _ := strings.Cut(thisProcess(), "-"); !ok || !ok2 || host != own {
		return false
	}
	n, err := strconv.Atoi(pid)
	if err != nil || n <= 0 {
		return false
	}
	return isGone(n, started) && hasMark(markFolder, mark)
}

// isGone reports whether this machine has no running process with that id and start time.
func isGone(pid int, started string) bool {
	if syscall.Kill(pid, 0) == syscall.ESRCH {
		return true
	}
	state, since := processState(strconv.Itoa(pid))
	exited := state == "Z" || state == "X"
	idReused := state != "" && since != started
	return exited || idReused
}

// processState returns the state of a process, such as R or Z, and its start time in clock ticks since boot. Both are
// empty if they cannot be read.
func processState(pid string) (state, started string) {
	stat, err := os.ReadFile("/proc/" + pid + "/stat")
	if err != nil {
		return "", ""
	}
	// The second field is the name in parentheses, which may contain anything.
	fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
	if len(fields) < 20 {
		return "", ""
	}
	return fields[0], fields[19]
}
