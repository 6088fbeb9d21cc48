package store

import (
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/keys"
)

// The triggers cannot judge an expiry, because each node of rqlite has its own clock. Their refusal only says that the
// key's holder may have expired, so that other refusals need no further request.

// freeKeys sends w again if it was refused for a key whose holder has expired, after deleting that holder.
// It returns false if the refusal stands, and has then not reported w.
func (a *applier) freeKeys(w *Write, reason error) bool {
	if !errors.Is(reason, ErrTaken) || !keys.HolderMayExpire(reason) {
		return false
	}
	field, _ := keys.Refusal(reason, declared.KeyTaken)
	reads := w.loadsOfHolders(field)
	deleted, err := a.s.deleteExpired(a.ctx, reads)
	// A sweep may have come in between. But the write's own records may also have refused each other, and would do so again.
	mayBeSwept := !w.wasResentForKey && slices.ContainsFunc(reads, func(r *Read) bool { return r.exec == nil })
	switch {
	case err != nil:
		a.reportBlocked(w, err)
	case len(deleted) > 0:
		a.applyBatch([]*Write{w})
	case mayBeSwept:
		w.wasResentForKey = true
		a.applyBatch([]*Write{w})
	default:
		return false
	}
	return true
}

// loadsOfHolders returns a read for each key that the write's records have in a field.
func (w *Write) loadsOfHolders(field string) (reads []*Read) {
	for part := range w.parts {
		e, invalid := parseExecution(part.Data)
		if invalid != nil { // A part that only reads has no data.
			continue
		}
		f := keys.Field{Definition: e.DefinitionID, Name: field}
		for _, value := range f.UniqueIn(e.Context.Raw()) {
			if read, err := (bridge{}).PrepareLoadBy(keys.Key{Field: f, Value: value}); err == nil {
				reads = append(reads, read)
			}
		}
	}
	return reads
}
