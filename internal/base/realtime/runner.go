package realtime

import (
	"sync/atomic"
	"time"
)

// Runner runs functions outside a synctest bubble, in real time. Its channels are made outside too, so the bubble's
// clock stands still while a goroutine waits for such a function.
type Runner struct {
	// Timeout, if set, limits each request of a wrapped engine, in real time.
	Timeout time.Duration
	// Ended counts the functions that have returned.
	Ended atomic.Int64

	work    chan func()
	started chan chan struct{} // yields, for the work just sent, a channel that is closed at its end
}

// NewRunner must be called outside the bubble.
func NewRunner() *Runner {
	r := &Runner{work: make(chan func()), started: make(chan chan struct{})}
	go r.serve()
	return r
}

func (r *Runner) serve() {
	for work := range r.work {
		done := make(chan struct{})
		go func() {
			defer close(done)
			work()
			r.Ended.Add(1)
		}()
		r.started <- done
	}
}

// Stop ends the runner's goroutine.
func (r *Runner) Stop() { close(r.work) }

// Do runs work to its end. work must not touch the bubble's channels or timers.
func (r *Runner) Do(work func()) {
	r.work <- work
	done := <-r.started
	<-done
}
