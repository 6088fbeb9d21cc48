package sched

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/store"
)

// sized is an execution with the sizes of its inputs, its result and its state.
type sized struct {
	input, state store.Object
	result       int
}

// warehouse runs the tasks of a rig, and adds up the bytes that they and the mailboxes hold. It does not use the core's
// own counters. Equal objects share their memory, so the test itself needs little.
type warehouse struct {
	*rig
	executions map[string]sized
	committing []*Task
	handled    int
}

func objectOf(t *testing.T, size int) store.Object {
	o, err := store.NewObject(map[string]string{"text": strings.Repeat("x", size)})
	if err != nil {
		t.Fatal(err)
	}
	return o
}

// add makes an execution with some events, and with a timer that keeps its mailbox waiting for a minute.
func (w *warehouse) add(definition string, x sized, events int) {
	id := fmt.Sprint(len(w.executions))
	w.executions[id] = x
	for i := range events + 1 {
		w.seq++
		e := event(w.seq, definition, id)
		if i < events {
			e.Event.Data = x.input
		} else {
			e.Name, e.At = "timer", w.now.Add(time.Minute)
		}
		sink{w.Core}.Put(&e, false)
	}
}

// work runs handlers until no further task starts. Their commits stay in flight.
func (w *warehouse) work() {
	for started := w.flush(); len(started) > 0; started = w.flush() {
		for _, t := range started {
			x := w.executions[t.Execution]
			w.Begin(t)
			t.StateBytes, t.CommitBytes = len(x.state.Raw()), x.result
			w.Returned(t, len(t.Events))
		}
		w.committing = append(w.committing, started...)
	}
}

// commit ends the tasks of all definitions but one.
func (w *warehouse) commit(blocked string) {
	w.committing = slices.DeleteFunc(w.committing, func(t *Task) bool {
		if t.Definition == blocked {
			return false
		}
		res := &Result{Cache: Cache{State: &store.Execution{Context: w.executions[t.Execution].state}}}
		for _, e := range t.Events {
			res.Gone = append(res.Gone, e.Seq)
		}
		w.handled += len(t.Events)
		w.Finish(t, res)
		return true
	})
}

func (w *warehouse) held() map[string]int {
	var events, states, prefetches, commits int
	for _, s := range w.slots {
		for id, m := range s.mailboxes {
			x := w.executions[id]
			for it := range m.events.All {
				if it.Value.entry != nil {
					events += len(it.Value.entry.Event.Data.Raw())
				}
			}
			states += StateSize(m.cache.State)
			if m.prefetch != nil {
				prefetches += len(x.state.Raw())
			}
			if m.task != nil {
				commits += len(x.state.Raw()) + x.result + len(m.task.Events)*len(x.input.Raw())
			}
		}
	}
	return map[string]int{"events": events, "states": states, "prefetches": prefetches, "commits": commits}
}

func TestMemoryIsBoundedInBytes(t *testing.T) {
	objects := []store.Object{objectOf(t, 10), objectOf(t, 20_000), objectOf(t, 300_000), objectOf(t, 600_000)}
	for seed := range uint64(4) {
		random := rand.New(rand.NewPCG(seed, 0))
		object := func() store.Object { return objects[random.IntN(len(objects))] }
		definitions := make([]Definition, []int{1, 50}[seed%2])
		for i := range definitions {
			definitions[i].Name = fmt.Sprint("d", i)
		}
		w := &warehouse{rig: newRig(t, 4, definitions...), executions: make(map[string]sized)}
		for range 600 {
			d := definitions[random.IntN(len(definitions))]
			w.add(d.Name, sized{input: object(), state: object(), result: len(object().Raw())}, 1+random.IntN(20)/19*50)
		}
		// Each definition may have a commit of its own, and has to learn the size of its states.
		mostMiB := map[string]int{"events": 65, "states": 64, "prefetches": 24 + len(definitions)/2, "commits": 28 + len(definitions)*3/2}
		for round := 0; w.handled < int(w.seq); round++ {
			if round == 1000 {
				t.Fatalf("seed %d: %d of %d events were handled", seed, w.handled, w.seq)
			}
			if w.work(); len(w.committing) == 0 {
				w.Tick(w.now.Add(time.Minute))
			}
			if w.read != nil { // Timers wait for a poll.
				w.answer()
			}
			for what, bytes := range w.held() {
				if bytes > mostMiB[what]<<20 {
					t.Fatalf("seed %d: %s hold %d MiB", seed, what, bytes>>20)
				}
			}
			w.commit("")
		}
	}
}

func TestBlockedCommitsStopOnlyTheirDefinition(t *testing.T) {
	for _, result := range []int{0, 32 << 20} {
		w := &warehouse{rig: newRig(t, 4, order, other), executions: make(map[string]sized)}
		for range 2100 {
			w.add("order", sized{result: result}, 1)
		}
		w.work()
		blocked := len(w.committing)
		for range 10 {
			w.add("other", sized{result: result}, 1)
			w.work()
			w.commit("order")
		}
		if w.handled != 10 || blocked == 2100 || len(w.committing) != blocked {
			t.Errorf("results of %d bytes: %d of 10 were handled; %d commits were blocked, and now %d", result, w.handled, blocked, len(w.committing))
		}
	}
}

func TestOnlyJobsInOrderAreReadLessFarAhead(t *testing.T) {
	large := sized{input: objectOf(t, 1<<20)}
	for want, definitions := range map[feed.Room][]Definition{
		feed.Supplied: {{Name: "job", Job: true}},
		feed.Plenty:   {{Name: "handlers"}, {Name: "tenants", Job: true, Grouped: true}},
	} {
		for _, d := range definitions {
			w := &warehouse{rig: newRig(t, 4, d), executions: make(map[string]sized)}
			for range 20 {
				w.add(d.Name, large, 1)
			}
			if got := w.room(w.definitions[d.Name]); got != want {
				t.Errorf("%s: the room is %v, want %v", d.Name, got, want)
			}
		}
	}
}

func TestLargeBacklogHidesNoJobOfAnotherPriority(t *testing.T) {
	input := objectOf(t, 1<<20)
	for _, priority := range []struct{ definition, backlog int }{{2, 0}, {2, 2}, {0, 4}} {
		r := newRig(t, 4, Definition{Name: "job", Job: true, Priority: priority.definition})
		for seq := range int64(20) {
			e := event(seq+1, "job", fmt.Sprint(seq))
			e.Event.Data = input
			record.SetPriority(&e.Event, record.NewPriority(priority.backlog))
			sink{r.Core}.Put(&e, false)
		}
		if r.room(r.definitions["job"]) != feed.Plenty {
			t.Errorf("with the priorities %+v, the backlog is read no further", priority)
		}
	}
}
