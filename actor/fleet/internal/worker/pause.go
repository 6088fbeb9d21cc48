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
const pausePollInterval = 5 * time.Second

var errPaused = errors.New("fleet: the definition is paused")

// serveUnlessPaused calls serve for each definition, with a context that ends when that is paused, and again when it
// goes on. It returns when ctx and all those calls have ended.
func (w *worker) serveUnlessPaused(ctx context.Context, serve func(context.Context, *Definition)) {
	var serving sync.WaitGroup
	defer serving.Wait()
	periods := make(map[string]servingPeriod) // the latest of each definition
	for wait := time.Duration(0); retry.Sleep(ctx, wait); {
		paused, err := w.process.Paused(ctx)
		if err != nil {
			wait = max(wait, time.Second)
			if ctx.Err() == nil {
				w.process.Log.Warn("fleet: failed to read which definitions are paused; retrying", "error", err)
			}
			continue
		}
		wait = pausePollInterval
		for name, d := range w.definitions {
			isPaused := slices.Contains(paused, name)
			previous, hasPrevious := periods[name]
			if hasPrevious && previous.isPaused == isPaused {
				continue
			}
			if hasPrevious {
				previous.stop(errPaused)
			}
			periodCtx, stop := context.WithCancelCause(ctx)
			ended := make(chan struct{})
			periods[name] = servingPeriod{isPaused, stop, ended}
			serving.Go(func() {
				defer close(ended)
				if hasPrevious {
					<-previous.ended // its handlers have their grace
				}
				switch {
				case periodCtx.Err() != nil:
				case !isPaused:
					serve(periodCtx, d)
				case d.Job:
					w.cancelWhilePaused(periodCtx, name)
				}
			})
		}
	}
}

// stint is a time during which a definition is either served or paused.
type servingPeriod struct {
	isPaused bool
	stop     context.CancelCauseFunc
	ended    chan struct{}
}

// cancelWhilePaused carries out the requests to cancel jobs of a definition, until ctx ends.
func (w *worker) cancelWhilePaused(ctx context.Context, definition string) {
	// Each look overlaps the one before, since on PostgreSQL a lower number may be committed later.
	var from, reached int64
	for retry.Sleep(ctx, pausePollInterval) {
		upTo, err := w.env.Control.CancelPaused(ctx, definition, from)
		from, reached = min(reached, upTo), upTo
		if err != nil && ctx.Err() == nil && w.env.News.IsNews("paused jobs") {
			w.process.Log.Warn("fleet: paused jobs may not show as cancelled until the pause ends", "definition", definition, "error", err)
		}
	}
}
