package tables

import (
	"context"
	"errors"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Events selects the events that wait for one execution.
type Events struct {
	Store *store.Store
	// Definition is "" for all definitions.
	Definition, ID string
}

// Find returns an event that matches, or nil. Plain events have no index by execution, so it may
// go through the whole backlog of the definition.
func (q Events) Find(ctx context.Context, match func(*store.InboxEntry) bool) (*store.InboxEntry, error) {
	order := "seq+0" // the primary key would lead through all timers
	if q.Definition != "" {
		order = byDefinition
	}
	if e, err := q.find(ctx, q.Store, plain, order, 1, match); e != nil || err != nil {
		return e, err
	}
	// In this order, an event that is parked or replayed meanwhile is not missed.
	return q.FindLasting(ctx, match)
}

// FindLasting is Find among the events that are parked, delayed or urgent, which an index finds.
func (q Events) FindLasting(ctx context.Context, match func(*store.InboxEntry) bool) (*store.InboxEntry, error) {
	condition := lasting
	if q.Definition != "" {
		condition += " AND definition_id=?4"
	}
	return q.find(ctx, byKey(q.Store), condition, "seq+0", eventsPage, match)
}

// Lasting returns the numbers of all that FindLasting could find.
func (q Events) Lasting(ctx context.Context, match func(*store.InboxEntry) bool) (seqs []int64, err error) {
	_, err = q.FindLasting(ctx, func(e *store.InboxEntry) bool {
		if match(e) {
			seqs = append(seqs, e.Seq)
		}
		return false
	})
	return seqs, err
}

// LastFailed returns the one among those of FindLasting that waits for another attempt, or else the last one that is parked, or
// nil. It needs the definition.
func (q Events) LastFailed(ctx context.Context) (*store.InboxEntry, error) {
	const where = `execution_id=?1 AND ` + lasting + ` AND definition_id||''=?2 AND attempts+parked>0 ORDER BY parked+0,seq+0 DESC LIMIT 1`
	rows, err := q.entries(ctx, byKey(q.Store), where, engine.Text(q.ID), engine.Text(q.Definition))
	if len(rows) == 0 {
		return nil, err
	}
	return &rows[0], err
}

// FindPlainStart returns the oldest start that matches among those that were sent to be handled at once, or nil.
// Without the store's indexes for jobs it may go through the whole backlog of the definition.
func (q Events) FindPlainStart(ctx context.Context, match func(*store.InboxEntry) bool) (*store.InboxEntry, error) {
	if !hidden.Of(q.Store).Searches().Jobs {
		return q.find(ctx, q.Store, plain, byDefinition, 1, match)
	}
	// The expressions keep the other indexes from being chosen.
	condition := jobrows.Starts(q.Store.Traits().Dialect) + ` AND due+parked=0 AND definition_id||''=?4`
	return q.find(ctx, byKey(q.Store), condition, "seq+0", 1, match)
}

// FindStart is Find for callers that need no plain event other than a start, so that [Events.FindPlainStart] will do.
func (q Events) FindStart(ctx context.Context, match func(*store.InboxEntry) bool) (*store.InboxEntry, error) {
	if e, err := q.FindPlainStart(ctx, match); e != nil || err != nil {
		return e, err
	}
	return q.FindLasting(ctx, match)
}

// Starts returns the start events of all definitions, parked or not, the oldest first and without their data. Without the store's
// indexes for jobs it may go through the whole inbox.
func (q Events) Starts(ctx context.Context) (starts []store.InboxEntry, err error) {
	q.Definition = ""
	var from query.Store = q.Store
	if hidden.Of(q.Store).Searches().Jobs {
		from = byKey(q.Store)
	}
	_, err = q.find(ctx, from, jobrows.Starts(q.Store.Traits().Dialect), "seq+0", eventsPage, func(e *store.InboxEntry) bool {
		if e.Event.Kind == record.StartKind {
			e.Event.Data = store.Object{} // There may be many.
			starts = append(starts, *e)
		}
		return false
	})
	return starts, err
}

// FindLastingByTurn is FindLasting without timers, in about the order of their turns: first the events that have been tried,
// then the others as they fall due, and last the parked ones.
func (q Events) FindLastingByTurn(ctx context.Context, match func(*store.InboxEntry) bool) (*store.InboxEntry, error) {
	const where = `execution_id=?1 AND ` + lasting + ` AND coalesce(name,'')='' AND definition_id||''=?2` +
		` ORDER BY parked,CASE WHEN parked=0 AND (attempts+retry_at>0 OR error<>'') THEN 0 ELSE 1 END,CASE WHEN parked=0 THEN due ELSE 0 END,seq+0 LIMIT ?3 OFFSET ?4`
	for limit, read := eventsPage, 0; ; {
		rows, err := q.entries(ctx, byKey(q.Store), where, engine.Text(q.ID), engine.Text(q.Definition), engine.Int(int64(limit)), engine.Int(int64(read)))
		if errors.Is(err, store.ErrTooLarge) && limit > 1 {
			limit = 1
			continue
		}
		if err != nil {
			return nil, err
		}
		for _, e := range rows {
			if match(&e) {
				return &e, nil
			}
		}
		if len(rows) < limit {
			return nil, nil
		}
		read += len(rows)
	}
}

const (
	byDefinition = "definition_id,seq"
	eventsPage   = 32

	// isBehind leads to no index. PostgreSQL has one with seq+0 in it.
	isBehind = "seq-0>?2"
)

func (q Events) find(ctx context.Context, from query.Store, condition, order string, limit int, match func(*store.InboxEntry) bool) (*store.InboxEntry, error) {
	behind := isBehind
	if order == byDefinition {
		behind = plan.BehindInDefinition(q.Store.Traits().Dialect, "?4", "?2")
	}
	where := `execution_id=?1 AND ` + condition + ` AND ` + behind + ` ORDER BY ` + order + ` LIMIT ?3`
	for after := int64(0); ; {
		args := []engine.Value{engine.Text(q.ID), engine.Int(after), engine.Int(int64(limit))}
		if q.Definition != "" {
			args = append(args, engine.Text(q.Definition))
		}
		rows, err := q.entries(ctx, from, where, args...)
		if errors.Is(err, store.ErrTooLarge) && limit > 1 {
			limit = 1
			continue
		}
		if err != nil {
			return nil, err
		}
		for _, e := range rows {
			after = e.Seq
			if match(&e) {
				return &e, nil
			}
		}
		if len(rows) < limit {
			return nil, nil
		}
		limit = min(2*limit, eventsPage)
	}
}

// entries returns the events, parked or not, that a condition selects. It may end in an order and a limit.
func (q Events) entries(ctx context.Context, from query.Store, where string, args ...engine.Value) ([]store.InboxEntry, error) {
	sql := `SELECT parked AS parked,` + inboxrow.SQLEntryColumns + ` FROM quorate_inbox WHERE ` + where
	results, err := query.All(ctx, from, engine.Statement{Name: "find event", SQL: sql, Args: args})
	if err != nil {
		return nil, err
	}
	entries, err := hidden.Of(q.Store).EntriesIn(&results[0])
	for i := range entries {
		entries[i].Parked = query.Row(results[0].Row(i)).Int(0) == 1
	}
	return entries, err
}

// MayBeDue reports whether a plain event waits for any execution of the definition, or another one
// that is not parked for this execution.
func (q Events) MayBeDue(ctx context.Context) (bool, error) {
	found, err := query.First(ctx, q.Store, "any event", `SELECT 1 AS found WHERE EXISTS(SELECT 1 FROM quorate_inbox WHERE definition_id=?1 AND `+plain+`)`+
		` OR EXISTS(SELECT 1 FROM quorate_inbox WHERE execution_id=?2 AND `+lasting+` AND definition_id=?1 AND parked+0=0)`, engine.Text(q.Definition), engine.Text(q.ID))
	return found != nil, err
}

// laterPage is how many plain events of a definition one request goes through.
const laterPage = 1000

// Later returns the numbers of the execution's events that are due, without timers, and without plain ones up
// to after. Unless thorough is set it gives up after a page of the definition's events, and all is false.
func (q Events) Later(ctx context.Context, after int64, thorough bool) (seqs []int64, all bool, err error) {
	const own, pageEnd, timed = 0, 1, 2
	sql := `WITH page AS (SELECT seq,execution_id FROM quorate_inbox WHERE ` + plain + ` AND ` +
		plan.BehindInDefinition(q.Store.Traits().Dialect, "?2", "?3") + ` ORDER BY ` + byDefinition + ` LIMIT ?4)` +
		` SELECT seq,0 AS part FROM page WHERE execution_id=?1 UNION ALL SELECT max(seq),1 FROM page HAVING count(*)=?4` +
		` UNION ALL SELECT seq,2 FROM quorate_inbox WHERE execution_id=?1 AND ` + lasting +
		` AND definition_id=?2 AND parked+0=0 AND coalesce(name,'')='' AND due+0<=?5`
	for {
		rows, err := query.Rows(ctx, q.Store, "later events", sql,
			engine.Text(q.ID), engine.Text(q.Definition), engine.Int(after), engine.Int(laterPage), engine.Int(time.Now().UnixMilli()))
		if err != nil {
			return nil, false, err
		}
		var parts [timed + 1][]int64
		for _, row := range rows {
			part, ok := row.At(1).Int()
			if !ok || part < own || part > timed {
				return nil, false, engine.ErrProtocol
			}
			parts[part] = append(parts[part], row.Int(0))
		}
		seqs = append(seqs, parts[own]...)
		all = parts[pageEnd] == nil
		if all {
			seqs = append(seqs, parts[timed]...)
		}
		if all || !thorough {
			slices.Sort(seqs)
			return seqs, all, nil
		}
		after = parts[pageEnd][0]
	}
}

// MayDuplicate returns the numbers of the execution's other events that may be unique, have no checkpoint and are due by
// a time, up to limit. There are none if the event with the number seq has a checkpoint, or is gone. begun has when the
// others are due, which have one.
func (q Events) MayDuplicate(ctx context.Context, seq int64, dueBy time.Time, limit int) (seqs []int64, begun map[int64]time.Time, err error) {
	rows, err := query.Rows(ctx, q.Store, "duplicates", `SELECT seq AS seq,checkpoints AS checkpoints,due AS due FROM quorate_inbox WHERE execution_id=?1 AND `+lasting+
		` AND definition_id||''=?2 AND parked+0=0 AND seq+0<>?3 AND event LIKE '%"`+record.UniqueKey+`"%'`+
		` AND (due+0<=?5 OR checkpoints<>0) AND (SELECT own.checkpoints FROM quorate_inbox own WHERE own.seq=?3)=0 LIMIT ?4`,
		engine.Text(q.ID), engine.Text(q.Definition), engine.Int(seq), engine.Int(int64(limit)), engine.Int(dueBy.UnixMilli()))
	begun = make(map[int64]time.Time)
	for _, row := range rows {
		seq := row.Int(0)
		if row.Int(1) == 0 {
			seqs = append(seqs, seq)
		} else {
			begun[seq] = time.UnixMilli(row.Int(2))
		}
	}
	return seqs, begun, err
}

// OfMany selects the events of some hundred executions of a definition.
type OfMany struct {
	Store      *store.Store
	Definition string
	IDs        []string
	// Failed keeps those that are parked, have failed and get another attempt, hang, or wait for a type that fits a value.
	Failed bool
}

// Find returns them in order. It goes through the backlog of the definition once for each 5,000 that it finds.
func (q OfMany) Find(ctx context.Context) (refs []Ref, _ error) {
	args := []engine.Value{engine.Text(q.Definition), engine.Int(0)}
	places := make([]string, len(q.IDs))
	for i, id := range q.IDs {
		args = append(args, query.Bound(id))
		places[i] = "substr(?" + strconv.Itoa(len(args)) + ",2)"
	}
	wanted := ` AND ` + isBehind + ` AND execution_id IN (` + strings.Join(places, ",") + `)`
	if q.Failed {
		wanted += ` AND (parked+0=1 OR retry_at>0 AND attempts>0 OR due+0=2 AND error LIKE '%` + statejson.NewTag + `%' OR ` + facts.SQLIsHung(q.Store.Traits().Dialect, "quorate_inbox") + `)`
	}
	const from = `SELECT definition_id,execution_id,seq,parked FROM quorate_inbox WHERE `
	sql := selectRefs + `(` + from + plain + ` AND definition_id=?1 AND name IS NULL` + wanted +
		` UNION ALL ` + from + lasting + ` AND definition_id||''=?1` + wanted + `) q ORDER BY q.seq+0 LIMIT ` + strconv.Itoa(scanPage)
	for {
		rows, err := query.Rows(ctx, q.Store, "events of many", sql, args...)
		if err != nil {
			return nil, err
		}
		refs = append(refs, refsIn(rows)...)
		if len(rows) < scanPage {
			return refs, nil
		}
		args[1] = engine.Int(refs[len(refs)-1].Seq)
	}
}
