package fleet_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func open(t *testing.T, source engine.Source, opts ...fleet.Option) *fleet.Fleet {
	t.Helper()
	f, err := fleet.Open(t.Context(), source, append([]fleet.Option{fleet.WithLogger(slog.New(slog.DiscardHandler)), fleet.WithRetryPause(time.Millisecond)}, opts...)...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := f.Close(context.Background()); err != nil {
			t.Error(err)
		}
	})
	return f
}

type order struct {
	Items []int `json:"items"`
	Paid  bool  `json:"paid"`
}

type item struct{ N int }

func send(t *testing.T, f *fleet.Fleet, id, kind string, data any) {
	t.Helper()
	if _, err := f.Send(t.Context(), "order", id, kind, data).Await(t.Context()); err != nil {
		t.Fatal(err)
	}
}

func load(t *testing.T, f *fleet.Fleet, id string) (*store.Execution, order) {
	t.Helper()
	e, err := f.Store().Load(t.Context(), id).Await(t.Context())
	if errors.Is(err, store.ErrNotFound) {
		return &store.Execution{}, order{}
	}
	if err != nil {
		t.Fatal(err)
	}
	var o order
	if err := e.Context.Decode(&o); err != nil {
		t.Fatal(err)
	}
	return e, o
}

// Events take effect once and in order for each execution, in a process of two that share
// them, whose handlers fail now and then.
func TestEventsTakeEffectOnceAndInOrder(t *testing.T) {
	live(t, func(t *testing.T, at string) {
		const executions, events = 20, 25
		var calls atomic.Int64
		var stops []func()
		var first *fleet.Fleet
		for i := range 2 {
			f := open(t, database(at))
			orders := fleet.Define[order](f, "order")
			fleet.On(orders, "item", func(_ context.Context, s *fleet.Step[order], e item) error {
				if calls.Add(1)%17 == 0 {
					return errors.New("not now")
				}
				s.State.Items = append(s.State.Items, e.N)
				s.Send("total", "all", "item", e)
				return nil
			})
			totals := fleet.Define[order](f, "total")
			fleet.On(totals, "item", func(_ context.Context, s *fleet.Step[order], e item) error {
				s.State.Items = append(s.State.Items, e.N)
				return nil
			})
			if i == 0 {
				first = f
			}
			stops = append(stops, run(t, f))
		}
		var senders sync.WaitGroup
		for x := range executions {
			senders.Go(func() {
				for n := range events {
					send(t, first, fmt.Sprint("o", x), "item", item{n})
				}
			})
		}
		senders.Wait()
		until(t, "all events are handled", func() bool { _, o := load(t, first, "all"); return len(o.Items) == executions*events })
		for _, stop := range stops {
			stop()
		}
		want := make([]int, events)
		for n := range want {
			want[n] = n
		}
		for x := range executions {
			if _, o := load(t, first, fmt.Sprint("o", x)); !slices.Equal(o.Items, want) {
				t.Errorf("execution %d handled %v", x, o.Items)
			}
		}
		left, err := first.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
		if err != nil || len(left) != 0 {
			t.Errorf("left in the inbox: %+v, %v", left, err)
		}
	})
}

// A timer runs at its time, and not if it was stopped or set again.
func TestTimers(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.After("expire", time.Hour)
			s.After("never", 50*time.Millisecond)
			s.After("remind", 50*time.Millisecond)
			return nil
		})
		fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.Stop("never")
			s.After("expire", 60*time.Millisecond)
			return nil
		})
		fleet.OnTimer(orders, "remind", func(_ context.Context, s *fleet.Step[order]) error { s.State.Paid = true; return nil })
		fleet.OnTimer(orders, "never", func(_ context.Context, s *fleet.Step[order]) error { s.Finish("never"); return nil })
		fleet.OnTimer(orders, "expire", func(_ context.Context, s *fleet.Step[order]) error { s.Finish("expired"); return nil })
		send(t, f, "a", "placed", nil)
		send(t, f, "a", "paid", nil)
		run(t, f)
		until(t, "the order expires", func() bool { e, _ := load(t, f, "a"); return e.Outcome != "" })
		if e, o := load(t, f, "a"); e.Outcome != "expired" || !o.Paid {
			t.Errorf("%s, %+v", e.Outcome, o)
		}
	})
}

