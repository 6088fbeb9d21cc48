package plan

import (
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/store/engine"
)

// Each request that sends events stores a token in quorate_sent, so that a second copy of the request sends nothing.
// One token covers all events of the request, so they must stay together when they are resent.
//
// A token can be deleted once its request can no longer arrive. Only the sending process knows when that is, because
// wall clocks differ and may jump. A process therefore gives its tokens a prefix that changes every minute, and later
// deletes them prefix by prefix, by its monotonic clock. Other processes delete the tokens that it leaves when it
// exits, after a delay that allows for wrong clocks.

const (
	// sentLife is how long a token is kept beyond the time that its request may take.
	sentLife = 10 * time.Minute
	// prefixLife is how long a prefix is used for new tokens.
	prefixLife = time.Minute
	// abandonedLife is how long a token is kept if its process has exited.
	abandonedLife = 24 * time.Hour
)

// NeedsSendTokens reports whether requests that send events carry tokens. They must if a response can be lost. The
// forms for PostgreSQL always do, because they have no statements without tokens.
func NeedsSendTokens(traits *engine.Traits) bool {
	return nature.CanLoseResponses(*traits) || traits.Dialect == engine.PostgreSQL
}

// ShareToken makes the sends of a batch share one token. It skips sends that have their own token, or may already be
// stored under an earlier one.
func ShareToken(batch []*Write) {
	var first *Write
	for _, w := range batch {
		if w.Kind == KindSend && !w.HasOwnToken() && !w.IsRepeatedSend() {
			if first == nil {
				first = w
			}
			w.TokenOwner = first
		}
	}
}

// HasOwnToken reports whether a send shares no token with others, because it has a key or a claim.
func (w *Write) HasOwnToken() bool { return w.SecondToken != "" || w.IsClaim() }

// IsRepeatedSend reports whether w is a send that an earlier request may have stored. It must stay with the other
// sends of that request, because they share a token.
func (w *Write) IsRepeatedSend() bool { return w.Kind == KindSend && (w.Uncertain || w.Aborted) }

// Sender makes the tokens of a process. The zero value is ready.
type Sender struct {
	mu       sync.Mutex
	prefixes []tokenPrefix // oldest first; the last one is in use
	sends    int           // the number of tokens with the current prefix
}

type tokenPrefix struct {
	text  string
	since time.Time
}

// Tokens is a range of tokens, in the order of their text.
type Tokens struct{ From, To string }

// Chore is the cleanup that is due for a process's sends. The zero value means none.
type Chore struct {
	// Sends is the number of sends since the last chore.
	Sends int
	// Forget holds the process's own tokens that can now be deleted.
	Forget []Tokens
}

// Token returns a new token. Once a minute it also returns a chore, which the caller must carry out. now is the
// wall-clock time, and limit is how long the request may take.
func (s *Sender) Token(now time.Time, limit time.Duration) (token string, chore Chore) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if n := len(s.prefixes); n == 0 || time.Since(s.prefixes[n-1].since) >= prefixLife {
		s.prefixes = append(s.prefixes, tokenPrefix{ids.OrderedAt(now)[:20], time.Now()})
		chore.Sends, s.sends = s.sends, 0
		for ; time.Since(s.prefixes[0].since) > prefixLife+limit+sentLife; s.prefixes = s.prefixes[1:] {
			chore.Forget = append(chore.Forget, Tokens{s.prefixes[0].text, s.prefixes[0].text + "g"}) // "g" sorts after all hexadecimal digits.
		}
	}
	s.sends++
	return ids.RandomAfter(s.prefixes[len(s.prefixes)-1].text), chore
}

// AbandonedTokens returns the tokens of requests that are so old that their processes must be gone.
func AbandonedTokens(now time.Time) Tokens {
	return Tokens{To: ids.OrderedAt(now.Add(-abandonedLife))[:12]}
}
