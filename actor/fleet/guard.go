package fleet

import (
	"context"
	"fmt"
	"log/slog"
	"runtime/debug"

	"github.com/quorate/quorate/actor/fleet/internal/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/internal/hidden"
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

func (g *guardedObserver) Begin(ctx context.Context, e Handling) (next context.Context) {
	defer g.survive()
	next = ctx
	if made := g.to.Begin(ctx, e); made != nil {
		next = made
	}
	return next
}

func (g *guardedObserver) Traceparent(ctx context.Context) string {
	defer g.survive()
	return g.to.Traceparent(ctx)
}

func (g *guardedObserver) End(ctx context.Context, e Handling) { defer g.survive(); g.to.End(ctx, e) }
func (g *guardedObserver) Failed(e Handling, parked bool)      { defer g.survive(); g.to.Failed(e, parked) }
func (g *guardedObserver) Request(r store.Request)             { defer g.survive(); g.to.Request(r) }
func (g *guardedObserver) Status(all []Status)                 { defer g.survive(); g.to.Status(all) }
func (g *guardedObserver) Lost(definition string)              { defer g.survive(); g.to.Lost(definition) }

// aroundSteps returns the middleware of a workflow's steps, within that by which package telemetry makes their spans.
func (o *options) aroundSteps() []invoke.Middleware {
	if g, ok := o.observer.(*guardedObserver); ok {
		if tracer, ok := g.to.(hidden.Holder[invoke.Middleware]); ok {
			return append([]invoke.Middleware{*hidden.Of(tracer)}, o.middleware...)
		}
	}
	return o.middleware
}

// handlingObserver is an Observer as the worker calls it.
type handlingObserver struct{ Observer }

func (o handlingObserver) Begin(ctx context.Context, e process.Handling) context.Context {
	return o.Observer.Begin(ctx, Handling(e))
}
func (o handlingObserver) End(ctx context.Context, e process.Handling) {
	o.Observer.End(ctx, Handling(e))
}
func (o handlingObserver) Failed(e process.Handling, parked bool) {
	o.Observer.Failed(Handling(e), parked)
}
