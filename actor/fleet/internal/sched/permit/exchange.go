package permit

import (
	"errors"
	"time"
)

// Exchange answers asks, each for a different ledger, with one read and at most one write. It returns a grant for each,
// also with an error.
func Exchange(t Table, me Holder, asks []Request) ([]Grant, error) {
	keys, grants := make([]Key, len(asks)), make([]Grant, len(asks))
	for i := range asks {
		keys[i] = asks[i].Key
	}
	rows, now, err := t.Read(keys)
	if err != nil {
		return grants, err
	}
	var damaged error
	var writes []Row
	var written []*Grant
	for i, row := range rows {
		if row.Err != nil {
			damaged = row.Err
			continue
		}
		var changed bool
		grants[i], changed = row.answer(asks[i], me, now, t.Alive)
		if changed {
			writes, written = append(writes, row), append(written, &grants[i])
		}
	}
	if len(writes) == 0 {
		return grants, damaged
	}
	won, err := t.Swap(writes)
	for i, g := range written {
		if err != nil {
			*g = Grant{Status: Failed}
		} else if !won[i] {
			*g = Grant{Status: Raced}
		}
	}
	return grants, errors.Join(err, damaged)
}

// answer applies an ask to the row, and reports whether the row has to be written.
func (r *Row) answer(ask Request, me Holder, now time.Time, alive func(Holder) bool) (g Grant, changed bool) {
	ask.Limit = ask.with(r.Setting)
	if ask.IsRate() {
		g, changed = r.reserve(ask, now)
	} else {
		g, changed = r.lease(ask, me, now, alive)
	}
	g.Running, g.Interval = ask.Running, ask.Interval
	if g.Wait <= 0 { // The executions that get the new permits no longer wait.
		ask.Waiting = max(0, ask.Waiting-(g.Permits-ask.Keep))
	}
	mustStay := r.ExpiresSoon && len(r.Accounts) > 0
	return g, r.noteQueue(ask.Waiting, me, now, alive, changed) || mustStay
}
