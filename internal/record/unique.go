package record

import "github.com/quorate/quorate/store"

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

// Cover tells for which other event a unique job runs.
type Cover struct {
	// Seq is its number, or 0 if none waited when the job began.
	Seq int64 `json:"stands_for_event,omitempty"`
}
