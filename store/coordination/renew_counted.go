package coordination

import (
	"encoding/json"

	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store/engine"
)

// A process has hundreds of slots and memberships, and returning a row for each costs more than
// renewing it. So their renewals are only counted. They change a row only in the usual case: the
// lease is live, and the new deadline is not before the old one. If a count falls short, the
// ordinary renewals follow and tell which lease it was, and why.

// countedRenewal returns the statement that renews some slots, or some memberships. Their names and tokens travel as
// one JSON object, so that the SQL is short and the same for any number.
//
// With tying, the statement ties the slots to the process's anchor (see anchor.go), so that they need no further
// renewals. It then changes no row if a down migration has removed the version of the schema that knows anchors.
func (p *Provider) countedRenewal(holds []*hold, tying bool) engine.Statement {
	tokens := make(map[string]string, len(holds))
	for _, h := range holds {
		tokens[h.name] = h.token
	}
	object, _ := json.Marshal(tokens) // sorted by name, which is the order of locking
	table, filter := "quorate_locks", ""
	// A slot is a lock, and a membership is a reader's hold. The caller never mixes the two.
	if holds[0].kind != kindLock {
		table, filter = "quorate_rwlock_holders", ` AND kind='r'`
	}
	from := `json_each(?3) AS w WHERE name=w.key`
	if p.traits.Dialect == engine.PostgreSQL {
		from = `json_each_text(CAST(?3 AS json)) AS w WHERE name=ANY(ARRAY[w.key])` // by the index, even if the table seems empty
	}
	set := `deadline_us=lease_us+?2`
	if tying {
		set = `deadline_us=` + lease.TiedDeadline + `,lease_us=` + lease.TiedLease
		filter = ` AND EXISTS(SELECT 1 FROM quorate_migrations m WHERE m.component='coordination' AND m.version>=3)`
	}
	return statement(`UPDATE `+table+` SET version=version+1,`+set+` FROM `+from+filter+
		` AND token=w.value AND deadline_us>?1 AND deadline_us<=lease_us+?2`, p.judge(), p.now(0), engine.Text(string(object)))
}
