package effects

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/requestlog"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
)

// A child is an execution whose first event names its parent, and its end is an event for the parent. A few children
// are stored in their parent's JSON, where they cost no read. More move to rows of their own: see fleet.Child.

// Spawn starts a child.
func (s *Step) Spawn(definition string, data any) (id string) {
	s.ApplyRestored()
	if id, found := s.duplicateChild(definition, "", data); found {
		return id
	}
	e, err := s.newEvent(record.StartKind, data)
	if err != nil {
		return ""
	}
	id = s.childID(&e)
	s.startChild(definition, id, record.Parent{Definition: s.Commit.Execution.DefinitionID, ID: s.ID}, e)
	return id
}

// childID returns the id of a child for which the code has chosen none.
func (s *Step) childID(start *store.Event) string {
	return record.PrefixOfGenerated(s.ID, record.PrefixOf(s.Commit.Execution)) + start.ID
}

func (s *Step) startChild(definition, id string, p record.Parent, e store.Event) {
	s.Check(record.NameParent(&e, p))
	s.Check(record.SetSendersParent(&e, s.chosenBy()))
	isChosen := p.Token != ""
	tenant := record.TenantOf(s.Commit.Execution)
	if isChosen {
		tenant = tenant.ForChosenChild()
	}
	record.SetTenant(&e, tenant)
	start := store.Send{DefinitionID: definition, ExecutionID: id, Event: e}
	s.addChild(start, p)
	s.logRequest(requestlog.Request{Kind: requestlog.Child, Event: requestlog.EventOf(start), Chosen: isChosen})
}

// addChild sends a start that names its parent.
func (s *Step) addChild(start store.Send, p record.Parent) {
	x, definition, id := s.Commit.Execution, start.DefinitionID, start.ExecutionID
	record.RunningChildren.Set(x, int64(s.Running()+1))
	if s.Rules != nil && s.Rules.Knows(record.ChildPrefix+definition) {
		s.Check(record.MarkHandlesChildEnds(x, definition))
	}
	s.Changed = append(s.Changed, store.ChildRow{Position: s.Spawned() + 1, ID: id, Child: store.Child{RootPath: definition, Submachine: true, Key: p.Token}})
	s.Commit.Sends = append(s.Commit.Sends, start)
}

// Keyed derives the ids of new events from key instead of from the handled event, until restore is called.
func (s *Step) Keyed(key string) (restore func()) {
	id, events := s.Event.ID, s.events
	s.Event.ID, s.events = key, 0
	return func() { s.Event.ID, s.events = id, events }
}

// Running returns how many children have not ended.
func (s *Step) Running() (n int) { return int(record.RunningChildren.Of(s.Commit.Execution)) }

// AllRunning returns the children that have not ended.
func (s *Step) AllRunning() []store.ChildRow {
	if s.Running() == 0 {
		return nil
	}
	running, err := s.Family.FirstRunning(0, s.Running(), s.Changed)
	s.Check(err)
	return running
}

// Spawned returns how many children the execution has had, including the ones that this step has started.
func (s *Step) Spawned() int64 {
	n := s.Family.size()
	if len(s.Changed) > 0 {
		n = max(n, s.Changed[len(s.Changed)-1].Position)
	}
	return n
}

// ChildEnded records the end of a child, before the handler for that end runs. It returns false if the child is not
// running, such as a child of an earlier execution with the same id.
func (s *Step) ChildEnded(e *store.Event) (bool, error) {
	var c record.Child
	if err := e.Data.Decode(&c); err != nil {
		return false, fault.Permanent(err)
	}
	row, found, err := s.Family.FindRunning(c.ID)
	if !found || !record.IsEndOf(&row.Child, e) {
		return false, err
	}
	row.Child.Finished, row.Child.Outcome, row.Child.Result = true, c.Outcome, c.Result
	s.Changed = append(s.Changed, row)
	record.RunningChildren.Set(s.Commit.Execution, int64(s.Running()-1))
	return true, nil
}

// TellParent sends the end of the execution to its parent, if it has one in a fleet.
func (s *Step) TellParent() {
	x := s.Commit.Execution
	if p, ok := record.ParentOf(x); ok && !record.WasParentNotified(x) {
		s.sendChildEnd(p, record.EndOf(x), record.ResultMark.Of(x), record.SpawnValues(x))
	}
}

// sendChildEnd sends the end of a child to the parent p. The end also carries the values of the spawn, since the event
// that ends a child may have none.
func (s *Step) sendChildEnd(p record.Parent, end record.Child, result statejson.Shape, spawnValues store.Object) {
	s.send(time.Time{}, "", p.Definition, p.ID, record.ChildPrefix+end.Definition, end)
	if s.Err != nil {
		return
	}
	sent := &s.Commit.Sends[len(s.Commit.Sends)-1].Event
	record.MarkChildEnd(sent, result)
	record.AddValuesUnder(sent, spawnValues)
	if _, isStart := record.ParentIn(&s.Event); isStart { // a job has the priority of the run that has spawned it
		record.SetPriority(sent, record.PriorityOf(&s.Event))
	}
	record.AddressEnd(sent, p)
}

// CancelChild asks a child to end.
func (s *Step) CancelChild(row store.ChildRow) {
	s.SendUrgent(row.Child.RootPath, row.ID, record.CancelKind)
	if s.Err == nil {
		record.SetCancellingParent(&s.Commit.Sends[len(s.Commit.Sends)-1].Event, record.Parent{Definition: s.Commit.Execution.DefinitionID, ID: s.ID, Token: row.Child.Key})
	}
}

// maxCancels is how many children one commit cancels, so that it stays within the store's limits.
const maxCancels = 20_000

// CancelChildren asks the next running children to end. If more remain, it sends a wake event, which continues with
// them.
func (s *Step) CancelChildren() {
	x, upTo := s.Commit.Execution, s.Spawned()
	limit := maxCancels
	if s.Family.stored == 0 {
		limit = int(upTo) + 1 // children in their parent's JSON are cancelled in one commit
	}
	running, err := s.Family.FirstRunning(record.CancelledChildrenUpTo.Of(x), limit, s.Changed)
	s.Check(err)
	for _, row := range running {
		s.CancelChild(row)
	}
	if len(running) == limit {
		upTo = running[limit-1].Position
		s.SendUrgent(x.DefinitionID, x.ID, record.WakeKind)
	}
	record.CancelledChildrenUpTo.Set(x, upTo)
}

// HasChildrenToCancel reports whether x was cancelled, and some of its children in rows have not been asked to end.
// Either they are too many for one commit, or an earlier release has terminated x.
func HasChildrenToCancel(x *store.Execution) bool {
	return x.Status == store.StatusCancelled && record.RunningChildren.Of(x) > 0 && record.CancelledChildrenUpTo.Of(x) < record.ChildRows.Of(x)
}
