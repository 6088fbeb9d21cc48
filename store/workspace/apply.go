package workspace

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// An append needs no snapshot: its SQL takes the positions from the workspace's row. One
// statement locks the row. The next moves the end of the log on by as many positions as
// there are entries, unless one of their ids is in the log. The others insert the entries
// at these positions if the row carries the token of that move. So many appends share a
// request; and one that is sent twice finds its ids in the log, with its own token.
//
// Appends to one workspace that travel together move the end of its log once. If one of
// their ids is in the log, none of them lands, and those without a duplicate go again.
const (
	// sqlLock makes sure that the row exists, and locks it where rows are locked.
	sqlLock = `INSERT INTO quorate_ws_workspaces(tenant_id,workspace_id,revision,token,head_seq,head_ts,hold,hold_us) VALUES(?1,?2,0,'',0,0,'',0)` +
		` ON CONFLICT(tenant_id,workspace_id) DO UPDATE SET head_seq=quorate_ws_workspaces.head_seq`

	// head_ts is the time of the last event, and means nothing while the log is empty.
	sqlMove = `UPDATE quorate_ws_workspaces SET token=?3,head_seq=head_seq+?4,head_ts=CASE WHEN head_seq>0 AND (?4=0 OR head_ts>?5) THEN head_ts ELSE ?5 END`
	sqlHead = ` RETURNING head_seq,head_ts`

	// ?6 is a hold that has lasted too long.
	sqlMoveAppend = sqlMove + `,hold=CASE WHEN hold=?6 THEN '' ELSE hold END WHERE ` + ofWorkspace +
		` AND (hold IN ('',?6) OR substr(hold,1,1)='` + sparingPrefix + `') AND NOT EXISTS(SELECT 1 FROM `

	sqlInsertEvents = `INSERT INTO quorate_ws_events(tenant_id,workspace_id,zone,seq,ts,token,event_id,event_type,headers,event) SELECT ?1,?2,?4,`
	sqlAtTheEnd     = `quorate_ws_workspaces w WHERE w.tenant_id=?1 AND w.workspace_id=?2 AND w.token=?3 ON CONFLICT DO NOTHING`
)

// maxEventRows is how many events one statement inserts at most.
const maxEventRows = 128

// logged is a record that is about to be inserted.
type logged struct {
	*record
	token string // of the append or transaction that it belongs to
}

// insertEvents adds the statements that insert events at the end of a log, after the write
// named by token has moved the end on by their number.
func (s *Store) insertEvents(stmts []engine.Statement, ref Ref, token string, zone int64, events []logged) []engine.Statement {
	back := len(events)
	for part := range slices.Chunk(events, max(1, min(s.eng.Traits().RowsPerStatement, maxEventRows))) {
		a := append(make([]engine.Value, 0, 4+6*len(part)), engine.Text(ref.Tenant), engine.Text(ref.Workspace), engine.Text(token), engine.Int(zone))
		for _, e := range part {
			back--
			a = append(a, engine.Int(int64(back)), engine.Text(e.token), engine.Text(e.entry.ID), engine.Text(e.typ), engine.Text(e.headers), engine.Text(e.event))
		}
		stmts = append(stmts, engine.Statement{SQL: insertText(len(part)), Args: a})
	}
	return stmts
}

// insertText returns the statement that inserts so many events.
func insertText(rows int) string {
	if rows == 1 {
		return sqlInsertEvents + `w.head_seq-?5,w.head_ts,?6,?7,?8,?9,?10 FROM ` + sqlAtTheEnd
	}
	var b strings.Builder
	b.WriteString("WITH q(back,token,event_id,event_type,headers,event) AS (VALUES ")
	for i := range 6 * rows {
		switch {
		case i == 0:
			b.WriteByte('(')
		case i%6 == 0:
			b.WriteString("),(")
		default:
			b.WriteByte(',')
		}
		b.WriteByte('?')
		b.WriteString(strconv.Itoa(5 + i))
	}
	b.WriteString(")) " + sqlInsertEvents + `w.head_seq-q.back,w.head_ts,q.token,q.event_id,q.event_type,q.headers,q.event FROM q CROSS JOIN ` + sqlAtTheEnd)
	return b.String()
}

// applier is one call of Apply.
type applier struct {
	s      *Store
	ctx    context.Context
	all    []*Append
	report func(i int, err error)

	expired map[Ref]string // the holds that have lasted too long

	stage       heldup.Stage
	handoff     heldup.Handoff // nil if this call sends all parts itself
	deferred    []int          // the appends that were held up, and the unsent ones that follow them: see split.go
	deferReason error          // why the appends in deferred were not applied
}

// group is appends to one workspace that move the end of its log together.
type group struct {
	ref     Ref
	members []int // in order
	events  []logged
	ids     map[string]struct{} // of the events, once a second member asks
	full    bool                // what does not fit closes the group, so that nothing overtakes it
	move    int                 // the place of its first statement
}

