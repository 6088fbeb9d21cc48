//go:build extra

package model

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// A script is a definition and what befalls its executions.
type script struct {
	rules
	steps []step
}

// rules describe the definition "main". Those of "child" are fixed, but for its shape and childTakes.
type rules struct {
	shape, child shape
	onFailure    fallback
	// The options of these names.
	reuse, halt, straysDropped, limit, retention, onCancel bool
	// unique is for the plain sends to a job.
	unique bool
	// unrecorded gives a job WithoutRecord, and shared a workflow's step WithSharedCommit, which must change nothing.
	unrecorded, shared bool
	// chosen tells that parents choose the ids of their children, so others can come before them.
	chosen bool
	// emits and writes are for the code of each event: it adds to its stream; it writes SQL, a label and a message.
	emits, writes bool
	// remote tells that senders and operators use another process than the worker.
	remote bool
	// direct is WithDirectCalls, for handlers.
	direct bool
	// ownBackoff is WithBackoff, with a pause that skips an epoch.
	ownBackoff bool
	// childTakes gives a child that is a job an OnJobFailure that succeeds.
	childTakes bool
	// races lets a run wait for its child and a deadline with flow.AsTheyEnd.
	races bool
	// crowded lets other jobs take all workers for a moment at each step, which must change nothing.
	crowded bool
	// history gives a job WithHistory, and unparked WithoutParking.
	history, unparked bool
	// offers leaves the first event of each execution on offer while no worker runs, which must change nothing.
	offers bool
}

// ofChild returns the rules of the definition "child".
func (r rules) ofChild() rules {
	child := rules{shape: r.child}
	if r.childTakes && r.child == job {
		child.onFailure = takes
	}
	return child
}

type shape string

const (
	handlers shape = "handlers"
	job      shape = "job"
	debounce shape = "debounce"
	periodic shape = "periodic"
	workflow shape = "workflow"
)

// A fallback is what OnFailure does, if there is one.
type fallback string

const (
	takes    fallback = "takes"
	declines fallback = "declines"
	fails    fallback = "fails" // until the event is mended
)

type step struct {
	verb verb
	id   string // "a", "b", or "c3" for the child that event 3 has spawned
	n    int    // names the event
	// do is what its handler does, and then what that of its child, callee or continuation does. For wait they are about the tick.
	do, then deed
	// slow handlers go on until the step release, or until their context ends. After spawn or ask it is the other's.
	slow bool
	note bool // its kind creates no execution
	// common tells that its child or callee has the id "c0", like those of others. That needs rules.chosen.
	common bool
	once   bool // it has the one key that there is
	in     int  // it is due after so many waits
}

type verb string

const (
	send      verb = "send"
	call      verb = "call"
	query     verb = "query"  // a call of the workflow's question
	begin     verb = "begin"  // a send in a transaction
	commit    verb = "commit" // of the oldest open transaction
	cancel    verb = "cancel"
	terminate verb = "terminate"
	suspend   verb = "suspend"
	resume    verb = "resume"
	remove    verb = "remove" // Do with ActionDelete
	purge     verb = "purge"  // DoAll with ActionDelete, of all that Find returns
	erase     verb = "erase"
	replay    verb = "replay"  // of all that is parked
	mend      verb = "mend"    // the same, and then they succeed
	rerun     verb = "rerun"   // Do with ActionMend, of a job that has failed, or else MendJob. It then succeeds, unless the step has a deed
	discard   verb = "discard" // of the first parked event, or else the first that waits
	release   verb = "release"
	down      verb = "down"
	up        verb = "up"
	restart   verb = "restart"
	// With these four an epoch passes, and what was set for later in the last one falls due.
	wait    verb = "wait"
	pause   verb = "pause"
	unpause verb = "unpause"
	stall   verb = "stall" // the worker loses its leases to another, and its handlers return much later
)

func (v verb) takesTime() bool { return v == wait || v == pause || v == unpause || v == stall }

// A deed is what a handler does. Without one it just succeeds.
type deed string

const (
	flaky   deed = "flaky"   // fails in the first of its two attempts
	broken  deed = "broken"  // fails until it is mended
	fatal   deed = "fatal"   // likewise, with a permanent error
	reject  deed = "reject"  // likewise, with a rejection
	finish  deed = "finish"  // with the outcome "deleted", which must not be taken for a status
	giveUp  deed = "giveUp"  // Step.Fail
	abandon deed = "abandon" // Step.Cancel, with an outcome of its own
	sleep   deed = "sleep"   // sets a timer
	spawn   deed = "spawn"
	tell    deed = "tell"   // sends "b" an event, with fleet.SendTo
	ask     deed = "ask"    // flow.Call
	listen  deed = "listen" // flow.Answer
	again   deed = "again"  // ContinueAsNew
)

