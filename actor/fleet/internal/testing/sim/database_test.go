//go:build extra

package sim

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// database models the inbox and the executions. TestModel holds it against real engines.
type database struct {
	rows       []row // by sequence number
	last       int64
	executions map[string]execution
	fates      map[string]fate // of all accepted events, by id
	server     string
	writers    []string // transactions that hold the locks of an INSERT
	begun      int      // such transactions
	inexact    bool     // the sequence cannot be read
	cluttered  bool
}

type row struct {
	store.InboxEntry
	slot int64
	// The steps at which its sender began and committed, and whether it had a due time then.
	sent, visible int
	delayed       bool

	inherited  int  // attempts from before its replay
	checkpoint bool // its handler has stored one
	pending    bool // it is the tick that sets the next one
}

type execution struct {
	version int64
	status  store.Status
	heard   int // ends of children
}

type fate string

const (
	waits     fate = "waits" // or is parked
	handled   fate = "handled"
	dropped   fate = "dropped" // as a stray
	stopped   fate = "stopped"
	discarded fate = "discarded"
)

func newDatabase() *database {
	return &database{executions: make(map[string]execution), fates: make(map[string]fate)}
}

func (d *database) clone() *database {
	c := *d
	c.rows, c.executions, c.fates, c.writers = slices.Clone(d.rows), maps.Clone(d.executions), maps.Clone(d.fates), nil
	return &c
}

func dueOf(e *store.InboxEntry) int64 {
	switch {
	case e.Passed:
		return inboxrow.DelegatedAt.UnixMilli()
	case e.At.IsZero():
		return 0
	}
	return e.At.UnixMilli()
}

func byDue(a, b store.InboxEntry) int {
	return cmp.Or(cmp.Compare(dueOf(&a), dueOf(&b)), cmp.Compare(a.Seq, b.Seq))
}

func (d *database) inbox(q store.InboxQuery) (found []store.InboxEntry) {
	for i := range d.rows {
		switch r := &d.rows[i]; {
		case r.Parked != q.Parked, r.Seq <= q.After, q.Slots != nil && !slices.Contains(q.Slots, r.slot),
			q.Seqs != nil && !slices.Contains(q.Seqs, r.Seq), q.Executions != nil && !slices.Contains(q.Executions, r.ExecutionID),
			!q.Until.IsZero() && dueOf(&r.InboxEntry) > q.Until.UnixMilli(), q.Delayed && dueOf(&r.InboxEntry) == 0,
			q.Behind != nil && byDue(r.InboxEntry, *q.Behind) <= 0:
		case q.Delayed || len(found) < q.Limit:
			found = append(found, r.InboxEntry)
		}
	}
	if q.Delayed {
		slices.SortFunc(found, byDue)
	}
	return found[:min(len(found), q.Limit)]
}

func (d *database) poll(question *feed.ProbeQuery, q store.InboxQuery) feed.Page {
	page := feed.Page{Rows: d.inbox(q), Together: question != nil}
	page.More = len(page.Rows) == q.Limit
	if question != nil {
		page.Probe = d.probe(*question)
	}
	for _, e := range page.Rows {
		if d.executions[e.ExecutionID].version == 0 {
			page.Unstored = append(page.Unstored, e.Seq)
		}
	}
	return page
}

func (d *database) probe(q feed.ProbeQuery) *feed.Probe {
	p := &feed.Probe{Last: d.last, LastIsExact: !d.inexact, Server: d.server, HasManyDeadRows: d.cluttered}
	if d.inexact {
		if p.Last = 0; len(d.rows) > 0 && d.rows[len(d.rows)-1].Seq > q.After {
			p.Last = d.rows[len(d.rows)-1].Seq
		}
	}
	if q.Writers {
		p.Writers = slices.Clone(d.writers)
	}
	for _, s := range q.Spans {
		found := feed.SpanRows{Upto: s.Upto}
		if d.cluttered && s.Upto-s.After > int64(s.Limit) {
			found.Upto = s.After + int64(s.Limit)
		}
		for i := range d.rows {
			if r := &d.rows[i]; r.Seq > s.After && r.Seq <= found.Upto && !r.Parked && dueOf(&r.InboxEntry) == 0 {
				if found.Rows = append(found.Rows, feed.Ref{Seq: r.Seq, Definition: r.DefinitionID, Execution: r.ExecutionID}); len(found.Rows) == s.Limit {
					found.Upto = r.Seq
				}
			}
		}
		p.SpanRows = append(p.SpanRows, found)
	}
	return p
}

// lock begins a writer, and returns what ends it.
func (d *database) lock() (unlock func()) {
	d.begun++
	name := strconv.Itoa(d.begun)
	d.writers = append(d.writers, name)
	return func() { d.writers = slices.DeleteFunc(d.writers, func(w string) bool { return w == name }) }
}

func (d *database) number(rows []row) {
	for i := range rows {
		d.last++
		rows[i].Seq = d.last
	}
}

func (d *database) insert(rows []row, step int) {
	for _, r := range rows {
		r.visible, d.fates[r.Event.ID] = step, waits
		at, _ := slices.BinarySearchFunc(d.rows, r.Seq, func(r row, seq int64) int { return cmp.Compare(r.Seq, seq) })
		d.rows = slices.Insert(d.rows, at, r)
	}
}

func (d *database) find(e *store.InboxEntry) *row {
	for i := range d.rows {
		if r := &d.rows[i]; r.Seq == e.Seq && r.Event.ID == e.Event.ID {
			return r
		}
	}
	return nil
}

func (d *database) remove(e store.InboxEntry, f fate) {
	if d.find(&e) != nil {
		d.fates[e.Event.ID] = f
		d.rows = slices.DeleteFunc(d.rows, func(r row) bool { return r.Seq == e.Seq })
	}
}

func (d *database) deferRow(e store.InboxEntry) {
	r := d.find(&e)
	if r == nil || r.Parked || r.Attempts > e.Attempts {
		return
	}
	r.Attempts, r.Crashes, r.RetryAt, r.Error, r.Parked = e.Attempts, e.Crashes, e.RetryAt, e.Error, e.Parked
	r.ExhaustedAfter = e.ExhaustedAfter
	if e.Passed && !e.Parked {
		r.Passed, r.slot = true, -1
		if !r.At.After(inboxrow.DelegatedAt) {
			r.At = time.Time{}
		}
	}
}

// replay sends all parked rows again that are wanted, and returns how many.
func (d *database) replay(step int, wanted func(*row) bool) int {
	var again []row
	d.rows = slices.DeleteFunc(d.rows, func(r row) bool {
		if !r.Parked || !wanted(&r) {
			return false
		}
		r.At, r.Name = inboxrow.UrgentAt, ""
		again = append(again, row{InboxEntry: store.InboxEntry{Send: r.Send, Replayed: true, Attempts: r.ExhaustedAfter, ExhaustedAfter: r.ExhaustedAfter}, slot: r.slot, sent: step, delayed: true, inherited: r.ExhaustedAfter, checkpoint: r.checkpoint})
		return true
	})
	d.number(again)
	d.insert(again, step)
	return len(again)
}
