package fleet

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"runtime/debug"
	"strings"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// safely calls a function of the application, whose panic becomes an error. So does a panic in a method
// of the error that it returns, which is what a nil pointer in an error usually leads to.
func safely(f func() error) (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = &actor.PanicError{Value: v, Stack: debug.Stack()}
		}
		if err != nil {
			err = usable(err)
		}
	}()
	return f()
}

// unmatched is an error that no chain holds, so that looking for it walks all of one.
type unmatched struct{ error }

func usable(err error) (checked error) {
	defer func() {
		if v := recover(); v != nil {
			checked = fmt.Errorf("the returned error, a %T, panics when it is used (is it a nil pointer?): %v", err, v)
		}
	}()
	_, _, _ = err.Error(), errors.Is(err, unmatched{}), errors.As(err, new(unmatched))
	return err
}

// textOf returns an error's text as every engine can store it.
func textOf(err error) string {
	text := "<nil>"
	if err != nil {
		text = usable(err).Error()
	}
	return record.Storable(strings.ReplaceAll(text, "\x00", "\uFFFD"), record.MaxText)
}

// guardedObserver keeps a panic of the application's Observer from ending the process.
type guardedObserver struct {
	to  Observer
	log *slog.Logger
	news
}

func (g *guardedObserver) survive() {
	if v := recover(); v != nil && g.isNews("panic") {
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
