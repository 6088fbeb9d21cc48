package record

import (
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// A rerun is a new job that an operator has made from the record of a finished job.

// rerunMeta is in the Meta of a rerun's start. Its value is the [Job.Fingerprint] of the original.
const rerunMeta = "quorate_rerun_of"

// metaForRerun returns the part of a start's Meta that a done or cancelled job stores together with its input.
func metaForRerun(meta store.Object) (kept store.Object) {
	if _, isMark := loneShape(meta); isMark || meta == (store.Object{}) {
		return meta
	}
	for _, key := range [...]string{valuesMeta, inboxrow.PriorityKey, CallingRunKey, rerunMeta, typedKey} {
		if !meta.Has(key) {
			continue
		}
		if meta.Len() == 1 { // This common case needs no copy.
			return meta
		}
		_ = kept.Set(key, get[json.RawMessage](meta, key)) // The value comes from a valid object.
	}
	return kept
}

// Fingerprint identifies a finished job at an id, even after it has moved into the id's history. It has the form of a
// generated id with the time at which the job was sent. j.Input must not be nil.
func (j Job) Fingerprint(id string) string {
	const timeBits = 1<<48 - 1
	sum := sha256.Sum256(fmt.Appendf(nil, "%q %q %q %d %d %s", id, j.Key, j.RerunOf(), j.Began, j.Took, j.Input.Raw()))
	return fmt.Sprintf("%012x%x", j.Sent&timeBits, sum[:10])
}

// RerunOf returns the fingerprint of the job's original, or "" if the job is not a rerun.
func (j Job) RerunOf() string { return get[string](j.Meta, rerunMeta) }

// RerunIn is [Job.RerunOf] for a job that has not finished.
func RerunIn(start *store.Event) string { return get[string](start.Meta, rerunMeta) }

// WasCalledByRun reports whether a workflow's run has started the job with a call.
func (j Job) WasCalledByRun() bool { return j.Meta.Has(CallingRunKey) }

// Rerun returns the start of a new job with the input, carried values and priority of the finished job at an id.
func (j Job) Rerun(id string) (store.Event, error) {
	start, err := store.NewEvent(StartKind, nil)
	original := &store.Event{Data: *j.Input, Meta: j.Meta}
	PayloadOf(original).PutInto(&start)
	SetValues(&start, ValuesOf(original))
	SetPriority(&start, PriorityOf(original))
	err = cmp.Or(err, start.Meta.Set(rerunMeta, j.Fingerprint(id)))
	return start, err
}
