package fleet

import (
	"context"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

// Each process tells its observer what it does itself. The backlog is in the database and the same for all, so one
// elected process reports it. The owners could not, since a paused definition has none.

// Observer receives callbacks about a fleet's activity, for metrics and tracing. Package actor/telemetry
// provides one for OpenTelemetry. Embed [NoObserver] in your own implementation, so that it keeps compiling
// if a method is added. The methods are called concurrently and must return quickly.
type Observer interface {
	// Begin is called before an event is handled. It returns the context for the handler, which must be ctx or
	// derived from it.
	Begin(ctx context.Context, e Handling) context.Context
	// End is called when the handler has returned, with the context from Begin.
	End(ctx context.Context, e Handling)
	// Failed is called when a failed event or workflow step is scheduled for a retry, and when an event is
	// parked. It can be called without a preceding Begin, for example for an event whose execution has finished.
	Failed(e Handling, parked bool)
	// Traceparent returns the span in ctx as a W3C traceparent header, or "". The value is stored with each event
	// that is sent with that context, whether by [Fleet.Send] or by a handler. If the Observer also has a
	// Tracestate method with the same signature, its result is stored too.
	Traceparent(ctx context.Context) string
	// Request is called after each database request (see [store.WithOnRequest]). If you create the fleet with
	// [New], you must set that option on the store yourself.
	Request(r store.Request)
	// Status is called every 15 seconds with the result of [Fleet.Status]. Among the running processes that have
	// an Observer, one is elected to receive these calls. When it stops being the leader, it receives a final
	// call with nil.
	Status(all []Status)
	// Lost is called when this process has lost ownership of some of a definition's executions, because it did
	// not renew its lease in time.
	Lost(definition string)
}

// Handling describes one attempt to handle an event. It is passed to an [Observer].
type Handling struct {
	// Definition, Execution and Kind are the definition's name, the execution's id and the event's kind. Key is
	// the event's idempotency key (see [Step.Key]).
	Definition, Execution, Kind, Key string
	// Handler is the kind that the handler was registered for: the value of Kind, [AnyKind] or "OnFailure". Unlike
	// Kind, it has low cardinality whatever is sent, so it is suitable as a metric label. It is set in calls to the
	// Observer's Begin and End.
	Handler string
	// Attempt is the attempt number, starting at 1.
	Attempt int
	// Traceparent is the span that sent the event, as a W3C traceparent header.
	Traceparent string
	// First reports whether this is the first time that the event is handled. It is false after a retry or
	// [Again]. Waited is how long the event had been due when it was first handled, and is 0 if First is false.
	First  bool
	Waited time.Duration
	// Took is how long the handler ran. It is set in calls to the Observer's End.
	Took time.Duration
	// Err is the attempt's error, or nil. It is set in calls to the Observer's End and Failed.
	Err error
	// Final tells the Observer's End method that the execution is ending as failed with Err. That happens when a
	// handler calls [Step.Fail] or a workflow function returns an error. The failure is not committed yet, so it can
	// be reported again after a crash.
	Final bool
	// Within is the tracing span in which a workflow run handled its first event. [Observer.Begin] receives it for the
	// run's later events. Otherwise it is "".
	Within string
	// Tracestate and WithinTracestate are the W3C tracestate headers that belong to Traceparent and Within.
	Tracestate, WithinTracestate string
}

// IsTimer reports whether the event is a timer.
func (h *Handling) IsTimer() bool { return strings.HasPrefix(h.Kind, record.TimerPrefix) }

// NoObserver is an Observer that does nothing.
type NoObserver struct{}

// Begin returns ctx.
func (NoObserver) Begin(ctx context.Context, _ Handling) context.Context { return ctx }

// End does nothing.
func (NoObserver) End(context.Context, Handling) {}

// Failed does nothing.
func (NoObserver) Failed(Handling, bool) {}

// Traceparent returns "".
func (NoObserver) Traceparent(context.Context) string { return "" }

// Request does nothing.
func (NoObserver) Request(store.Request) {}

// Status does nothing.
func (NoObserver) Status([]Status) {}

// Lost does nothing.
func (NoObserver) Lost(string) {}

func (o *options) isObserved() bool { return o.observer != Observer(NoObserver{}) }

// statusInterval is the pause between two calls of an observer's Status.
const statusInterval = 15 * time.Second

// reportStatus tells the observer how all definitions stand, while this process leads an election and until ctx ends.
// The owners of the definitions could not report instead, since a paused definition has no owner.
func (f *Fleet) reportStatus(ctx context.Context, p *coordination.Provider) {
	var news process.News
	election, err := p.Election("fleet-status", coordination.ElectionOptions{Lease: 4 * statusInterval, RenewDeadline: 3 * statusInterval, RetryInterval: statusInterval})
	if err == nil {
		err = election.Lead(ctx, func(ctx context.Context, _ coordination.Term) error {
			defer f.options.guarded.Status(nil)
			for retry.Sleep(ctx, statusInterval) { // at first, perhaps no process owns anything yet
				all, err := f.Status(ctx)
				if err == nil {
					f.options.guarded.Status(all)
				} else if ctx.Err() == nil && news.IsNews("status") {
					f.options.log.Warn("fleet: failed to read the status of the definitions; the observer's metrics are stale until a retry succeeds", "error", err)
				}
			}
			return nil
		})
	}
	if ctx.Err() == nil {
		f.options.log.Error("fleet: this process has stopped reporting the status of the definitions to the observer; restart it to resume", "error", err)
	}
}
