package coordination

import (
	"crypto/rand"
	"strings"

	"github.com/quorate/quorate/internal/lease"
)

// Each token ends in @ and the identity of the process that made it: the host, since
// it booted, with its PID namespace; the process id; and when the process started. So
// another process on the same host sees at once that a holder has died, and need not
// wait for the lease. Across hosts, and where an identity cannot be had, the lease
// decides. (Virtual machines that are copies of one running machine look like one
// host: do not copy one that holds leases.)

// newToken returns a token that nobody else has: 130 random bits, and this process.
func newToken() string { return lease.TokenPrefix + rand.Text() + "@" + thisProcess() }

// tokenFor returns a new token for a lock. Those of slots also name the worker.
func tokenFor(lock string) string {
	if isSlot(lock) {
		return strings.Replace(newToken(), "@", lease.WorkerTag()+"@", 1)
	}
	return newToken()
}

// dead reports whether the process that made a token has surely ended.
func dead(token string) bool {
	i := strings.LastIndexByte(token, '@')
	return i >= 0 && processEnded(token[i+1:])
}
