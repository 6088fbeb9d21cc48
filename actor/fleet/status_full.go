package fleet

import (
	"context"
	"log/slog"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/coordination"
)

// Only a process that writes finds out that the database is full, and whoever asks for the status only reads. So such
// a worker takes a lease. That mostly succeeds where leases are still renewed, since their few pages have room. Where
// they are not, the status says that no process runs the definitions.

// fullInterval is the pause between two looks at what the engine has met. A look takes no request.
const fullInterval = 2 * time.Second

// announceFull holds that lease whenever the database is full, until ctx ends.
func (f *Fleet) announceFull(ctx context.Context) {
	for retry.Sleep(ctx, fullInterval) {
		if f.isFull() {
			f.holdWhileFull(ctx)
		}
	}
}

func (f *Fleet) isFull() bool { return failure.Full(f.store.Sync().Engine()) != nil }

func (f *Fleet) holdWhileFull(ctx context.Context) {
	// A provider sends its writes together, and the refusal of this one must not cost the worker its slots.
	p, err := coordination.New(ctx, f.store.Sync().Engine(), coordination.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		return
	}
	defer p.Close(context.WithoutCancel(ctx))
	slots, err := p.Slots(record.FullSlots, 1, coordination.SlotsOptions{Lease: f.options.lease})
	if err != nil {
		return
	}
	holding, release := context.WithCancel(ctx)
	released := make(chan struct{})
	go func() {
		defer close(released)
		_ = slots.Run(holding, func(ctx context.Context, _ *coordination.Slot) { <-ctx.Done() })
	}()
	for f.isFull() && retry.Sleep(ctx, fullInterval) {
	}
	release()
	<-released
}

// lookWhetherFull reports whether this process or a worker has found the database full.
func (f *Fleet) lookWhetherFull(ctx context.Context) (bool, error) {
	shares, err := coordination.LookAtSlots(ctx, f.store.Sync().Engine(), record.FullSlots)
	return shares[record.FullSlots].Processes > 0 || f.isFull(), err
}
