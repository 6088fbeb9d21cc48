package workspace

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// Tx is a transaction on one workspace. Use it only in the function passed to [Store.Transact] or
// [Store.Consume], and only on that goroutine. Afterwards, its methods fail with [ErrTxDone].
//
// Writes are buffered until the function returns, but reads see the transaction's own events and
// documents. Only methods that take a context may block. If a method rejects its input, the
// transaction is unchanged and can still commit. A database failure ends the transaction.
type Tx struct {
	s      *Store
	ref    Ref
	base   snapshot // the workspace's row when the transaction began
	fetch  func(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error)
	done   bool
	failed error // of the database
	sawEnd bool  // the function knows where the log ends

	log    []record
	logIDs map[string]struct{}
	now    engine.Value // the time of the events
	zone   int64
	docs   map[string]*documents // by kind
	own    []engine.Statement    // of the application
}

// snapshot is a workspace's row. All is zero if there is none.
type snapshot struct {
	revision, seq, ts int64
	token             string // of the last write
	lineage           string // see sqlRow
	hold              string
	holdFor           time.Duration
}

func rowOf(results []engine.Result) (snapshot, error) {
	r := rows{res: &results[0]}
	if !r.next() {
		return snapshot{}, nil
	}
	row := snapshot{
		revision: r.int("revision"),
		seq:      r.int("head_seq"),
		ts:       r.int("head_ts"),
		token:    r.text("token"),
		lineage:  r.text("lineage"),
		hold:     r.text("hold"),
		holdFor:  time.Duration(r.int("hold_us")) * time.Microsecond,
	}
	return row, r.err
}

func newTx(s *Store, ref Ref, base snapshot) *Tx {
	t := &Tx{s: s, ref: ref, base: base}
	t.now, t.zone = s.now()
	return t
}

// Ref identifies the workspace on which the transaction runs.
func (t *Tx) Ref() Ref { return t.ref }

// dirty reports whether the transaction wrote anything.
func (t *Tx) dirty() bool { return len(t.log)+len(t.docs)+len(t.own) > 0 }

// usable refuses a transaction that is over or has failed.
func (t *Tx) usable() error {
	if t.done {
		return ErrTxDone
	}
	return t.failed
}

// Query runs SELECT statements on your own tables inside the transaction. It does not see the
// writes of [Tx.Exec], which run only at commit. A failure ends the transaction.
func (t *Tx) Query(ctx context.Context, stmts ...engine.Statement) ([]engine.Result, error) {
	if err := t.usable(); err != nil {
		return nil, err
	}
	results, err := t.fetch(ctx, stmts)
	if err == nil && len(results) != len(stmts) {
		err = errResults("query", engine.NotApplied)
	}
	t.failed = err
	return results, err
}

// Exec adds statements that write to your own tables, for example to maintain a projection of the
// log. It does not block. The statements run in order at commit, after the transaction's other
// writes, and take effect exactly once or not at all.
//
// Only this workspace's transactions should write the affected rows, because on rqlite and in
// [Store.Consume] nothing protects them from other writers.
func (t *Tx) Exec(stmts ...engine.Statement) error {
	if err := t.usable(); err != nil {
		return err
	}
	for _, st := range stmts {
		st.Name = appsql.TxName
		t.own = append(t.own, st)
	}
	return nil
}

// HeadSeq returns the position of the log's last event, or 0 if the log is empty. It includes
// events that this transaction has appended, and does not block.
func (t *Tx) HeadSeq() int64 {
	t.sawEnd = true
	return t.base.seq + int64(len(t.log))
}

// Append adds entries to the end of the log, in order. If an id is already in the log or is passed
// twice, it adds nothing and returns a [*DuplicateError]. An empty list does nothing.
//
// The events get their final positions at commit. You can read them within the transaction, but on
// rqlite a concurrent append then makes the transaction run again: see [Store.Transact].
func (t *Tx) Append(ctx context.Context, entries ...Entry) error {
	if err := t.usable(); err != nil {
		return err
	}
	records := make([]record, len(entries))
	eventIDs := make([]string, len(entries))
	given := make(map[string]bool, len(entries))
	for i, e := range entries {
		r, err := encode(e)
		if err != nil {
			return err
		}
		if _, own := t.logIDs[e.ID]; own || given[e.ID] {
			return &DuplicateError{ID: e.ID}
		}
		records[i], eventIDs[i], given[e.ID] = r, e.ID, true
	}
	there, err := t.find(ctx, eventIDs)
	if err != nil {
		return err
	}
	if len(there) > 0 {
		return duplicateError(records, there)
	}
	if t.logIDs == nil {
		t.logIDs = make(map[string]struct{}, len(entries))
	}
	for _, id := range eventIDs {
		t.logIDs[id] = struct{}{}
	}
	t.log = append(t.log, records...)
	return nil
}

