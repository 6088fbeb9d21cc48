package runs

import (
	"sync"

	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// hangs are the steps of a turn that ignore their timeout.
type hangs struct {
	mu      sync.Mutex
	giveUp  []func()
	granted int64 // the last request, which stays in the inbox until the turn ends
}

func (t *runTurn) Hangs(giveUp func()) {
	t.hangs.mu.Lock()
	defer t.hangs.mu.Unlock()
	t.hangs.giveUp = append(t.hangs.giveUp, giveUp)
}

// see gives them up if an event asks for that.
func (h *hangs) see(e *store.InboxEntry) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if e.Seq > h.granted && record.GivesUpHung(e) {
		for _, giveUp := range h.giveUp {
			go giveUp()
		}
		h.giveUp, h.granted = nil, e.Seq
	}
}
