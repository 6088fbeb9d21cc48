package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Events that together are too large for one answer are read in several.
func TestLargeEvents(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var handled atomic.Int64
		s := storeOn(t, notifying(strict{eng}, eng))
		text := strings.Repeat("x", 10_000)
		for n := range 150 {
			e := store.Send{DefinitionID: "order", ExecutionID: fmt.Sprint(n / 50)}
			if n >= 100 {
				e.At = time.Now().Add(12 * time.Second)
			}
			e.Event, _ = store.NewEvent("go", map[string]string{"Text": text})
			s.Send(t.Context(), e)
		}
		defer process(t, s, handling(func(context.Context, *fleet.Step[order]) error { handled.Add(1); return nil }))()
		time.Sleep(15 * time.Second)
		if n := handled.Load(); n != 150 {
			t.Errorf("%d events are handled", n)
		}
	})
}

// The event of an execution that cannot be read says why it waits, and goes on when that is mended.
func TestUnreadableExecution(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		handling(func(context.Context, *fleet.Step[order]) error { return nil })(f.Fleet)
		f.Send("order", "a", "go", nil)
		exec := func(sql string) {
			t.Helper()
			execute(t, f.Fleet, engine.Statement{SQL: sql})
		}
		exec(`UPDATE executions SET data='{'||data,version=2 WHERE id='a' AND version=1`)
		f.Fleet.Send(t.Context(), "order", "a", "go", nil)
		time.Sleep(time.Minute)
		if w := f.Waiting("a"); len(w) != 1 || w[0].Error == "" || w[0].Parked {
			t.Errorf("waiting: %v", w)
		}
		exec(`UPDATE executions SET data=substr(data,2),version=1 WHERE id='a' AND version=2`)
		time.Sleep(time.Minute)
		if w := f.Waiting("a"); len(w) != 0 {
			t.Errorf("waiting: %v", w)
		}
	})
}

// A handler may fail however often the row says that it did, and however long the first pause is.
func TestAnyNumberOfAttempts(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		handling(func(context.Context, *fleet.Step[order]) error { return errors.New("no stock") }, fleet.WithRetryPause(math.MaxInt64), fleet.WithMaxAttempts(math.MaxInt))(f.Fleet)
		event, err := store.NewEvent("go", nil)
		if err != nil {
			t.Fatal(err)
		}
		text, err := event.MarshalJSON()
		if err != nil {
			t.Fatal(err)
		}
		for i, attempts := range []int64{math.MinInt64, -5, 0, 20, 1 << 30} {
			id := engine.Text(fmt.Sprint(i))
			execute(t, f.Fleet, engine.Statement{SQL: `INSERT INTO quorate_inbox(definition_id,execution_id,attempts,event) SELECT 'order',?1,?2,?3 WHERE NOT EXISTS(SELECT 1 FROM quorate_inbox WHERE execution_id=?1)`,
				Args: []engine.Value{id, engine.Int(attempts), engine.Text(string(text))}})
		}
		f.Advance(time.Minute)
		for i := range 5 {
			if w := f.Waiting(fmt.Sprint(i)); len(w) != 1 || w[0].Error != "no stock" || w[0].In < math.MaxInt64-5*time.Minute {
				t.Errorf("%d: %v", i, w)
			}
		}
	})
}

// An error may quote whatever it likes: a short text of it is kept.
func TestLongErrors(t *testing.T) {
	testkit.Slow(t)
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		handling(func(context.Context, *fleet.Step[order]) error {
			return fleet.Permanent(errors.New("the server said: " + strings.Repeat("ü", 10<<20)))
		}, fleet.WithHalt())(f.Fleet)
		f.Send("order", "a", "go", nil)
		// Send returns once the execution is suspended, and the write that parks the event may have to be repeated.
		until(t, "the event is parked", func() bool { return f.Waiting("a")[0].Parked })
		w := f.Waiting("a")
		if len(w) != 1 || len(w[0].Error) > 100_000 || !strings.HasPrefix(w[0].Error, "the server said: ü") {
			t.Errorf("%d events, with an error of %d bytes", len(w), len(w[0].Error))
		}
		if x := f.Execution("a"); x.Status != store.StatusSuspended || len(x.Error) > 100_000 {
			t.Errorf("%s, with an error of %d bytes", x.Status, len(x.Error))
		}
	})
}

// A message that cannot be read is parked, not delivered as an empty one.
func TestUnreadableMessage(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[item]
		f.Publisher("mail", mails.Publish)
		execute(t, f.Fleet, engine.Statement{SQL: `INSERT INTO quorate_inbox(definition_id,execution_id,event) SELECT 'publisher:mail','a','{}' WHERE NOT EXISTS(SELECT 1 FROM quorate_inbox)`})
		f.Advance(time.Minute)
		if w := f.Waiting("a"); len(w) != 1 || !w[0].Parked || len(mails.Messages()) != 0 {
			t.Errorf("waiting: %v; delivered: %v", w, mails.Messages())
		}
	})
}

// strict is an engine that refuses answers above a size.
type strict struct{ engine.Engine }

func (s strict) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := s.Engine.Query(ctx, level, stmts)
	size := 0
	for i := range results {
		for n := range results[i].Len() {
			for _, v := range results[i].Row(n) {
				text, _ := v.Bytes()
				size += len(text)
			}
		}
	}
	if size > 1<<18 {
		return nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrTooLarge, Err: errors.New("the answer is too large")}
	}
	return results, err
}

// An event that cannot be read is parked, and holds up no others.
func TestUnreadableEvent(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		fleet.On(fleet.Define[order](f, "order"), "item", add)
		execute(t, f, engine.Statement{
			SQL:  `INSERT INTO quorate_inbox(definition_id,execution_id,slot,event) SELECT 'order','a',?,'{}' WHERE NOT EXISTS(SELECT 1 FROM quorate_inbox)`,
			Args: []engine.Value{engine.Int(store.Slot("order", "a"))},
		})
		send(t, f, "a", "item", item{1})
		run(t, f)
		until(t, "the next event is handled", func() bool { _, o := load(t, f, "a"); return len(o.Items) == 1 })
		if parked, err := f.Parked(t.Context(), 0, 0); err != nil || len(parked) != 1 || !strings.Contains(parked[0].Error, "id is missing") {
			t.Errorf("parked are %+v, %v", parked, err)
		}
	})
}
