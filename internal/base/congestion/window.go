// Package congestion holds requests back in the client while sending more at once would lower a server's throughput.
//
// A fixed limit would not do: one server is fastest with four concurrent requests, and a distant one needs hundreds.
// So a [Window] measures the mean response time of requests that were sent at most four at a time. The limit rises
// while a larger crowd is answered sooner than it would be in groups of four, and falls otherwise.
//
// The first answers are unusually slow, and so are those after a pause of the server. Their mean would admit a crowd that
// swamps the server, so the quickest answer stands in for the mean until enough requests were answered without a crowd.
package congestion

import (
	"context"
	"sync"
	"time"
)

const (
	// The limit stays between these values. At widest, requests are not limited at all.
	narrowest = 4
	widest    = 256

	// pace is about the shortest time in which answers double the limit. A near server can keep up with a crowd for
	// hundreds of answers before it is swamped, and the limit should still be low by then.
	pace = 20 * time.Millisecond

	// spacing is an interval between requests that any server keeps up with. The first answer opens the window to that
	// rate, so that a burst does not wait for several round trips to a distant server.
	spacing = time.Millisecond

	// patience is how long the server may be silent before the limit doubles.
	// That lets requests pass others that hang.
	patience = 50 * time.Millisecond

	// The baseline is a moving average over about this many answers: see [Window.learn].
	shortMemory = 32
	longMemory  = 512
)

// Window limits how many requests are under way. It is safe for concurrent use.
type Window struct {
	front chan struct{} // held by the request at the front of the queue
	freed chan struct{} // tells that request to look for a place again

	mu       sync.Mutex
	limit    float64
	taken    int           // places
	baseline time.Duration // the mean response time without a crowd
	samples  int           // answers without a crowd since the last silence, up to shortMemory
	progress time.Time     // when the current silence of the server began
}

// NewWindow returns a window that begins narrow, since a server that is swamped from the start would seem distant.
func NewWindow() *Window {
	return &Window{limit: narrowest, front: make(chan struct{}, 1), freed: make(chan struct{}, 1)}
}

// Do calls request when a place is free, in the order of arrival. It refuses nothing: if ctx ends first, or a quarter of
// its time has passed, it calls request without a place. A request without an answer does not move the limit.
func (w *Window) Do(ctx context.Context, request func() (answered bool)) {
	crowd, hasPlace := w.enter(ctx)
	if !hasPlace {
		request()
		return
	}
	defer w.leave()
	began := time.Now()
	if request() {
		w.learn(time.Since(began), crowd)
	}
}

// enter waits for a place, and returns how many places are then taken.
func (w *Window) enter(ctx context.Context) (crowd int, hasPlace bool) {
	// A request keeps most of its time. Otherwise each one in a long queue would be sent just too late.
	if deadline, ok := ctx.Deadline(); ok {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, time.Until(deadline)/4)
		defer cancel()
	}
	select {
	case w.front <- struct{}{}:
		defer func() { <-w.front }()
	case <-ctx.Done():
		return 0, false
	}
	for {
		if crowd, ok := w.tryEnter(); ok {
			return crowd, true
		}
		select {
		case <-w.freed:
		case <-time.After(patience):
		case <-ctx.Done():
			return 0, false
		}
	}
}

// tryEnter takes a place if one is free. It makes room if the server has been silent for too long.
func (w *Window) tryEnter() (crowd int, hasPlace bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.taken == 0 {
		w.progress = time.Now()
	}
	if w.isFull() && time.Since(w.progress) >= patience {
		w.limit = min(2*w.limit, widest)
		w.samples = 0
		w.baseline *= 2 // The server may have moved away. If it has only paused, the next quick answer undoes this.
		w.progress = time.Now()
	}
	if w.isFull() {
		return 0, false
	}
	w.taken++
	return w.taken, true
}

func (w *Window) isFull() bool { return w.limit < widest && w.taken >= int(w.limit) }

func (w *Window) leave() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.taken--
	select {
	case w.freed <- struct{}{}:
	default:
	}
}

// learn adjusts the baseline and the limit after an answer.
func (w *Window) learn(took time.Duration, crowdAtFirst int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.progress = time.Now()
	took = max(took, time.Microsecond) // A coarse clock may measure zero.
	crowd := max(crowdAtFirst, w.taken, narrowest)
	switch {
	case w.baseline == 0:
		w.baseline = took
		w.limit = max(w.limit, float64(took/spacing))
	case w.samples < shortMemory:
		w.baseline = min(w.baseline, took)
		if crowd == narrowest {
			w.samples++
		}
	case crowd == narrowest:
		w.baseline += (took - w.baseline) / shortMemory
	case took < w.baseline:
		// The server may have become quicker, and the crowd that this admits prevents a new measurement.
		w.baseline += (took - w.baseline) / longMemory
	}

	// The extra half round lets the limit leave its lowest value.
	rounds := float64(crowd)/narrowest + 0.5
	// A swamped server answers most requests promptly and some very late, so an answer counts by how late it is.
	lateness := float64(took) / (rounds * float64(w.baseline))
	step := min(float64(w.baseline)/float64(pace), 1)
	w.limit = min(max(w.limit+step*(1-lateness), narrowest), widest)
}
