package record

import "github.com/quorate/quorate/store"

// GiveUp is what a wake event carries to have the steps of a run tried again that are hung. To release
// 4af4767, which marks none as hung, it is a plain wake event.
type GiveUp struct {
	Hung bool `json:"give_up_hung"`
}

// GivesUpHung reports whether an event is such a one.
func GivesUpHung(e *store.InboxEntry) bool {
	var g GiveUp
	return e.Event.Kind == WakeKind && e.Event.Data.Decode(&g) == nil && g.Hung
}
