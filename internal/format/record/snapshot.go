package record

import (
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// A cancellation covers the events up to a number, and so does the end of a run that starts may join. On PostgreSQL an
// event with a lower number may still be in an open transaction then. It is accepted later, so it is not covered.
// Package plan explains the stamps that tell.

// The keys of History.
const (
	withdrawnSnapshot = "withdrawn_snapshot" // a cutoff
	joinedSnapshot    = "joined_snapshot"    // likewise
)

// Snapshot tells which transactions had ended at some moment. It is empty where that is not known, or of no use.
type Snapshot string

// cutoff is the snapshot that goes with a number. An earlier release changes only the number, which makes it void.
type cutoff struct {
	UpTo     int64    `json:"up_to"`
	Snapshot Snapshot `json:"snapshot"`
}

// AskForTransaction lets PostgreSQL stamp an event with the application's transaction. Its Meta must not change afterwards.
func AskForTransaction(e *store.Event) { _ = e.Meta.Set(plan.TransactionKey, "") }

// HasTransaction reports whether an event has that stamp.
func HasTransaction(e *store.Event) bool { return e.Meta.Has(plan.TransactionKey) }

// AskForSnapshot lets PostgreSQL stamp an urgent event with the snapshot under which it is stored.
func AskForSnapshot(e *store.Event) { _ = e.Meta.Set(plan.SnapshotKey, "") }

// SnapshotOf returns that stamp.
func SnapshotOf(e *store.Event) Snapshot { return Snapshot(get[string](e.Meta, plan.SnapshotKey)) }

// LacksSnapshot reports whether an event has asked for one, and is its sender's copy instead of the stored row.
func LacksSnapshot(e *store.Event) bool { return e.Meta.Has(plan.SnapshotKey) && SnapshotOf(e) == "" }

// Misses reports whether the transaction that has sent an event had not committed at the snapshot's moment.
func (s Snapshot) Misses(e *store.Event) bool {
	if s == "" {
		return false
	}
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

// SpareUncommitted follows [Withdraw], and excepts the events that a snapshot misses.
func SpareUncommitted(x *store.Execution, s Snapshot) {
	setCutoff(x, withdrawnSnapshot, cutoff{WithdrawnUpTo.Of(x), s})
}

// WithdrawnAt returns the snapshot of the cancellation that has withdrawn an execution's events.
func WithdrawnAt(x *store.Execution) Snapshot {
	return snapshotFor(x, withdrawnSnapshot, WithdrawnUpTo.Of(x))
}

// SetJoinedAt notes the snapshot at the end of a run that the starts up to a number have joined.
func SetJoinedAt(run *store.Execution, upTo int64, s Snapshot) {
	setCutoff(run, joinedSnapshot, cutoff{upTo, s})
}

// JoinedAt returns it.
func JoinedAt(run *store.Execution, upTo int64) Snapshot {
	return snapshotFor(run, joinedSnapshot, upTo)
}

func setCutoff(x *store.Execution, key string, c cutoff) {
	if c.Snapshot == "" {
		x.History.Delete(key)
		return
	}
	_ = x.History.Set(key, c)
}

func snapshotFor(x *store.Execution, key string, upTo int64) Snapshot {
	c := get[cutoff](x.History, key)
	if c.UpTo != upTo {
		return ""
	}
	return c.Snapshot
}
