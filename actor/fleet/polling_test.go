package fleet_test

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// counted counts what an engine is asked.
type counted struct {
	engine.Engine
	reads, writes *atomic.Int64
}

func (c counted) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	c.writes.Add(1)
	return c.Engine.Exec(ctx, stmts)
}

func (c counted) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	c.reads.Add(1)
	return c.Engine.Query(ctx, level, stmts)
}

// A process with nothing to do hardly asks the database, however much it defines, and writes nothing
// but its lease.
func TestIdleFleetAsksLittle(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var reads, writes atomic.Int64
		defer process(t, storeOn(t, notifying(counted{eng, &reads, &writes}, eng)), func(f *fleet.Fleet) {
			for n := range 7 {
				fleet.On(fleet.Define[order](f, fmt.Sprint("order", n)), "item", add)
			}
		}, fleet.WithLease(0))()
		time.Sleep(20 * time.Second)
		// It reads twice a second, and looks for expired rows every ten. One of the two reads has a random interval, which
		// can be as short as 7/8 s.
		const jitter = 60*8/7 - 60 + 2
		most := int64(2*60 + 6 + jitter)
		if _, ok := eng.(engine.Notifier); !ok {
			most *= 2 // it looks for what others have sent
		}
		if eng.Traits().Name == "rqlite" {
			most += int64(time.Minute/feed.GlanceInterval) - 90 // a glance is cheap, and spares three polls of four
		}
		if eng.Traits().Dialect == engine.PostgreSQL {
			most += 60 / 15 // it looks whether anybody has called quorate_send
		}
		reads.Store(0)
		writes.Store(0)
		time.Sleep(time.Minute)
		if r, w := reads.Load(), writes.Load(); r > most || w > 60/3 {
			t.Errorf("%d reads and %d writes in a minute", r, w)
		}
	})
}

// A burst that another process has sent is handled in one go, not a page at each look.
func TestBurst(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var handled atomic.Int64
		defer process(t, storeOn(t, eng), handling(func(context.Context, *fleet.Step[order]) error { handled.Add(1); return nil }))()
		time.Sleep(5 * time.Second)
		const events = 1200
		sends := make([]store.Send, events)
		for i := range sends {
			sends[i] = store.Send{DefinitionID: "order", ExecutionID: fmt.Sprint(i)}
			sends[i].Event, _ = store.NewEvent("go", nil)
		}
		other := storeOn(t, eng)
		for some := range slices.Chunk(sends, 500) {
			if _, err := other.Send(t.Context(), some...).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		time.Sleep(time.Second)
		if n := handled.Load(); n != events {
			t.Errorf("%d of %d events are handled after a second", n, events)
		}
	})
}

// After a restore, sequence numbers come again.
func TestSequenceNumbersGoBack(t *testing.T) {
	for _, again := range []int{3, 15} { // fewer and more than were lost
		t.Run(fmt.Sprint(again), func(t *testing.T) {
			everywhere(t, func(t *testing.T, eng engine.Engine) {
				var handled atomic.Int64
				process(t, storeOn(t, eng), handling(func(context.Context, *fleet.Step[order]) error { handled.Add(1); return nil }))
				sendAll(t, eng, 10, "go")
				time.Sleep(20 * time.Second)
				sql := `UPDATE sqlite_sequence SET seq=1 WHERE name='quorate_inbox'`
				if eng.Traits().Dialect == engine.PostgreSQL {
					sql = `SELECT setval(pg_get_serial_sequence('quorate_inbox','seq'),1)`
				}
				execute(t, fleetOn(t, eng), engine.Statement{SQL: sql})
				sendAll(t, eng, again, "go")
				if time.Sleep(6 * time.Second); handled.Load() < int64(10+again) || len(inbox(t, fleetOn(t, eng))) > 0 {
					t.Errorf("%d of %d events are handled", handled.Load(), 10+again)
				}
			})
		})
	}
}
