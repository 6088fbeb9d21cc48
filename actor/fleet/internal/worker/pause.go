package worker

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
)

// pauseInterval is the pause between two looks at what is paused.
const pauseInterval = 5 * time.Second

var errPaused = errors.New("fleet: the definition is paused")

// serveUnlessPaused calls serve for each definition, with a context that ends when that is paused, and again when it
// goes on. It returns when ctx and all those calls have ended.
func (w *worker) serveUnlessPaused(ctx context.Context, serve func(context.Context, *Definition)) {
	var serving sync.WaitGroup
	defer serving.Wait()
	stops := make(map[string]context.CancelCauseFunc) // of the definitions that are not paused
	ended := make(map[string]chan struct{})           // of the last call for each
	for wait := time.Duration(0); retry.Sleep(ctx, wait); {
		paused, err := w.process.Paused(ctx)
		if err != nil {
			wait = max(wait, time.Second)
			if ctx.Err() == nil {
				w.process.Log.Warn("fleet: cannot look which definitions are paused", "error", err)
			}
			continue
		}
		wait = pauseInterval
		for name, d := range w.definitions {
			switch stop, isPaused := stops[name], slices.Contains(paused, name); {
			case isPaused && stop != nil:
				stop(errPaused)
				delete(stops, name)
			case !isPaused && stop == nil:
				running, stop := context.WithCancelCause(ctx)
				before, done := ended[name], make(chan struct{})
				stops[name], ended[name] = stop, done
				serving.Go(func() {
					defer close(done)
					if before != nil {
						<-before // its handlers have their grace
					}
					if running.Err() == nil {
						serve(running, d)
					}
				})
			}
		}
	}
}
