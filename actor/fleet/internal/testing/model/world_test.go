//go:build extra

package model

import (
	"hash/maphash"
	"slices"
	"strings"
)

// The reference model is this file, actions_test.go and the files reference*_test.go. Where the docs leave the order
// open, as between executions, it follows each possibility; what the real fleet shows then selects among them.

// A world is one state in which the fleet may be.
type world struct {
	rules
	clock
	executions []execution // by id
	ticks      map[int]step
}

type clock struct {
	step, epoch int
	up          bool
	// paused is what is stored, and stopped what the worker has noticed of that.
	paused, stopped bool
	// frozen tells that an epoch is passing. No handler returns meanwhile.
	frozen bool
	// dropped counts strays, of which the log has to tell.
	dropped int
}

type execution struct {
	record
	events  []event // in the order of their sends and replays
	callers []caller
	ran     []string
	ended   []endedJob // the oldest first
}

// record is an execution without its lists.
type record struct {
	id string
	run
	// handler is the name of the one that runs. Its step is void if the execution has changed meanwhile.
	handler    string
	slow, void bool
	traceless  bool   // if it succeeds, only its event is removed
	emptied    bool   // an erasure has made it void, so it may be interrupted
	hurried    bool   // its next attempt follows at once
	withdrew   bool   // it was cancelled with a parked first event, so it remembers which events that covers
	poked      bool   // a Resume may reach its run only after the next attempt
	turns      int    // counts the events that have fallen due
	key        caller // the send that has used the Once key
	expired    bool   // retention has to remove it now
	told       int    // the start of a child that runs again, of whose end the parent has heard
	// These outlast a run: see view. An entry has the child's parent behind an @, if that has chosen the id.
	// emitter is the event of the stream's last entry.
	stream, written, label string
	emitter                int
}

// run is what a reused id begins afresh.
type run struct {
	status, outcome, state string // no status if it is not stored
	begun                  bool
	haltedBy               string
	endedIn                int  // the epoch
	endedEarly             bool // during the wait for it
	parent                 string
	mark                   int    // the start that has made it a child
	children               string // those that run: see nameOfChild
	payload                step   // of a debounce or a workflow
	spawned                string // the ids of all its children
	awaits                 deed   // what a workflow does after its step, once it has come to that
	cancelledIn            int    // the step, if a workflow was cancelled and waits for its child or call
	nextWaits              bool   // a start has come since
	abortedUpTo            int    // the last step that its Cancel or Terminate covers
	job                    keptJob
}

const (
	running   = "RUNNING"
	suspended = "SUSPENDED"
	done      = "DONE"
	failed    = "FAILED"
	cancelled = "CANCELLED"
)

func (x *execution) finished() bool {
	return x.status == done || x.status == failed || x.status == cancelled
}

type event struct {
	step
	kind     kind
	name     string
	accepted int // in which step of the script
	place    place
	due      due
	turn     int
	began    int // the last tick before its handler did
	set      int // likewise, before it was set
	attempts int
	// fallbacks counts the attempts of OnFailure that have failed.
	fallbacks int
	// covered tells that a cancellation came after it, and withdrawn that it must not restart its id.
	covered, withdrawn bool
	// joined tells that it waited when its workflow's run ended, and so belongs to that run.
	joined bool
	// putOff tells that it waits for the end of a cancelled run.
	putOff bool
	// kept tells that its step has succeeded, or failed for good, while an operator changed the run.
	kept bool
	// landed tells that what its code has asked for is stored, and byRun that it is the call of a run.
	landed, byRun bool
	// merged tells that a unique job has begun, and standsFor names the duplicate that goes with its end.
	merged    bool
	standsFor string
	// yields tells that later events do not wait for it once it has failed.
	yields bool
	// unheard tells that a Resume has made it due while no worker took the events of its run.
	unheard bool
	// entered tells that its code has begun once, and superseded that a later job has ended while it was parked.
	entered, superseded bool
	// foundRun tells that an unfinished execution was stored when its code began.
	foundRun bool
	// isStray tells that it was last parked as a stray, which retention may remove.
	isStray bool
	// exhausted tells that OnFailure has its turn.
	replayed, mended, exhausted, handled bool
	// mark is the start of the child whose end it tells, or that its parent cancels at a chosen id.
	mark int
	// withdraws is the call that a request to cancel is limited to.
	withdraws int
	// end is how a child or a run's call has ended. A child's start has the id of its parent there.
	end struct{ id, status, outcome string }
}

