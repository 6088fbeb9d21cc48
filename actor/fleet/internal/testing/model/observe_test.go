//go:build extra

package model

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// describe returns what Inspect, the handlers and the callers tell of all executions.
func (d *driver) describe() (text string) {
	d.seen = make(map[string]*fleet.Inspection)
	written := d.written()
	for _, id := range d.ids() {
		var v view
		if _, real := d.address(id); real != "" {
			if in, err := d.client.Inspect(d.ctx, real); !errors.Is(err, store.ErrNotFound) {
				check(err)
				d.seen[id], v = in, d.viewOf(id, in)
			}
			v.stream, v.written, v.label = d.follow(id, real), written[id], d.labelOf(real, written[id])
		}
		for _, c := range d.calls[id] {
			select {
			case <-c.Done():
				v.callers = append(v.callers, name(c.n)+":"+answerOf(c.Await(d.ctx)))
			default:
			}
		}
		d.stage.letGo(func() {
			v.ran, v.published = d.stage.ran[id], d.stage.published[id]
			for _, visit := range d.stage.visits {
				if visit.id == id && visit.process != d.stalled {
					v.handler += visit.name
				}
			}
		})
		text += v.describe(id)
	}
	return text
}

func (d *driver) viewOf(id string, in *fleet.Inspection) (v view) {
	if x := in.Execution; x != nil {
		v.status, v.outcome, v.state = string(x.Status), x.Outcome, d.stateOf(id, x)
	}
	for _, e := range in.Waiting {
		switch name := d.nameOf(&e); {
		case name == "":
		case e.Parked:
			v.parked = append(v.parked, name)
		default:
			v.waiting = append(v.waiting, tried(name, e.Attempts))
		}
	}
	return v
}

// written returns what the application's table has for each execution.
func (d *driver) written() map[string]string {
	if !d.writes {
		return nil
	}
	names := make(map[string]string)
	rows := get(d.db.Query(d.ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT id, name FROM written ORDER BY rowid"}}))[0]
	for i := range rows.Len() {
		id, _ := rows.Fields(i, 2)[0].Text()
		name, _ := rows.Fields(i, 2)[1].Text()
		names[id] = extend(names[id], name)
	}
	return names
}

// labelOf returns the name that was written last, if a list finds the execution by it.
func (d *driver) labelOf(real, written string) string {
	last := written[strings.LastIndex(written, " ")+1:]
	if last == "" || !slices.ContainsFunc(get(d.client.List(d.ctx, store.ListQuery{Labels: []store.Label{{Name: "last", Value: last}}})).Items,
		func(it store.Summary) bool { return it.ID == real }) {
		return ""
	}
	return last
}

func (d *driver) stateOf(id string, x *store.Execution) string {
	var state struct {
		journal
		payload
		Result string `json:"$value"`
	}
	if check(x.Context.Decode(&state)); state.N > 0 {
		return name(state.N)
	}
	return state.Log + state.Result
}

// nameOf returns what the model calls an event, or "" for one that the fleet keeps for itself.
func (d *driver) nameOf(e *store.InboxEntry) string {
	switch kind := e.Event.Kind; {
	case kind == fleet.Start, kind == "note":
		var in payload
		check(e.Event.Data.Decode(&in))
		return name(in.N)
	case kind == "fleet:cancel":
		return "cancel"
	case strings.HasPrefix(kind, "child:"):
		return "end"
	case !strings.HasPrefix(kind, "timer:") || d.shape == workflow && e.DefinitionID == "main":
		return ""
	case d.shape == periodic:
		at := e.At
		get(e.Event.Meta.Get("cron_tick", &at))
		return "tick" + name(d.stage.tickOf(at))
	}
	return "timer"
}

func answerOf(_ any, err error) string {
	if r, rejected := errors.AsType[*fleet.RejectedError](err); rejected && r.Code != "no" {
		return r.Code
	} else if rejected {
		return "rejected"
	}
	for answer, sentinel := range map[string]error{
		"ok": nil, "stray": fleet.ErrStray, "discarded": fleet.ErrDiscarded, "failed": fleet.ErrFailed, "parked": fleet.ErrParked, "no reply": fleet.ErrNoReply,
	} {
		if errors.Is(err, sentinel) {
			return answer
		}
	}
	return err.Error()
}

// compareLists checks lists and counts against the inspections, which the model has agreed with.
func (d *driver) compareLists() {
	want := make(map[string]store.Status)
	for _, in := range d.seen {
		if in.Execution != nil {
			want[in.Execution.ID] = in.Execution.Status
		}
	}
	listed := make(map[string]store.Status)
	for _, it := range get(d.client.List(d.ctx, store.ListQuery{})).Items {
		listed[it.ID] = it.Status
	}
	if !maps.Equal(listed, want) {
		check(fmt.Errorf("the list has %v, and Inspect shows %v", listed, want))
	}
	if n := get(d.client.Count(d.ctx, store.ListQuery{})); n.N != len(want) {
		check(fmt.Errorf("the count is %v, and Inspect shows %v", n, want))
	}
	d.compareQueued()
	for _, in := range d.seen {
		d.compareStatus(in.Definition)
	}
}

// compareQueued checks that work which has not begun is listed and counted, and no other.
func (d *driver) compareQueued() {
	q := store.ListQuery{Status: []store.Status{fleet.StatusQueued}}
	items := get(d.client.List(d.ctx, q)).Items
	if n := get(d.client.Count(d.ctx, q)); n.N != len(items) {
		check(fmt.Errorf("%v are counted as queued, and the list has %v", n, items))
	}
	for _, id := range d.ids() {
		_, real := d.address(id)
		in, listed := d.seen[id], slices.ContainsFunc(items, func(it store.Summary) bool { return it.ID == real })
		starts := in != nil && slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool {
			return e.Event.Kind == fleet.Start && !strings.HasPrefix(e.Error, fleet.ErrStray.Error())
		})
		if in == nil && listed || starts && in.Execution == nil && !listed {
			check(fmt.Errorf("%s is listed as queued: %v; a start waits: %v", id, listed, starts))
		}
	}
}

func (d *driver) compareStatus(s fleet.Status) {
	statuses, parked := make(map[store.Status]int), 0
	for _, in := range d.seen {
		if x := in.Execution; x != nil && x.DefinitionID == s.DefinitionID {
			statuses[x.Status]++
		}
		for _, e := range in.Waiting {
			if e.Parked && e.DefinitionID == s.DefinitionID {
				parked++
			}
		}
	}
	want := [...]int{statuses[store.StatusRunning], statuses[store.StatusSuspended], statuses[store.StatusFailed], parked}
	if got := [...]int{s.Running.N, s.Suspended.N, s.Failed.N, s.Parked.N}; got != want {
		check(fmt.Errorf("%s counts %v as running, suspended, failed and parked; Inspect shows %v", s.DefinitionID, got, want))
	}
}
