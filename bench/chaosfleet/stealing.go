package main

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// crowded is the definition that provokes work stealing. It has one worker in each process, and its
// executions, which all fall into one slot, bring work for one and a half.
const (
	crowded      = "crowded"
	crowdedTakes = 250 * time.Millisecond
	crowdedSlot  = 42

	eventsStolen = "events stolen"
)

func (w *worker) defineCrowded() {
	handle := func(ctx context.Context, s *fleet.Step[state], e item) error {
		s.State.Got = append(s.State.Got, e.N)
		if w.isThief(ctx, s.ID) {
			w.tell(line{Kind: "stolen"})
		}
		retry.Sleep(ctx, crowdedTakes)
		return nil
	}
	d := fleet.Define[state](w.f, crowded, fleet.WithConcurrency(1))
	fleet.On(d, known, handle)
	fleet.On(d, crowded, handle)
}

// crowd starts executions until ctx ends. They are judged as trials: each event once and in order.
func (r *run) crowd(ctx context.Context, f *fleet.Fleet) error {
	var g errgroup.Group
	g.SetLimit(10)
	for n := 0; ctx.Err() == nil; n++ {
		if id := fmt.Sprint(crowded, ".", n); store.Slot(crowded, id)%store.Slots == crowdedSlot {
			g.Go(func() error { return r.startTrial(ctx, f, crowded, id, crowded) })
			retry.Sleep(ctx, 2*crowdedTakes)
		}
	}
	return g.Wait()
}

// isThief reports whether an execution's event is delegated, and another process holds its slot. An owner
// takes many of its offers back, so the first alone proves nothing.
func (w *worker) isThief(ctx context.Context, id string) bool {
	res, err := w.f.Store().Sync().Engine().Query(ctx, engine.Linearizable, []engine.Statement{{
		SQL:  "SELECT token FROM quorate_locks WHERE name=? AND deadline_us>? AND EXISTS(SELECT 1 FROM quorate_inbox WHERE execution_id=? AND due>0 AND due=2)",
		Args: []engine.Value{engine.Text(fmt.Sprint("~fleet/", crowded, "/", crowdedSlot)), engine.Int(time.Now().UnixMicro()), engine.Text(id)},
	}})
	if err != nil || res[0].Len() == 0 {
		return false
	}
	owner, _ := lease.Worker(text(res[0].Row(0)[0]))
	return owner != "" && !strings.HasSuffix(owner, fmt.Sprint(":", os.Getpid()))
}
