package store

import (
	"cmp"
	"math"
	"slices"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/sql/plan"
)

// A joint write stores a series of changes to one or more executions, or none of them. The asynchronous store makes one
// for each group of transactions. This file merges the changes, joint_apply.go sends the result, and joint.go in
// package plan has the SQL.
//
// The changes of one execution become one commit, which stores the last state. The first commit is the head. It stands
// for the joint in a batch, and carries the side effects whose order matters across executions.

// joint is what the head of a joint write has beyond an ordinary commit.
type joint struct {
	plan.Joint
	expected []*plan.Write // the commits and the reads, in the order in which the caller has named their executions
	removed  []*plan.Write // the commits after which the execution is deleted
	shares   []share       // one for each change
}

// share is the part of a joint write that one change has contributed.
type share struct {
	change        *Write
	commit        *Write // the merged commit of its execution
	emits, spawns int
}

// PrepareJoint merges changes into one write, and takes them over. Each is a commit that was built on what Advance gave for the
// previous change of its execution, if there is one. The write conflicts unless all executions in read are unchanged.
// These include the changed ones, and one with version 0 must be absent. It deletes the executions with the ids in
// removed, each of which needs a change. It also conflicts if a record has one of the absent keys.
func (b bridge) PrepareJoint(read []*Execution, changes []*Write, removed []string, absentKeys ...plan.AbsentKey) (*Write, error) {
	if len(read) == 1 && len(changes) == 1 && len(removed)+len(absentKeys) == 0 && !plan.NeedsSendTokens(&b.s.traits) {
		return changes[0], nil
	}
	j := &joint{shares: make([]share, len(changes))}
	j.AbsentKeys = absentKeys
	commits := make(map[string]*Write, len(read))
	for _, w := range changes {
		commits[w.encoded.ID] = w
	}
	var ordered orderedEffects
	previous := make(map[string]*plan.Commit)
	size := 0
	for i, w := range changes {
		id := w.encoded.ID
		j.shares[i] = share{change: w, commit: commits[id]}
		if rows := w.encoded.SideEffects; rows != nil {
			j.shares[i].emits, j.shares[i].spawns = len(rows.Emits), len(rows.Spawns)
			ordered.take(w)
		}
		if earlier := previous[id]; earlier != nil {
			absorb(w.encoded.Commit, earlier)
		}
		if w.encoded.Base == 0 && w.encoded.SideEffects != nil && len(w.encoded.Fires) > 0 {
			return nil, errNewExecutionFires()
		}
		size += w.Size()
		switch {
		case w != commits[id]:
			previous[id] = w.encoded.Commit
			size -= stateSize(&w.encoded)
		case slices.Contains(removed, id):
			j.remove(&w.encoded, &ordered)
		}
	}
	size += j.expect(read, commits)
	if len(changes) > 1 && size > b.s.limits.MaxCommit {
		return nil, tooLarge("size of the transaction in bytes", size, b.s.limits.MaxCommit)
	}
	head := commits[j.Commits[0].ID]
	ordered.giveTo(head)
	head.joint, head.size = j, int32(min(size, math.MaxInt32))
	head.attempts = new(attempts)
	return head, nil
}

// remove deletes the execution of w. The deletion finds only the events and spawns that were stored before, so those of
// this write are left out.
func (j *joint) remove(w *plan.Write, ordered *orderedEffects) {
	j.removed = append(j.removed, w)
	ordered.dropSends(func(e *InboxEntry) bool { return e.ExecutionID == w.ID && e.DefinitionID == w.Definition })
	if w.SideEffects != nil {
		w.Spawns = nil
	}
}

// expect lists the commits and the reads, and returns the size of the reads.
func (j *joint) expect(read []*Execution, commits map[string]*Write) (size int) {
	for _, e := range read {
		var w *plan.Write
		if commit := commits[e.ID]; commit != nil {
			w = &commit.encoded
			j.Commits = append(j.Commits, w)
		} else {
			w = &plan.Write{ID: e.ID, Commit: &plan.Commit{Base: e.Version, BaseToken: e.base.token, BaseKnown: e.base.known()}}
			if e.Version == 0 {
				w.Token = ids.Random()
			}
			j.Reads = append(j.Reads, w)
			size += len(e.ID) + 64
		}
		w.Joint = &j.Joint
		j.expected = append(j.expected, w)
	}
	return size
}

// absorb makes c expect what the earlier commit of its execution expects, and adds the side effects of that commit before
// its own. It leaves out the [orderedEffects].
func absorb(c, earlier *plan.Commit) {
	c.Base, c.BaseToken, c.BaseKnown = earlier.Base, earlier.BaseToken, earlier.BaseKnown
	c.Relist = c.Base > 0 // Only that statement can skip versions.
	if earlier.SideEffects == nil {
		return
	}
	if c.SideEffects == nil {
		c.SideEffects = earlier.SideEffects
		return
	}
	isRescheduled := func(path string) bool {
		return slices.Contains(c.Cancels, path) || slices.ContainsFunc(c.Schedules, func(t plan.Timer) bool { return t.Path == path })
	}
	cancels := slices.DeleteFunc(earlier.Cancels, isRescheduled)
	schedules := slices.DeleteFunc(earlier.Schedules, func(t plan.Timer) bool { return isRescheduled(t.Path) })
	c.Cancels, c.Schedules = append(cancels, c.Cancels...), append(schedules, c.Schedules...)
	c.Labels = withLater(earlier.Labels, c.Labels, func(l plan.Label) string { return l.Name })
	c.Children = withLater(earlier.Children, c.Children, func(child plan.Child) int64 { return child.Position })
	c.Processed = plan.Processed{Events: append(earlier.Processed.Events, c.Processed.Events...), At: max(earlier.Processed.At, c.Processed.At)}
	c.Fires = withLater(earlier.Fires, c.Fires, func(t plan.Timer) plan.Timer { return t })
	c.Takes = withLater(earlier.Takes, c.Takes, func(row plan.InboxRow) int64 { return row.Seq })
	c.Spawns = append(earlier.Spawns, c.Spawns...)
	c.Stops = append(earlier.Stops, c.Stops...)
	c.Replies = append(earlier.Replies, c.Replies...)
	c.Journal = slices.Concat(earlier.Journal, c.Journal)
	c.RequiredEvents = slices.Concat(earlier.RequiredEvents, c.RequiredEvents)
	c.Trace = cmp.Or(c.Trace, earlier.Trace)
	c.Earlier = cmp.Or(c.Earlier, earlier.Earlier)
}

