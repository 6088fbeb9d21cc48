package store

import (
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/plan"
)

// Under overload, a prepared write can wait in the asynchronous store's queue for much longer than
// the time limit. Most of what it carries does not age, because versions and tokens protect it.
// This file has the exceptions.

const (
	// maxWait is well within the clock error that deduplication keys allow for: see [plan.OnceTokens].
	maxWait = time.Hour
	// maxReplyWait is half of the time for which the fleet keeps a reply, which begins before the write is queued.
	maxReplyWait = 5 * time.Minute
)

// MaxWait returns how long a prepared write stays valid.
func (bridge) MaxWait(w *Write) time.Duration {
	commitsReplies := w.IsCommit() && w.encoded.SideEffects != nil && len(w.encoded.Replies) > 0
	isReply := w.encoded.Kind == plan.KindDrop && w.encoded.Reply != nil
	if commitsReplies || isReply {
		return maxReplyWait
	}
	return maxWait
}

// Refresh prepares a write that has waited for long, just before its first request. A send gets a
// new token. The old one might be cleaned up while the request is still being repeated, and the
// events would then be stored twice.
func (b bridge) Refresh(w *Write) {
	isSendWithoutKey := w.encoded.Kind == plan.KindSend && w.encoded.SecondToken == ""
	if isSendWithoutKey {
		w.encoded.Token = b.s.newSendToken()
	}
}

// newSendToken returns a token that lasts for one time limit in the queue and one in flight.
func (s *Store) newSendToken() string {
	token, chore := s.sender.Token(clock.Now(s.eng), 2*s.timeLimit)
	if chore.Sends > 0 {
		s.chores.Add(s.tables(), chore, s.choreFailed)
	}
	return token
}