// join adds an append to the group, unless it would be too large or has an id that is in
// the group already.
func (g *group) join(at int, ap *Append) bool {
	if len(g.members) > 0 {
		if g.full || len(g.events)+len(ap.records) > MaxEntries {
			return false
		}
		if g.ids == nil {
			g.ids = make(map[string]struct{}, 16)
			for _, e := range g.events {
				g.ids[e.entry.ID] = struct{}{}
			}
		}
		for i := range ap.records {
			if _, ok := g.ids[ap.records[i].entry.ID]; ok {
				return false
			}
		}
	}
	g.members = append(g.members, at)
	for i := range ap.records {
		if g.ids != nil {
			g.ids[ap.records[i].entry.ID] = struct{}{}
		}
		g.events = append(g.events, logged{&ap.records[i], ap.token})
	}
	return true
}

// groups puts appends together by workspace. Those that do not fit into the group of their
// workspace are left for another request.
func (a *applier) groups(index []int) (groups []*group, left []int) {
	of := make(map[Ref]*group, 8)
	for _, at := range index {
		ref := a.all[at].ref
		g := of[ref]
		if g == nil {
			g = &group{ref: ref}
			of[ref] = g
			groups = append(groups, g)
		}
		if !g.join(at, a.all[at]) {
			g.full = true
			left = append(left, at)
		}
	}
	return groups, left
}

// batch builds the transaction for groups.
func (a *applier) batch(groups []*group) []engine.Statement {
	// Rows are locked in one order, so that batches cannot deadlock.
	slices.SortFunc(groups, func(g, h *group) int { return g.ref.compare(h.ref) })
	stmts := make([]engine.Statement, 0, 4*len(groups))
	for _, g := range groups {
		stmts = append(stmts, engine.Statement{SQL: sqlLock, Args: args(g.ref)})
	}
	now, zone := a.s.now()
	for _, g := range groups {
		token := ids.Random()
		eventIDs := query.Args(logged.id, g.events...)
		move := append(make([]engine.Value, 0, 6+2*len(eventIDs)),
			engine.Text(g.ref.Tenant), engine.Text(g.ref.Workspace), engine.Text(token), engine.Int(int64(len(g.events))), now, engine.Text(a.expired[g.ref]))
		duplicates := a.s.eventsWith(&move, "event_id", eventIDs)
		g.move = len(stmts)
		stmts = append(stmts, engine.Statement{SQL: sqlMoveAppend + duplicates + ")" + sqlHead, Args: move, Returning: true})
		stmts = a.s.insertEvents(stmts, g.ref, token, zone, g.events)
		for _, at := range g.members {
			a.all[at].zone = zone
		}
	}
	if a.s.notify != nil {
		stmts = append(stmts, a.s.notify.Notification(channel))
	}
	return stmts
}

// run applies the appends at the given positions and reports those that are not held up.
func (a *applier) run(index []int) {
	for len(index) > 0 {
		if len(a.deferred) > 0 { // they must not overtake those
			a.deferred = append(a.deferred, index...)
			return
		}
		groups, left := a.groups(index)
		index = append(a.send(groups), left...)
		slices.Sort(index)
	}
}

// send applies groups in one transaction. It returns the appends that must go again.
func (a *applier) send(groups []*group) (again []int) {
	var index []int
	uncertain := false
	for _, g := range groups {
		index = append(index, g.members...)
	}
	slices.Sort(index)
	for _, at := range index {
		uncertain = uncertain || a.all[at].uncertain
	}
	stmts := a.batch(groups)
	for _, g := range groups {
		a.s.statistics.Wrote(len(g.events))
	}
	for pause := retry.Pauses(); ; {
		results, err := a.s.eng.Exec(enginectx.ByIndex.Mark(heldup.With(a.ctx, a.stage, nil)), stmts)
		if err == nil && len(results) != len(stmts) {
			err = errResults("exec", engine.Applied)
		}
		definite := engine.OutcomeOf(err) == engine.NotApplied
		heldUp := err != nil && engine.HeldUp(err) && a.ctx.Err() == nil
		switch {
		case err == nil:
			return a.settle(groups, results)
		case heldUp && (len(groups) > 1 || errors.Is(err, engine.ErrLocked)):
			a.deferred, a.deferReason = index, err
			return nil
		case definite && len(index) > 1 && failure.Splittable(err):
			a.run(index[:len(index)/2])
			a.run(index[len(index)/2:])
			return nil
		case definite && !uncertain:
			err = a.stage.Explain(a.ctx, err)
			for _, at := range index {
				a.report(at, fmt.Errorf("append to workspace %v: %w", a.all[at].ref, err))
			}
			return nil
		case failure.Refused(err), errors.Is(err, failure.ErrRowsMissing), errors.Is(err, ErrClosed):
			a.unknown(index, err)
			return nil
		}
		if !definite {
			a.s.stats.unknown.Add(1)
			uncertain = true
			for _, at := range index {
				a.all[at].uncertain = true
			}
		}
		if !retry.Sleep(a.ctx, pause.NextBackOff()) {
			a.unknown(index, err)
			return nil
		}
	}
}

