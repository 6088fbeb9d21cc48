//go:build extra

package metamorphic

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// A verb is something that a handler, a job or a workflow's step does.
type verb string

const (
	write   verb = "write"   // inserts a row
	login   verb = "login"   // inserts a row whose trigger, on PostgreSQL, sets the tenant of the transaction
	send    verb = "send"    // starts a job, which inserts a row
	label   verb = "label"   // labels its execution
	publish verb = "publish" // hands a message to the publisher
	emit    verb = "emit"    // appends to the stream
	linger  verb = "linger"  // takes a moment
	pages   verb = "pages"   // repeats its inner actions for each page, behind a cursor
	memo    verb = "memo"    // does its inner actions within fleet.Memo
)

// An action is a verb with a name that is unique in its program. Jobs get actions as their input.
type action struct {
	Verb  verb
	Name  string
	Inner []action `json:",omitempty"`
	// Heading is what pages does once it knows its cursor, before the loop. With Resumes, those actions name the next page.
	Heading []action `json:",omitempty"`
	Resumes bool     `json:",omitempty"`
}

// A kind is something that a workflow's function does. Each feature may bring one more.
type kind string

const (
	step      kind = "step"
	shared    kind = "shared"  // a step with flow.WithSharedCommit
	spawn     kind = "spawn"   // a job as a child
	spawnAs   kind = "spawnAs" // the same at a chosen id
	call      kind = "call"    // a call of a job
	record    kind = "record"  // Run.Exec, Run.Publish and Run.Label
	sleep     kind = "sleep"
	receive   kind = "receive"
	desk      kind = "desk" // a loop of a step, an answer, and a row for the caller's seat
	finally   kind = "finally"
	carryOver kind = "continue" // Run.ContinueAsNew

	// These are edits that the manual calls safe. They differ between the two versions of a program.
	added   kind = "added"   // a step that only the new version has
	removed kind = "removed" // a step that only the previous version has
	swapped kind = "swapped" // two steps that change places
	widened kind = "widened" // a step whose result gains a field
	marked  kind = "marked"  // a step that another replaces, behind a marker
)

// An operation is one statement of a workflow.
type operation struct {
	kind    kind
	name    string
	actions []action
	// undone gives it a compensation.
	undone bool
	// background lets the function go on, and await it at the end.
	background bool
	// callers is how many come to a desk.
	callers int
	// final tells that a run with it cannot be mended once it has failed.
	final bool
}

// A handler is one kind of call that the program's record takes.
type handler struct {
	name    string
	actions []action
	timer   bool
	child   []action
}

// A program is what a seed makes. Each tenant has one run of its workflow, one job and one record.
type program struct {
	workflow []operation
	// fails makes the workflow's function return an error at its end.
	fails bool
	// halts lets the first failure of a step park the run.
	halts bool
	// limited lets only one job run at a time.
	limited  bool
	job      []action
	handlers []handler

	// These tell what the program needs. Each definition costs its leases.
	usesJobs, publishes bool
	labels              []string
}

// A version is the previous or the new code of a program.
type version string

const (
	previous version = "previous"
	current  version = "current"
)

// A place is where actions run, which decides the checkpoints that they may use.
type place int

const (
	inHandler    place = iota // also a job
	inStep                    // has no Memo
	inCheckpoint              // has no further checkpoint
)

type generator struct {
	*rand.Rand
	program
	seed  uint64
	names int
}

// generate returns a program whose result no disturbance may change.
func generate(seed uint64) program { return newGenerator(seed).program }

// generateSensitive returns the same program, with the sensitive features that its seed adds.
func generateSensitive(seed uint64) program {
	g := newGenerator(seed)
	g.addFeatures(true)
	return g.program
}

