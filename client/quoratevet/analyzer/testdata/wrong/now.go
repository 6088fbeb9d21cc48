package wrong

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/flow"
)

func runClock(r *flow.Run, due time.Time) {
	began := r.Now()
	r.Logger().Info("began", "at", r.Now())
	flow.Sleep(r, "due", due.Sub(r.Now()))
	logs := func(context.Context, string) (time.Duration, error) {
		log := r.Logger()
		log.Info("in a step")
		return time.Since(began), nil
	}
	flow.Do(r, "logs", logs)
	flow.Do(r, "literal", func(context.Context, string) (time.Time, error) {
		return r.Now(), nil // want `inside a step or compensation, Run.Now parks the run: use time.Now`
	})
	undo := func(context.Context, string) error {
		r.Logger().Info("undone", "at", r.Now()) // want `Run.Now parks the run`
		return nil
	}
	r.Undo("named", undo)
	flow.Go(r, "helper", func(context.Context, string) (int, error) { return yearOf(r), nil })
	wrapped(r, func() {
		_ = r.Now() // want `Run.Now parks the run`
	})
}

func yearOf(r *flow.Run) int {
	return r.Now().Year() // want `Run.Now parks the run`
}
