package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// storm is three processes that end, begin and lose their database at random.
type storm struct {
	t     *testing.T
	eng   engine.Engine
	quit  chan struct{}
	procs sync.WaitGroup
}

func startStorm(t *testing.T, eng engine.Engine, define func(*fleet.Fleet)) *storm {
	s := &storm{t: t, eng: eng, quit: make(chan struct{})}
	for range 3 {
		s.procs.Go(func() {
			for s.process(define) {
			}
		})
	}
	return s
}

// process runs one for a while, and reports whether another one is to follow.
func (s *storm) process(define func(*fleet.Fleet)) bool {
	c := &cut{Engine: s.eng}
	beneath, err := store.New(context.Background(), c)
	if err != nil {
		s.t.Error(err)
		return false
	}
	async, err := actor.New(beneath)
	if err != nil {
		s.t.Error(err)
		return false
	}
	defer async.Close(context.Background())
	defer process(s.t, async, define, fleet.WithGrace(time.Second))()
	for range 1 + rand.N(4) {
		select {
		case <-s.quit:
			return false
		case <-time.After(time.Second + rand.N(8*time.Second)):
		}
		if rand.N(3) == 0 {
			c.off.Store(true)
			time.Sleep(rand.N(7 * time.Second))
			c.off.Store(false)
		}
	}
	return true
}

func (s *storm) end() {
	close(s.quit)
	s.procs.Wait()
}

// mishap is what a handler meets now and then.
func mishap() error {
	switch rand.N(12) {
	case 0:
		return errors.New("not now")
	case 1:
		return fleet.Again(rand.N(3 * time.Second))
	case 2:
		time.Sleep(rand.N(3 * time.Second))
	case 3:
		panic("a fault")
	}
	return nil
}

// Whatever processes, people and the database do, each event takes effect once and in order, and so do
// the events and messages that it causes.
func TestStorm(t *testing.T) {
	testkit.SlowConcurrent(t)
	const executions, events = 8, 60
	want := make([]int, events)
	for i := range want {
		want[i] = i
	}
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		var mu sync.Mutex
		published := make(map[string][]int)
		storm := startStorm(t, eng, func(f *fleet.Fleet) {
			orders := fleet.Define[order](f, "order", fleet.WithMaxAttempts(1000), fleet.WithRetryPause(50*time.Millisecond))
			handle := func(ctx context.Context, s *fleet.Step[order], e item) error {
				if err := mishap(); err != nil {
					return err
				}
				s.Send("total", "all"+s.ID, "item", e)
				s.Publish("log", e)
				s.After("tick", rand.N(2*time.Second))
				if rand.N(3) == 0 {
					s.Stop("tick")
				}
				return add(ctx, s, e)
			}
			fleet.On(orders, "item", handle)
			if rand.N(3) > 0 {
				fleet.On(orders, "new", handle)
			}
			fleet.OnTimer(orders, "tick", func(context.Context, *fleet.Step[order]) error { return nil })
			fleet.On(fleet.Define[order](f, "total"), "item", add)
			f.Publisher("log", func(_ context.Context, messages []fleet.Message) error {
				mu.Lock()
				defer mu.Unlock()
				for i, m := range messages {
					if rand.N(10) == 0 {
						return fleet.Delivered(i, errors.New("not now"))
					}
					var e item
					if err := m.Data.Decode(&e); err != nil {
						return err
					}
					if !slices.Contains(published[m.Execution], e.N) { // a message may come twice
						published[m.Execution] = append(published[m.Execution], e.N)
					}
				}
				return nil
			}, fleet.WithRetryPause(50*time.Millisecond))
		})
		f := fleetOn(t, eng)
		var people sync.WaitGroup
		for x := range executions {
			id := fmt.Sprint(x)
			people.Go(func() {
				check := func(err error) {
					if err != nil {
						t.Error(err)
					}
				}
				for n := range events {
					kind := "item"
					if rand.N(6) == 0 {
						kind = "new"
					}
					_, err := f.Send(t.Context(), "order", id, kind, item{n}).Await(t.Context())
					check(err)
					switch rand.N(25) {
					case 0:
						if f.Suspend(t.Context(), id) == nil { // it may not be there yet
							time.Sleep(rand.N(4 * time.Second))
							check(f.Resume(t.Context(), id))
						}
					case 1:
						check(f.Pause(t.Context(), "order"))
						time.Sleep(rand.N(7 * time.Second))
						check(f.Unpause(t.Context(), "order"))
					}
					time.Sleep(rand.N(time.Second))
				}
			})
		}
		people.Wait()
		must(t, f.Unpause(t.Context(), "order"))
		until(t, "all is handled", func() bool {
			left, err := f.Store().Inbox(t.Context(), store.InboxQuery{Limit: 1}).Await(t.Context())
			return err == nil && len(left) == 0
		})
		storm.end()
		for x := range executions {
			id := fmt.Sprint(x)
			_, o := load(t, f, id)
			_, all := load(t, f, "all"+id)
			if !slices.Equal(o.Items, want) || !slices.Equal(all.Items, want) || !slices.Equal(published[id], want) {
				t.Errorf("%s has handled %v, sent %v and published %v", id, o.Items, all.Items, published[id])
			}
		}
	})
}