// withLater returns the earlier rows that no later row replaces, followed by the later ones.
func withLater[Row any, Key comparable](earlier, later []Row, key func(Row) Key) []Row {
	if len(earlier) == 0 {
		return later
	}
	kept := slices.DeleteFunc(earlier, func(row Row) bool {
		return slices.ContainsFunc(later, func(other Row) bool { return key(other) == key(row) })
	})
	return append(kept, later...)
}

// orderedEffects collects the side effects that must keep the order of their changes, whichever executions those have.
type orderedEffects struct {
	rows  plan.SideRows
	sends []InboxEntry // one for each of rows.Sends

	callsSetConfig, needsOwnTransaction bool
}

// take moves these side effects out of a change.
func (o *orderedEffects) take(w *Write) {
	rows := w.encoded.SideEffects
	if len(rows.Stops) > 0 {
		o.dropSends(func(e *InboxEntry) bool { return e.ExecutionID == w.encoded.ID && slices.Contains(rows.Stops, e.Name) })
	}
	if w.sends != nil {
		o.sends = append(o.sends, *w.sends...)
	}
	o.rows.Emits = append(o.rows.Emits, rows.Emits...)
	o.rows.Sends = append(o.rows.Sends, rows.Sends...)
	for _, st := range rows.Statements {
		st.Name = appsql.Name
		o.rows.Statements = append(o.rows.Statements, st)
	}
	o.callsSetConfig = o.callsSetConfig || w.callsSetConfig
	o.needsOwnTransaction = o.needsOwnTransaction || w.needsOwnTransaction
	rows.Emits, rows.Sends, rows.Statements, w.sends = nil, nil, nil, nil
}

// dropSends removes the events that a later change would delete from the inbox.
func (o *orderedEffects) dropSends(isDeleted func(*InboxEntry) bool) {
	kept := 0
	for i := range o.sends {
		if !isDeleted(&o.sends[i]) {
			o.sends[kept], o.rows.Sends[kept] = o.sends[i], o.rows.Sends[i]
			kept++
		}
	}
	o.sends, o.rows.Sends = o.sends[:kept], o.rows.Sends[:kept]
}

func (o *orderedEffects) giveTo(head *Write) {
	if len(o.rows.Emits)+len(o.rows.Sends)+len(o.rows.Statements) == 0 {
		return
	}
	if head.encoded.SideEffects == nil {
		head.encoded.SideEffects = new(plan.SideEffects)
	}
	rows := head.encoded.SideEffects
	rows.Emits, rows.Sends, rows.Statements = o.rows.Emits, o.rows.Sends, o.rows.Statements
	head.sends = new(o.sends)
	head.callsSetConfig, head.needsOwnTransaction = o.callsSetConfig, o.needsOwnTransaction
	if o.needsOwnTransaction {
		rows.Statements[0].Name = appsql.OwnName
	}
}

// Results returns the result of each change of a write from PrepareJoint, once that has been applied.
func (bridge) Results(head *Write) []Committed {
	if head.joint == nil {
		return []Committed{head.Committed()}
	}
	outbox := head.Committed().Outbox
	results := make([]Committed, len(head.joint.shares))
	spawnsTaken := make(map[*Write]int)
	for i, s := range head.joint.shares {
		done := &results[i]
		*done = s.commit.Committed()
		if s.change != s.commit {
			done.Version = s.change.encoded.Version
			*hidden.Of(done) = s.change.state
		}
		done.Outbox = outbox.part(0, s.emits)
		outbox = outbox.part(s.emits, outbox.Len-s.emits)
		done.Spawns = done.Spawns.part(spawnsTaken[s.commit], s.spawns)
		if s.spawns > 0 {
			spawnsTaken[s.commit] += s.spawns
		}
	}
	return results
}

// part returns n numbers from the index from on, or the zero range if r does not have them.
func (r SeqRange) part(from, n int) SeqRange {
	if n <= 0 || from+n > r.Len {
		return SeqRange{}
	}
	return SeqRange{First: r.At(from), Len: n}
}

// cloneFor returns a copy of the joint for a copy of its head.
func (j *joint) cloneFor(head *plan.Write) *joint {
	second := new(joint)
	second.AbsentKeys = j.AbsentKeys
	for _, w := range j.expected {
		clone := head
		if w != j.Commits[0] {
			clone = new(cloneCommit(w))
		}
		clone.Joint = &second.Joint
		second.expected = append(second.expected, clone)
		if isRead := w.Version == 0; isRead {
			second.Reads = append(second.Reads, clone)
		} else {
			second.Commits = append(second.Commits, clone)
		}
		if slices.Contains(j.removed, w) {
			second.removed = append(second.removed, clone)
		}
	}
	return second
}
