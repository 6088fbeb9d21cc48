package record

import "github.com/quorate/quorate/store"

// Several parents may choose the same id for their children, one after another. The id alone therefore does not show on
// whose behalf a message or a further child was sent. So whatever such a child publishes or spawns names the child's
// parent. Only an erasure reads this key. Releases up to 0.4 did not write it.

// SendersParentKey holds the id of the sender's parent. It is in the Meta of a message or a start, and in the History
// of the child that the start creates.
const SendersParentKey = "quorate_on_behalf_of"

// SetSendersParent stores in a message or a start the parent that has chosen its sender's id: see [ChosenBy]. It does
// nothing if chosenBy is empty.
func SetSendersParent(e *store.Event, chosenBy string) error {
	if chosenBy == "" {
		return nil
	}
	return e.Meta.Set(SendersParentKey, chosenBy)
}

// copySendersParent copies [SendersParentKey] from a child's start to the child's History.
func copySendersParent(x *store.Execution, start *store.Event) {
	if chosenBy := get[string](start.Meta, SendersParentKey); chosenBy != "" {
		_ = x.History.Set(SendersParentKey, chosenBy) // a string always encodes
	}
}
