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

// runInboxReads performs the inbox reads that the scheduler requests, and returns their results to it, until ctx ends.
func (w *worker) runInboxReads(ctx context.Context) {
	src := source.NewProber(source.New(ctx, w.process.Store), w.process.Log)
	for {
		select {
		case <-ctx.Done():
			return
		case read := <-w.reads:
			res := read.Perform(src)
			if w.shouldLogFailure(ctx, res.Err, "inbox") {
				w.process.Log.Warn("fleet: the inbox cannot be read", "error", res.Err)
			}
			w.withCore(func(c *sched.Core) { c.ReadDone(res) })
		}
	}
}

// listen passes the database's notifications of new events to the scheduler until ctx ends, and listens again after a
// failure or a change of slots. While it is not listening, the scheduler polls more often. listen gives up if the
// connection cannot receive notifications. If the engine has none at all, listen calls runGlances instead.
func (w *worker) listen(ctx context.Context) {
	notifier, canNotify := w.process.Store.Sync().Engine().(engine.Notifier)
	if !canNotify {
		w.runGlances(ctx)
		return
	}
	for {
		err := w.listenToSlots(ctx, notifier)
		w.reportListeningEnded()
		if errors.Is(err, errSlotsChanged) {
			continue
		}
		if errors.Is(err, errors.ErrUnsupported) {
			w.cannotListen.Store(true) // this also ends watchSQLSends
			w.process.Log.Info("fleet: notifications do not work on this connection, so the inbox is polled", "reason", err)
			return
		}
		if w.shouldLogFailure(ctx, err, "listen") {
			w.process.Log.Warn("fleet: listening for new events failed; polling until it works again", "error", err)
		}
		if !retry.Sleep(ctx, time.Second) {
			return
		}
	}
}

// reportNotification tells the scheduler that notifications work, and that there may be new events.
func (w *worker) reportNotification() {
	const isListening = true
	w.withCore(func(c *sched.Core) { c.Notified(isListening) })
}

// reportListeningEnded tells the scheduler that notifications have stopped. The scheduler then reads the inbox, in case
// a notification was missed.
func (w *worker) reportListeningEnded() {
	const isListening = false
	w.withCore(func(c *sched.Core) { c.Notified(isListening) })
}

// errSlotsChanged is returned by listenToSlots when it must be called again with new topics.
var errSlotsChanged = errors.New("the process has other slots now")

// slotsDebounce is how long the listener waits after a change of slots before it compares topics, because slots usually
// move in groups.
const slotsDebounce = 50 * time.Millisecond

// listenToSlots listens for notifications on the topics of the slots that this process owns. It returns when listening
// ends, or with errSlotsChanged when those topics have changed.
//
// A send normally notifies only the topic of its slot. All processes are notified by SendTx on PostgreSQL, a replay,
// pg_notify, a commit for more than 16 slots, and any send on SQLite without the folder of topics.
func (w *worker) listenToSlots(ctx context.Context, notifier engine.Notifier) error {
	topics := w.ownedTopics()
	ctx, stop := context.WithCancel(enginectx.WithTopics(ctx, topics))
	defer stop()
	ended := make(chan error)
	go func() { ended <- notifier.Listen(ctx, store.InboxChannel, w.reportNotification) }()
	for {
		select {
		case err := <-ended:
			return err
		case <-w.slotsChanged:
			if !retry.Sleep(ctx, slotsDebounce) {
				continue // ctx has ended, so Listen is about to return
			}
			if !slices.Equal(topics, w.ownedTopics()) {
				stop()
				<-ended
				return errSlotsChanged
			}
		}
	}
}

// ownedTopics returns the notification topics of this process's slots, sorted and without duplicates.
func (w *worker) ownedTopics() (ownedTopics []topic.Topic) {
	w.withCore(func(c *sched.Core) {
		for id := range c.Slots() {
			ownedTopics = append(ownedTopics, topic.Of(id))
		}
	})
	slices.Sort(ownedTopics)
	return slices.Compact(ownedTopics)
}
