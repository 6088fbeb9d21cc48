//go:build extra

package sim

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"slices"
	"sort"
	"strings"
	"time"
)

// loop runs steps in the order of their simulated times.
type loop struct {
	rand    *rand.Rand
	now     time.Duration
	step    int
	agenda  []planned // the next one last
	stops   []func()  // of threads
	idle    []*thread
	trace   *strings.Builder // nil if none is kept
	failure string
}

type planned struct {
	at time.Duration
	in *process // nil for the world outside
	do func()
}

var epoch = time.Date(2030, 1, 1, 0, 0, 0, 0, time.UTC)

func (l *loop) after(d time.Duration, in *process, do func()) {
	at := l.now + d
	i := sort.Search(len(l.agenda), func(i int) bool { return l.agenda[i].at <= at })
	l.agenda = slices.Insert(l.agenda, i, planned{at, in, do})
}

func (l *loop) runFor(d time.Duration) {
	end := l.now + d
	for l.failure == "" && len(l.agenda) > 0 && l.agenda[len(l.agenda)-1].at <= end {
		next := l.agenda[len(l.agenda)-1]
		l.agenda, l.now = l.agenda[:len(l.agenda)-1], next.at
		switch l.step++; {
		case l.step > 500_000:
			l.fail("busy loop")
		case next.in != nil && next.in.dead:
		case next.in != nil && next.in.frozenUntil > l.now:
			l.after(next.in.frozenUntil-l.now+l.upTo(time.Millisecond), next.in, next.do)
		default:
			next.do()
		}
	}
	l.now = end
}

func (l *loop) oneIn(n int) bool { return l.rand.IntN(n) == 0 }

func (l *loop) upTo(d time.Duration) time.Duration { return time.Duration(l.rand.Int64N(int64(d))) }

func pick[T any](l *loop, from ...T) T { return from[l.rand.IntN(len(from))] }

func (l *loop) log(format string, args ...any) {
	if l.trace != nil {
		fmt.Fprintf(l.trace, "%9.4f "+format+"\n", append([]any{l.now.Seconds()}, args...)...)
	}
}

func (l *loop) fail(format string, args ...any) {
	if l.failure == "" {
		l.failure = fmt.Sprintf(format, args...)
		l.log("FAILED: %s", l.failure)
	}
}

// thread is a coroutine, so that blocking code runs only when the loop says so.
type thread struct {
	*loop
	in     *process
	body   func(*thread)
	resume func()
	yield  func(struct{}) bool
}

type unwind struct{}

func (l *loop) spawn(in *process, body func(*thread)) {
	if len(l.idle) == 0 {
		t := &thread{loop: l}
		next, stop := iter.Pull(t.serve)
		t.resume, l.stops, l.idle = func() { next() }, append(l.stops, stop), append(l.idle, t)
	}
	t := l.idle[len(l.idle)-1]
	l.idle, t.in, t.body = l.idle[:len(l.idle)-1], in, body
	l.after(l.upTo(100*time.Microsecond), in, t.resume)
}

func (t *thread) serve(yield func(struct{}) bool) {
	defer func() {
		if v := recover(); v != nil && v != (unwind{}) {
			panic(v)
		}
	}()
	for t.yield = yield; ; t.park() {
		t.body(t)
		t.idle = append(t.idle, t)
	}
}

func (t *thread) park() {
	if !t.yield(struct{}{}) {
		panic(unwind{})
	}
}

func (t *thread) sleep(d time.Duration) {
	t.after(d, t.in, t.resume)
	t.park()
}

func (l *loop) close() {
	for _, stop := range l.stops {
		stop()
	}
}
