// Populate is a program for a test, which builds it with this tree and with releases from 0.4 on. It adds work in every
// state to a SQLite file:
//
//	populate FILE SHIFT
//
// SHIFT ends each id and definition, so that two runs can share a file. The program exits without closing its fleet. So the
// file stays as it is under a worker that lives, with handlers that run.
package main

import (
	"context"
	"errors"
	"log"
	"log/slog"
	"os"
	"strings"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// never is a wait that outlasts the test.
const never = 1000 * time.Hour

// shift is one run of the program.
type shift struct {
	context.Context
	*fleet.Fleet
	name string
}

func main() {
	ctx, stop := context.WithTimeout(context.Background(), 5*time.Minute)
	defer stop()
	f, err := fleet.Open(ctx, sqlite.File(os.Args[1]), fleet.WithLease(24*time.Hour), fleet.WithLogger(slog.New(slog.DiscardHandler)))
	check(err)
	s := shift{ctx, f, os.Args[2]}
	jobs := s.defineJobs()
	s.defineRuns(jobs)
	s.defineCarts(jobs)
	const onLeapDays = "0 0 29 2 *"
	schedule := s.definitionOf("tick")
	fleet.Periodic(f, schedule, onLeapDays, func(context.Context, time.Time) error { return nil })
	go func() { log.Fatal(f.Run(context.Background())) }()

	s.awaitSchedule(schedule)
	s.addRuns()
	s.addCarts()
	s.addIdleWork()
	s.addJobs()
	// These take a second to show, which they have spent side by side.
	s.await("run/hung", standsAs("hung"))
	s.await("cart/hung", hasEventWith(",hung"))
	s.await("job/running", hasEventWith("running since"))
	for _, name := range []string{"cart/resting", "cart/spawning"} {
		s.await(name, hasOnlyTimers)
	}
}

// awaitSchedule returns when the worker has stored the schedule of a periodic job.
func (s shift) awaitSchedule(name string) {
	for {
		_, err := s.Store().Sync().Load(s, "periodic/"+name)
		if !errors.Is(err, store.ErrNotFound) {
			check(err)
			return
		}
		time.Sleep(10 * time.Millisecond)
	}
}

func (s shift) addRuns() {
	for _, state := range []string{"retrying", "parked", "running", "receiving", "awaiting", "sleeping", "failed"} {
		s.start("run/"+state, state)
		s.await("run/"+state, standsAs(state))
	}
	s.await("job/retrying-child", isRetrying)
	s.await("run/child", standsAs("sleeping"))
	s.start("run/hung", "hung")
	s.start("run/done", "done")
	s.await("run/done", has(store.StatusDone))
	for _, fate := range []string{"compensated", "calling"} {
		s.start("run/"+fate, fate)
		s.await("run/"+fate, has(store.StatusFailed))
	}
	s.start("run/unbegun", "panicking")
	s.await("run/unbegun", isParked)
	s.start("run/scheduled", "done", fleet.At(time.Now().Add(never)))

	s.start("run/suspended", "sleeping")
	s.await("run/suspended", standsAs("sleeping"))
	s.do(fleet.ActionSuspend, "run/suspended", store.StatusSuspended)
	s.start("run/cancelled", "sleeping")
	s.await("run/cancelled", standsAs("sleeping"))
	s.do(fleet.ActionCancel, "run/cancelled", store.StatusCancelled)
}

func (s shift) addCarts() {
	for _, c := range []struct {
		fate  string
		holds condition
	}{
		{"resting", has(store.StatusRunning)},
		{"retrying", isRetrying},
		{"halted", has(store.StatusSuspended)},
		{"done", has(store.StatusDone)},
		{"failed", has(store.StatusFailed)},
		{"publishing", isParked},
		{"spawning", has(store.StatusRunning)},
		{"hung", has(store.StatusRunning)},
	} {
		id := "cart/" + c.fate
		s.start(id, "")
		s.await(id, has(store.StatusRunning))
		s.send(id, c.fate, "")
		s.await(id, c.holds)
	}
	s.await("job/failed-child", has(store.StatusFailed))
	s.sendStray("cart/done", "resting")
	s.await("cart/done", isParked)
	s.start("cart/suspended", "")
	s.await("cart/suspended", has(store.StatusRunning))
	s.do(fleet.ActionSuspend, "cart/suspended", store.StatusSuspended)
}

// addIdleWork adds work that no process has. Each execution has a definition of its own. Whether a change wakes such an
// execution depends on the other events of its definition, and a change of many takes those in any order.
func (s shift) addIdleWork() {
	check(s.Pause(s, s.definitionOf("idle/")))
	s.start("idle/queued", "")
	s.start("new/cancelling", "")
	s.stored(s.Cancel(s, s.definitionOf("new/"), s.id("new/cancelling")))
}

func (s shift) addJobs() {
	ends := map[string]condition{"done": has(store.StatusDone), "failed": has(store.StatusFailed), "parked": isParked, "retrying": isRetrying}
	// The jobs of an id follow each other.
	for _, name := range []string{"done", "failed", "parked", "retrying", "parked-done", "parked-failed", "done-parked", "parked-retrying"} {
		for fate := range strings.SplitSeq(name, "-") {
			time.Sleep(2 * time.Millisecond) // Jobs are dated in milliseconds.
			s.start("job/"+name, fate)
			s.await("job/"+name, ends[fate])
		}
	}
	for _, name := range []string{"scheduled", "suspended", "cancelled"} {
		s.start("job/"+name, "done", fleet.At(time.Now().Add(never)))
	}
	s.do(fleet.ActionSuspend, "job/suspended", store.StatusSuspended)
	s.do(fleet.ActionTerminate, "job/cancelled", store.StatusCancelled)

	s.start("job/running", "running")
	<-jobRuns
	s.start("job/queued", "done") // The one that runs has the only permit.
}

// id returns the whole id for a name such as job/parked, which begins with the sort of its definition.
func (s shift) id(name string) string { return name + "/" + s.name }

func (s shift) definitionOf(name string) string {
	sort, _, _ := strings.Cut(name, "/")
	return sort + "-" + s.name
}

func (s shift) start(name, fate string, opts ...fleet.SendOption) {
	s.send(name, fleet.Start, fate, opts...)
}

func (s shift) send(name, kind, fate string, opts ...fleet.SendOption) {
	s.stored(s.Send(s, s.definitionOf(name), s.id(name), kind, input{fate}, opts...))
}

// sendStray parks an event as a stray. No option asks every release to do that.
func (s shift) sendStray(name, kind string) {
	s.send(name, kind, "", fleet.At(time.Now().Add(never)))
	_, err := s.Store().Sync().Engine().Exec(s, []engine.Statement{{
		SQL:  `UPDATE quorate_inbox SET due=0,parked=1,attempts=1,was_due=?,error=? WHERE execution_id=? AND due>0`,
		Args: []engine.Value{engine.Int(time.Now().UnixMilli()), engine.Text(fleet.ErrStray.Error()), engine.Text(s.id(name))},
	}})
	check(err)
}

func (s shift) stored(write *actor.DoneFuture) {
	_, err := write.Await(s)
	check(err)
}

// do applies an action, and waits for the status that it leads to.
func (s shift) do(a fleet.Action, name string, status store.Status) {
	check(s.Do(s, a, store.Summary{DefinitionID: s.definitionOf(name), ID: s.id(name)}))
	s.await(name, has(status))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
