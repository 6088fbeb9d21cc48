// Package congestion keeps requests in the client that would only wait in the server.
//
// A fixed limit would not do: a near server is busy with four requests, and a distant one needs hundreds. So the limit
// follows the answers. It falls by one for each that took over twice as long as the quickest, and rises by one for each
// other. That suits only requests which are alike.
package congestion

import (
	"container/list"
	"context"
	"slices"
	"sync"
	"time"
)

const (
	// The limit stays between these. At widest there is none.
	narrowest = 4
	widest    = 256

	// A server that mostly takes this long gets no limit. Its late answers may be the network's doing, and each
	// request that is held back would lose a long round trip.
	far = 10 * time.Millisecond

	// sampleSize is from how many answers the quickest and the usual time are taken anew.
	sampleSize = 128

	// patience is for how long there may be no progress, beyond the time of a prompt answer, until the limit doubles.
	patience = 50 * time.Millisecond
)

// Window limits how many requests are under way. It is safe for concurrent use.
type Window struct {
	mu       sync.Mutex
	limit    int
	underWay int
	quickest time.Duration   // 0 before the first answer
	usual    time.Duration   // 0 before the first sample
	sample   []time.Duration // see remeasure
	progress time.Time       // when a request last found room, or was answered
	waiting  list.List       // of chan struct{}, which is closed when its request may go
	stall    *time.Timer     // runs only while requests wait
}

// NewWindow returns one that begins narrow, since a server that is swamped from the start would seem distant. For one that
// is distant, the limit doubles with each round trip.
func NewWindow() *Window { return &Window{limit: narrowest} }

// Do calls request when there is room, in the order of arrival. It refuses nothing: if ctx ends first, it calls request
// at once, which thus reports that in its own way. The time of a request without an answer does not move the limit.
func (w *Window) Do(ctx context.Context, request func() (answered bool)) {
	w.enter(ctx)
	defer w.leave()
	began := time.Now()
	if request() {
		w.learn(time.Since(began))
	}
}

func (w *Window) hasRoom() bool { return w.limit == widest || w.underWay < w.limit }

// prompt is the longest time of an answer that is not late.
func (w *Window) prompt() time.Duration { return 2 * w.quickest }

func (w *Window) enter(ctx context.Context) {
	w.mu.Lock()
	defer w.mu.Unlock()
	isFirst := w.waiting.Len() == 0
	if isFirst && w.hasRoom() {
		w.underWay++
		w.progress = time.Now()
		return
	}
	turn := make(chan struct{})
	place := w.waiting.PushBack(turn)
	if isFirst {
		w.watchForStall()
	}

	w.mu.Unlock()
	select {
	case <-turn:
	case <-ctx.Done():
	}
	w.mu.Lock()

	select {
	case <-turn:
	default:
		w.letGo(place)
	}
}

func (w *Window) letGo(place *list.Element) {
	close(w.waiting.Remove(place).(chan struct{}))
	w.underWay++
}

func (w *Window) leave() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.underWay--
	w.admit()
}

func (w *Window) learn(took time.Duration) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.progress = time.Now()
	if w.quickest == 0 || took < w.quickest {
		w.quickest = took
	}
	if w.underWay <= narrowest {
		w.remeasure(took)
	}
	isFar := max(w.quickest, w.usual) >= far
	if took <= w.prompt() || isFar {
		w.limit = min(w.limit+1, widest)
	} else {
		w.limit = max(w.limit-1, narrowest)
	}
}

// remeasure notices a server that has become slower for good, as when a distant node has taken over. It gets only the
// times of requests that were too few to slow the server down.
func (w *Window) remeasure(took time.Duration) {
	w.sample = append(w.sample, took)
	if len(w.sample) == sampleSize {
		slices.Sort(w.sample)
		w.quickest = w.sample[0]
		w.usual = w.sample[sampleSize/2]
		w.sample = w.sample[:0]
	}
}

// admit lets go the requests that there is room for.
func (w *Window) admit() {
	for w.waiting.Len() > 0 && w.hasRoom() {
		w.letGo(w.waiting.Front())
		w.progress = time.Now()
	}
	w.watchForStall()
}

// watchForStall sets the timer anew. Requests that give up waiting do not put it off.
func (w *Window) watchForStall() {
	if w.stall != nil {
		w.stall.Stop()
	}
	if w.waiting.Len() > 0 {
		w.stall = time.AfterFunc(w.prompt()+patience-time.Since(w.progress), w.widen)
	}
}

// widen lets requests pass those that are slow or hang.
func (w *Window) widen() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.limit = min(2*w.limit, widest)
	w.admit()
}
