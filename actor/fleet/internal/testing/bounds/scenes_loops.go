package bounds

import (
	"github.com/quorate/quorate/internal/sql/polling"
	"github.com/quorate/quorate/store"
)

// playLoops sends the statements of RunTimers and Relay, behind the timers and messages of others.
func (w *world) playLoops(s *store.Store) {
	w.scene("loops")
	timers := polling.Timers{Store: s, Definition: "plain", Name: "t"}
	outbox := polling.Outbox{Store: s, Target: "plain"}
	must(timers.Poll(w.ctx))
	must(outbox.Poll(w.ctx))
	w.ok(outbox.Remove(w.ctx, must(outbox.Page(w.ctx, 0))))
}
