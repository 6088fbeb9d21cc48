//go:build extra

package model

import (
	"slices"
	"strings"
)

// Erasing: docs/cleanup.md.

func (w *world) erase(root *execution) {
	for i := range w.executions {
		if x := &w.executions[i]; isChild(x.id) && !isChild(root.id) {
			w.eraseChild(x, root)
		}
	}
	w.eraseWhole(root, root.id)
}

// eraseWhole leaves nothing at an id. Callers and parents hear of that, unless they are erased too.
func (w *world) eraseWhole(x *execution, root string) {
	for _, e := range x.events {
		if x.startsChild(e) {
			w.tellOfErasure(x, e.end.id, e.n, root)
		}
	}
	if !x.finished() {
		w.tellOfErasure(x, x.parent, x.mark, root)
	}
	x.callers = slices.DeleteFunc(x.callers, func(c caller) bool { return c.run == root })
	x.interrupt()
	x.forget()
}

func (w *world) tellOfErasure(x *execution, parent string, mark int, root string) {
	if parent != "" && parent != root && w.of(parent).status != "" && !w.of(parent).finished() {
		w.tell(parent, x.id, mark, cancelled, "deleted")
	}
}

// eraseChild removes what a parent has at an id, if anything.
func (w *world) eraseChild(x *execution, root *execution) {
	isStart := func(e event) bool { return x.startsChild(e) && e.end.id == root.id }
	isEntry := func(entry string) bool { return strings.HasSuffix(entry, "@"+root.id) }
	entries, stored := strings.Fields(x.stream), x.parent == root.id
	named := !w.chosen && x.status == "" && slices.Contains(strings.Fields(root.spawned), x.id)
	isItsJob := func(job endedJob) bool { return job.parent == root.id }
	x.ended = slices.DeleteFunc(x.ended, isItsJob)
	if !stored && !named && !slices.ContainsFunc(x.events, isStart) && !slices.ContainsFunc(entries, isEntry) {
		return
	}
	others := slices.DeleteFunc(entries, isEntry)
	shared := x.status != "" && !stored || w.chosen && (len(others)+len(x.ended) > 0 ||
		slices.ContainsFunc(x.events, func(e event) bool { return e.kind == sent && !e.note && !isStart(e) }))
	if !shared {
		w.eraseWhole(x, root.id)
		return
	}
	// The jobs and entries of others stay. A child that is stored there is emptied.
	goes := func(e event) bool { return isStart(e) || stored && (e.note || e.kind == timer) }
	if e := x.current(); e != nil && goes(*e) || stored && !x.finished() {
		x.interrupt()
	}
	for _, e := range slices.Clone(x.events) {
		if goes(e) {
			x.take(e, "no reply")
		}
	}
	if x.stream = strings.Join(others, " "); stored {
		x.run, x.label = run{status: cancelled, outcome: "deleted"}, ""
		x.void, x.emptied = true, x.handler != ""
	}
}