// reaches reports whether a deed starts something at an id of the definition "child".
func (d deed) reaches() bool { return d == spawn || d == ask }

// deeds are those that a shape can do, the more often the likelier.
var deeds = map[shape][]deed{
	handlers: {"", "", "", flaky, broken, fatal, fatal, reject, finish, finish, giveUp, abandon, sleep, spawn, spawn, tell},
	job:      {"", "", "", flaky, broken, fatal, fatal, reject, tell},
	debounce: {"", "", flaky, broken, fatal},
	periodic: {"", "", flaky, broken, fatal},
	workflow: {"", flaky, broken, fatal, sleep, spawn, spawn, spawn, tell, ask, ask, ask, listen, listen, again},
}

func pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

func generate(seed uint64) (s script) {
	r := rand.New(rand.NewPCG(seed, 0))
	oneIn := func(n int) bool { return r.IntN(n) == 0 }
	s.shape = pick(r, handlers, handlers, handlers, job, job, job, workflow, workflow, workflow, workflow, debounce, periodic)
	s.limit, s.remote = oneIn(5), oneIn(3)
	if s.shape != periodic {
		s.halt, s.straysDropped, s.retention = oneIn(3) && s.shape != workflow, oneIn(5), oneIn(3)
	}
	if s.shape == handlers || s.shape == job {
		s.onFailure = pick(r, "", "", "", takes, takes, declines, fails)
	}
	if s.shape == handlers || s.shape == workflow {
		s.reuse, s.child, s.onCancel = oneIn(2), pick(r, handlers, job), s.shape == handlers && oneIn(3)
		s.chosen = oneIn(2)
	}
	if s.shape != debounce && s.shape != periodic {
		s.emits, s.writes = oneIn(3), oneIn(4)
	}

	// Each seed leaves out half of the verbs, so that the others meet more often.
	verbs := []verb{send, send, send, wait, release}
	if s.shape == periodic {
		verbs = []verb{wait, wait, wait, release}
	}
	for _, group := range [][]verb{
		{call, call}, {begin, commit}, {cancel, cancel}, {terminate}, {suspend, resume}, {resume}, {pick(r, remove, purge)},
		{replay, mend}, {mend}, {discard}, {erase}, {down, up}, {pick(r, restart, stall)}, {pause, unpause},
	} {
		if s.shape == debounce && group[0] == pause { // its wait would begin at no known time
			continue
		}
		if oneIn(2) && (s.shape != periodic || !slices.Contains([]verb{call, begin, remove, purge, erase}, group[0])) {
			verbs = append(verbs, group...)
		}
	}
	ids, slowness := pick(r, []string{"a"}, []string{"a", "a", "b"}), pick(r, 2, 4, 100)
	var favourite deed // so that executions meet more often
	if s.shape == workflow {
		favourite = pick(r, "", spawn, ask, ask, listen)
	} else if s.chosen {
		favourite = pick(r, "", spawn)
	}
	if s.chosen && favourite != listen {
		ids = append(ids, "b", "c0")
	}
	for n := range 6 + r.IntN(10) {
		st := step{verb: pick(r, verbs...)}
		if n == 0 && s.shape != periodic && st.verb != down {
			st.verb = send
		}
		switch st.verb {
		case send, call, begin:
			st.id, st.n, st.slow, st.once = pick(r, ids...), n+1, oneIn(slowness), oneIn(5)
			if oneIn(6) {
				st.in = pick(r, 1, 1, 2)
			}
			to := s.shape
			if isChild(st.id) {
				to = s.child
			}
			st.note = to == handlers && !st.once && oneIn(4)
			if st.do = pick(r, deeds[to]...); !isChild(st.id) && favourite != "" && !oneIn(3) {
				st.do = favourite
			}
			switch {
			case st.do == spawn && isChild(st.id):
				st.do = finish
			case st.do == tell && st.id == "b":
				st.do = ""
			case st.do.reaches():
				if st.then = pick(r, deeds[s.child]...); st.then == spawn {
					st.then = fatal
				}
				st.common = s.chosen && !oneIn(4)
				ids = append(ids, st.start().id, st.start().id)
			case st.do == again:
				st.then = pick(r, "", flaky, fatal, sleep, listen)
			}
			if st.do.reaches() {
				verbs = append(verbs, pick(r, cancel, terminate, discard, suspend, mend, erase))
			}
			if st.do == listen || st.then == listen {
				verbs = append(verbs, query, query, query)
			}
		case query:
			st.id, st.n, st.do = pick(r, "a", "a", "a", "b"), n+1, pick(r, "", "", reject, reject, fatal)
			if oneIn(6) {
				st.in = 1
			}
		case cancel, terminate, suspend, resume, remove, discard, erase:
			st.id = pick(r, ids...)
		case wait:
			if s.shape == periodic {
				st.do, st.slow = pick(r, deeds[periodic]...), oneIn(slowness)
			}
		}
		s.steps = append(s.steps, st)
	}
	s.unique = s.shape == job && oneIn(2)
	s.ownBackoff = s.shape != debounce && s.shape != periodic && oneIn(4)
	s.childTakes = s.child == job && oneIn(2)
	s.races = s.shape == workflow && oneIn(2)
	s.addReruns(r)
	s.addWaits(r)
	s.crowded = oneIn(5) || s.shape == workflow && oneIn(2)
	s.addHistory(oneIn)
	s.addOffers(r)
	s.steps = append(s.steps, step{verb: up}, step{verb: release})
	return s
}

