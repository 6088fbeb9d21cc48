package worker

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/retry"
)

// pauses tells which definitions are paused.
type pauses struct {
	mu      sync.Mutex
	paused  []string
	changed chan struct{} // closed when they change
}

// pauseInterval is the pause between two looks at what is paused.
const pauseInterval = 5 * time.Second

// follow looks at what is paused until ctx ends. It returns when it knows that for the first time.
func (p *pauses) follow(ctx context.Context, w *worker) {
	p.changed = make(chan struct{})
	for !p.look(ctx, w) {
		if !retry.Sleep(ctx, time.Second) {
			return
		}
	}
	w.tasks.Go(func() {
		for retry.Sleep(ctx, pauseInterval) {
			p.look(ctx, w)
		}
	})
}

func (p *pauses) look(ctx context.Context, w *worker) bool {
	now, err := w.Paused(ctx)
	if err != nil {
		if ctx.Err() == nil {
			w.Log.Warn("fleet: cannot look which definitions are paused", "error", err)
		}
		return false
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if !slices.Equal(now, p.paused) {
		p.paused = now
		close(p.changed)
		p.changed = make(chan struct{})
	}
	return true
}

// of reports whether a definition is paused, and returns a channel that is closed when that may
// have changed.
func (p *pauses) of(definition string) (bool, <-chan struct{}) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.Contains(p.paused, definition), p.changed
}

// whileNotPaused calls run, again and again, with a context that ends when the definition is
// paused, until ctx ends or run fails.
func (p *pauses) whileNotPaused(ctx context.Context, definition string, run func(context.Context) error) error {
	for ctx.Err() == nil {
		paused, changed := p.of(definition)
		if paused {
			select {
			case <-changed:
			case <-ctx.Done():
			}
			continue
		}
		running, stop := context.WithCancelCause(ctx)
		ended := make(chan struct{})
		go func() {
			defer close(ended)
			for !paused {
				select {
				case <-changed:
					paused, changed = p.of(definition)
				case <-running.Done():
					return
				}
			}
			stop(errPaused)
		}()
		err := run(running)
		stop(nil)
		<-ended
		if err != nil && !errors.Is(err, errPaused) {
			return err
		}
	}
	return context.Cause(ctx)
}

var errPaused = errors.New("fleet: the definition is paused")
