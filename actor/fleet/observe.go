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

// Observer is told what a fleet does: metrics and traces are made from it. Package
// actor/telemetry has one for OpenTelemetry. Embed [NoObserver] in your own, so that your type
// stays an Observer when a method is added. The methods are called by many goroutines at the
// same time and must return soon.
type Observer interface {
	// Begin is called before an event is handled. The handler gets the context that it
	// returns, which must be ctx or made from it.
	Begin(ctx context.Context, e Handling) context.Context
	// End is called when the handler has returned, with the context from Begin.
	End(ctx context.Context, e Handling)
	// Failed is called when an event whose handling failed is to be tried again, or was parked.
	// That may be without a Begin, as for an event whose execution has finished. It is also
	// called for each step of a workflow that is to be tried again.
	Failed(e Handling, parked bool)
	// Traceparent returns the span of a context, as W3C Trace Context writes it, or "". Events
	// that are sent under that context carry it: by [Fleet.Send], or by the handler that got it
	// from Begin. If the Observer has a method Tracestate of the same form, they carry its result too.
	Traceparent(ctx context.Context) string
	// Request is called after each request to the database, as [store.WithOnRequest] says. A
	// store that was given to [New] needs that option itself.
	Request(r store.Request)
	// Status is called every 15 seconds with what [Fleet.Status] returns. Of the processes that run the fleet with an
	// Observer, only one is elected to get these calls. When its term ends, it gets a last call with nil.
	Status(all []Status)
	// Lost is called when this process has lost executions of a definition to others,
	// because it did not renew its lease in time.
	Lost(definition string)
}

// Handling is one try to handle an event.
type Handling struct {
	// Definition, Execution and Kind say what is handled. Key is as for [Step.Key].
	Definition, Execution, Kind, Key string
	// Handler is the kind for which the handler was set: Kind, [AnyKind] or "OnFailure". Unlike Kind it has few
	// values, whatever is sent, so it suits the label of a metric. It is set for Begin and End.
	Handler string
	// Attempt is 1 for the first try.
	Attempt int
	// Traceparent is the span that has sent the event, as W3C Trace Context writes it.
	Traceparent string
	// First tells that the event was not tried before, not even by a handler that asked for it
	// [Again]. Waited is how long it was due until then; 0 for later tries.
	First  bool
	Waited time.Duration
	// Took is how long the handler ran; for End.
	Took time.Duration
	// Err is why it failed, or nil; for End and Failed.
	Err error
	// Final tells End that the execution ends as failed, with Err: by [Step.Fail], or as a run whose function
	// has returned an error. That is not committed yet, so after a crash it is told again.
	Final bool
	// Within is the span of the first turn of a workflow's run, for Begin of its later ones. Otherwise it is "".
	Within string
	// Tracestate goes with Traceparent, and WithinTracestate with Within, as W3C Trace Context writes it.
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
					f.options.log.Warn("fleet: the observer cannot be told how the definitions stand", "error", err)
				}
			}
			return nil
		})
	}
	if ctx.Err() == nil {
		f.options.log.Error("fleet: nobody tells the observer how the definitions stand", "error", err)
	}
}