// find returns the events that are in the log before the transaction's own.
func (t *Tx) find(ctx context.Context, eventIDs []string) ([]stored, error) {
	if t.base.seq == 0 || len(eventIDs) == 0 {
		return nil, t.usable()
	}
	return t.events(ctx, t.s.byID(t.ref, texts(eventIDs))...)
}

func (t *Tx) events(ctx context.Context, stmts ...engine.Statement) ([]stored, error) {
	results, err := t.Query(enginectx.ByIndex.Mark(ctx), stmts...)
	if err != nil {
		return nil, err
	}
	var found []stored
	if found, t.failed = eventsOf(results); t.failed != nil {
		return nil, t.failed
	}
	return slices.DeleteFunc(found, func(e stored) bool {
		late := e.Seq > t.base.seq // appended since: the commit will be refused
		t.sawEnd = t.sawEnd || late
		return late
	}), nil
}

// ownEvents returns the transaction's own events that satisfy keep, as they will be in the
// log if nothing is appended before.
func (t *Tx) ownEvents(ctx context.Context, keep func(e *Envelope) bool) ([]Envelope, error) {
	t.sawEnd = true
	if len(t.log) == 0 {
		return nil, nil
	}
	us, known := t.now.Int()
	if !known {
		results, err := t.Query(enginectx.ByIndex.Mark(ctx), engine.Statement{SQL: "SELECT ?1 AS now", Args: []engine.Value{t.now}})
		if err != nil {
			return nil, err
		}
		r := rows{res: &results[0]}
		r.next()
		us = r.int("now")
		t.failed = r.err
		if r.err != nil {
			return nil, r.err
		}
		t.now = engine.Int(us)
	}
	if t.base.seq > 0 {
		us = max(us, t.base.ts)
	}
	var out []Envelope
	for i := range t.log {
		if e := t.log[i].envelope(t.base.seq+int64(i+1), us, t.zone); keep(&e) {
			out = append(out, e)
		}
	}
	return out, nil
}

// Read returns the events that q selects, in log order. It includes events that this transaction
// has appended.
//
// On rqlite, if a read reaches the end of the log, a concurrent append can make the transaction run
// again: see [Store.Transact]. To avoid that, use q.Before or q.Limit to stop at an event that is
// already stored. If q.Last is set, q.Limit counts back from the end of the log, so you must use
// q.Before.
func (t *Tx) Read(ctx context.Context, q Query) ([]Envelope, error) {
	if err := cmp.Or(t.usable(), q.check()); err != nil || q.nothing() {
		return nil, err
	}
	committed := q
	beyond := q.Before == 0 || q.Before > t.base.seq+1
	if beyond {
		committed.Before = t.base.seq + 1
	}
	var out []Envelope
	if !committed.nothing() {
		found, err := t.events(ctx, committed.statement(t.s.dialect(), t.ref))
		if err != nil {
			return nil, err
		}
		out = envelopes(found)
	}
	wantsMore := q.Last || q.Limit == 0 || len(out) < q.Limit
	if beyond && wantsMore {
		own, err := t.ownEvents(ctx, q.matches)
		if err != nil {
			return nil, err
		}
		out = append(out, own...)
	}
	if more := len(out) - q.Limit; q.Limit > 0 && more > 0 {
		if q.Last {
			return out[more:], nil
		}
		return out[:q.Limit], nil
	}
	return out, nil
}

// ByID returns the events with the given ids in log order, omitting missing ones.
func (t *Tx) ByID(ctx context.Context, eventIDs ...string) ([]Envelope, error) {
	if err := checkNames("id", eventIDs); err != nil {
		return nil, err
	}
	found, err := t.find(ctx, eventIDs)
	if err != nil {
		return nil, err
	}
	return t.withOwn(ctx, found, len(eventIDs), func(e *Envelope) bool { return slices.Contains(eventIDs, e.ID) })
}

// At returns the events whose positions ([Envelope.Seq]) are in seqs, in log order. It ignores
// positions beyond the end of the log.
func (t *Tx) At(ctx context.Context, seqs ...int64) ([]Envelope, error) {
	var found []stored
	if t.base.seq > 0 && len(seqs) > 0 {
		var err error
		if found, err = t.events(ctx, t.s.bySeq(t.ref, seqs)...); err != nil {
			return nil, err
		}
	}
	return t.withOwn(ctx, found, len(seqs), func(e *Envelope) bool { return slices.Contains(seqs, e.Seq) })
}

// withOwn adds own events to those found, unless all that were asked for are there.
func (t *Tx) withOwn(ctx context.Context, found []stored, asked int, keep func(e *Envelope) bool) ([]Envelope, error) {
	if err := t.usable(); err != nil || len(found) >= asked {
		return envelopes(found), err
	}
	own, err := t.ownEvents(ctx, keep)
	return append(envelopes(found), own...), err
}
