// Package congestion keeps requests in the client that would slow the server down.
//
// A fixed limit would not do: one server does most with four requests at once, and a distant one needs hundreds. So the
// limit follows the answers. It falls with each that would have come sooner if the requests had gone four at a time,
// and rises with each other. That suits only requests which are alike.
package congestion

import (
	"cmp"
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

	// pace is about the shortest time in which answers double the limit. A near server can keep up with a crowd for
	// hundreds of answers before it is swamped, and the limit should still be low by then.
	pace = 20 * time.Millisecond

	// spacing is a time between requests that any server keeps up with. The limit leaves room for as many as go
	// at that rate during the quickest answer. Otherwise a burst would wait for several round trips to a distant server.
	spacing = time.Millisecond

	// sampleSize is from how many answers the usual time is taken anew.
	sampleSize = 128

	// patience is for how long there may be no progress, beyond the time of a prompt answer, until the limit doubles.
	patience = 50 * time.Millisecond
)

// Window limits how many requests are under way. It is safe for concurrent use.
type Window struct {
	mu       sync.Mutex
	limit    float64
	underWay int
	quickest time.Duration   // stands in for usual before the first sample
	usual    time.Duration   // 0 before the first sample
	sample   []time.Duration // see remeasure
	progress time.Time       // when a request last went at once or was answered, or the limit doubled
	waiting  list.List       // of chan struct{}, which is closed when its request may go
	stall    *time.Timer     // runs only while requests wait
}

// NewWindow returns one that begins narrow, since a server that is swamped from the start would seem distant.
func NewWindow() *Window { return &Window{limit: narrowest} }

// Do calls request when there is room, in the order of arrival. It refuses nothing: if ctx ends first, or a quarter of
// its time has passed, it calls request at once. The time of a request without an answer does not move the limit.
func (w *Window) Do(ctx context.Context, request func() (answered bool)) {
	crowd := w.enter(ctx)
	defer w.leave()
	began := time.Now()
	if request() {
		w.learn(time.Since(began), crowd)
	}
}

func (w *Window) hasRoom() bool { return w.limit == widest || w.underWay < int(w.limit) }

// round is how long an answer takes at the narrowest limit. It is never 0, which a coarse clock may have measured.
func (w *Window) round() time.Duration { return cmp.Or(w.usual, w.quickest, time.Nanosecond) }

// prompt is how long a crowd of requests would take at the narrowest limit. It allows half a round more, so that
// the limit can leave that value.
func (w *Window) prompt(crowd int) time.Duration {
	round := w.round()
	return round*time.Duration(max(crowd, narrowest))/narrowest + round/2
}

// enter returns how many requests are under way when this one goes.
func (w *Window) enter(ctx context.Context) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	isFirst := w.waiting.Len() == 0
	if isFirst && w.hasRoom() {
		w.underWay++
		w.progress = time.Now()
		return w.underWay
	}
	turn := make(chan struct{})
	place := w.waiting.PushBack(turn)
	if isFirst {
		w.watchForStall()
	}

	w.mu.Unlock()
	isOverdue := await(ctx, turn)
	w.mu.Lock()

	if isOverdue {
		w.forget()
	}
	select {
	case <-turn:
	default:
		w.letGo(place)
	}
	return w.underWay
}

// await leaves a request most of its time. Otherwise each one in a long queue would go just too late for its answer.
func await(ctx context.Context, turn <-chan struct{}) (isOverdue bool) {
	var overdue <-chan time.Time
	if deadline, ok := ctx.Deadline(); ok {
		overdue = time.After(time.Until(deadline) / 4)
	}
	select {
	case <-turn:
	case <-ctx.Done():
	case <-overdue:
		return true
	}
	return false
}

// forget drops the times of earlier answers. When the limit holds requests up, they may be those of a nearer server.
func (w *Window) forget() {
	w.quickest = 0
	w.usual = 0
	w.sample = w.sample[:0]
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

func (w *Window) learn(took time.Duration, crowdAtFirst int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.progress = time.Now()
	if w.quickest == 0 || took < w.quickest {
		w.quickest = took
	}
	crowd := max(crowdAtFirst, w.underWay)
	if crowd <= narrowest {
		w.remeasure(took)
	}
	// A swamped server answers most requests promptly and some very late, so an answer counts by how late it is.
	lateness := float64(took) / float64(w.prompt(crowd))
	weight := min(float64(w.round())/float64(pace), 1)
	least := max(float64(w.quickest/spacing), narrowest)
	w.limit = min(max(w.limit+weight*(1-lateness), least), widest)
}

// remeasure notices a server that has become slower for good, as when a distant node has taken over. It gets only the
// times of requests that were too few to slow the server down.
func (w *Window) remeasure(took time.Duration) {
	w.sample = append(w.sample, took)
	if len(w.sample) == sampleSize {
		slices.Sort(w.sample)
		w.usual = w.sample[sampleSize/2]
		w.sample = w.sample[:0]
	}
}

// admit lets go the requests that there is room for.
func (w *Window) admit() {
	for w.waiting.Len() > 0 && w.hasRoom() {
		w.letGo(w.waiting.Front())
	}
	w.watchForStall()
}

// watchForStall sets the timer anew. Requests that give up do not put it off.
func (w *Window) watchForStall() {
	if w.stall != nil {
		w.stall.Stop()
	}
	if w.waiting.Len() > 0 {
		w.stall = time.AfterFunc(w.prompt(narrowest)+patience-time.Since(w.progress), w.widen)
	}
}

// widen lets requests pass those that are slow or hang.
func (w *Window) widen() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.forget()
	w.limit = min(2*w.limit, widest)
	w.progress = time.Now()
	w.admit()
}