func newGenerator(seed uint64) *generator {
	g := &generator{Rand: rand.New(rand.NewPCG(seed, 0)), seed: seed}
	g.fails = g.oneIn(4)
	g.halts = g.oneIn(2)
	g.limited = g.oneIn(5)
	for range 2 + g.IntN(4) {
		g.addOperation()
	}
	if g.oneIn(2) {
		g.job = g.actions(inHandler)
		g.usesJobs = true
	}
	for range g.IntN(3) {
		h := handler{name: g.name("handler"), actions: g.actions(inHandler), timer: g.oneIn(3)}
		if g.oneIn(3) {
			h.child = g.actions(inHandler)
			g.usesJobs = true
		}
		g.handlers = append(g.handlers, h)
	}
	// These come last, so that the known seeds keep their programs.
	g.addFeatures(false)
	return g
}

// insert puts an operation anywhere in the workflow.
func (g *generator) insert(o operation) {
	g.workflow = slices.Insert(g.workflow, g.IntN(len(g.workflow)+1), o)
}

func (g *generator) oneIn(n int) bool { return g.IntN(n) == 0 }

func pick[T any](r *rand.Rand, choices ...T) T { return choices[r.IntN(len(choices))] }

func (g *generator) name(prefix string) string {
	g.names++
	return fmt.Sprint(prefix, g.names)
}

func (g *generator) actions(where place) []action {
	verbs := []verb{write, write, login, send, label, publish, emit, emit, linger}
	switch where {
	case inHandler:
		verbs = append(verbs, pages, pages, memo, memo)
	case inStep:
		verbs = append(verbs, pages, pages)
	}
	var all []action
	for range 1 + g.IntN(3) {
		a := action{Verb: pick(g.Rand, verbs...)}
		a.Name = g.name(string(a.Verb))
		switch a.Verb {
		case pages, memo:
			a.Inner = g.actions(inCheckpoint)
		case label:
			g.labels = append(g.labels, a.Name)
		case send:
			g.usesJobs = true
		case publish:
			g.publishes = true
		}
		all = append(all, a)
	}
	return all
}

func (g *generator) addOperation() {
	k := pick(g.Rand, step, step, step, shared, spawn, spawnAs, call, call, record, sleep, receive, desk, desk,
		finally, carryOver, added, removed, swapped, widened, marked, marked)
	if k == marked && g.oneIn(2) {
		// A deployment often adds a step on the way to its marker.
		g.workflow = append(g.workflow, operation{kind: added, name: g.name(string(added))})
	}
	o := operation{kind: k, name: g.name(string(k))}
	switch k {
	case step, shared:
		o.actions = g.actions(inStep)
		o.undone = g.oneIn(3)
		o.background = g.oneIn(3)
	case spawn, spawnAs, call:
		o.actions = g.actions(inHandler)
		g.usesJobs = true
		o.undone = g.oneIn(2)
		o.background = g.oneIn(3)
	case record:
		g.labels = append(g.labels, o.name)
		g.publishes = true
	case desk:
		o.callers = 1 + g.IntN(3)
	case carryOver:
		// A run that continues forgets its compensations.
		for i := range g.workflow {
			g.workflow[i].undone = false
		}
	}
	g.workflow = append(g.workflow, o)
}

// reopens reports whether an operator can mend the run after a step has failed it. That needs a run which has
// nothing to compensate, nothing under way, no child that has failed, and no callers that its end would turn away.
func (p program) reopens() bool {
	return !slices.ContainsFunc(p.workflow, func(o operation) bool {
		compensates := o.undone || o.kind == finally
		return compensates || o.background || o.kind == desk || o.final
	})
}

func (a action) String() string {
	if a.Inner == nil {
		return a.Name
	}
	if a.Heading != nil {
		return fmt.Sprint(a.Name, a.Heading, a.Inner)
	}
	return fmt.Sprint(a.Name, a.Inner)
}

func (p program) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "workflow: fails=%t halts=%t limited=%t\n", p.fails, p.halts, p.limited)
	for _, o := range p.workflow {
		fmt.Fprintf(&b, "\t%s %v undone=%t background=%t callers=%d\n", o.name, o.actions, o.undone, o.background, o.callers)
	}
	fmt.Fprintf(&b, "job: %v\n", p.job)
	for _, h := range p.handlers {
		fmt.Fprintf(&b, "%s: %v timer=%t child=%v\n", h.name, h.actions, h.timer, h.child)
	}
	return b.String()
}
