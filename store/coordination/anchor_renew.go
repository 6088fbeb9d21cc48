package coordination

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store/engine"
)

// The renewal of an anchor also checks which slots are tied to it. If a slot's row no longer belongs to the holder, as
// after a rollback of the database, the holder thus finds out as soon as it would with a lease for each slot. The check
// also finds strays: rows that are still tied although their holds have ended. No other process would free them.
//
// The counted renewal changes the anchor's row only if the tied slots are the expected ones. Otherwise an ordinary
// renewal follows, and then a read of the tied slots. RETURNING cannot replace that read, because rqlite returns rows
// only if its own parser understands the statement.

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
	// IS TRUE makes the planner hash the ids. As a join, it might scan all ids for each row. A row that another
	// transaction has locked is skipped, because it would otherwise prevent all the other slots from being freed.
	engine.PostgreSQL: expireSlotsWhere + `name=ANY(ARRAY(SELECT name FROM quorate_locks WHERE ` + slotsOfAnchor +
		` AND (` + lease.SlotID + ` IN (SELECT json_array_elements_text(CAST(?4 AS json)))) IS TRUE FOR NO KEY UPDATE SKIP LOCKED))`,
}

// The names of all slots sort between these two bounds.
const firstSlot, lastSlot = "~0", "~~"

const (
	// rangeFrom is the number of slots of one name from which scanning a range is cheaper than a lookup for each slot.
	rangeFrom = 16
	// auditRenewals is how often a renewal scans all slots instead of the expected ranges: once in this many renewals.
	auditRenewals = 12
)

var allSlots = map[string]string{firstSlot: lastSlot}

// countedRenewal returns the statement that renews the anchor only if the slots that are tied to it in the database are
// exactly those that this process holds. Its last argument is the bitmap of those slots.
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

// afterRenewal updates the anchor's slots after stmt, which was sent at the time sent, has renewed the anchor. A
// counted renewal has already confirmed its bitmap. After an ordinary renewal, afterRenewal reads the tied slots in the
// background. If that read fails, it schedules an early renewal.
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

// ranges returns ranges of lock names that cover the slots of all ties, as a map from each range's first name to its
// last. The caller must hold a.mu.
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

// reconcileTies compares the anchor's ties with a bitmap of the slots that the database showed as tied after the time
// sent. It extends the holds that are in the bitmap, ends those that should be in it but are not, and frees the strays.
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
		case !t.hold.Valid(): // the slot is being released
		case listed:
			t.tiedAt.CompareAndSwap(nil, &now)
			t.hold.extend(sent)
		case tiedAt != nil && tiedAt.Before(sent):
			_ = t.hold.applyRenewal(sent, nil) // ends the hold as lost, unless its release has begun
		}
	}
	a.mu.Unlock()
	if len(strays) > 0 {
		a.freeStrays(strays)
	}
}

// freeStrays frees, in the background, tied slots whose holds have ended. An outage during a handover can leave
// thousands of them, so they share one statement. If a slot is not freed, a later renewal finds it again.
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
