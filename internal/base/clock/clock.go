// Package clock tells what a process takes for the time of day.
package clock

import (
	"context"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Own is an engine in a process with a clock of its own: that is how tests run a process whose
// clock is wrong beside others whose clocks are right.
type Own interface {
	// TimeOfDay returns what the process takes for the present.
	TimeOfDay() time.Time
}

// Now returns the time of day in the process that uses an engine: the machine's, unless the
// engine is an [Own].
func Now(eng any) time.Time {
	if own, ok := eng.(Own); ok {
		return own.TimeOfDay()
	}
	return time.Now()
}

// Engine is an engine in a process that goes by such a clock: so do the parameters made by
// [engine.Now], and the store above it.
type Engine struct {
	engine.Engine
	Own
}

func (e Engine) bound(list []engine.Statement) []engine.Statement {
	at := e.TimeOfDay()
	out := make([]engine.Statement, len(list))
	for i, s := range list {
		s.Args = append([]engine.Value(nil), s.Args...)
		for k := range s.Args {
			s.Args[k] = s.Args[k].At(at)
		}
		out[i] = s
	}
	return out
}

// Exec is that of the engine.
func (e Engine) Exec(ctx context.Context, list []engine.Statement) ([]engine.Result, error) {
	return e.Engine.Exec(ctx, e.bound(list))
}

// Query is that of the engine.
func (e Engine) Query(ctx context.Context, level engine.Consistency, list []engine.Statement) ([]engine.Result, error) {
	return e.Engine.Query(ctx, level, e.bound(list))
}

// Trouble is that of the engine, if it tells.
func (e Engine) Trouble() error {
	if t, ok := e.Engine.(engine.Troubled); ok {
		return t.Trouble()
	}
	return nil
}

// Shared is an [Engine] whose clock all processes are given on purpose. Package coordination goes by it even on rqlite,
// where it would otherwise ask the server.
type Shared struct{ Engine }

// Traits are those of the engine, but with a shared clock.
func (e Shared) Traits() engine.Traits {
	traits := e.Engine.Traits()
	traits.OwnClock = false
	return traits
}
