package actor

import (
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// An owner reads the keys that its updates ask for in the same snapshot as their records. A key that has a holder leads
// to that record, whose version the commit checks. For an absent key the commit checks the key itself.
//
// A change of a unique field ends its group, because the database sees only the last state of a record, and could not
// refuse an earlier one. So each run begins with the keys as they were read.

// holder is the result of reading a key.
type holder struct {
	id  string // empty if no record has the key
	err error
}

// readBy returns the run's view of the record that has a key.
func (tx *Tx) readBy(k keys.Key) (*view, error) {
	if tx.err != nil {
		return nil, tx.err
	}
	if err := k.Check(); err != nil {
		return nil, err
	}
	if !slices.Contains(tx.u.keys, k) {
		return nil, tx.askForKey(k)
	}
	h := tx.owner.holders[k]
	if h.err != nil {
		return nil, tx.fail(h.err)
	}
	if h.id == "" {
		tx.absentKeys = append(tx.absentKeys, k)
	} else if _, err := tx.read(h.id); err != nil {
		return nil, err
	}
	for _, v := range tx.views { // The run may have moved the key.
		if hasKey(v.state, k) {
			return v, nil
		}
	}
	return nil, &store.NotFoundError{}
}

// askForKey is like askFor.
func (tx *Tx) askForKey(k keys.Key) error {
	if slices.Contains(tx.missingKeys, k) {
		return errNotLoaded
	}
	if len(tx.u.keys)+len(tx.missingKeys) >= maxTransactionIDs {
		return tx.fail(tooManyIDs())
	}
	tx.missingKeys = append(tx.missingKeys, k)
	return errNotLoaded
}

// changesUniqueField reports whether a field that is known to be unique differs between two states, which may be nil.
func (tx *Tx) changesUniqueField(before, after *store.Execution) bool {
	for _, e := range [...]*store.Execution{before, after} {
		if e == nil {
			continue
		}
		for _, name := range hidden.Of(tx.owner.updater.core.st).Unique().Of(e.DefinitionID) {
			if f := (keys.Field{Definition: e.DefinitionID, Name: name}); !slices.Equal(keysIn(before, f), keysIn(after, f)) {
				return true
			}
		}
	}
	return false
}

// nextKeys returns the keys that the updates up to a number need, as far as the next group may reach.
func (o *owner) nextKeys(upTo int) (all []keys.Key) {
	o.updater.mu.Lock()
	defer o.updater.mu.Unlock()
	for _, u := range o.queue[:min(len(o.queue), o.groupLimit)] {
		if u.number > upTo || len(all) >= maxGroupIDs {
			break
		}
		all = append(all, u.keys...)
	}
	return all
}

func (o *owner) lacksKey(k keys.Key) bool {
	_, isLoaded := o.holders[k]
	return !isLoaded
}

// holdersOf returns the results of the reads of some keys. Their fields have thereby proved to be unique.
func (o *owner) holdersOf(all []keys.Key, reads []*store.Read, errs []error) map[keys.Key]holder {
	if len(all) == 0 {
		return nil
	}
	holders := make(map[keys.Key]holder, len(all))
	for i, k := range all {
		var h holder
		switch {
		case errs[i] == nil:
			h.id = reads[i].Loaded().Execution.ID
		case !errors.Is(errs[i], store.ErrNotFound):
			h.err = errs[i]
		}
		if h.err == nil {
			hidden.Of(o.updater.core.st).Unique().Add(k.Field)
		}
		holders[k] = h
	}
	return holders
}

// conditionsOnKeys returns the keys that must still be absent when the group is stored.
func (g *group) conditionsOnKeys() (conditions []plan.AbsentKey) {
	for _, k := range g.absentKeys {
		isTaken := slices.ContainsFunc(g.records, func(r *record) bool { return hasKey(g.pending[r].state, k) })
		conditions = append(conditions, plan.AbsentKey{Key: k, IsTaken: isTaken})
	}
	return conditions
}
