package plan

import (
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/store/engine"
)

// Each request that sends events leaves a token behind, so that a second copy of it sends
// nothing. One token stands for all its events; so after a request without a clear answer they
// stay together. A token may be forgotten once its request can no longer be on its way. Only the
// process that made it can tell when that is: the clocks of others may differ, and each may
// jump. So a process gives its tokens a name that changes every minute, and later forgets
// the names one by one, by its monotonic clock. What it leaves behind when it ends is
// forgotten by the others, after so long that their clocks may well be wrong.

const (
	// sentLife is how long a token is kept beyond the time that its request may take.
	sentLife = 10 * time.Minute
	// prefixLife is how long a name is given to new tokens.
	prefixLife = time.Minute
	// abandonedLife is how long one is kept whose process is gone.
	abandonedLife = 24 * time.Hour
)

// NeedsSendTokens reports whether requests that send events need tokens: in this process no answer
// is lost.
func NeedsSendTokens(traits *engine.Traits) bool {
	return traits.Dialect != engine.SQLite || traits.RowsPerStatement > 1
}

// MayDuplicateRequests reports whether a request may arrive twice unknown to its sender, as one over HTTP may.
func MayDuplicateRequests(traits *engine.Traits) bool {
	return traits.Dialect == engine.SQLite && NeedsSendTokens(traits)
}

// ShareToken lets the events of a batch share a token that were not sent before.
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

// IsRepeatedSend reports whether events may have arrived with an earlier request, so that they have to
// stay with the others of that.
func (w *Write) IsRepeatedSend() bool { return w.Kind == KindSend && (w.Uncertain || w.Aborted) }

// Sender makes the tokens of a process. The zero value is ready.
type Sender struct {
	mu       sync.Mutex
	prefixes []tokenPrefix // oldest first; the last one is in use
	sends    int           // under that one
}

type tokenPrefix struct {
	text  string
	since time.Time
}

// Tokens are those from one text up to another.
type Tokens struct{ From, To string }

// Chore is what the sends of a process have left to clean up. The zero value is nothing.
type Chore struct {
	// Sends is how many there were since the last chore.
	Sends int
	// Forget are the process's own tokens that can go now.
	Forget []Tokens
}

// Token returns a new token, and once a minute a chore. now is the time of day, limit how long the
// request may take.
func (s *Sender) Token(now time.Time, limit time.Duration) (token string, chore Chore) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if n := len(s.prefixes); n == 0 || time.Since(s.prefixes[n-1].since) >= prefixLife {
		s.prefixes = append(s.prefixes, tokenPrefix{ids.OrderedAt(now)[:20], time.Now()})
		chore.Sends, s.sends = s.sends, 0
		for ; time.Since(s.prefixes[0].since) > prefixLife+limit+sentLife; s.prefixes = s.prefixes[1:] {
			chore.Forget = append(chore.Forget, Tokens{s.prefixes[0].text, s.prefixes[0].text + "g"}) // behind all digits
		}
	}
	s.sends++
	return ids.RandomAfter(s.prefixes[len(s.prefixes)-1].text), chore
}

// AbandonedTokens returns the tokens of requests that are so old that their processes must be gone.
func AbandonedTokens(now time.Time) Tokens {
	return Tokens{To: ids.OrderedAt(now.Add(-abandonedLife))[:12]}
}
