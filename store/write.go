package store

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// Write is a validated and encoded commit or other write. Create it with a method such as
// [Store.PrepareCommit], and pass it to [Store.Apply] once. It shares no mutable memory with the
// caller.
type Write struct {
	rows  plan.Write
	size  int32
	index int32 // its position in the call of Apply
	// isSettleCopy tells that the commit is sent again after an unknown outcome. Several updates
	// may share that, so the numbers of its rows are nobody's alone.
	isSettleCopy bool
	// callsSetConfig tells that a statement of the application changes a setting of its transaction.
	callsSetConfig bool
	// needsOwnTransaction tells that the commit has statements, and has asked for a real transaction: see own_transaction.go.
	needsOwnTransaction bool
	// state is what a commit's row says. A copy costs less than decoding the row
	// would: its texts and Objects are immutable, so it shares them with the
	// caller's.
	state *Execution
	sends *[]InboxEntry // what goes into the inbox, or nil
	// successorTokens has the tokens of the commits that were sent behind this one in a chain: see chain.go.
	successorTokens atomic.Pointer[[]string]
}

// Key returns the write's ordering key, which is usually the execution's id. Writes with the same
// key must be applied in order. The key is empty if the write needs no ordering.
func (w *Write) Key() string { return w.rows.ID }

// Size returns the approximate number of bytes that the write adds to a request.
func (w *Write) Size() int { return int(w.size) }

// IsCommit reports whether w stores an execution's state, as a write from [Store.PrepareCommit]
// does. It is false for other writes, such as sends and acknowledgements.
func (w *Write) IsCommit() bool { return w.rows.Kind == plan.KindCommit }

// Ref returns the [CommitRef] that identifies the commit w, for use with [Store.Resolve].
func (w *Write) Ref() CommitRef {
	r := CommitRef{ID: w.rows.ID, Token: w.rows.Token}
	if w.IsCommit() {
		r.Base, r.BaseToken = w.rows.Base, w.rows.BaseToken
	}
	return r
}

// Next returns the execution as it will be if this commit succeeds, so that you can build the next
// commit without waiting. If this commit fails, any commit built on the result fails with a
// conflict. w must be a commit.
func (w *Write) Next() *Execution {
	e := *w.state
	e.Version++
	e.base = base{token: w.rows.Token, definition: w.rows.Definition, list: w.rows.List, parent: e.ParentID, err: e.Error, created: w.rows.Created, moved: w.rows.Moved}
	return &e
}

// PrepareCommit validates and encodes a commit for [Store.Apply]. It does not block. Any error is
// an [*InvalidError].
func (s *Store) PrepareCommit(c *Commit) (*Write, error) {
	if c == nil {
		return nil, &InvalidError{Field: "Commit", Reason: "is nil"}
	}
	e, l := c.Execution, &s.limits
	if e == nil {
		return nil, &InvalidError{Field: "Execution", Reason: "is nil"}
	}
	if err := l.checkExecution(e); err != nil {
		return nil, err
	}
	now := clock.Now(s.eng)
	// One allocation for all of it.
	all := &struct {
		w     Write
		r     plan.Commit
		state Execution
	}{state: *e}
	w, r := &all.w, &all.r
	w.state = &all.state
	w.rows = plan.Write{Kind: plan.KindCommit, ID: e.ID, Token: ids.OrderedAt(now), Commit: r}
	r.Base, r.Definition, r.List, r.Summary = e.Version, e.DefinitionID, listKey(e.Status, e.ParentID), summaryOf(e)
	r.Moved = now.UnixMicro()
	if e.Version == 0 {
		r.Created = r.Moved
	} else {
		r.Created = e.base.created
		r.BaseToken, r.BaseKnown = e.base.token, e.base.known()
		// Without a token, the row may have been written by another program.
		r.Moved = e.base.sortTimeAfter(e, r.List, r.Moved)
		changesPlace := e.base.definition != r.Definition || e.base.list != r.List || e.base.moved != r.Moved
		r.Relist = e.base.token == "" || changesPlace
	}
	var err error
	if r.Data, err = encodeExecution(e, e.Version+1, l.stateLimit(e, r.List)); err != nil {
		return nil, err
	}
	size, err := w.addSideEffects(l, c, now)
	if err != nil {
		return nil, err
	}
	bytes, err := w.addStatements(c, &s.traits)
	if err != nil {
		return nil, err
	}
	size += bytes + len(r.Data) + 2*len(e.ID) + len(r.Definition) + len(r.Summary) + 160
	if size > l.MaxCommit {
		return nil, tooLarge("commit", size, l.MaxCommit)
	}
	if c.earlierJob != nil {
		size += len(c.earlierJob.Data)
	}
	w.size = int32(min(size, math.MaxInt32))
	return w, nil
}

