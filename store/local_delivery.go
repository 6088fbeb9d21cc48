package store

import (
	"context"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/local"
	"github.com/quorate/quorate/internal/base/topic"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// Under light load, a batch is often a single event for an execution that the sending process owns. Its worker gets
// the event from the response, and a notification would only cause a poll that finds nothing new. So on PostgreSQL such
// a request does not notify the owner. The store wakes the owner separately when the response cannot deliver the event:
//
//   - The slot has moved. Its new owner may have read the inbox before the event was committed. A slot that moves
//     after the response needs no notification, because each new owner begins by reading the inbox.
//   - The response is lost. The event may be committed all the same. While a response hangs, the regular poll finds it.
//
// SQLite always notifies. It cannot reach an application's listeners on InboxChannel without waking the workers too.

// wakeTimeout bounds a separate notification, since the sender waits for it.
const wakeTimeout = time.Second

// localSend is a batch of one due event, whose execution a worker of this process owned when the batch was planned.
type localSend struct {
	event    *plan.Send
	receiver local.Receiver
}

// localSendOf returns batch as a localSend, or nil if it is not one.
func localSendOf(ctx context.Context, batch []*plan.Write) *localSend {
	event := plan.SingleEvent(batch)
	if event == nil {
		return nil
	}
	receiver := local.Owner(ctx, event.Definition, event.ID)
	if receiver == nil {
		return nil
	}
	return &localSend{event, receiver}
}

// exec runs statements that have no notification, and wakes the event's owner unless the response delivers the event.
func (l *localSend) exec(ctx context.Context, eng engine.Notifier, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := eng.Exec(enginectx.BroadcastOnly.Mark(ctx), stmts)
	isDelivered := err == nil && l.isStillLocal()
	mayBeStored := err == nil || engine.OutcomeOf(err) != engine.NotApplied
	if mayBeStored && !isDelivered {
		l.wakeOwner(ctx, eng)
	}
	return results, err
}

func (l *localSend) isStillLocal() bool { return l.receiver.Owns(l.event.Definition, l.event.ID) }

// wakeOwner makes the current owner of the event's slot read the inbox.
func (l *localSend) wakeOwner(ctx context.Context, eng engine.Notifier) {
	if l.isStillLocal() {
		l.receiver.Poll()
		return
	}
	ctx, cancel := context.WithTimeout(ctx, wakeTimeout)
	defer cancel()
	ctx = enginectx.WithTopics(ctx, []topic.Topic{topic.Of(Slot(l.event.Definition, l.event.ID))})
	// A failure does not concern the sender, and the owner's regular poll finds the event.
	_, _ = eng.Exec(ctx, []engine.Statement{eng.Notification(InboxChannel)})
}
