package store

import (
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/internal/sql/plan"
)

// The triggers refuse a batch at its first taken key, so splitting it would cost several requests for each duplicate.
// One read of the keys' holders finds them all. A commit then fails without being sent again if the database would have
// refused it at the moment of that read. Every doubtful case is left to the database.

// splitByKeys continues a batch whose plan p was refused with err, if that was for a taken key. Otherwise it does
// nothing, and returns false.
func (a *applier) splitByKeys(p *plan.Plan, batch []*Write, err error) bool {
	field, isTaken := keys.Refusal(err, declared.KeyTaken)
	isPartOfSplit := a.stage.State == heldup.Refused // The read has not helped with the whole batch.
	if !isTaken || isPartOfSplit {
		return false
	}
	return a.applyAroundTakenKeys(batch, field, explainKeys(p, batch[:1], err))
}

// applyAroundTakenKeys fails the commits whose keys in a field are taken with reason, and applies the other writes. If
// all claims are free, or all are doubtful, it does nothing and returns false.
func (a *applier) applyAroundTakenKeys(batch []*Write, field string, reason error) bool {
	holders := a.readHolders(batch, field)
	var free, doubtful []*Write
	for _, w := range batch {
		switch holders.claimOf(w) {
		case claimIsFree:
			free = append(free, w)
		case claimIsDoubtful:
			doubtful = append(doubtful, w)
		case claimIsRefused:
			a.report(int(w.index), reason)
		}
	}
	isDivided := len(free) < len(batch) && len(doubtful) < len(batch)
	if !isDivided {
		return false
	}
	a.applyBatch(free)
	// The free writes have now taken or released their keys, so another read may divide the doubtful ones.
	isDividedAgain := a.applyAroundTakenKeys(doubtful, field, reason)
	if !isDividedAgain {
		a.applyBatch(doubtful)
	}
	return true
}

// claim is what the holders of a commit's keys mean for it. A higher value prevails.
type claim uint8

const (
	claimIsFree     claim = iota // nothing is known to be in its way
	claimIsDoubtful              // its outcome depends on more than the holders
	claimIsRefused
)

// keyHolders is what one read has shown about the keys of a batch's commits.
type keyHolders struct {
	s             *Store
	keyReads      map[*Write][]*Read
	rowReads      map[string]*Read // of the executions that the batch writes or expects
	errs          map[*Read]error
	writers       map[string]*Write
	firstClaimant map[keys.Key]*Write
}

// readHolders reads the executions of a batch's commits, and the holders of their keys in a field.
func (a *applier) readHolders(batch []*Write, field string) *keyHolders {
	h := &keyHolders{
		s: a.s, keyReads: make(map[*Write][]*Read), rowReads: make(map[string]*Read), errs: make(map[*Read]error),
		writers: make(map[string]*Write), firstClaimant: make(map[keys.Key]*Write),
	}
	var reads []*Read
	commits, _ := partition(batch, (*Write).IsCommit)
	for _, w := range commits {
		h.keyReads[w] = w.loadsOfHolders(field)
		for _, read := range h.keyReads[w] {
			if h.firstClaimant[*read.key] == nil {
				h.firstClaimant[*read.key] = w
			}
			reads = append(reads, read)
		}
		for part := range w.parts {
			h.writers[part.ID] = w
			h.rowReads[part.ID] = &Read{kind: readLoad, id: part.ID}
			reads = append(reads, h.rowReads[part.ID])
		}
	}
	a.s.Fetch(a.ctx, reads, func(i int, err error) { h.errs[reads[i]] = err })
	return h
}

func (h *keyHolders) claimOf(w *Write) (c claim) {
	for _, read := range h.keyReads[w] {
		c = max(c, h.claimOfKey(w, read))
	}
	if c == claimIsRefused && !h.canOnlyFailByKey(w) {
		return claimIsDoubtful
	}
	return c
}

// claimOfKey returns what the holder of one of w's keys means for w. read is the lookup of that holder.
func (h *keyHolders) claimOfKey(w *Write, read *Read) claim {
	key, err := *read.key, h.errs[read]
	if errors.Is(err, ErrNotFound) && h.firstClaimant[key] != w {
		return claimIsDoubtful // An earlier write of the batch may take the key.
	}
	if err != nil {
		return claimIsFree // No holder is known.
	}
	holder := read.exec
	stillHasKey := slices.Contains(key.Field.UniqueIn(holder.Context.Raw()), key.Value)
	switch {
	case h.writers[holder.ID] == w:
		return claimIsFree // The key is w's own.
	case h.writers[holder.ID] != nil:
		return claimIsDoubtful // Another write of the batch may release the key.
	case expiry{h.s}.HasEnded(holder):
		return claimIsDoubtful // The holder has expired, and its deletion releases the key.
	case !stillHasKey:
		return claimIsDoubtful // The holder has changed while the triggers were off.
	}
	return claimIsRefused
}

// canOnlyFailByKey reports whether a commit that needs a taken key may be failed with ErrTaken, without sending it. It must
// be sent if an earlier copy of it may have been applied, or if it may have a conflict, which is reported before a taken key.
func (h *keyHolders) canOnlyFailByKey(w *Write) bool {
	expectsAbsentKeys := isJoint(w) && len(w.joint.AbsentKeys) > 0 // It has a conflict if one of them has been taken since.
	if w.encoded.Uncertain || expectsAbsentKeys {
		return false
	}
	for part := range w.parts {
		row, isKnown := h.rowOf(part.ID)
		if !isKnown || hasChanged(part, row) {
			return false
		}
	}
	return true
}

func (h *keyHolders) rowOf(id string) (_ versionRow, isKnown bool) {
	read := h.rowReads[id]
	if err := h.errs[read]; err != nil {
		return versionRow{version: NoVersion}, errors.Is(err, ErrNotFound)
	}
	return versionRow{version: read.exec.Version, token: read.exec.base.token}, true
}