func (l *Limits) checkExecution(e *Execution) error {
	if err := l.name("Execution.ID", e.ID); err != nil {
		return err
	}
	if err := l.name("Execution.DefinitionID", e.DefinitionID); err != nil {
		return err
	}
	if e.Version < 0 || e.Version == math.MaxInt64 {
		return &InvalidError{Field: "Execution.Version", Reason: "is out of range"}
	}
	if !e.Status.Valid() {
		return &InvalidError{Field: "Execution.Status", Reason: "is not one of the statuses"}
	}
	for _, f := range [...]struct{ name, text string }{
		{"DefinitionFQN", e.DefinitionFQN}, {"RootPath", e.RootPath}, {"Outcome", e.Outcome}, {"Error", e.Error},
		{"ActivePath", e.ActivePath}, {"ParentID", e.ParentID}, {"ChildID", e.ChildID},
	} {
		if f.text != "" && !utf8.ValidString(f.text) {
			return &InvalidError{Field: "Execution." + f.name, Reason: "is not valid UTF-8"}
		}
	}
	if e.Priority < 0 || e.Priority > maxPriority {
		return &InvalidError{Field: "Execution.Priority", Reason: "is not within 0 to 4"}
	}
	return nil
}

// encodeExecution returns the execution's JSON with the given version in it.
func encodeExecution(e *Execution, version int64, limit int) (string, error) {
	buf := encodeBuffers.get()
	defer encodeBuffers.put(buf)
	b, err := e.appendJSON((*buf)[:0], version)
	if err != nil {
		return "", &InvalidError{Field: "Execution", Reason: "cannot be encoded: " + err.Error()}
	}
	*buf = b
	data := string(b)
	if err := checkDocument("Execution", data, limit); err != nil {
		return "", err
	}
	return data, nil
}

