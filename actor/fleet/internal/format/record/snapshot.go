package record

import (
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// Two things cover an execution's events up to a sequence number: a cancellation cancels them, and the end of a run
// counts the starts among them as having joined that run. On PostgreSQL an event with a lower number may still be in an
// open transaction at that moment. Such an event is accepted later, so it must not be covered. A snapshot is therefore
// stored with the number, and compared with the event's transaction. See stamp.go in package plan.

// These keys of History each hold a cutoff.
const (
	cancelSnapshotKey = "withdrawn_snapshot"
	joinedSnapshotKey = "joined_snapshot"
)

// Snapshot records which transactions had ended at some moment. It is empty if that is unknown or not needed.
type Snapshot string

// cutoff is the snapshot that belongs to a sequence number. Earlier releases change the number and ignore the snapshot,
// so the cutoff repeats the number, and is valid only while the two agree.
type cutoff struct {
	UpTo     int64    `json:"up_to"`
	Snapshot Snapshot `json:"snapshot"`
}

// AskForTransaction lets PostgreSQL stamp an event with the application's transaction. The event's Meta must not
// change afterwards, since the SQL looks for the key only at the end of the event's text.
func AskForTransaction(e *store.Event) { _ = e.Meta.Set(plan.TransactionKey, "") }

// HasTransaction reports whether an event has asked for the stamp of its transaction, or has got that stamp.
func HasTransaction(e *store.Event) bool { return e.Meta.Has(plan.TransactionKey) }

// AskForSnapshot lets PostgreSQL stamp an urgent event with the snapshot under which it is stored.
func AskForSnapshot(e *store.Event) { _ = e.Meta.Set(plan.SnapshotKey, "") }

// SnapshotOf returns the snapshot with which PostgreSQL has stamped an event, or "".
func SnapshotOf(e *store.Event) Snapshot { return Snapshot(get[string](e.Meta, plan.SnapshotKey)) }

// LacksSnapshot reports whether an event has asked for a snapshot and has none. It is then the sender's copy, and only
// the stored row has the stamp.
func LacksSnapshot(e *store.Event) bool { return e.Meta.Has(plan.SnapshotKey) && SnapshotOf(e) == "" }

// Misses reports whether the transaction that has sent an event had not committed at the snapshot's moment.
func (s Snapshot) Misses(e *store.Event) bool {
	if s == "" {
		return false
	}
	// The stamps are "server/xmin:xmax:open,open" and "server/transaction". Ids of different servers cannot be
	// compared.
	server, snapshot, _ := strings.Cut(string(s), "/")
	sentOn, transaction, _ := strings.Cut(get[string](e.Meta, plan.TransactionKey), "/")
	parts := strings.Split(snapshot, ":")
	if sentOn != server || len(parts) != 3 {
		return false
	}
	id, err := strconv.ParseUint(transaction, 10, 64)
	if err != nil {
		return false
	}
	firstUnseen, err := strconv.ParseUint(parts[1], 10, 64)
	if err != nil {
		return false
	}
	open := strings.Split(parts[2], ",")
	return id >= firstUnseen || slices.Contains(open, transaction)
}

// SetCancelSnapshot stores the snapshot of a cancellation, so that the events which the snapshot misses are not
// cancelled. Call it after [CancelEventsUpTo], whose number it reads.
func SetCancelSnapshot(x *store.Execution, s Snapshot) {
	setCutoff(x, cancelSnapshotKey, cutoff{CancelledEventsUpTo.Of(x), s})
}

// CancelSnapshotOf returns the snapshot of the cancellation that has cancelled x's events, or "".
func CancelSnapshotOf(x *store.Execution) Snapshot {
	return snapshotFor(x, cancelSnapshotKey, CancelledEventsUpTo.Of(x))
}

// SetJoinedAt records the snapshot at the end of a run that the starts up to a number have joined.
func SetJoinedAt(run *store.Execution, upTo int64, s Snapshot) {
	setCutoff(run, joinedSnapshotKey, cutoff{upTo, s})
}

// JoinedAt returns the snapshot that [SetJoinedAt] has recorded for the same number, or "".
func JoinedAt(run *store.Execution, upTo int64) Snapshot {
	return snapshotFor(run, joinedSnapshotKey, upTo)
}

// setCutoff stores c under key, or removes the key if c has no snapshot.
func setCutoff(x *store.Execution, key string, c cutoff) {
	if c.Snapshot == "" {
		x.History.Delete(key)
		return
	}
	_ = x.History.Set(key, c)
}

// snapshotFor returns the snapshot under key if it belongs to the number upTo, and "" otherwise.
func snapshotFor(x *store.Execution, key string, upTo int64) Snapshot {
	c := get[cutoff](x.History, key)
	if c.UpTo != upTo {
		return ""
	}
	return c.Snapshot
}
