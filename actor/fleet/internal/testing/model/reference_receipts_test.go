//go:build extra

package model

import (
	"fmt"
	"time"
)

// This file is the reference for the keys of Enqueue. Enqueued jobs never share an id, so they need none of the rest.

const (
	keyCountsFor   = 24 * time.Hour
	keyIsFreeAfter = 60 * time.Hour
)

// enqueueKey counts within its definition.
type enqueueKey struct{ definition, key string }

// keyHolder is the job that a key has enqueued.
type keyHolder struct {
	id       string
	lastUsed time.Time
}

// toldReceipt is what a caller has learned.
type toldReceipt struct {
	id        string
	duplicate bool
}

type keyBook struct {
	holders map[enqueueKey]keyHolder
	// jobs are all that were enqueued. Each has to run once, and no other.
	jobs map[string]bool
}

// use judges the receipts of callers that have come together with one key. crashed tells that one more has come before them,
// whose request has arrived, and who has learned nothing.
func (b *keyBook) use(k enqueueKey, now time.Time, crashed bool, receipts []toldReceipt) (isNew bool, _ error) {
	id, firsts := receipts[0].id, 0
	for _, r := range receipts {
		if r.id != id {
			return false, fmt.Errorf("one key has several ids: %v", receipts)
		}
		if !r.duplicate {
			firsts++
		}
	}
	held, isHeld := b.holders[k]
	age := now.Sub(held.lastUsed)
	isNew = !isHeld || id != held.id
	wantedFirsts := 0
	if isNew && !crashed {
		wantedFirsts = 1
	}
	switch {
	case isNew && isHeld && age <= keyCountsFor:
		return false, fmt.Errorf("the key was used %v ago for %s, and now has %s", age, held.id, id)
	case !isNew && age >= keyIsFreeAfter:
		return false, fmt.Errorf("the key still counts after %v", age)
	case isNew && b.jobs[id]:
		return false, fmt.Errorf("a free key has the id of an earlier job, %s", id)
	case firsts != wantedFirsts:
		return false, fmt.Errorf("%d callers are no duplicates, want %d: %v", firsts, wantedFirsts, receipts)
	}
	b.holders[k], b.jobs[id] = keyHolder{id, now}, true
	return isNew, nil
}

// remove is the deletion or erasure of the job that holds a key.
func (b *keyBook) remove(k enqueueKey) { delete(b.holders, k) }
