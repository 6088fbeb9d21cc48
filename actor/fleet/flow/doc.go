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
//	})
//	receipt, err := trips.Enqueue(ctx, trip, fleet.Under("acme/"), fleet.For("17")).Await(ctx)
//
// [Define] adds a workflow to a fleet. [fleet.Method.Enqueue] starts a run of it, and [Result] waits for the run's
// result in any process. Runs execute in the processes that define the workflow and call [fleet.Fleet.Run]. You can
// list, retry and cancel runs as you do jobs, with [fleet.Fleet.Jobs], [fleet.Fleet.RetryJobs] and
// [fleet.Fleet.CancelJobs].
//
// # Replay
//
// A run stores the outcome of each step in its journal. When the run has to wait, its function is unwound: the
// goroutine exits, and deferred calls run. Later the function is replayed. It runs again from its first line, in any
// process, and finished steps return their stored outcomes.
//
// Because of replay, code outside steps must be deterministic: it may depend only on its input and on what this
// package returns. Put I/O and random numbers inside [Do]. Use [Run.Now] for the time, and [Run.Logger] for logging.
//
// If a replay takes a different path than the journal, the run stops before that path has any effect, and waits for
// code that matches. So every replay must reach the same steps in the same order: sort the keys of a map before you
// loop over it.
//
// If a child's input differs in every replay, for example because it holds the result of time.Now, the difference is
// only logged. However, Quorate then cannot detect that a replay spawns such children in a different order, because
// it tells them apart by their inputs.
//
// # Steps
//
// [Do] runs a function and stores its result. A step that fails is retried with backoff, by default until it
// succeeds or the run no longer needs it. Do returns a [*StepError] after a [fleet.Permanent] error, or after
// the attempts that you have set with [fleet.WithMaxAttempts]. A step that is interrupted by a crash runs again, with
// the same key argument, so pass that key to other services as an idempotency key.
//
// A step's name may have up to 200 bytes. A name that is used again, as in a loop, is numbered: "poll", "poll#2".
// Each input and result must fit into 1 MiB of JSON, and decode to the same value again.
//
// A run is parked if a step's name is too long, if a value is too large or does not survive a JSON round trip, or if
// the workflow function panics outside a step. A parked run waits until you retry it. Its execution has the status
// suspended, and its parked event holds the error.
//
// # Waiting
//
// [Sleep] waits for a duration, and [Receive] waits for a [Message] from [Send]. A waiting run occupies no worker,
// and survives restarts.
//
// Use futures instead of goroutines. [Go] starts a step, [After] starts a timer, and [Expect] returns a future for a
// message. [Spawn] and [SpawnAs] start a job or another workflow as a child, and [Call] calls any method.
// [Future.Await] waits for one future, [All] for all of them, [First] for the earliest, and [AsTheyEnd] for each in
// turn.
//
// # Showing and answering
//
// [Run.Show] stores a status that other processes read with [Load]. Use [Answer] to reply to the callers of a
// [Question]. [Run.Label], [Run.Exec] and [Run.Publish] add writes to the run's next commit. A workflow that loops
// forever must call [Run.ContinueAsNew] to keep its journal small.
//
// # Compensation and cancellation
//
// [Run.Undo] registers a compensation. If the function returns an error, its compensations run in reverse order, and
// the run fails.
//
// When a run is cancelled, its steps and waits return [ErrCancelled]. Return that error, and the run compensates and
// ends as cancelled. If the function returns nil instead, the run ends as done. A function that keeps ignoring the
// error is eventually stopped, and its run ends as cancelled.
//
// [Run.Finally] registers a cleanup step that also runs after success. Do not use defer for cleanup: deferred calls
// run each time the function is unwound, and cannot execute steps then.
//
// # Changing the code
//
// When you change a workflow's function, raise its version with [WithVersion], and keep the old code for runs whose
// [Run.Version] is lower. A workflow without that option has version 0. If the deployed code does not match a run's
// journal, the run waits unharmed for code that does. A waiting run does not execute newly deployed code until its next
// event arrives or you call [fleet.Fleet.Resume]. [Check] tests new code against the stored runs.
//
// A run that release 0.12 or earlier has begun without a version is lenient until it ends, is restarted or continues
// as new. Its replay may skip stored steps and execute new ones: [Check] lists what each kind of change does to it. A
// worker may also call its function with placeholder results, to find out which steps it can reach. No step executes
// in these dry runs.
//
// Test workflows and their deployments with [github.com/quorate/quorate/actor/fleet/fleettest]. It replays a run at
// each step, and less often once the journal has over 100 entries.
//
// # Cost
//
// A run of n sequential steps takes n+1 commits. A run makes one additional database read when it first waits for a
// message. With [fleet.WithReuse], it makes another read when it ends. [First] may also make a read, to check that no
// message or child's result arrived before the winning step or timer.
//
// A run occupies a worker from the moment an event wakes it until it has to wait again. This period is called a turn.
// Once a turn has lasted 5 seconds, the run releases its worker before the next step, and continues in a new turn.
// Turns, not steps or runs, are the unit counted by concurrency limits, rate limits, timelines and the
// [fleet.Observer].
//
// After a wait, the whole journal is read and replayed. To avoid that cost, a process keeps waiting runs in about 64 MiB
// of memory, and evicts the one that has waited longest first. Runs with fewer than 64 journal entries are kept for 5 s,
// and runs with fewer than 16 are not kept.
package flow
