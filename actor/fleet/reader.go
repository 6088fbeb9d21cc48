package fleet

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/source"
	"github.com/quorate/quorate/internal/retry"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// read performs the scheduler's reads until ctx ends.
func (r *runner) read(ctx context.Context) {
	src := source.New(ctx, r.store)
	for {
		select {
		case <-ctx.Done():
			return
		case read := <-r.reads:
			res := read.Perform(src)
			if res.Err != nil && ctx.Err() == nil && r.isNews("inbox") {
				r.log.Warn("fleet: the inbox cannot be read", "error", res.Err)
			}
			r.input(func(c *sched.Core) { c.ReadDone(res) })
		}
	}
}

// listen lets the database tell of others' events, if it can. Otherwise the scheduler polls often.
func (r *runner) listen(ctx context.Context) {
	n, ok := r.store.Sync().Engine().(engine.Notifier)
	for ok {
		err := n.Listen(ctx, store.InboxChannel, func() { r.input(func(c *sched.Core) { c.Notified(true) }) })
		r.input(func(c *sched.Core) { c.Notified(false) })
		if errors.Is(err, errors.ErrUnsupported) {
			r.log.Info("fleet: notifications do not work on this connection, so the inbox is polled", "reason", err)
			return
		}
		if err != nil && ctx.Err() == nil && r.isNews("listen") {
			r.log.Warn("fleet: not told of new events; polling for them meanwhile", "error", err)
		}
		ok = retry.Sleep(ctx, time.Second)
	}
}
