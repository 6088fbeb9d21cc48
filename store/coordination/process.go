package coordination

import (
	"crypto/rand"
	"strings"
	"sync"

	"github.com/quorate/quorate/internal/sql/lease"
)

// Each token ends in @ and the identity of the process that made it: the host, since
// it booted, with its PID namespace; the mark that the process has left there; the process
// id; and when the process started. So another process on the same host sees at once that a
// holder has died, and need not wait for the lease. Across hosts, and where an identity cannot
// be had, the lease decides.

// newToken returns a token that nobody else has: 130 random bits, and this process.
func newToken() string { return lease.TokenPrefix + rand.Text() + "@" + thisProcess() }

// tokenFor returns a new token for a lock. Those of slots also name the provider and the worker.
func (p *Provider) tokenFor(lock string) string {
	if isSlot(lock) {
		return strings.Replace(newToken(), "@", "+"+p.id+lease.WorkerTag()+"@", 1)
	}
	return newToken()
}

// providerOf returns the provider in the token of a slot or member.
func providerOf(token string) string {
	token, _, _ = strings.Cut(token, "~")
	_, id, _ := strings.Cut(token, "+")
	return id
}

// hostOf returns the host in a token's identity.
func hostOf(token string) string {
	_, identity := lease.Worker(token)
	host, _, _ := strings.Cut(identity, ".")
	host, _, _ = strings.Cut(host, "-")
	return host
}

// liveness asks the system only once about each process among the rows of one read.
type liveness struct {
	mu    sync.Mutex
	ended map[string]bool // by identity
}

func (l *liveness) dead(token string) bool {
	_, identity := lease.Worker(token)
	l.mu.Lock()
	defer l.mu.Unlock()
	ended, known := l.ended[identity]
	if !known {
		if l.ended == nil {
			l.ended = make(map[string]bool)
		}
		ended = dead(token)
		l.ended[identity] = ended
	}
	return ended
}

// dead reports whether the process that made a token has surely ended.
func dead(token string) bool {
	i := strings.LastIndexByte(token, '@')
	return i >= 0 && processEnded(token[i+1:])
}
