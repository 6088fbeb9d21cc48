//go:build extra

package workertest_test

import (
	"context"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"
	"unsafe"
	"weak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// responseLimit fails the test if a response has more than a page of large events.
type responseLimit struct {
	engine.Engine
	t *testing.T
}

func (l responseLimit) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := l.Engine.Query(ctx, level, stmts)
	if size := sizeOf(results); size > 5<<20 {
		l.t.Errorf("the response to %q has %d bytes", stmts[0].Name, size)
	}
	return results, err
}

func sizeOf(results []engine.Result) int {
	size := 0
	for _, res := range results {
		for _, v := range res.Values {
			size += v.Size()
		}
	}
	return size
}

// The scheduled events are read as siblings of the plain ones, so some of them reach the scheduler without data.
func TestLargeEventsAreReadInSmallPagesAndInOrder(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		type input struct {
			Number int
			Text   string
		}
		const events = 24
		textOf := func(number int) string { return strings.Repeat("x", number%2*1_100_000) }
		f := open(t, responseLimit{eng, t})
		var handled atomic.Int64
		fleet.On(fleet.Define[none](f, "record"), "add", func(_ context.Context, _ *step, in input) error {
			if want := int(handled.Add(1)) - 1; in.Number != want || in.Text != textOf(want) {
				t.Errorf("got event %d with %d bytes, want event %d", in.Number, len(in.Text), want)
			}
			return nil
		})
		for i := range events {
			var opts []fleet.SendOption
			if i >= events/2 {
				opts = append(opts, fleet.At(time.Now().Add(time.Second)))
			}
			_, err := f.Send(t.Context(), "record", "one", "add", input{i, textOf(i)}, opts...).Await(t.Context())
			must(t, err)
		}
		time.Sleep(2 * time.Second)
		run(t, f)
		until(t, "all events are handled", func() bool { return count(t, f, "quorate_inbox") == 0 })
		if n := handled.Load(); n != events {
			t.Errorf("%d of %d events were handled", n, events)
		}
	})
}

// loadWatcher remembers the last large text that was read, without keeping it in memory.
type loadWatcher struct {
	engine.Engine
	text atomic.Pointer[weak.Pointer[byte]]
}

func (w *loadWatcher) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := w.Engine.Query(ctx, level, stmts)
	for _, res := range results {
		for _, v := range res.Values {
			if text, _ := v.Bytes(); len(text) > 50_000 {
				w.text.Store(new(weak.Make(unsafe.StringData(text))))
			}
		}
	}
	return results, err
}

func TestTimerDoesNotKeepItsStateInMemory(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		type state struct{ Text string }
		watcher := &loadWatcher{Engine: eng}
		var timer atomic.Pointer[store.InboxEntry]
		for range 2 { // The second process loads the state.
			timer.Store(nil)
			f, err := fleet.Open(t.Context(), harness.Borrowed(watcher), new(harness.Logbook).Option())
			must(t, err)
			d := fleet.Define[state](f, "record")
			fleet.OnTimer(d, "tick", func(context.Context, *fleet.Step[state]) error { return nil })
			fleet.On(d, "fill", func(_ context.Context, s *fleet.Step[state], _ none) error {
				s.State.Text = strings.Repeat("x", 50_000)
				s.After("tick", time.Hour)
				return nil
			})
			hidden.Of(f.Store()).WatchSends(func(sent []store.InboxEntry) {
				if sent[0].Name != "" {
					timer.Store(new(sent[0]))
				}
			})
			harness.Flood(t, f, "record", "record/%d", "fill", 1, nil)
			go func() { _ = f.Run(t.Context()) }()
			until(t, "the timer is set", func() bool { return timer.Load() != nil })
			must(t, f.Close(t.Context()))
		}
		until(t, "the loaded state is collected", func() bool {
			runtime.GC()
			return watcher.text.Load().Value() == nil
		})
		runtime.KeepAlive(timer.Load())
	})
}

// slowLink is an engine whose responses arrive at 10 kB per second.
type slowLink struct{ engine.Engine }

func (l slowLink) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := l.Engine.Query(ctx, level, stmts)
	if !retry.Sleep(ctx, time.Duration(sizeOf(results))*100*time.Microsecond) {
		return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: ctx.Err()}
	}
	return results, err
}

func TestPagesShrinkOnASlowLink(t *testing.T) {
	for _, size := range []int{10_000, 20_000} { // Only the larger events take a second request.
		inMemory(t, func(t *testing.T, eng engine.Engine) {
			const jobs = 50
			f := open(t, slowLink{eng}, new(harness.Logbook).Option())
			var done atomic.Int64
			job := fleet.Job(f, "job", func(context.Context, string) (none, error) { done.Add(1); return none{}, nil })
			for range jobs {
				_, err := job.Enqueue(t.Context(), strings.Repeat("x", size)).Await(t.Context())
				must(t, err)
			}
			run(t, f)
			time.Sleep(4 * time.Minute)
			if n := done.Load(); n != jobs {
				t.Errorf("%d of %d jobs of %d bytes ran", n, jobs, size)
			}
		})
	}
}
