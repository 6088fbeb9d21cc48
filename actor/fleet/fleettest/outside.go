package fleettest

import "sync/atomic"

// outside runs functions outside of the bubble, in real time. Its channels are made there, so the clock of the
// bubble stands still for as long as anybody waits for such a function.
type outside struct {
	work    chan func()
	started chan chan struct{} // yields, for the work just sent, a channel that is closed at its end

	ended   atomic.Int64 // how many functions have returned
	opening atomic.Bool  // an engine is being opened, which has a time limit of its own
}

// newOutside must be called outside the bubble.
func newOutside() *outside {
	o := &outside{work: make(chan func()), started: make(chan chan struct{})}
	go o.serve()
	return o
}

func (o *outside) serve() {
	for work := range o.work {
		done := make(chan struct{})
		go func() {
			defer close(done)
			work()
			o.ended.Add(1)
		}()
		o.started <- done
	}
}

func (o *outside) stop() { close(o.work) }

// do runs work to its end. work must not touch the bubble's channels or timers.
func (o *outside) do(work func()) {
	o.work <- work
	done := <-o.started
	<-done
}
