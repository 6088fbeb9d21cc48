// Package fleet runs background jobs that are stored in your database, so that they survive a crash
// and are retried if they fail.
//
//	f, err := fleet.Open(ctx, sqlite.File("app.db")) // or postgres.Server, client.Cluster
//	resize := fleet.Job(f, "resize", func(ctx context.Context, in Image) (Image, error) {
//		return Image{in.Width / 10, in.Height / 10}, nil
//	})
//	go func() { log.Print(f.Run(ctx)) }() // works until ctx ends; any number of processes may do so
//	receipt, err := resize.Enqueue(ctx, Image{4000, 3000}).Await(ctx)
//
// Use a [Job] for one function that runs to its end, package
// [github.com/quorate/quorate/actor/fleet/flow] for a sequence of steps and waits, and handlers for a
// record that takes events in any order.
//
// # Jobs
//
// [Method.Enqueue] returns a future that resolves when the job is stored. [Under] gives the job to a
// tenant, [Once] avoids duplicates, and [At] delays it. [Method.EnqueueTx] enqueues within your own
// transaction, and [EnqueueTo] with the end of another job. [Method.Info] tells how a job stands.
// [Fleet.Jobs] lists jobs, and [Fleet.RetryJobs] and [Fleet.CancelJobs] act on such a list.
// A process without the function gets its method from [NewMethod].
//
// [Periodic] runs a function on a cron schedule, and [Debounce] once sends have paused. Jobs that
// [Method.Send] sends to one id run one after the other, and [Unique] merges those that wait.
//
// # Handlers
//
// An execution is a durable record, such as an order, that changes by events. The fleet hands each
// event to its handler, one at a time and in order. A job is an execution with one event.
//
//	orders := fleet.Define[Order](f, "order")
//	fleet.On(orders, "placed", func(ctx context.Context, s *fleet.Step[Order], placed Order) error {
//		s.State = placed
//		s.After("expire", 2*time.Hour)
//		return nil
//	})
//	fleet.OnTimer(orders, "expire", func(ctx context.Context, s *fleet.Step[Order]) error {
//		s.Finish("expired")
//		return nil
//	})
//	_, err = f.Send(ctx, "order", "o-17", "placed", Order{Item: "teapot"}).Await(ctx)
//
// [Define] names a kind of execution and the type of its state. [On] sets the handler for one kind of
// event. Register all of them before [Fleet.Run]. A handler gets a [Step]: it changes s.State, and
// records what else should happen.
//
//   - [Step.Send] sends an event to another execution.
//   - [Step.After] and [Step.Cron] set timers for [OnTimer], and [Step.Stop] removes one.
//   - [Step.Spawn] starts a child, whose end comes to [OnChild].
//   - [Step.Publish] hands a message to a [Publisher], which delivers it after the commit.
//   - [Step.Exec] writes your own tables in the same transaction.
//   - [Step.Finish] and [Step.Fail] end the execution.
//
// If the handler returns nil, all of that and the removal of the event are one commit. Otherwise none
// of it happens. So an event takes effect once, but its handler may run again, as after a crash. Give
// other services [Step.Key] as an idempotency key. Handlers need not be deterministic.
//
// # Sending and reading
//
// Any process can send, whether or not it calls Run. The first event for an id creates its execution;
// ids are shared by all definitions. [Fleet.Send] returns a future that resolves when the event is
// stored, which is before it is handled. Await it before you acknowledge anything. [Once] makes it safe
// to repeat a send, [At] delays the event, and [Fleet.SendTx] sends within your own transaction.
//
// [Definition.Load] reads a state, and [Definition.Wait] waits until it meets a condition.
//
// # Calls
//
// A call is an event whose sender gets a reply. [OnCall] sets its handler and returns a typed [Method].
// The handler refuses a call with [Reject].
//
//	reserve := fleet.OnCall(shows, "reserve", reserveSeat)
//	ticket, err := reserve.Call(ctx, "show/17", seat).Await(ctx)
//
// # The context
//
// Handlers, jobs and the steps of workflows get a context that knows their work. [Current] returns its id, attempt and
// idempotency key. [Exec], [Label], [Publish] and [SendTo] take effect with its commit. [Carry] lets a value
// such as a request id travel with a send, and [WithMiddleware] wraps each attempt.
// [Emit] appends to the execution's stream at once, and [Follow] reads that in any process.
//
// # Failures
//
// An event whose handler returns an error or panics is retried with exponential backoff. Later events
// of its execution wait; other executions go on. After 25 attempts, about an hour, the event is parked:
// kept as a dead letter until [ActionMend] tries it again or [Fleet.Discard] removes it. Later events
// then pass it, unless the definition has [WithHalt].
//
//   - [WithMaxAttempts], [WithRetryPause], [WithBackoff] and [WithTimeout] set the policy.
//   - [Permanent] parks the event at once, and [Again] defers it without using an attempt.
//   - [OnFailure] runs in place of parking, for example to compensate.
//   - [Memo] and [Progress] store checkpoints, so that the next attempt can skip finished work.
//
// # Processes and limits
//
// The processes that run a definition share its executions, and need no connection to each other. Each
// execution has one owner, which caches its state. When a process stops, the others take over at once;
// when it dies, after [WithLease] at the latest.
//
// [WithConcurrency] bounds the handlers of one process, 256 by default. [WithLimit] bounds their number
// or rate over all processes, in total or for each tenant. [WithPriority] gives a definition a larger
// share of the workers, and [Priority] does so for one job or event.
//
// # Deploying new code
//
// An event whose kind no process knows waits for one that does. A program keeps the stored fields that
// its type does not declare, so two versions can run side by side. [Definition.Migrate] converts old
// states, and [Definition.RetireFields] removes fields for good.
//
// # Operating
//
// [Fleet.Status] reports the backlog of each definition, and [Fleet.Inspect] what one execution waits
// for. [Fleet.Cancel], [Fleet.Terminate] and [Fleet.Suspend] act on an execution, and [Fleet.Pause] on a
// definition. The command quorate and the web UI do the same. Finished executions stay until you set
// [WithRetention], or call [Fleet.Erase].
//
// # Related packages
//
//   - [github.com/quorate/quorate/actor/fleet/fleettest] runs a fleet in fake time, for your tests.
//   - [github.com/quorate/quorate/actor/fleet/fleethttp] serves methods and states over HTTP.
//   - [github.com/quorate/quorate/actor/fleet/monitor] is the web UI.
//   - [github.com/quorate/quorate/actor/telemetry] reports to OpenTelemetry.
//
// The folder docs of the repository has the manual; guarantees.md lists the exceptions to order and
// durability.
package fleet
