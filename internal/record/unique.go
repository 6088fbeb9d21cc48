package record

import (
	"cmp"

	"github.com/quorate/quorate/store"
)

const (
	// UniqueKey is in the Meta of a job's start that others like it may stand for; for SQL.
	UniqueKey = "quorate_unique"
	// UniqueCheckpoint is the name of the checkpoint that such an event gets before its first attempt. Its value is a [Cover].
	UniqueCheckpoint = OwnPrefix + "unique"
)

// MarkUnique makes an event unique.
func MarkUnique(e *store.Event) { _ = e.Meta.Set(UniqueKey, true) }

// IsUnique reports whether it is.
func IsUnique(e *store.Event) bool { return e.Meta.Has(UniqueKey) }

// firstSeq is in the Meta of an event that was sent again.
const firstSeq = "quorate_first_seq"

// KeepSeq prepares an event for being sent again, so that [SeqOf] stays the same.
func KeepSeq(e *store.InboxEntry) { _ = e.Event.Meta.Set(firstSeq, SeqOf(e)) }

// SeqOf returns the number that an event got when it was first sent, by which a request to cancel covers it.
func SeqOf(e *store.InboxEntry) int64 { return cmp.Or(get[int64](e.Event.Meta, firstSeq), e.Seq) }

// Cover tells for which other event a unique job runs.
type Cover struct {
	// Seq is its number, or 0 if none waited when the job began.
	Seq int64 `json:"stands_for_event,omitempty"`
}
