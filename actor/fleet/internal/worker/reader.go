package worker

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/source"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/base/topic"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// read performs the scheduler's reads until ctx ends.
func (w *worker) runInboxReads(ctx context.Context) {
	src := source.NewProber(source.New(ctx, w.process.Store), w.process.Log)
	for {
		select {
		case <-ctx.Done():
			return
		case read := <-w.reads:
			res := read.Perform(src)
			if res.Err != nil && ctx.Err() == nil && w.env.News.IsNews("inbox") {
				w.process.Log.Warn("fleet: the inbox cannot be read", "error", res.Err)
			}
			w.withCore(func(c *sched.Core) { c.ReadDone(res) })
		}
	}
}

// listen lets the database tell of others' events, if it can. Otherwise the scheduler polls often.
func (w *worker) listen(ctx context.Context) {
	n, ok := w.process.Store.Sync().Engine().(engine.Notifier)
	if !ok {
		w.runGlances(ctx)
	}
	for ok {
		err := w.listenToSlots(ctx, n)
		w.withCore(func(c *sched.Core) { c.Notified(false) })
		if errors.Is(err, errSlotsChanged) {
			continue
		}
		if errors.Is(err, errors.ErrUnsupported) {
			w.cannotListen.Store(true)
			w.process.Log.Info("fleet: notifications do not work on this connection, so the inbox is polled", "reason", err)
			return
		}
		if err != nil && ctx.Err() == nil && w.env.News.IsNews("listen") {
			w.process.Log.Warn("fleet: listening for new events failed; polling until it works again", "error", err)
		}
		ok = retry.Sleep(ctx, time.Second)
	}
}

var errSlotsChanged = errors.New("the process has other slots now")

// slotsSettle is how long the listener waits for more slots to move, since they do so in groups.
const slotsDebounce = 50 * time.Millisecond

// listenToSlots listens for the events of the slots that this process has, until those change.
func (w *worker) listenToSlots(ctx context.Context, n engine.Notifier) error {
	topics := w.ownedTopics()
	ctx, stop := context.WithCancel(enginectx.WithTopics(ctx, topics))
	defer stop()
	ended := make(chan error)
	go func() {
		ended <- n.Listen(ctx, store.InboxChannel, func() { w.withCore(func(c *sched.Core) { c.Notified(true) }) })
	}()
	for {
		select {
		case err := <-ended:
			return err
		case <-w.slotsChanged:
			if retry.Sleep(ctx, slotsDebounce) && !slices.Equal(topics, w.ownedTopics()) {
				stop()
				<-ended
				return errSlotsChanged
			}
		}
	}
}

// topics returns those of this process's slots, in order.
func (w *worker) ownedTopics() (ownedTopics []topic.Topic) {
	w.withCore(func(c *sched.Core) {
		for id := range c.Slots() {
			ownedTopics = append(ownedTopics, topic.Of(id))
		}
	})
	slices.Sort(ownedTopics)
	return slices.Compact(ownedTopics)
}
