package fleet

import (
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// Start is the kind of the event that a child begins with: see [Step.Spawn].
const Start = "start"

// Child is what an execution knows of one of its children.
type Child struct {
	// ID and Definition say which it is.
	ID, Definition string
	// Finished tells that it has ended.
	Finished bool
	// Outcome is what it gave to [Step.Finish], Result what to [Step.Result].
	Outcome string
	Result  store.Object
	// Error is why it failed. Only the handler of its end gets it.
	Error string `json:",omitempty"`
}

// Spawn starts a child: an execution of another definition, or of this one. It gets data with
// an event of the kind [Start], and its id is returned. When it ends, this execution gets an
// event: see [OnChild]. A child goes on when its parent has finished, unless that was
// cancelled.
func (s *step) Spawn(definition string, data any) (id string) {
	e, err := s.newEvent(Start, data)
	if err != nil {
		return ""
	}
	x := s.commit.Execution
	s.fail(record.NameParent(&e, record.Parent{Definition: x.DefinitionID, ID: s.id}))
	record.RunningChildren.Set(x, int64(s.Running()+1))
	if d := s.definition; d != nil && d.handler(record.ChildPrefix+definition) != nil {
		s.fail(record.Await(x, definition))
	}
	s.children = append(s.children, store.ChildRow{Position: s.spawned() + 1, ID: e.ID, Child: store.Child{RootPath: definition, Submachine: true}})
	s.commit.Sends = append(s.commit.Sends, store.Send{DefinitionID: definition, ExecutionID: e.ID, Event: e})
	return e.ID
}

// Running returns how many children have not ended yet. To wait for all of them, go on in the
// handler of [OnChild] when it is 0.
func (s *step) Running() (n int) { return int(record.RunningChildren.Of(s.commit.Execution)) }

// spawned returns how many children the execution has had, with those of this step.
func (s *step) spawned() int64 {
	n := s.family.size()
	if len(s.children) > 0 {
		n = max(n, s.children[len(s.children)-1].Position)
	}
	return n
}

// Children returns all children, in the order in which they were spawned. Where there are many, it
// reads them and their results from the database: prefer [Step.Running] to wait for them.
//
// Call it on the handler's goroutine. If that read fails, it does not return: the handler is
// unwound, and runs again when the database answers, which does not count as an attempt.
func (s *step) Children() []Child {
	rows, err := s.family.all(s.children)
	if err != nil {
		s.err = err
		panic(err) // the handler must not act on a wrong list
	}
	out := make([]Child, len(rows))
	for i, row := range rows {
		c := &row.Child
		out[i] = Child{ID: row.ID, Definition: c.RootPath, Finished: c.Finished, Outcome: c.Outcome, Result: c.Result}
	}
	return out
}

// childEnded notes the end of a child, before the handler for it runs. It reports false for one
// that is not running, such as a child of an earlier execution with the same id.
func (s *step) childEnded(e *store.Event) (bool, error) {
	var c Child
	if err := e.Data.Decode(&c); err != nil {
		return false, Permanent(err)
	}
	row, found, err := s.family.findRunning(c.ID)
	if !found {
		return false, err
	}
	row.Child.Finished, row.Child.Outcome, row.Child.Result = true, c.Outcome, c.Result
	s.children = append(s.children, row)
	record.RunningChildren.Set(s.commit.Execution, int64(s.Running()-1))
	return true, nil
}

// ended adds what follows from the end of an execution: its parent hears of it, and if it was
// cancelled its children are too.
func (s *step) ended() {
	if s.commit.Execution.Status == store.StatusCancelled && s.Running() > 0 {
		s.cancelChildren()
	}
	s.tellParent()
	s.answerCallers()
}

// maxCancels is how many children one commit cancels, so that it stays within the store's limits.
const maxCancels = 20_000

// cancelChildren asks the next running children to end. A wake event brings on the rest.
func (s *step) cancelChildren() {
	x, upTo := s.commit.Execution, s.spawned()
	limit := maxCancels
	if s.family.stored == 0 {
		limit = int(upTo) + 1 // a process of an earlier release would not go on
	}
	running, err := s.family.firstRunning(record.CancelledUpTo.Of(x), limit, s.children)
	s.fail(err)
	for _, row := range running {
		s.send(atOnce, "", row.Child.RootPath, row.ID, record.CancelKind, nil)
	}
	if len(running) == limit {
		upTo = running[limit-1].Position
		s.send(atOnce, "", x.DefinitionID, x.ID, record.WakeKind, nil)
	}
	record.CancelledUpTo.Set(x, upTo)
}

// hasChildrenToCancel reports whether an execution was cancelled, and not all children in rows were
// asked to end: there are too many for a commit, or an earlier release has terminated it.
func hasChildrenToCancel(x *store.Execution) bool {
	return x.Status == store.StatusCancelled && record.RunningChildren.Of(x) > 0 && record.CancelledUpTo.Of(x) < record.ChildRows.Of(x)
}
