package permit

import (
	"errors"
	"time"
)

// Exchange answers asks, each for a different ledger, with one read and at most one write. It returns a grant for each,
// also with an error.
func Exchange(t Table, me Holder, requests []Request) ([]Grant, error) {
	keys, grants := make([]Key, len(requests)), make([]Grant, len(requests))
	for i := range requests {
		keys[i] = requests[i].Key
	}
	rows, now, err := t.Read(keys)
	if err != nil {
		return grants, err
	}
	var rowErr error
	var writes []Row
	var pendingGrants []*Grant
	for i, row := range rows {
		if row.Err != nil {
			rowErr = row.Err
			continue
		}
		var changed bool
		grants[i], changed = row.applyRequest(requests[i], me, now, t.Alive)
		if changed {
			writes, pendingGrants = append(writes, row), append(pendingGrants, &grants[i])
		}
	}
	if len(writes) == 0 {
		return grants, rowErr
	}
	won, err := t.Swap(writes)
	for i, g := range pendingGrants {
		if err != nil {
			*g = Grant{Status: Failed}
		} else if !won[i] {
			*g = Grant{Status: Raced}
		}
	}
	return grants, errors.Join(err, rowErr)
}

// answer applies an ask to the row, and reports whether the row has to be written.
func (r *Row) applyRequest(request Request, me Holder, now time.Time, alive func(Holder) bool) (g Grant, changed bool) {
	request.Limit = request.withSetting(r.Setting)
	if request.IsRate() {
		g, changed = r.reserveTokens(request, now)
	} else {
		g, changed = r.grantConcurrency(request, me, now, alive)
	}
	g.Running, g.Interval = request.Running, request.Interval
	if g.Wait <= 0 { // The executions that get the new permits no longer wait.
		request.Waiting = max(0, request.Waiting-(g.Permits-request.Keep))
	}
	mustRefresh := r.ExpiresSoon && len(r.Accounts) > 0
	return g, r.updateQueue(request.Waiting, me, now, alive, changed) || mustRefresh
}
