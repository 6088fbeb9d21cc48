//go:build extra

package model

import "testing"

// TestCases plays short scripts that have failed once.
func TestCases(t *testing.T) {
	onDatabase(t, func(t *testing.T, db *database) {
		for about, s := range cases {
			if err := db.play(s, func(step, string) {}); err != nil {
				t.Errorf("case %q: %v", about, err)
			}
		}
	})
}

var cases = map[string]script{
	"Info may tell of a parked job that has halted its id, although a later one is done": {rules{shape: job, halt: true}, []step{
		{verb: send, id: "a", n: 1, do: fatal},
		{verb: resume, id: "a"},
		{verb: send, id: "a", n: 2},
	}},
	"a job that has halted its id is not running after it was discarded": {rules{shape: job, halt: true}, []step{
		{verb: send, id: "a", n: 1, do: fatal},
		{verb: resume, id: "a"},
		{verb: down},
		{verb: discard, id: "a"},
		{verb: up},
	}},
	"a parent hears nothing of a child that runs again": {rules{shape: handlers, child: job, childTakes: true}, []step{
		{verb: send, id: "a", n: 1, do: spawn, then: fatal},
		{verb: suspend, id: "a"}, // a second end would stay in its mailbox
		{verb: rerun, id: "c1", do: broken},
		{verb: rerun, id: "c1"},
		{verb: resume, id: "a"},
	}},
	"the unique sends that wait behind a running job become one run": {rules{shape: job, unique: true}, []step{
		{verb: send, id: "a", n: 1, slow: true},
		{verb: send, id: "a", n: 2},
		{verb: send, id: "a", n: 3},
		{verb: send, id: "a", n: 4},
		{verb: release},
	}},
	"jobs leave no record until their id has one": {rules{shape: job, unrecorded: true}, []step{
		{verb: call, id: "a", n: 1},
		{verb: send, id: "a", n: 2, do: flaky},
		{verb: wait},
		{verb: call, id: "a", n: 3, slow: true},
		{verb: suspend, id: "a"},
		{verb: release},
		{verb: resume, id: "a"},
		{verb: call, id: "a", n: 4, slow: true},
		{verb: stall},
		{verb: cancel, id: "a"},
		{verb: send, id: "a", n: 5},
	}},
	"a replayed job overtakes a suspended child, and is not taken for it": {rules{shape: handlers, child: job, chosen: true}, []step{
		{verb: send, id: "a", n: 2, do: spawn, slow: true, in: 2},
		{verb: send, id: "c2", n: 3, do: reject},
		{verb: wait},
		{verb: wait},
		{verb: mend},
		{verb: suspend, id: "c2"},
		{verb: release},
	}},
	"a step that shares its commit is retried, suspended and cancelled": {rules{shape: workflow, child: job, reuse: true, shared: true}, []step{
		{verb: call, id: "a", n: 1, do: flaky},
		{verb: wait},
		{verb: call, id: "a", n: 2, do: spawn},
		{verb: send, id: "a", n: 3, slow: true},
		{verb: suspend, id: "a"},
		{verb: release},
		{verb: resume, id: "a"},
		{verb: call, id: "a", n: 4, slow: true},
		{verb: stall},
		{verb: cancel, id: "a"},
	}},
	"nothing is left of a job that was resumed and then discarded": {rules{shape: job}, []step{
		{verb: send, id: "a", n: 1, do: reject},
		{verb: suspend, id: "a"},
		{verb: resume, id: "a"},
		{verb: discard, id: "a"},
	}},
	"a cancelled event does not run once retention has removed it": {rules{shape: handlers, retention: true}, []step{
		{verb: send, id: "a", n: 1, in: 2},
		{verb: cancel, id: "a"},
		{verb: pause},
		{verb: send, id: "a", n: 2},
		{verb: unpause},
	}},
	"a job is terminated twice while no worker runs": {rules{shape: job}, []step{
		{verb: down},
		{verb: send, id: "a", n: 1},
		{verb: terminate, id: "a"},
		{verb: send, id: "a", n: 2},
		{verb: terminate, id: "a"},
		{verb: up},
	}},
	"a replayed timer does not restart a cancelled debounce": {rules{shape: debounce}, []step{
		{verb: send, id: "a", n: 1, do: fatal},
		{verb: wait},
		{verb: cancel, id: "a"},
		{verb: mend},
	}},
	"retention removes a parked timer": {rules{shape: debounce, retention: true}, []step{
		{verb: send, id: "a", n: 1, do: fatal},
		{verb: wait},
		{verb: cancel, id: "a"},
		{verb: wait},
	}},
	"each parent hears that its parked child was cancelled with the id": {rules{shape: workflow, child: job, chosen: true}, []step{
		{verb: send, id: "a", n: 1, do: spawn, then: fatal, common: true},
		{verb: send, id: "b", n: 2, do: spawn, then: fatal, common: true},
		{verb: cancel, id: "c0"},
	}},
	"a child that is done stays so though its start is parked": {rules{shape: workflow, child: job}, []step{
		{verb: send, id: "a", n: 1, do: spawn, then: fatal},
		{verb: send, id: "c1", n: 2},
		{verb: cancel, id: "c1"},
	}},
	"no handler runs on the state of a deleted execution": {rules{shape: handlers}, []step{
		{verb: send, id: "a", n: 1},
		{verb: remove, id: "a"},
		{verb: send, id: "a", n: 2, note: true},
	}},
	"retention goes by the last run of an id": {rules{shape: job, retention: true}, []step{
		{verb: send, id: "a", n: 1},
		{verb: send, id: "a", n: 2, do: flaky},
		{verb: wait},
	}},
	"a job that went on without its first event is terminated for good": {rules{shape: job, halt: true}, []step{
		{verb: send, id: "a", n: 1, do: fatal},
		{verb: resume, id: "a"},
		{verb: send, id: "a", n: 2, slow: true},
		{verb: terminate, id: "a"},
	}},
	"a job that was sent after Terminate outlasts retention": {rules{shape: job, retention: true}, []step{
		{verb: down},
		{verb: send, id: "a", n: 1},
		{verb: terminate, id: "a"},
		{verb: send, id: "a", n: 2, in: 2},
		{verb: wait},
		{verb: up},
		{verb: wait},
	}},
	"DoAll deletes only what has finished": {rules{shape: handlers}, []step{
		{verb: send, id: "a", n: 1},
		{verb: send, id: "b", n: 2, do: finish},
		{verb: purge},
	}},
	"a parent hears of a child whose start is parked": {rules{shape: handlers, child: job}, []step{
		{verb: send, id: "a", n: 1, do: spawn, then: fatal},
		{verb: send, id: "c1", n: 2},
	}},
	"a schedule outlasts Terminate": {rules{shape: periodic}, []step{
		{verb: wait, slow: true},
		{verb: terminate, id: "a"},
		{verb: wait},
	}},
	"a cancelled job stays so through retention and a replay": {rules{shape: job, retention: true}, []step{
		{verb: send, id: "a", n: 1, do: fatal},
		{verb: cancel, id: "a"},
		{verb: wait},
		{verb: mend},
	}},
	"Cancel lets OnJobFailure complete": {rules{shape: job, onFailure: takes}, []step{
		{verb: send, id: "a", n: 1, do: fatal, slow: true},
		{verb: release},
		{verb: cancel, id: "a"},
		{verb: release},
	}},
	"ticks behind one that is parked become one": {rules{shape: periodic}, []step{
		{verb: wait, do: broken},
		{verb: wait},
	}},
	"a payload that was sent for later does not wait for a failing one": {rules{shape: debounce}, []step{
		{verb: send, id: "a", n: 1, do: broken},
		{verb: send, id: "a", n: 2, in: 1},
		{verb: wait},
	}},
	"a run whose last step has succeeded under suspension is done although it is cancelled": {rules{shape: workflow}, []step{
		{verb: send, id: "a", n: 1, slow: true},
		{verb: suspend, id: "a"},
		{verb: release},
		{verb: cancel, id: "a"},
	}},
	"a parent hears of a child whose start is deleted with another's job": {rules{shape: workflow, child: job, chosen: true}, []step{
		{verb: send, id: "c0", n: 1},
		{verb: send, id: "c0", n: 2, slow: true},
		{verb: send, id: "a", n: 3, do: spawn, common: true},
		{verb: remove, id: "c0"},
	}},
	"a start that was sent before Cancel restarts no run that has waited for its child": {rules{shape: workflow, child: job, reuse: true}, []step{
		{verb: send, id: "a", n: 1, do: spawn, then: fatal},
		{verb: send, id: "a", n: 2, in: 1},
		{verb: cancel, id: "a"},
		{verb: wait},
	}},
	"a cancelled parent spares the job before its child": {rules{shape: workflow, child: job, chosen: true}, []step{
		{verb: send, id: "c0", n: 1, do: flaky},
		{verb: send, id: "a", n: 2, do: spawn, common: true},
		{verb: cancel, id: "a"},
		{verb: wait},
	}},
	"an erasure spares the jobs and entries of others at a child's id": {rules{shape: workflow, child: job, chosen: true, emits: true}, []step{
		{verb: send, id: "c0", n: 1},
		{verb: send, id: "a", n: 2, do: spawn, slow: true, common: true},
		{verb: send, id: "c0", n: 3},
		{verb: erase, id: "a"},
		{verb: send, id: "a", n: 4},
	}},
	"a cancelled child does not take the place of another's event": {rules{shape: handlers, child: handlers, chosen: true}, []step{
		{verb: send, id: "c0", n: 1, do: broken},
		{verb: send, id: "a", n: 2, do: spawn, common: true},
		{verb: cancel, id: "a"},
		{verb: wait},
	}},
	"a start waits for the end of the cancelled run before it": {rules{shape: workflow, child: handlers, reuse: true}, []step{
		{verb: send, id: "a", n: 1, do: spawn, slow: true},
		{verb: cancel, id: "a"},
		{verb: call, id: "a", n: 2},
		{verb: wait},
		{verb: release},
		{verb: wait},
	}},
	"Terminate withdraws a start that waits for the end of a cancelled run": {rules{shape: workflow, child: handlers, reuse: true}, []step{
		{verb: send, id: "a", n: 1, do: spawn, slow: true},
		{verb: cancel, id: "a"},
		{verb: send, id: "a", n: 2},
		{verb: terminate, id: "a"},
		{verb: release},
		{verb: wait},
		{verb: wait},
		{verb: wait},
		{verb: wait},
	}},
	"the replies of an erased child that is no job go with it": {rules{shape: handlers, child: handlers, chosen: true}, []step{
		{verb: send, id: "a", n: 1, do: spawn},
		{verb: call, id: "c1", n: 2},
		{verb: erase, id: "a"},
	}},
	"another's job runs again when the child before it is erased": {rules{shape: workflow, child: job, chosen: true}, []step{
		{verb: send, id: "a", n: 1, do: spawn, common: true},
		{verb: send, id: "c0", n: 2, slow: true},
		{verb: erase, id: "a"},
		{verb: release},
		{verb: release},
	}},
	"another's job is interrupted when it is discarded after such an erasure": {rules{shape: workflow, child: job, chosen: true}, []step{
		{verb: send, id: "a", n: 1, do: spawn, common: true},
		{verb: send, id: "c0", n: 2, slow: true},
		{verb: erase, id: "a"},
		{verb: discard, id: "c0"},
	}},
	"questions pass a start that waits for a permit to join their run": {rules{shape: workflow, limit: true}, []step{
		{verb: send, id: "a", n: 1, do: listen, slow: true},
		{verb: send, id: "a", n: 2},
		{verb: send, id: "b", n: 3, slow: true},
		{verb: query, id: "a", n: 4},
		{verb: query, id: "a", n: 5},
		{verb: release},
		{verb: release},
	}},
	"Discard does not end the backoff of another event": {rules{shape: periodic}, []step{
		{verb: wait, do: broken},
		{verb: wait, do: flaky},
		{verb: replay},
		{verb: discard, id: "a"},
		{verb: wait},
	}},
	"a run that was resumed without a worker takes a later start first": {rules{shape: workflow}, []step{
		{verb: send, id: "a", n: 1, do: flaky, slow: true},
		{verb: release},
		{verb: down},
		{verb: resume, id: "a"},
		{verb: send, id: "a", n: 2},
		{verb: up},
		{verb: release},
	}},
	"an interrupted child may find its id taken after a cancellation": {rules{shape: workflow, child: handlers, chosen: true, offers: true}, []step{
		{verb: send, id: "b", n: 1, do: spawn, slow: true},
		{verb: down},
		{verb: send, id: "c1", n: 3},
		{verb: cancel, id: "c1"},
		{verb: up},
	}},
	"Info may tell of a cancelled child instead of an earlier parked job": {rules{shape: handlers, child: job, chosen: true}, []step{
		{verb: send, id: "c0", n: 8, do: fatal},
		{verb: send, id: "b", n: 10, do: spawn, slow: true, common: true},
		{verb: terminate, id: "b"},
	}},
	"a debounced payload does not wait for a failing one": {rules{shape: debounce}, []step{
		{verb: send, id: "a", n: 1, do: broken},
		{verb: wait},
		{verb: send, id: "a", n: 2},
		{verb: wait},
	}},
}