// addSideEffects adds what the commit writes beside the state, and returns its size.
func (w *Write) addSideEffects(l *Limits, c *Commit, now time.Time) (size int, err error) {
	labels, err := l.labelsOf(c)
	if err != nil {
		return 0, err
	}
	n := len(c.Emits) + len(c.Fires) + len(c.Timers) + len(c.Spawns) + len(c.Takes) + len(c.Sends) + len(c.Stops) + len(c.Replies) + len(labels) + len(c.statements)
	hasRows := n+len(c.Children)+len(hidden.Of(c).rows)+len(hidden.Of(c).requiredEvents) > 0 || c.earlierJob != nil
	notesEvent := c.ProcessedEvent != "" || c.Trace != nil || hidden.Of(c).ahead != nil
	switch {
	case n > l.MaxRows:
		return 0, tooLarge("number of side writes", n, l.MaxRows)
	case !hasRows && !notesEvent:
		return 0, nil
	}
	// One allocation for all of it, since most often it takes one event, which may be a call.
	all := new(struct {
		plan.SideEffects
		take  [1]plan.InboxRow
		reply [1]plan.Reply
	})
	b := &all.SideEffects
	b.Labels, w.rows.SideEffects = labels, b
	if len(c.Children) > 0 {
		if b.Children, size, err = l.encodeChildren(c); err != nil {
			return 0, err
		}
	}
	b.StreamEnd, b.Ahead, b.Earlier = hidden.Of(c).StreamEnd, hidden.Of(c).ahead, c.earlierJob
	b.Journal, b.RequiredEvents, size = hidden.Of(c).rows, hidden.Of(c).requiredEvents, size+journalSize(c)
	for _, label := range labels {
		size += len(label.Name) + len(label.Value)
	}
	if c.ProcessedEvent != "" {
		if err := l.text("ProcessedEvent", c.ProcessedEvent); err != nil {
			return 0, err
		}
		b.Processed = plan.Processed{Event: c.ProcessedEvent, At: now.UnixMicro()}
		size += len(c.ProcessedEvent)
	}
	if len(c.Emits) > 0 {
		b.Emits = make([]plan.Emit, len(c.Emits))
		buf := encodeBuffers.get()
		defer encodeBuffers.put(buf)
		for i := range c.Emits {
			if err := c.Emits[i].encode(l, &b.Emits[i], buf); err != nil {
				return 0, inList("Emits", i, err)
			}
			size += len(b.Emits[i].Event) + len(c.Emits[i].Target)
		}
	}
	if err := w.addTimers(l, c); err != nil {
		return 0, err
	}
	if len(c.Sends) > 0 {
		rows, bytes, err := l.encodeWithClaims(c.Sends, now)
		if err != nil {
			return 0, err
		}
		entries := appendEntries(nil, c.Sends, rows)
		b.Sends, w.sends = rows, &entries
		size += bytes
	}
	if len(c.Replies) > 0 {
		rows, bytes, err := l.encodeReplies(all.reply[:0], c.Replies)
		if err != nil {
			return 0, err
		}
		b.Replies, size = rows, size+bytes
	}
	for i, name := range c.Stops {
		if err := l.name("name", name); err != nil {
			return 0, inList("Stops", i, err)
		}
	}
	b.Takes, b.Stops = c.appendTaken(all.take[:0]), slices.Clone(c.Stops)
	for i := range b.Takes {
		size += len(b.Takes[i].Fingerprint)
	}
	for _, timers := range [...][]plan.Timer{b.Fires, b.Schedules} {
		for i := range timers {
			size += len(timers[i].Path)
		}
	}
	if len(c.Spawns) > 0 {
		b.Spawns = make([]plan.Spawn, len(c.Spawns))
		for i := range c.Spawns {
			row := &b.Spawns[i]
			if err := c.Spawns[i].encode(l, row); err != nil {
				return 0, inList("Spawns", i, err)
			}
			size += len(row.Child) + len(row.RootPath) + len(row.Context)
		}
	}
	if c.Trace != nil {
		b.Trace = c.Trace.Raw()
		if err := checkDocument("Trace", b.Trace, l.MaxState); err != nil {
			return 0, err
		}
		size += len(b.Trace)
	}
	return size + (n+2)*(len(w.rows.ID)+72), nil
}

// labelsOf returns the labels that a commit changes.
func (l *Limits) labelsOf(c *Commit) ([]plan.Label, error) {
	var labels []plan.Label
	e, was := c.Execution, &c.Execution.base
	if e.Version == 0 {
		was = &base{}
	}
	unknown := e.Version > 0 && !was.known()
	if (unknown || e.ParentID != was.parent) && l.text("ParentID", e.ParentID) == nil {
		labels = append(labels, plan.Label{Name: labelParent, Value: e.ParentID})
	}
	if unknown || e.Error != was.err {
		labels = append(labels, plan.Label{Name: labelError, Value: ErrorGroup(e.Error)})
	}
	for i, label := range c.Labels {
		if err := l.label(label); err != nil {
			return nil, inList("Labels", i, err)
		}
		for k := range labels {
			if labels[k].Name == label.Name { // the last one counts
				labels = append(labels[:k], labels[k+1:]...)
				break
			}
		}
		labels = append(labels, plan.Label(label))
	}
	return labels, nil
}

// label checks a label of the application's. Name and value are in one index with the id.
func (l *Limits) label(label Label) error {
	if err := l.name("Name", label.Name); err != nil {
		return err
	}
	if label.Name[0] == '.' {
		return &InvalidError{Field: "Name", Reason: "begins with a dot"}
	}
	if n := len(label.Name) + len(label.Value); n > l.MaxName {
		return tooLarge("Value", n, l.MaxName)
	}
	return l.text("Value", label.Value)
}

