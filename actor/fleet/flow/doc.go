// Package flow runs workflows: sequential Go functions that survive crashes and deployments.
//
//	const paid = flow.Message[Payment]("paid")
//
//	trips := flow.Define(f, "trip", func(r *flow.Run, t Trip) (string, error) {
//		key := r.NextKey("hotel")
//		r.Undo("hotel", func(ctx context.Context, _ string) error { return cancelHotel(ctx, key) })
//		hotel, err := flow.Do(r, "hotel", bookHotel)
//		if err != nil {
//			return "", err
//		}
//		_, err = flow.Receive(r, paid, 48*time.Hour)
//		return hotel, err
//	}, flow.WithVersion(1))
//	hotel, err := trips.Call(ctx, "trip/17", trip).Await(ctx)
//
// [Define] adds a workflow to a fleet, and returns a [fleet.Method]. Its Enqueue starts a run, and Send does so
// at an id of your own. Call also waits for the result, and [Result] gets the result later, in any process. Runs
// execute in the processes that define the workflow and call [fleet.Fleet.Run].
//
// # Replay
//
// A run stores the outcome of each step in its journal. When it has to wait, its function is unwound. Later
// the function is replayed: it runs from its first line, in any process, and steps that have ended return
// what the journal holds. So the function must depend only on its input and on what this package returns.
// Clocks, random numbers and I/O belong inside [Do].
//
// A function that breaks this rule may take another path in a replay. A run with a version stops before that path has
// an effect. Without a version, and if the executable is unchanged, the run is parked
// when its replay swaps the inputs of children, moves a repeated name, or would succeed without a step that it has
// stored. By then the other path's steps have run. Deploy a fix and mend the run, or terminate it. If a child's input
// differs in each replay, say because it holds the time, that is only logged, and a swap goes unnoticed.
//
// # Steps
//
// [Do] runs a function and stores its result. A step that fails is retried with backoff, by default for 25
// attempts in about an hour, and then Do returns a [*StepError]. A step that a crash interrupts runs again, so
// pass its key to other services as an idempotency key.
//
// # Waiting
//
// [Sleep] waits for a time, and [Receive] for a [Message] that somebody sends with [Send]. A waiting run holds
// no worker, and survives restarts.
//
// Use futures instead of goroutines. [Go] starts a step, [After] a timer, and [Spawn] another workflow or a job
// as a child; [Expect] stands for a message. [Future.Await] waits for one future, [All] for all, [First]
// for the earliest, and [AsTheyEnd] for each in turn. [SpawnAs] chooses the child's id, and [Call]
// awaits the reply of any method.
//
// # Showing and answering
//
// [Run.Show] stores a status for [Load], and [Answer] replies to the callers of a [Question]. [Run.Label], [Run.Exec]
// and [Run.Publish] write with the run's next commit. A loop without end uses [Run.ContinueAsNew].
//
// # Compensation and cancellation
//
// [Run.Undo] registers a compensation. If the function returns an error, its compensations run in reverse order,
// and the run fails. After [fleet.Fleet.Cancel], steps and waits return [ErrCancelled]: return that error, and
// the run compensates and ends as cancelled. If the function returns nil instead, the run counts as done. If it keeps
// ignoring the error, the run is ended as cancelled.
//
// [Run.Finally] registers a step that also runs after success. Deferred calls are no substitute: they run each time
// the function is unwound, and end at their first step then.
//
// # Changing the code
//
// Give each workflow [WithVersion]. When you change its function, raise the number, and keep the old code for the runs
// whose [Run.Version] is lower. A run that meets code which does not fit it waits unharmed for code that does. [Check]
// tries new code on the stored runs, and its comment says what a change does to runs without a version. Their function
// may also be called on invented results, to find out which steps it comes to. No step executes then.
//
// A step's name has up to 200 bytes. One that is used again, as in a loop, is numbered: "poll", "poll#2". A value has up to
// 1 MiB of JSON that decodes to the same value. Code that breaks these rules or panics outside a step parks the run, which
// goes on after [fleet.ActionMend]. A run that is parked has the status suspended, and its parked event has the error.
//
// A waiting run meets new code at its next event, or after [fleet.Fleet.Resume].
//
// Test workflows and their deployments with [github.com/quorate/quorate/actor/fleet/fleettest]. It replays them at each
// step, and less often once the journal has over 100 entries.
//
// # Cost
//
// A run of n steps in a row takes n+1 commits. Three things cost a read besides: a run's first wait for a message;
// a step or deadline that wins against a message or child during a turn; and the end of a run with
// [fleet.WithReuse].
//
// A run holds a worker for a turn, which lasts from an event until the run has to wait. After 5 seconds, a turn also
// ends between two steps. Limits, timelines and the [fleet.Observer] count turns, not steps or runs.
//
// After a wait the whole journal is read and replayed. To avoid that, long runs stay in memory while there is room.
package flow