// Whatever is cancelled, suspended or ended, and whoever dies: all of a family come to an end.
func TestFamiliesInAStorm(t *testing.T) {
	testkit.SlowConcurrent(t)
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		storm := startStorm(t, eng, func(f *fleet.Fleet) {
			for level, name := range []string{"a", "b", "c"} {
				d := fleet.Define[order](f, name, fleet.WithMaxAttempts(1000), fleet.WithRetryPause(50*time.Millisecond))
				next := string(rune('b' + level))
				fleet.On(d, fleet.Start, func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
					if name == "c" {
						s.After("end", rand.N(5*time.Second))
						return mishap()
					}
					for range 1 + rand.N(3) {
						s.Spawn(next, nil)
					}
					return mishap()
				})
				fleet.OnChild(d, next, func(_ context.Context, s *fleet.Step[order], c fleet.Child) error {
					s.State.Items = append(s.State.Items, 1)
					if s.Running() == 0 {
						if len(s.State.Items) != len(s.Children()) {
							t.Errorf("%s has heard of %d of %d children", s.ID, len(s.State.Items), len(s.Children()))
						}
						s.Finish("end")
					}
					return mishap()
				})
				fleet.OnTimer(d, "end", func(_ context.Context, s *fleet.Step[order]) error { s.Finish("end"); return mishap() })
			}
		})
		f := fleetOn(t, eng)
		for n := range 30 {
			_, err := f.Send(t.Context(), "a", fmt.Sprint(n), fleet.Start, nil).Await(t.Context())
			must(t, err)
		}
		for range 60 {
			time.Sleep(rand.N(400 * time.Millisecond))
			found, _, err := f.Find(t.Context(), store.ListQuery{}, 1000)
			must(t, err)
			if len(found) == 0 {
				continue
			}
			it := found[rand.N(len(found))]
			switch rand.N(3) {
			case 0:
				must(t, f.Do(t.Context(), fleet.ActionCancel, it))
			case 1:
				must(t, f.Do(t.Context(), fleet.ActionTerminate, it))
			case 2:
				must(t, f.Do(t.Context(), fleet.ActionSuspend, it))
				time.Sleep(rand.N(2 * time.Second))
				must(t, f.Do(t.Context(), fleet.ActionResume, it))
			}
		}
		drain(t, eng, 3*time.Minute)
		storm.end()
		done, _, err := f.Find(t.Context(), store.ListQuery{DefinitionID: "c", Status: []store.Status{store.StatusDone}}, 10_000)
		if waiting := inbox(t, f); err != nil || len(done) == 0 || len(waiting) > 0 {
			t.Errorf("%d grandchildren are done, and %d events wait: %v", len(done), len(waiting), err)
		}
		left, _, err := f.Find(t.Context(), store.ListQuery{Status: fleet.ActionSuspend.Statuses()}, 10_000)
		must(t, err)
		for _, it := range left {
			in, err := f.Inspect(t.Context(), it.ID)
			must(t, err)
			t.Errorf("%s %s is %s: %s", it.DefinitionID, it.ID, it.Status, in.Why)
		}
	})
}
