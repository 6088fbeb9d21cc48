package fleettest

import (
	"context"
	"fmt"
	"regexp"
	"runtime"
	"runtime/pprof"
	"strings"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/internal/base/realtime"
)

// A goroutine's stack begins with a line like: goroutine 8 [select, synctest bubble 7]:
// GOTRACEBACK=system adds addresses before the bracket, and profiler labels may follow the number of the bubble.
var header = regexp.MustCompile(`^goroutine (\d+) [^[\n]*\[([^]{\n]*), synctest bubble (\d+)`)

// checkHeader returns an error unless the stack of a goroutine in a bubble begins as expected. Go does not promise
// that format, and without it a handler that runs would be taken for a missing one.
func checkHeader(stack string) error {
	if header.MatchString(stack) {
		return nil
	}
	line, _, _ := strings.Cut(stack, "\n")
	return fmt.Errorf("cannot parse the stack header %q of %s; update Quorate, or use an earlier release of Go", line, runtime.Version())
}

// labelledStack returns the stack of a goroutine that has profiler labels, as those of handlers do.
func labelledStack() string {
	found := make(chan string)
	go pprof.Do(context.Background(), pprof.Labels("definition", "probe"), func(context.Context) { found <- stack(false) })
	return <-found
}

// here returns the numbers of the goroutine that calls it and of its bubble, empty outside of one.
func here() (goroutine, bubble string) {
	if m := header.FindStringSubmatch(stack(false)); m != nil {
		return m[1], m[3]
	}
	return "", ""
}

func stack(all bool) string {
	for buf := make([]byte, 1<<16); ; buf = make([]byte, 4*len(buf)) {
		if n := runtime.Stack(buf, all); n < len(buf) {
			return string(buf[:n])
		}
	}
}

// stacks returns the stacks of the goroutines in a bubble that are wanted: by what each waits
// for, and the functions that it is in.
func stacks(bubble string, wanted func(state, calls string) bool) string {
	var found []string
	for _, s := range strings.Split(strings.TrimSpace(stack(true)), "\n\n") {
		if m := header.FindStringSubmatch(s); m != nil && m[3] == bubble && wanted(m[2], s) {
			found = append(found, s)
		}
	}
	return strings.Join(found, "\n\n")
}

// handles reports whether a goroutine runs a handler or a publisher.
func handles(_, calls string) bool {
	return strings.Contains(calls, "/actor/fleet.(*Definition[") || strings.Contains(calls, "/actor/fleet/internal/rules/fault.Safely(")
}

// watchdog ends a test that stands still: while a goroutine in its bubble waits for something
// that may come from outside, the clock does not move, and nothing else would end the test.
type watchdog struct {
	bubble  atomic.Value // string
	out     *realtime.Runner
	opening atomic.Bool // an engine is being opened, which has a time limit of its own
	quit    chan struct{}
	done    chan struct{}
}

// standstill is how long a test may stand still, in real time.
var standstill = 30 * time.Second

// newWatchdog must be called outside the bubble.
func newWatchdog(out *realtime.Runner) *watchdog {
	w := &watchdog{out: out, quit: make(chan struct{}), done: make(chan struct{})}
	go w.watch()
	return w
}

func (w *watchdog) stop() { close(w.quit); <-w.done }

func (w *watchdog) watch() {
	defer close(w.done)
	tick := time.NewTicker(standstill / 10)
	defer tick.Stop()
	var requests int64 // how many had ended at the last look
	for still, last := 0, ""; ; {
		select {
		case <-w.quit:
			return
		case <-tick.C:
		}
		bubble, _ := w.bubble.Load().(string)
		outside := stacks(bubble, func(state, _ string) bool {
			return !strings.Contains(state, "durable") && !strings.HasPrefix(state, "synctest")
		})
		working := strings.Contains(outside, " [run") || strings.Contains(outside, " [syscall")
		ended := w.out.Ended.Load()
		serverAnswers := ended != requests || w.opening.Load()
		requests = ended
		if outside == "" || working || serverAnswers || outside != last {
			still, last = 0, outside
			continue
		}
		still++
		if still == 10 {
			panic(fmt.Sprintf("fleettest: the test stands still, since its clock does not know what these goroutines wait for (a connection, a mutex, or something made outside of the test):\n\n%s\n", outside))
		}
	}
}
