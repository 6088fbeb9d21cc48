package store

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/outboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// addSideEffects validates and encodes everything that c writes in addition to the state, and returns its approximate
// size in bytes. The application's statements are left to addStatements.
func (w *Write) addSideEffects(l *Limits, c *Commit, now time.Time) (size int, err error) {
	labels, err := l.labelsOf(c)
	if err != nil {
		return 0, err
	}
	n := len(c.Emits) + len(c.Fires) + len(c.Timers) + len(c.Spawns) + len(c.Takes) + len(c.Sends) + len(c.Stops) + len(c.Replies) + len(labels) + len(c.statements)
	labels = withEditLabel(labels, w.encoded.Commit, now.UnixMicro()) // It is exempt from MaxRows.
	hasRows := n+len(labels)+len(c.Children)+len(hidden.Of(c).journalRows)+len(hidden.Of(c).requiredEvents) > 0 || hidden.Of(c).EarlierJob != nil
	notesEvent := c.ProcessedEvent != "" || c.Trace != nil || hidden.Of(c).ahead != nil
	switch {
	case n > l.MaxRows:
		return 0, tooLarge("number of side writes", n, l.MaxRows)
	case !hasRows && !notesEvent:
		return 0, nil
	}
	// The typical commit takes one event and may reply to it, so those two rows share the allocation.
	all := new(struct {
		plan.SideEffects
		take  [1]plan.InboxRow
		reply [1]plan.Reply
	})
	b := &all.SideEffects
	b.Labels, w.encoded.SideEffects = labels, b
	if len(c.Children) > 0 {
		if b.Children, size, err = l.encodeChildren(c); err != nil {
			return 0, err
		}
	}
	b.StreamEnd, b.Ahead, b.Earlier = hidden.Of(c).StreamEnd, hidden.Of(c).ahead, hidden.Of(c).EarlierJob
	b.Journal, b.RequiredEvents, size = hidden.Of(c).journalRows, hidden.Of(c).requiredEvents, size+journalSize(c)
	for _, label := range labels {
		size += len(label.Name) + len(label.Value)
	}
	if c.ProcessedEvent != "" {
		if err := l.text("ProcessedEvent", c.ProcessedEvent); err != nil {
			return 0, err
		}
		b.Processed = plan.Processed{Events: []string{c.ProcessedEvent}, At: now.UnixMicro()}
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
			b.Emits[i].Event = outboxrow.WithSender(b.Emits[i].Event, w.encoded.ID)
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
	return size + (n+2)*(len(w.encoded.ID)+72), nil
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
	if expires := expiryMicros(e.ExpiresAt); expires != was.expires {
		labels = append(labels, plan.Label{Name: facts.LabelExpires, Value: expiryLabel(expires)})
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

// label validates a label that the application has set. The name and value share a size limit, because they are in
// one index entry with the id.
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

// addTimers adds the timers that c fires, schedules and cancels. Of several operations on one path, only the last is
// kept.
func (w *Write) addTimers(l *Limits, c *Commit) error {
	b := w.encoded.SideEffects
	for i, t := range c.Fires {
		row, err := l.checkTimer(t.Path, t.at())
		switch {
		case err != nil:
			return inList("Fires", i, err)
		case t.ExecutionID != w.encoded.ID:
			return &InvalidError{Field: fmt.Sprintf("Fires[%d].ExecutionID", i), Reason: "is another execution's"}
		case w.encoded.Base == 0:
			return errNewExecutionFires()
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

func errNewExecutionFires() error {
	return &InvalidError{Field: "Fires", Reason: "is not empty, but a new execution has no timers"}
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
		message := Emit{Event: e.Event}
		if err := message.encode(l, &out, buf); err != nil {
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

func (sp *Spawn) encode(l *Limits, row *plan.Spawn) error {
	if err := cmp.Or(l.name("ChildID", sp.ChildID), l.text("RootPath", sp.RootPath)); err != nil {
		return err
	}
	*row = plan.Spawn{Child: sp.ChildID, RootPath: sp.RootPath, Context: sp.Context.Raw()}
	return checkDocument("Context", row.Context, l.MaxState)
}

func journalSize(c *Commit) (size int) {
	for _, row := range hidden.Of(c).journalRows {
		size += 64 + len(c.Execution.ID) + len(row.Data)
	}
	for _, row := range hidden.Of(c).requiredEvents {
		size += 64 + len(c.Execution.ID) + len(row.Fingerprint)
	}
	return size
}
