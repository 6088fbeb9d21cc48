package coordination

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store/engine"
)

// The renewal of an anchor also checks which slots are tied to it. So the holder learns as soon as
// with a lease for each if a row is no longer its own, as after a rollback of the database. And it
// finds rows that it no longer holds, which nobody else would free.
//
// The counted renewal changes the row only if the list is as expected. Otherwise an ordinary one
// follows, and a read of the list. RETURNING cannot carry it: rqlite answers with rows only if its own
// parser understands the statement.

const (
	anchorRenewSQL = `UPDATE quorate_rwlock_holders SET version=version+1,deadline_us=lease_us+?4 WHERE ` + lease.IsAnchor +
		` AND token=?1 AND deadline_us>?3 AND deadline_us<=lease_us+?4 AND ?5=`

	expireSlotsWhere = `UPDATE quorate_locks SET version=version+1,deadline_us=0 WHERE `
	slotsOfAnchor    = `name>=?1 AND name<=?2 AND ` + lease.AnchorToken + `=?3`
)

// freeStraysSQL expires the slots of the anchor ?3 whose ids are in the JSON array ?4. Ids have no index, so the
// statement reads all slots with names from ?1 to ?2.
var freeStraysSQL = [...]string{
	engine.SQLite: expireSlotsWhere + slotsOfAnchor + ` AND ` + lease.SlotID + ` IN (SELECT value FROM json_each(?4))`,
	// IS TRUE makes the planner hash the ids. As a join, it might go through all of them for each row.
	// A row that another transaction has locked is skipped, or it would keep all the other slots from being freed.
	engine.PostgreSQL: expireSlotsWhere + `name=ANY(ARRAY(SELECT name FROM quorate_locks WHERE ` + slotsOfAnchor +
		` AND (` + lease.SlotID + ` IN (SELECT json_array_elements_text(CAST(?4 AS json)))) IS TRUE FOR NO KEY UPDATE SKIP LOCKED))`,
}

// The names of all slots lie between these.
const firstSlot, lastSlot = "~0", "~~"

const (
	// rangeFrom is the number of slots of a name from which one range is cheaper than a look at each.
	rangeFrom = 16
	// auditRenewals is how many renewals pass between two that read all slots.
	auditRenewals = 12
)

var allSlots = map[string]string{firstSlot: lastSlot}

// countedRenewal returns the statement that renews the anchor if its slots are as expected.
func (a *anchor) countedRenewal() engine.Statement {
	a.mu.Lock()
	defer a.mu.Unlock()
	var expected []serial
	for id, t := range a.ties {
		if t.hold.Valid() {
			expected = append(expected, id)
		}
	}
	ranges := allSlots
	a.renewals++
	if a.renewals%auditRenewals != 0 {
		ranges = a.ranges()
	}
	return statement(anchorRenewSQL+"("+tiedSQL[a.p.traits.Dialect]+")",
		engine.Text(a.token), jsonText(ranges), a.p.expiryCutoff(), a.p.now(0), engine.Text(formatBitmap(expected)))
}

func jsonText(object map[string]string) engine.Value {
	text, _ := json.Marshal(object)
	return engine.Text(string(text))
}

// renewedBy goes on after a statement that was sent at the moment sent has renewed the anchor.
func (a *anchor) afterRenewal(stmt engine.Statement, sent time.Time) {
	if !stmt.Returning {
		a.reconcileTies(sent, stmt.Args[len(stmt.Args)-1])
		return
	}
	a.p.spawn(func(ctx context.Context) {
		ctx, cancel := context.WithTimeout(ctx, a.lease/renewShare)
		defer cancel()
		read := statement(tiedSQL[a.p.traits.Dialect], engine.Text(a.token), jsonText(allSlots))
		res, err := a.p.eng.Query(forRenewal(ctx), engine.Linearizable, []engine.Statement{read})
		if err != nil || res[0].Len() != 1 {
			a.p.nextRenewal(&a.hold, time.Now().Add(a.lease/renewWindow))
			return
		}
		a.reconcileTies(sent, res[0].Fields(0, 1)[0])
	})
}

// ranges covers the slots of all ties. It is called with the lock held.
func (a *anchor) ranges() map[string]string {
	names := make(map[string][]string)
	for _, t := range a.ties {
		names[t.slots.name] = append(names[t.slots.name], t.hold.name)
	}
	ranges := make(map[string]string)
	for _, list := range names {
		if len(list) >= rangeFrom {
			first := slices.Min(list)
			ranges[first] = max(ranges[first], slices.Max(list))
			continue
		}
		for _, name := range list {
			ranges[name] = max(ranges[name], name)
		}
	}
	return ranges
}

// listed takes the bitmap of the slots that were tied to the anchor after the moment sent.
func (a *anchor) reconcileTies(sent time.Time, bitmap engine.Value) {
	text, _ := bitmap.Text()
	strays := parseBitmap(text)
	now := time.Now()
	a.mu.Lock()
	for id, t := range a.ties {
		listed := strays[id]
		if t.hold.isOver() {
			if !listed {
				delete(a.ties, id)
			}
			continue
		}
		delete(strays, id)
		switch tiedAt := t.tiedAt.Load(); {
		case !t.hold.Valid(): // it is being released
		case listed:
			t.tiedAt.CompareAndSwap(nil, &now)
			t.hold.extend(sent)
		case tiedAt != nil && tiedAt.Before(sent):
			_ = t.hold.applyRenewal(sent, nil) // it is lost, unless a release explains it
		}
	}
	a.mu.Unlock()
	if len(strays) > 0 {
		a.freeStrays(strays)
	}
}

// free gives up tied slots whose holds are over. An outage during a handover can leave thousands of them, so they share
// one statement. If a slot is not freed, a later renewal lists it again.
func (a *anchor) freeStrays(strays map[serial]bool) {
	var ids []string
	for n := range strays {
		ids = append(ids, n.id())
	}
	list, _ := json.Marshal(ids)
	stmt := statement(freeStraysSQL[a.p.traits.Dialect],
		engine.Text(firstSlot), engine.Text(lastSlot), engine.Text(a.token), engine.Text(string(list)))
	a.p.spawn(func(ctx context.Context) { _, _ = a.p.writes.do(ctx, "", "lock "+firstSlot, []engine.Statement{stmt}) })
}
