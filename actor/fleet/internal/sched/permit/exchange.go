package permit

import (
	"errors"
	"time"
)

// Exchange applies the requests of the process me to their ledgers, with one read and at most one write. Each request
// must be for a different ledger. Exchange returns one grant for each request even if it also returns an error, because
// some requests may have succeeded.
func Exchange(table Table, me Holder, requests []Request) ([]Grant, error) {
	grants := make([]Grant, len(requests)) // A grant has the status Failed until it is set.
	keys := make([]Key, len(requests))
	for i := range requests {
		keys[i] = requests[i].Key
	}
	rows, now, err := table.Read(keys)
	if err != nil {
		return grants, err
	}
	var rowErr error
	var writes []Row
	// These grants, one for each of writes, are valid only if their write succeeds.
	var pendingGrants []*Grant
	for i, row := range rows {
		if row.Err != nil {
			rowErr = row.Err
			continue
		}
		var changed bool
		grants[i], changed = row.applyRequest(requests[i], me, now, table.Alive)
		if changed {
			writes = append(writes, row)
			pendingGrants = append(pendingGrants, &grants[i])
		}
	}
	if len(writes) == 0 {
		return grants, rowErr
	}
	won, err := table.Swap(writes)
	for i, grant := range pendingGrants {
		if err != nil {
			*grant = Grant{Status: Failed}
		} else if !won[i] {
			*grant = Grant{Status: Raced}
		}
	}
	return grants, errors.Join(err, rowErr)
}

// applyRequest applies a request to the row in memory. It returns the grant, and whether the row must be written.
func (r *Row) applyRequest(
	request Request, me Holder, now time.Time, alive func(Holder) bool,
) (grant Grant, changed bool) {
	// An operator's setting overrides the program's numbers. The grant tells the process which numbers were applied.
	request.Limit = request.withSetting(r.Setting)
	if request.IsRate() {
		grant, changed = r.reserveTokens(request, now)
	} else {
		grant, changed = r.grantConcurrency(request, me, now, alive)
	}
	grant.Running, grant.Interval = request.Running, request.Interval
	// Executions that can use the new permits at once no longer count as waiting.
	if grant.Wait <= 0 {
		newPermits := grant.Permits - request.Keep
		request.Waiting = max(0, request.Waiting-newPermits)
	}
	// The queues only inform operators. They are updated with any other change, but seldom cause a write of their own.
	changed = changed || r.isQueueWorthWriting(request.Waiting, me, now)
	if changed {
		r.updateQueues(request.Waiting, me, now, alive)
	}
	// A row that expired would lose its accounts, and their permits would be given out a second time.
	mustRefresh := r.ExpiresSoon && len(r.Accounts) > 0
	return grant, changed || mustRefresh
}