// A handler that fails each time parks its event, and the next events go on. A parked event
// can be handled again, or removed.
func TestPoisonIsParked(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source, fleet.WithMaxAttempts(3))
		orders := fleet.Define[order](f, "order")
		var tries, panics atomic.Int64
		var mended atomic.Bool
		var mu sync.Mutex
		keys := make(map[string]bool)
		fleet.On(orders, "poison", func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			mu.Lock()
			keys[s.Key()] = true
			mu.Unlock()
			tries.Add(1)
			if !mended.Load() {
				return errors.New("poison")
			}
			s.State.Items = append(s.State.Items, 1)
			return nil
		})
		fleet.On(orders, "panic", func(context.Context, *fleet.Step[order], struct{}) error { panics.Add(1); panic("boom") }, fleet.WithMaxAttempts(2))
		fleet.On(orders, "bad", func(context.Context, *fleet.Step[order], item) error { t.Error("called"); return nil })
		fleet.On(orders, "good", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.State.Paid = true; return nil })
		send(t, f, "a", "poison", nil)
		send(t, f, "a", "panic", nil)
		send(t, f, "a", "bad", map[string]string{"N": "no number"})
		send(t, f, "a", "good", nil)
		run(t, f)
		for _, kind := range []string{"poison", "panic"} {
			until(t, kind+" has halted the order", func() bool {
				parked, err := f.Parked(t.Context(), 0, 0)
				return err == nil && len(parked) > 0 && parked[len(parked)-1].Event.Kind == kind
			})
			surely(t, func() error { return f.Resume(t.Context(), "a") })
		}
		until(t, "the good event is handled", func() bool { _, o := load(t, f, "a"); return o.Paid })
		if tries.Load() != 3 || panics.Load() != 2 { // which the handler sets for itself
			t.Errorf("%d and %d tries, want 3 and 2", tries.Load(), panics.Load())
		}
		parked, err := f.Parked(t.Context(), 0, 0)
		if err != nil || len(parked) != 3 || parked[0].Error != "poison" || parked[0].Attempts != 3 || parked[2].Event.Kind != "bad" {
			t.Fatalf("parked are %+v, %v", parked, err)
		}

		mended.Store(true)
		for range 2 { // the second time it is not there any more
			surely(t, func() error { return f.Replay(t.Context(), parked[0].Seq) })
		}
		if err := f.Discard(t.Context(), parked[1].Seq, parked[2].Seq); err != nil {
			t.Fatal(err)
		}
		until(t, "the poisoned event is handled", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 1 })
		if parked, err = f.Parked(t.Context(), 0, 0); err != nil || len(parked) != 0 || tries.Load() != 4 || len(keys) != 1 {
			t.Errorf("parked are %+v, %v; %d tries with the keys %v", parked, err, tries.Load(), keys)
		}
	})
}

// Close ends Run, and what a handler has begun is stored; nobody is warned of anything.
func TestCloseEndsRun(t *testing.T) {
	var said bytes.Buffer
	file := sqlite.File(filepath.Join(t.TempDir(), "fleet.db"))
	f, err := fleet.Open(t.Context(), file, fleet.WithLogger(slog.New(slog.NewTextHandler(&said, nil))))
	must(t, err)
	begun := make(chan struct{})
	fleet.On(fleet.Define[order](f, "order"), "item", func(ctx context.Context, s *fleet.Step[order], e item) error {
		close(begun)
		return add(ctx, s, e)
	})
	ended := make(chan error, 1)
	go func() { ended <- f.Run(t.Context()) }()
	send(t, f, "a", "item", item{1})
	<-begun
	must(t, f.Close(t.Context()))
	if err := <-ended; !errors.Is(err, store.ErrClosed) || said.Len() > 0 {
		t.Errorf("Run returned %v\n%s", err, said.String())
	}
	f, err = fleet.Open(t.Context(), file)
	must(t, err)
	defer f.Close(t.Context())
	if _, o := load(t, f, "a"); len(o.Items) != 1 {
		t.Error("the event is lost")
	}
}

