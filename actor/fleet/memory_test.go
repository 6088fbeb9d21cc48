package fleet_test

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// However many executions have events that wait, a process holds those that are next.
func TestBacklogStaysInTheDatabase(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		eng, err := sqlite.Open(":memory:")
		must(t, err)
		defer eng.Close()
		var rows atomic.Int64
		link := &wire.Wire{Engine: eng}
		link.OnRead(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			for i := range results {
				rows.Add(int64(results[i].Len()))
			}
			return results, err
		})
		s := storeOn(t, link)
		const events = 8_000
		sends := make([]store.Send, events)
		for i := range sends {
			sends[i] = store.Send{DefinitionID: "order", ExecutionID: fmt.Sprint(i)}
			sends[i].Event, _ = store.NewEvent("go", nil)
		}
		for some := range slices.Chunk(sends, 500) {
			_, err := s.Send(t.Context(), some...).Await(t.Context())
			must(t, err)
		}
		var handled atomic.Int64
		free := make(chan struct{})
		defer process(t, s, handling(func(context.Context, *fleet.Step[order]) error { <-free; handled.Add(1); return nil }))()
		time.Sleep(10 * time.Second)
		if n := rows.Load(); n > 7_000 {
			t.Errorf("%d rows were read while 256 events are handled", n)
		}
		close(free)
		time.Sleep(10 * time.Second)
		if n := handled.Load(); n != events {
			t.Errorf("%d of %d events are handled", n, events)
		}
	})
}