type kind int

const (
	sent kind = iota
	timer
	tick
	childEnd
	cancelRequest
	retryStep // a workflow's next attempt, or the first after ContinueAsNew
	reply     // to a run's call
)

type place int

const (
	ready place = iota
	later
	backoff
	parked
)

// due is an epoch, and the order within the wait that ends with it.
type due struct{ epoch, rank int }

// A caller waits for the reply to an event. It keeps the first answer that it hears.
type caller struct {
	n, event int
	isCall   bool
	answer   string
	run      string // the id of the run that has called
}

func (w *world) clone() *world {
	c := *w
	c.executions = slices.Clone(w.executions)
	for i := range c.executions {
		x := &c.executions[i]
		x.events, x.callers, x.ran = slices.Clone(x.events), slices.Clone(x.callers), slices.Clone(x.ran)
		x.ended = slices.Clone(x.ended)
	}
	return &c
}

var hashSeed = maphash.MakeSeed()

func (w *world) hash() uint64 {
	var h maphash.Hash
	h.SetSeed(hashSeed)
	maphash.WriteComparable(&h, w.clock)
	for _, x := range w.executions {
		maphash.WriteComparable(&h, x.record)
		for _, e := range x.events {
			maphash.WriteComparable(&h, e)
		}
		for _, c := range x.callers {
			maphash.WriteComparable(&h, c)
		}
		for _, job := range x.ended {
			maphash.WriteComparable(&h, job)
		}
		h.WriteString(strings.Join(x.ran, " "))
	}
	return h.Sum64()
}

// newWorld has room for each execution that a script can make.
func newWorld(s script) *world {
	w := &world{rules: s.rules, ticks: s.ticks()}
	for _, id := range s.ids() {
		w.executions = append(w.executions, execution{record: record{id: id}})
	}
	return w
}

func (w *world) of(id string) *execution {
	return &w.executions[slices.IndexFunc(w.executions, func(x execution) bool { return x.id == id })]
}

// A move is something that the fleet does by itself. It is at rest when only optional ones are left.
type move struct {
	do       func(w *world, x *execution)
	optional bool
}

// settle returns each world in which the fleet can come to rest.
func settle(from []*world) (rest []*world) {
	seen := make(map[uint64]bool)
	for len(from) > 0 {
		w := from[len(from)-1]
		from = from[:len(from)-1]
		h := w.hash()
		if seen[h] {
			continue
		}
		seen[h] = true
		resting := true
		for i := range w.executions {
			for _, m := range w.moves(&w.executions[i]) {
				next := w.clone()
				m.do(next, &next.executions[i])
				from, resting = append(from, next), resting && m.optional
			}
		}
		if resting {
			rest = append(rest, w)
		}
	}
	return rest
}

func (w *world) describe() (text string) {
	for i := range w.executions {
		x := &w.executions[i]
		v := view{status: x.status, outcome: x.outcome, state: x.state, handler: x.handler, ran: x.ran}
		v.written, v.published, v.label = x.written, x.written, x.label
		for entry := range strings.FieldsSeq(x.stream) {
			if name, _, _ := strings.Cut(entry, "@"); !slices.Contains(v.stream, name) {
				v.stream = append(v.stream, name)
			}
		}
		if w.emits && w.isOver(x) {
			v.stream = append(v.stream, "end")
		}
		for _, e := range x.inOrder() {
			switch {
			case w.rulesOf(x).shape == workflow && (e.kind == timer || e.kind == retryStep || e.kind == reply):
			case e.place == parked:
				v.parked = append(v.parked, e.name)
			default:
				v.waiting = append(v.waiting, tried(e.name, e.attempts+e.fallbacks))
			}
		}
		for _, c := range x.callers {
			if c.answer != "" && c.run == "" {
				v.callers = append(v.callers, name(c.n)+":"+c.answer)
			}
		}
		text += v.describe(x.id)
	}
	return text
}
