package fleet

import (
	"context"
	"fmt"
	"log/slog"
	"runtime/debug"

	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// guardedObserver keeps a panic of the application's Observer from ending the process.
type guardedObserver struct {
	to  Observer
	log *slog.Logger
	process.News
}

func (g *guardedObserver) survive() {
	if v := recover(); v != nil && g.IsNews("panic") {
		g.log.Error("fleet: the observer panics", "panic", fmt.Sprint(v), "stack", string(debug.Stack()))
	}
}

func (g *guardedObserver) Begin(ctx context.Context, e process.Handling) (next context.Context) {
	defer g.survive()
	next = ctx
	if made := g.to.Begin(ctx, Handling(e)); made != nil {
		next = made
	}
	return next
}

// tracestater is the method that an [Observer] may have beside Traceparent.
type tracestater interface {
	Tracestate(ctx context.Context) string
}

func (g *guardedObserver) Span(ctx context.Context) (span record.Span) {
	defer g.survive()
	span.Parent = g.to.Traceparent(ctx)
	if tracer, ok := g.to.(tracestater); ok && span.Parent != "" {
		span.State = tracer.Tracestate(ctx)
	}
	return span
}

func (g *guardedObserver) End(ctx context.Context, e process.Handling) {
	defer g.survive()
	g.to.End(ctx, Handling(e))
}
func (g *guardedObserver) Failed(e process.Handling, parked bool) {
	defer g.survive()
	g.to.Failed(Handling(e), parked)
}
func (g *guardedObserver) Request(r store.Request) { defer g.survive(); g.to.Request(r) }
func (g *guardedObserver) Status(all []Status)     { defer g.survive(); g.to.Status(all) }
func (g *guardedObserver) Lost(definition string)  { defer g.survive(); g.to.Lost(definition) }

// aroundSteps returns the middleware of a workflow's steps, within that by which package telemetry makes their spans.
func (o *options) aroundSteps() []invoke.Middleware {
	if tracer, ok := o.observer.(hidden.Holder[invoke.Middleware]); ok {
		return append([]invoke.Middleware{*hidden.Of(tracer)}, o.middleware...)
	}
	return o.middleware
}
