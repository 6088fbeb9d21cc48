package coordination

import (
	"fmt"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// A process has hundreds of slots and memberships, and returning a row for each costs more than
// renewing it. So their renewals are only counted. They change a row only in the usual case: the
// lease is live, and the new deadline is not before the old one. If a count falls short, the
// ordinary renewals follow and tell which lease it was, and why.

const (
	countedSet   = ` AS t SET version=version+1,deadline_us=lease_us+?2`
	countedWhere = ` WHERE deadline_us>?1 AND deadline_us<=lease_us+?2 AND `
	countedOne   = countedSet + countedWhere + `name=?3 AND token=?4`
	isMember     = ` AND kind='r'`
)

// countedRenewal returns the statement that renews some slots, or some memberships.
func (p *Provider) countedRenewal(holds []*hold) engine.Statement {
	args := append(make([]engine.Value, 0, 2+2*len(holds)), p.judge(), p.now(0))
	for _, h := range holds {
		args = append(args, engine.Text(h.name), engine.Text(h.token))
	}
	table, filter, one := "quorate_locks", "", "UPDATE quorate_locks"+countedOne
	if holds[0].kind != kindLock {
		table, filter, one = "quorate_rwlock_holders", isMember, "UPDATE quorate_rwlock_holders"+countedOne+isMember
	}
	if len(holds) == 1 {
		return statement(one, args...)
	}
	rows := make([]string, len(holds))
	for i := range rows {
		rows[i] = fmt.Sprintf("(?%d,?%d)", 3+2*i, 4+2*i)
	}
	join := "t.name=w.name AND t.token=w.token"
	if p.traits.Dialect == engine.PostgreSQL {
		join = "t.name=ANY(ARRAY[w.name]) AND t.token=w.token" // by the index, even if the table seems empty
	}
	return statement("WITH w(name,token) AS (VALUES "+strings.Join(rows, ",")+") UPDATE "+table+countedSet+" FROM w"+countedWhere+join+filter, args...)
}
