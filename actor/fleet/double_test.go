package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Events whose sender did not get the database's answer at first are there once, and in order.
func TestSendWithLostAnswer(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		remote(t, source)
		link := new(wire.Wire)
		f := open(t, func(ctx context.Context) (engine.Engine, error) {
			e, err := source(ctx)
			link.Engine = e
			return link, err
		})
		// Each write goes a second time, as if its answer had been lost.
		link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			_, err := send()
			if err != nil {
				return nil, err
			}
			return send()
		})
		want := []string{"0", "1", "2", "3", "4"}
		sends := make([]store.Send, len(want))
		for i, kind := range want {
			sends[i] = store.Send{DefinitionID: "order", ExecutionID: "a"}
			sends[i].Event, _ = store.NewEvent(kind, nil)
		}
		if _, err := f.Store().Send(t.Context(), sends...).Await(t.Context()); err != nil {
			t.Fatal(err)
		}
		left, err := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
		var kinds []string
		for _, e := range left {
			kinds = append(kinds, e.Event.Kind)
		}
		if err != nil || !slices.Equal(kinds, want) {
			t.Errorf("%v, %v", kinds, err)
		}
	})
}

// A step takes effect once, whatever becomes of the answers to its commit.
func TestLostAnswers(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		remote(t, source)
		const executions, events = 10, 10
		f := open(t, func(ctx context.Context) (engine.Engine, error) {
			e, err := source(ctx)
			return &forgetful{Engine: e}, err
		})
		orders := fleet.Define[order](f, "order")
		fleet.On(orders, "item", func(_ context.Context, s *fleet.Step[order], e item) error {
			s.State.Items = append(s.State.Items, e.N)
			s.Send("total", "sent", "item", e)
			s.Spawn("child", e)
			s.After(fmt.Sprint(e.N), time.Millisecond)
			s.Publish("log", e)
			return nil
		})
		fleet.On(orders, fleet.AnyKind, func(_ context.Context, s *fleet.Step[order], _ struct{}) error {
			s.Send("total", strings.Split(s.Kind, ":")[0], "item", item{})
			return nil
		})
		fleet.On(fleet.Define[order](f, "total"), "item", add)
		fleet.On(fleet.Define[order](f, "child"), fleet.Start, func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Finish("end"); return nil })
		var mu sync.Mutex
		published := make(map[string]bool)
		f.Publisher("log", func(_ context.Context, messages []fleet.Message) error {
			mu.Lock()
			defer mu.Unlock()
			for _, m := range messages {
				published[m.ID] = true
			}
			return nil
		})
		var sent []*actor.DoneFuture
		for n := range events {
			for x := range executions {
				sent = append(sent, f.Send(t.Context(), "order", fmt.Sprint(x), "item", item{n}))
			}
		}
		if _, err := actor.AwaitAll(t.Context(), sent...); err != nil {
			t.Fatal(err)
		}
		run(t, f)
		until(t, "nothing waits", func() bool {
			left, err := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
			return err == nil && len(left) == 0
		})
		for _, id := range []string{"sent", "timer", "child"} {
			if _, o := load(t, f, id); len(o.Items) != executions*events {
				t.Errorf("%s: %d", id, len(o.Items))
			}
		}
		for x := range executions {
			if _, o := load(t, f, fmt.Sprint(x)); !slices.Equal(o.Items, []int{0, 1, 2, 3, 4, 5, 6, 7, 8, 9}) {
				t.Errorf("%d: %v", x, o.Items)
			}
		}
		if len(published) != executions*events {
			t.Errorf("%d messages", len(published))
		}
	})
}

// forgetful is an engine that loses the answer to each third write.
type forgetful struct {
	engine.Engine
	writes atomic.Int64
}

func (e *forgetful) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := e.Engine.Exec(ctx, stmts)
	if err == nil && e.writes.Add(1)%3 == 0 {
		return nil, &engine.Error{Op: "exec", Outcome: engine.Unknown, Reason: engine.ErrUnavailable, Err: errors.New("the answer is lost")}
	}
	return results, err
}
