// Package fleet runs executions: durable records, such as orders, that change by events. It hands each
// event to the handler of its execution, one at a time and in order, and stores what the handler made
// of it in one commit.
//
//	f, err := fleet.Open(ctx, sqlite.File("orders.db")) // or postgres.Server, client.Cluster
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
//	go func() { log.Print(f.Run(ctx)) }() // handles events until ctx ends; any number of processes may do so
//	_, err = f.Send(ctx, "order", "o-17", "placed", Order{Item: "teapot"}).Await(ctx)
//
// Use handlers for a record that takes events in any order, a [Job] for one function that runs to its
// end, and package [github.com/quorate/quorate/actor/fleet/flow] for a sequence of steps and waits.
//
// # Handlers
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
// # Calls and jobs
//
// A call is an event whose sender gets a reply. [OnCall] sets its handler and returns a typed [Method].
// The handler refuses a call with [Reject].
//
//	reserve := fleet.OnCall(shows, "reserve", reserveSeat)
//	ticket, err := reserve.Call(ctx, "show/17", seat).Await(ctx)
//
// A [Job] is a definition that runs one function and finishes. [Method.Enqueue] starts an independent one.
// Jobs that [Method.Send] sends to the same id run one after the other.
//
//	resize := fleet.Job(f, "resize", resizeImage)
//	receipt, err := resize.Enqueue(ctx, image).Await(ctx)
//
// [Periodic] runs a function on a cron schedule, and [Debounce] once sends have paused. [Unique] lets the sends
// that wait for a job become one run. A process without the handler gets a method from [NewMethod].
//
// # The context
//
// Handlers, jobs and the steps of workflows get a context that knows their work. [Current] returns its id, attempt and
// idempotency key. [Exec], [Label], [Publish] and [SendTo] take effect with its commit. [Carry] lets a value
// such as a tenant travel with a send, and [WithMiddleware] wraps each attempt.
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
