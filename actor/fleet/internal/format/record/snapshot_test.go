package record

import (
	"testing"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

func sentIn(transaction string) *store.Event {
	e := new(store.Event)
	_ = e.Meta.Set(plan.TransactionKey, transaction)
	return e
}

func TestSnapshotMissesOpenAndLaterTransactions(t *testing.T) {
	const snapshot Snapshot = "100/729:733:729,731"
	for transaction, want := range map[string]bool{
		"100/72": false, "100/729": true, "100/730": false, "100/731": true, "100/733": true, "100/5000": true,
		"99/5000": false, // of the cluster from which a dump was restored
		"":        false,
	} {
		if got := snapshot.Misses(sentIn(transaction)); got != want {
			t.Errorf("the transaction %q is missed: %v", transaction, got)
		}
	}
}

func TestEarlierReleaseMakesASnapshotVoid(t *testing.T) {
	x := New("job", "j")
	CancelEventsUpTo(x, 11)
	SetCancelSnapshot(x, "100/729:733:731")
	late := &store.InboxEntry{Seq: 10, Send: store.Send{Event: *sentIn("100/731")}}
	if IsCancelledEvent(Restarted(x), late) {
		t.Error("the event is withdrawn, although it was committed later")
	}
	CancelledEventsUpTo.Set(x, 12)
	if !IsCancelledEvent(x, late) {
		t.Error("a second cancellation does not cover the event")
	}
}

func FuzzSnapshotMisses(f *testing.F) {
	f.Add("100/729:733:729,731", "100/731")
	f.Add("/::", "/")
	f.Fuzz(func(t *testing.T, snapshot, transaction string) {
		Snapshot(snapshot).Misses(sentIn(transaction))
		if Snapshot(snapshot).Misses(new(store.Event)) {
			t.Error("it misses an event that was sent in no transaction")
		}
	})
}
