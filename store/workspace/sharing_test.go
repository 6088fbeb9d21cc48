package workspace_test

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/workspace"
)

// subscribeAll starts a subscription for each workspace, and counts their events. Each subscriber overwrites what it gets.
func subscribeAll(t *testing.T, s *workspace.Store, refs []workspace.Ref) *atomic.Int64 {
	ctx, cancel := context.WithCancel(t.Context())
	var wg sync.WaitGroup
	t.Cleanup(func() { cancel(); wg.Wait() })
	seen := new(atomic.Int64)
	for _, ref := range refs {
		wg.Go(func() {
			for e, err := range s.Subscribe(ctx, ref, 0) {
				if err != nil {
					return
				}
				if e.Event[0] != '{' {
					t.Errorf("event %d is another subscriber's", e.Seq)
				}
				e.Event[0] = 'x'
				seen.Add(1)
			}
		})
	}
	return seen
}

func TestSubscribersShareReads(t *testing.T) {
	testkit.SlowConcurrent(t)
	for what, c := range map[string]struct{ subscribers, logs, events, reads int }{
		"one event of one log":   {subscribers: 200, logs: 1, events: 1, reads: 2},
		"many events of one log": {subscribers: 200, logs: 1, events: 300, reads: 3},
		"an event of each log":   {subscribers: 300, logs: 300, events: 1, reads: 15},
	} {
		t.Run(what, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				eng := &counting{Engine: remote{openEngine(t, "")}}
				s, writer := openStore(t, eng, workspace.WithPollInterval(time.Minute)), openStore(t, eng.Engine)
				var refs []workspace.Ref
				for i := range c.subscribers {
					refs = append(refs, workspace.Ref{Tenant: "t", Workspace: name("w", i%c.logs)})
				}
				seen := subscribeAll(t, s, refs)
				time.Sleep(time.Second)
				eng.queries.Store(0)
				for _, ref := range refs[:c.logs] {
					appendTo(t, writer, ref, names("e", c.events)...)
				}
				time.Sleep(time.Minute)
				if reads := eng.queries.Load(); reads > int64(c.reads) || seen.Load() != int64(c.subscribers*c.events) {
					t.Errorf("%d reads delivered %d events, want %d reads at most", reads, seen.Load(), c.reads)
				}
			})
		})
	}
}

// The large events follow small ones, so no earlier page warns of them.
func TestPagesOfASubscriptionAreBoundedInBytes(t *testing.T) {
	testkit.Slow(t)
	const small, large = 100, 30
	l := &link{Engine: openEngine(t, "")}
	s := openStore(t, l)
	appendTo(t, s, ref, names("small", small)...)
	for _, id := range names("large", large) {
		_, err := s.Append(t.Context(), ref, workspace.Entry{ID: id, Event: []byte(`{"type":"blob:stored","data":"` + strings.Repeat("x", 400<<10) + `"}`)})
		must(t, err)
	}
	for e, err := range s.Subscribe(t.Context(), ref, 0) {
		must(t, err)
		if e.Seq == small+large {
			break
		}
	}
	if l.mostBytes > 4<<20+100<<10 {
		t.Errorf("a response had %d KiB", l.mostBytes>>10)
	}
}

func TestSubscriptionEndsWhenItsEventsAreGone(t *testing.T) {
	for what, more := range map[string]int{"the log stays shorter": 0, "other events get their positions": 5} {
		t.Run(what, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				eng := openEngine(t, "")
				s, writer := openStore(t, eng), openStore(t, eng)
				backup, restore := backups(t, eng)
				backup()
				appendTo(t, writer, ref, "a", "b")
				ctx, cancel := context.WithTimeout(t.Context(), time.Second)
				defer cancel()
				for e, err := range s.Subscribe(ctx, ref, 0) {
					switch {
					case err != nil && !strings.Contains(err.Error(), "event 2 is no longer in the log"), e.Seq > 2:
						t.Fatalf("got event %d, %v", e.Seq, err)
					case e.Seq == 2:
						restore()
						appendTo(t, writer, ref, names("new", more)...)
					}
				}
			})
		})
	}
}