func (em *Emit) encode(l *Limits, row *plan.Emit, buf *[]byte) error {
	if em.Target != "" {
		if err := l.text("Target", em.Target); err != nil {
			return err
		}
		row.Target = engine.Text(em.Target)
	}
	if err := l.name("Event.ID", em.Event.ID); err != nil {
		return err
	}
	if !utf8.ValidString(em.Event.Kind) {
		return &InvalidError{Field: "Event.Kind", Reason: "is not valid UTF-8"}
	}
	b, err := em.Event.appendJSON((*buf)[:0])
	if err != nil {
		return &InvalidError{Field: "Event", Reason: "cannot be encoded: " + err.Error()}
	}
	*buf, row.Event = b, string(b)
	return checkDocument("Event", row.Event, l.MaxState)
}

// inList says that err is about an entry of a list. The name of the field is put
// together only here, when something is wrong.
func inList(list string, i int, err error) error { return inField(fmt.Sprintf("%s[%d]", list, i), err) }

func inField(field string, err error) error {
	if invalid, ok := errors.AsType[*InvalidError](err); ok {
		invalid.Field = field + "." + invalid.Field
	}
	return err
}

// addTimers adds the timers that fire, and folds the operations per path, the last
// one winning.
func (w *Write) addTimers(l *Limits, c *Commit) error {
	b := w.rows.SideEffects
	for i, t := range c.Fires {
		row, err := l.checkTimer(t.Path, t.at())
		switch {
		case err != nil:
			return inList("Fires", i, err)
		case t.ExecutionID != w.rows.ID:
			return &InvalidError{Field: fmt.Sprintf("Fires[%d].ExecutionID", i), Reason: "is another execution's"}
		case w.rows.Base == 0:
			return &InvalidError{Field: "Fires", Reason: "is not empty, but a new execution has no timers"}
		}
		for _, other := range b.Fires {
			if other.Path == row.Path {
				return &InvalidError{Field: fmt.Sprintf("Fires[%d].Path", i), Reason: "is there twice"}
			}
		}
		b.Fires = append(b.Fires, row)
	}
	var last map[string]int
	if len(c.Timers) > 1 {
		last = make(map[string]int, len(c.Timers))
		for i := range c.Timers {
			last[c.Timers[i].Path] = i
		}
	}
	for i, op := range c.Timers {
		at := 0.0
		if !op.Cancel {
			if op.FireAt.IsZero() {
				return &InvalidError{Field: fmt.Sprintf("Timers[%d].FireAt", i), Reason: "is the zero time"}
			}
			at = toSeconds(op.FireAt)
		}
		row, err := l.checkTimer(op.Path, at)
		if err != nil {
			return inList("Timers", i, err)
		}
		if last != nil && last[op.Path] != i {
			continue
		}
		if op.Cancel {
			b.Cancels = append(b.Cancels, row.Path)
		} else {
			b.Schedules = append(b.Schedules, row)
		}
	}
	return nil
}

// encodeSends validates events and appends them to rows.
func (l *Limits) encodeSends(rows []plan.Send, sends []Send) ([]plan.Send, int, error) {
	rows = slices.Grow(rows, len(sends))
	buf := encodeBuffers.get()
	defer encodeBuffers.put(buf)
	size := 0
	for i := range sends {
		e := &sends[i]
		if err := errors.Join(l.name("DefinitionID", e.DefinitionID), l.name("ExecutionID", e.ExecutionID), l.text("Name", e.Name)); err != nil {
			return nil, 0, inList("Sends", i, err)
		}
		out := plan.Emit{}
		emit := Emit{Event: e.Event}
		if err := emit.encode(l, &out, buf); err != nil {
			return nil, 0, inList("Sends", i, err)
		}
		row := plan.Send{Definition: e.DefinitionID, ID: e.ExecutionID, Due: dueMillis(e.At), Event: out.Event}
		if e.Name != "" {
			row.Name = engine.Text(e.Name)
		}
		rows = append(rows, row)
		size += len(row.Event) + len(row.Definition) + len(row.ID) + 80
	}
	return rows, size, nil
}

