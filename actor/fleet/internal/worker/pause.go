package worker

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
)

// pausePollInterval is the time between two reads of the paused definitions, and between two checks for cancelled jobs
// of a paused definition.
const pausePollInterval = 5 * time.Second

var errPaused = errors.New("fleet: the definition is paused")

// serveUnlessPaused calls serve for each definition that is not paused, each in its own goroutine. When an operator
// pauses a definition, the context of its call ends, and when the operator resumes it, serve is called again. For a
// paused job, cancelWhilePaused runs in the meantime. serveUnlessPaused returns when ctx has ended and all calls have
// returned.
func (w *worker) serveUnlessPaused(ctx context.Context, serve func(context.Context, *Definition)) {
	var serving sync.WaitGroup
	defer serving.Wait()
	periods := make(map[string]servingPeriod) // the latest period of each definition
	w.pollPaused(ctx, func(paused []string) {
		for name, d := range w.definitions {
			isPaused := slices.Contains(paused, name)
			previous, hasPrevious := periods[name]
			if hasPrevious && previous.isPaused == isPaused {
				continue
			}
			d.isPaused.Store(isPaused)
			if hasPrevious {
				previous.stop(errPaused)
			}
			periodCtx, stop := context.WithCancelCause(ctx)
			ended := make(chan struct{})
			periods[name] = servingPeriod{isPaused: isPaused, stop: stop, ended: ended}
			serving.Go(func() {
				defer close(ended)
				if hasPrevious {
					<-previous.ended // the previous period may still be waiting for its handlers
				}
				switch {
				case periodCtx.Err() != nil: // this period was stopped before it could begin
				case !isPaused:
					serve(periodCtx, d)
				case d.Job:
					w.cancelWhilePaused(periodCtx, name)
				}
			})
		}
	})
}

// pollPaused calls apply with the names of the paused definitions, at once and then after each change, until ctx ends. If a
// read fails, it logs that and skips the call.
func (w *worker) pollPaused(ctx context.Context, apply func(paused []string)) {
	var wait time.Duration // the first read does not wait
	var applied []string
	for retry.Sleep(ctx, wait) {
		hasApplied := wait == pausePollInterval
		if hasApplied && w.process.StillPaused(ctx, applied) {
			continue
		}
		paused, err := w.process.Paused(ctx)
		if err != nil {
			wait = max(wait, time.Second) // wait is still 0 if no read has succeeded yet
			if ctx.Err() == nil {
				w.process.Log.Warn("fleet: failed to read which definitions are paused; retrying", "error", err)
			}
			continue
		}
		wait = pausePollInterval
		applied = paused
		apply(paused)
	}
}

// servingPeriod is a period during which a definition is either served or paused throughout.
type servingPeriod struct {
	isPaused bool
	stop     context.CancelCauseFunc // ends the period
	ended    chan struct{}           // closed when the period's goroutine has returned
}

// cancelWhilePaused carries out requests to cancel the jobs of a paused definition, until ctx ends. No process owns the
// slots of such a definition, so the requests would otherwise wait until it is resumed.
func (w *worker) cancelWhilePaused(ctx context.Context, definition string) {
	// CancelPaused handles the requests after afterSeq, and returns the sequence number that it has reached. On
	// PostgreSQL a row can become visible after a row with a higher number. afterSeq therefore lags one round behind,
	// so that each range is read twice.
	var afterSeq, previousEnd int64
	for retry.Sleep(ctx, pausePollInterval) {
		end, err := w.env.Control.CancelPaused(ctx, definition, afterSeq)
		afterSeq = min(previousEnd, end)
		previousEnd = end
		if w.shouldLogFailure(ctx, err, "paused jobs") {
			w.process.Log.Warn("fleet: paused jobs may not show as cancelled until the pause ends", "definition", definition, "error", err)
		}
	}
}
