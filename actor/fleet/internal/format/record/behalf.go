package record

import "github.com/quorate/quorate/store"

// One chosen id may have the children of several parents in turn, so it does not tell whose messages and children are
// found under it. Therefore what such a child publishes or spawns names that child's parent. Only an erasure reads this.
// Releases up to 0.4 did not write it.

// BehalfKey is in the Meta of a message or a start, and in the History of the child that the start begins.
const BehalfKey = "quorate_on_behalf_of"

// MarkBehalf notes on a message or a start what [ChosenBy] says of its sender.
func MarkBehalf(e *store.Event, chosenBy string) error {
	if chosenBy == "" {
		return nil
	}
	return e.Meta.Set(BehalfKey, chosenBy)
}

// keepBehalf lets a child remember the mark of its start.
func keepBehalf(x *store.Execution, start *store.Event) {
	if chosenBy := get[string](start.Meta, BehalfKey); chosenBy != "" {
		_ = x.History.Set(BehalfKey, chosenBy) // a string always encodes
	}
}