func (l *Limits) checkTimer(path string, at float64) (plan.Timer, error) {
	if err := l.text("Path", path); err != nil {
		return plan.Timer{}, err
	}
	if math.IsNaN(at) || math.IsInf(at, 0) {
		return plan.Timer{}, &InvalidError{Field: "FireAt", Reason: "is not a finite number"}
	}
	return plan.Timer{Path: path, At: at + 0}, nil // adding zero turns -0 into 0
}

func (sp *Spawn) encode(l *Limits, row *plan.Spawn) error {
	if err := cmp.Or(l.name("ChildID", sp.ChildID), l.text("RootPath", sp.RootPath)); err != nil {
		return err
	}
	*row = plan.Spawn{Child: sp.ChildID, RootPath: sp.RootPath, Context: sp.Context.Raw()}
	return checkDocument("Context", row.Context, l.MaxState)
}

// PrepareAckOutbox prepares a write for [Store.Apply] that removes the outbox entries with the
// given [OutboxEntry.Seq] values, like [Store.AckOutbox]. It does not block. Any error is an
// [*InvalidError].
func (s *Store) PrepareAckOutbox(seqs ...int64) (*Write, error) {
	return s.prepareAck(plan.KindAckOutbox, seqs)
}

// PrepareAckSpawn prepares a write for [Store.Apply] that removes the spawn requests with the given
// [SpawnEntry.Seq] values, like [Store.AckSpawn]. It does not block. Any error is an
// [*InvalidError].
func (s *Store) PrepareAckSpawn(seqs ...int64) (*Write, error) {
	return s.prepareAck(plan.KindAckSpawns, seqs)
}

func (s *Store) prepareAck(kind plan.Kind, seqs []int64) (*Write, error) {
	if len(seqs) > s.limits.MaxRows {
		return nil, tooLarge("number of acknowledgements", len(seqs), s.limits.MaxRows)
	}
	plain := &plan.Plain{Seqs: append([]int64(nil), seqs...)}
	return &Write{rows: plan.Write{Kind: kind, Plain: plain}, size: int32(64 + 12*len(seqs))}, nil
}

// PrepareDeleteTimer prepares a write for [Store.Apply] that removes t, a timer from
// [Store.DueTimers], like [Store.DeleteTimer]. It does not block. Any error is an [*InvalidError].
func (s *Store) PrepareDeleteTimer(t Timer) (*Write, error) {
	if err := s.limits.name("Timer.ExecutionID", t.ExecutionID); err != nil {
		return nil, err
	}
	row, err := s.limits.checkTimer(t.Path, t.at())
	if err != nil {
		return nil, inField("Timer", err)
	}
	return &Write{
		rows: plan.Write{Kind: plan.KindDeleteTimer, ID: t.ExecutionID, Plain: &plan.Plain{Timer: row}},
		size: int32(128 + len(t.ExecutionID) + len(t.Path)),
	}, nil
}

// PrepareAppendTrace prepares a write for [Store.Apply] that appends step to the trace of the
// execution with the given id, like [Store.AppendTrace]. It does not block. Any error is an
// [*InvalidError].
func (s *Store) PrepareAppendTrace(id string, step Object) (*Write, error) {
	if err := s.limits.name("id", id); err != nil {
		return nil, err
	}
	entry := step.Raw()
	if err := checkDocument("step", entry, s.limits.MaxState); err != nil {
		return nil, err
	}
	return &Write{
		rows: plan.Write{Kind: plan.KindAppendTrace, ID: id, Token: ids.Random(), Plain: &plan.Plain{Step: entry}},
		size: int32(128 + len(id) + len(entry)),
	}, nil
}

// bufferPool keeps byte slices for encoding. Slices that grew beyond a megabyte
// are let go, so that one large execution does not hold memory forever.
type bufferPool struct{ pool sync.Pool }

var encodeBuffers bufferPool

func (p *bufferPool) get() *[]byte {
	if b, ok := p.pool.Get().(*[]byte); ok {
		return b
	}
	b := make([]byte, 0, 2048)
	return &b
}

func (p *bufferPool) put(b *[]byte) {
	if cap(*b) <= 1<<20 {
		p.pool.Put(b)
	}
}