// addWaits lets the deadline of a race pass while the child may still run, and lets a long backoff run out.
func (s *script) addWaits(r *rand.Rand) {
	i := slices.IndexFunc(s.steps, func(st step) bool {
		isRetried := st.do == flaky || st.do == broken
		return s.races && st.do == spawn || s.ownBackoff && isRetried
	})
	if i < 0 {
		return
	}
	s.steps[i].slow = s.steps[i].do == spawn && r.IntN(3) > 0
	s.steps = slices.Insert(s.steps, i+1, step{verb: wait}, step{verb: pick(r, wait, release)})
}

// addReruns puts a rerun soon after each step whose job may end as failed. At random places they would hardly meet one.
func (s *script) addReruns(r *rand.Rand) {
	for i, st := range slices.Backward(s.steps) {
		mayEndAsFailed := s.onFailure != ""
		if st.do.reaches() {
			st = st.start()
		}
		if st.n == 0 || !s.isJob(st.id) {
			continue
		}
		if isChild(st.id) {
			mayEndAsFailed = s.childTakes || s.steps[i].do == ask
		}
		if mayEndAsFailed && slices.Contains([]deed{broken, fatal, reject}, st.do) {
			at := min(i+1+r.IntN(3), len(s.steps))
			s.steps = slices.Insert(s.steps, at, step{verb: rerun, id: st.id, do: pick(r, "", broken)})
		}
	}
}

// String returns the script as Go.
func (s script) String() string {
	text := "script{rules" + literal(s.rules) + ", []step{\n"
	for _, st := range s.steps {
		text += "\t" + literal(st) + ",\n"
	}
	return text + "}}"
}

// literal returns the fields of a struct that are set. Each constant above is named like its value.
func literal[T any](of T) string {
	var fields []string
	for field, v := range reflect.ValueOf(of).Fields() {
		if !v.IsZero() && v.Type() == reflect.TypeFor[string]() {
			fields = append(fields, fmt.Sprintf("%s: %q", field.Name, v))
		} else if !v.IsZero() {
			fields = append(fields, fmt.Sprintf("%s: %v", field.Name, v))
		}
	}
	return "{" + strings.Join(fields, ", ") + "}"
}

func name(n int) string { return strconv.Itoa(n) }

func isChild(id string) bool { return id[0] == 'c' }

func (r rules) isUnique(st step) bool { return r.unique && st.verb == send && !isChild(st.id) }

// ids returns those of all executions that the script can make.
func (s script) ids() []string {
	ids := []string{"a"}
	for _, st := range s.steps {
		if st.id != "" {
			ids = append(ids, st.id)
		}
		if st.do.reaches() {
			ids = append(ids, st.start().id)
		}
		if st.do == tell || st.then == tell {
			ids = append(ids, "b")
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// start returns the first event of the child that st spawns, or its call.
func (st step) start() step {
	start := step{verb: send, id: "c" + name(st.n), n: st.n, do: st.then, slow: st.slow}
	if st.common {
		start.id = "c0"
	}
	return start
}

// derived is added to the number of an event, to name one that follows from it.
const derived = 100

// told returns the event that st sends, and next the input with which its run continues.
func (st step) told() step { return step{id: "b", n: st.n + derived} }
func (st step) next() step { return step{id: st.id, n: st.n + derived, do: st.then} }

// blocks reports whether the handler of st itself is slow.
func (st step) blocks() bool { return st.slow && !st.do.reaches() }

// ticks returns what the tick of each epoch does.
func (s script) ticks() map[int]step {
	ticks := make(map[int]step)
	for _, st := range s.steps {
		if st.verb.takesTime() {
			ticks[len(ticks)+1] = st
		}
	}
	return ticks
}