// settle reports the groups that moved the end of their log, and looks into the others.
func (a *applier) settle(groups []*group, results []engine.Result) (again []int) {
	var open []*group
	for _, g := range groups {
		r := rows{res: &results[g.move]}
		if !r.next() {
			open = append(open, g)
			continue
		}
		head, ts := r.int("head_seq"), r.int("head_ts")
		a.s.watch.wrote(g.ref, true)
		a.s.checkTime(g.ref, ts)
		seq := head - int64(len(g.events))
		for _, at := range g.members {
			seq += int64(len(a.all[at].records))
			a.applied(at, seq, ts)
		}
	}
	if len(open) == 0 {
		return nil
	}
	return a.judge(open)
}

// applied reports an append whose last event is at head.
func (a *applier) applied(at int, head, ts int64) {
	a.all[at].head, a.all[at].ts = head, ts
	a.report(at, nil)
}

// judge finds out why groups did not land: an earlier copy of the request did, an id is in
// the log, or a transaction holds appends back. It returns the appends that must go again.
func (a *applier) judge(groups []*group) (again []int) {
	var stmts []engine.Statement
	for _, g := range groups {
		stmts = append(stmts, engine.Statement{SQL: sqlRow, Args: args(g.ref)})
		for _, at := range g.members {
			stmts = append(stmts, a.s.byID(g.ref, query.Args(record.id, a.all[at].records...))...)
		}
	}
	results, err := a.s.query(a.ctx, engine.Linearizable, stmts...)
	take := func(n int) (part []engine.Result) {
		part, results = results[:n], results[n:]
		return part
	}
	isStuck, areAllHeld := false, true
	holds := make(map[Ref]string)
	for _, g := range groups {
		var open []int
		if err != nil { // the next request tells
			open = g.members
		} else {
			row, rowErr := rowOf(take(1))
			for _, at := range g.members {
				found, err := eventsOf(take((len(a.all[at].records) + maxList - 1) / maxList))
				if err = errors.Join(rowErr, err); err != nil {
					a.unknown([]int{at}, err)
				} else if row.isErasing() {
					a.fail(at, errErased)
				} else if !a.verdict(at, found) {
					open = append(open, at)
				}
			}
			if len(open) > 0 && a.respects(g.ref, row) {
				holds[g.ref] = row.hold
			}
		}
		if len(open) == len(g.members) { // no duplicate: a late copy may find the log free
			isStuck = true
			for _, at := range open {
				a.all[at].uncertain = true
			}
		}
		areAllHeld = areAllHeld && (len(open) == 0 || holds[g.ref] != "")
		again = append(again, open...)
	}
	delaysOthers := a.handoff != nil && !a.stage.IsBlocked()
	switch isHeld := len(holds) > 0; {
	case isHeld && delaysOthers:
		a.deferred, a.deferReason = again, errHeld
		return nil
	case isHeld && areAllHeld:
		a.s.awaitRelease(a.ctx, holds)
	case isStuck:
		retry.Sleep(a.ctx, holdPause())
	}
	return again
}

// errHeld is why appends wait for a hold.
var errHeld error = &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrLocked}

// respects reports whether appends must wait because of a hold in a workspace's row.
func (a *applier) respects(ref Ref, row snapshot) bool {
	if !row.holdsAppends() {
		return false
	}
	if a.s.holds.isHeld(row) {
		return true
	}
	a.expired[ref] = row.hold
	return false
}

// verdict reports an append by what the log holds of its ids. It returns false if the log
// holds none of them.
func (a *applier) verdict(at int, found []stored) bool {
	ap := a.all[at]
	last := ap.records[len(ap.records)-1].entry.ID
	for _, e := range found {
		if e.token != ap.token {
			a.report(at, duplicateError(ap.records, found))
			return true
		}
		if e.ID == last { // an earlier copy of the request was applied
			a.s.stats.recovered.Add(1)
			a.s.watch.wrote(ap.ref, true)
			a.applied(at, e.Seq, e.TS.UnixMicro())
			return true
		}
	}
	return false
}

// fail reports why an append was not applied. Its outcome is unknown if an earlier response was lost.
func (a *applier) fail(at int, err error) {
	if a.all[at].uncertain {
		a.unknown([]int{at}, err)
	} else {
		a.report(at, fmt.Errorf("append to workspace %v: %w", a.all[at].ref, err))
	}
}

func (a *applier) unknown(index []int, err error) {
	for _, at := range index {
		a.report(at, &UnknownError{Ref: a.all[at].ref, Err: failure.WithEnd(a.ctx, err)})
	}
}