// Messages are published at least once, and one that cannot be holds up no others.
func TestPublish(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "item", func(_ context.Context, s *fleet.Step[order], e item) error { s.Publish("mail", e); return nil })
		var mu sync.Mutex
		got := make(map[int]int)
		f.Publisher("mail", func(_ context.Context, messages []fleet.Message) error {
			mu.Lock()
			defer mu.Unlock()
			for _, m := range messages {
				var i item
				if err := m.Data.Decode(&i); err != nil {
					return err
				}
				if i.N == 3 && got[3] == 0 {
					got[3]++
					return errors.New("refused")
				}
				got[i.N]++
			}
			return nil
		})
		for n := range 10 {
			send(t, f, fmt.Sprint(n), "item", item{n})
		}
		run(t, f)
		until(t, "all messages are delivered", func() bool {
			mu.Lock()
			defer mu.Unlock()
			return len(got) == 10 && got[3] >= 2
		})
	})
}

// What the state's type does not know survives a step, also in nested values, lists and maps.
func TestUnknownFieldsSurvive(t *testing.T) {
	f := open(t, sqlite.File(":memory:"))
	type address struct {
		City string `json:"city"`
	}
	type old struct {
		Name  string              `json:"name,omitempty"`
		Home  *address            `json:"home"`
		Past  []address           `json:"past"`
		Next  []address           `json:"next"`
		Known map[string]*address `json:"known"`
	}
	people := fleet.Define[old](f, "order")
	fleet.On(people, "move", func(_ context.Context, s *fleet.Step[old], _ struct{}) error {
		s.State.Past = append(s.State.Past, address{"Bonn"})
		s.State.Name, s.State.Home.City = "", "Oslo"
		s.State.Known["ann"].City = "Kiel"
		return nil
	})
	fleet.On(people, "forget", func(_ context.Context, s *fleet.Step[old], _ struct{}) error {
		delete(s.State.Known, "bob")
		return nil
	})
	e := store.NewExecution("order")
	e.ID, e.Status = "a", store.StatusRunning
	var err error
	if e.Context, err = store.ParseObject(`{"name":"x","big":12345678901234567890,"home":{"city":"Rome","zip":"1"},"past":[{"city":"Pisa","zip":"2"}],` +
		`"next":[{"city":"Lyon","zip":"3"},{"zip":"4","city":"Nice"}],"known":{"bob":{"city":"Bath","zip":"5"},"ann":{"city":"Cork","zip":"6"}}}`); err != nil {
		t.Fatal(err)
	}
	if _, err := f.Store().Save(t.Context(), e).Await(t.Context()); err != nil {
		t.Fatal(err)
	}
	send(t, f, "a", "move", nil)
	send(t, f, "a", "forget", nil)
	run(t, f)
	want := `{"big":12345678901234567890,"home":{"city":"Oslo","zip":"1"},"past":[{"city":"Pisa","zip":"2"},{"city":"Bonn"}],` +
		`"next":[{"city":"Lyon","zip":"3"},{"zip":"4","city":"Nice"}],"known":{"ann":{"city":"Kiel","zip":"6"}}}`
	until(t, "the events are handled", func() bool { return len(inbox(t, f)) == 0 })
	if e, _ := load(t, f, "a"); e.Context.Raw() != want {
		t.Errorf("%s, want %s", e.Context.Raw(), want)
	}
}

// add is a handler that notes the number of an event.
func add(_ context.Context, s *fleet.Step[order], e item) error {
	s.State.Items = append(s.State.Items, e.N)
	return nil
}
