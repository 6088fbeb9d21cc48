//go:build extra

package model

import (
	"slices"
	"strconv"
	"strings"
)

// Children: docs/handlers.md.

// nameOfChild is what a parent remembers of a child that runs. Others may have had the same id.
func nameOfChild(id string, start int) string { return id + "/" + name(start) + " " }

func (x *execution) startsChild(e event) bool { return e.kind == sent && e.end.id != "" }

// isSpent reports whether an event is the start of a child that has ended without it.
func (w *world) isSpent(x *execution, e event) bool {
	return x.finished() && x.startsChild(e) && !w.claims(x, e)
}

func (x *execution) adopt(start event) {
	if x.parent == "" {
		x.parent, x.mark = start.end.id, start.n
	}
}

// findParent lets a child know its parent, whatever has become of its start. A chosen id may be another's.
func (w *world) findParent(x *execution) {
	if i := slices.IndexFunc(x.events, x.startsChild); i >= 0 && !w.chosen {
		x.adopt(x.events[i])
	}
}

// tellUnknownParent tells of a run that has ended without its start. The parent may have heard of an earlier one.
func (w *world) tellUnknownParent(x *execution) {
	if x.parent == "" {
		w.findParent(x)
		w.tellParent(x)
	}
}

func (w *world) tellParent(x *execution) {
	if x.parent != "" {
		w.tell(x.parent, x.id, x.mark, x.status, x.outcome)
	}
}

func (w *world) tell(parent, child string, mark int, status, outcome string) {
	if mark != 0 && w.of(child).told == mark { // a parent hears nothing twice
		return
	}
	e := event{kind: childEnd, name: "end", mark: mark}
	e.end.id, e.end.status, e.end.outcome = child, status, outcome
	w.add(w.of(parent), e)
}

func (w *world) cancelChildren(x *execution) {
	for child := range strings.FieldsSeq(x.children) {
		id, start, _ := strings.Cut(child, "/")
		e := event{kind: cancelRequest, name: "cancel"}
		if w.chosen {
			e.mark, _ = strconv.Atoi(start)
		}
		w.add(w.of(id), e)
	}
}

// Ids of your own.

// claims reports whether an event is "the start of another child at its id".
func (w *world) claims(x *execution, e event) bool {
	return w.chosen && x.startsChild(e) && x.mark != e.n
}

// chooser returns the parent at whose chosen id the code of an event runs as its child, or "".
func (w *world) chooser(x *execution, e event) string {
	switch {
	case w.chosen && x.startsChild(e):
		return e.end.id
	case w.chosen && w.child != job:
		return x.parent
	}
	return ""
}

// claim lets a child begin if its id is free. A job waits for those before it.
func (w *world) claim(x *execution, e *event) {
	switch start, isJob := *e, w.child == job; {
	case e.withdrawn:
		x.take(start, "")
		w.decline(x, start, cancelled, "cancelled")
	case x.status == "", x.status == running && !x.begun && (isJob || x.parent == ""), x.finished() && isJob:
		w.begin(x, e)
	default:
		x.take(start, "")
		w.decline(x, start, failed, "taken")
	}
}

// rivalOfChild returns another event that a request to cancel may take for the beginning of the run, or nil. A child
// whose start was interrupted has stored nothing, so its parent may hear either that it was cancelled or that its id is taken.
func (w *world) rivalOfChild(x *execution, request *event) *event {
	cancelsUnstoredID := request.kind == cancelRequest && request.mark == 0 && request.withdraws == 0 && x.status == ""
	if !cancelsUnstoredID {
		return nil
	}
	if start := w.creator(x, request); start == nil || !start.entered || !w.claims(x, *start) {
		return nil
	}
	return w.first(x, func(e event) bool { return e.creates() && !x.startsChild(e) && e.accepted <= request.accepted })
}

// decline tells a parent that its child does not start.
func (w *world) decline(x *execution, start event, status, outcome string) {
	w.tell(start.end.id, x.id, start.n, status, outcome)
}

// cancelChosen handles a parent's request to cancel, which spares all others at the id.
func (w *world) cancelChosen(x *execution, e *event) {
	request, stored := *e, x.status != "" && !x.finished()
	isStart := func(o event) bool { return x.startsChild(o) && o.n == request.mark }
	creator := w.creator(x, e)
	if !stored && creator != nil && isStart(*creator) {
		w.queue(x, *creator)
		stored = true
	}
	ours := stored && x.mark == request.mark
	if ours && w.child != job {
		w.cancel(x, e)
		return
	}
	x.take(request, "")
	i := slices.IndexFunc(x.events, isStart)
	switch {
	case ours:
		x.events = slices.DeleteFunc(x.events, isStart)
		w.end(x, cancelled, "cancelled")
	case i >= 0 && (stored || creator != nil) && (w.child == job || !x.begun): // otherwise it will find the id taken
		start := x.events[i]
		x.take(start, "")
		w.decline(x, start, cancelled, "cancelled")
	}
}
