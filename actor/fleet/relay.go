package fleet

import (
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// relay is the attempt.Executor of a publisher, whose executions have no state.
type relay struct {
	*task
	delivered []*store.InboxEntry
}

func (*relay) Load(bool) error                                  { return nil }
func (*relay) Declines(*store.InboxEntry, bool) bool            { return false }
func (*relay) Current() (bool, error)                           { return true, nil }
func (*relay) Interrupt() error                                 { return nil }
func (*relay) Parking(*store.InboxEntry, attempt.Failure) error { return nil }

func (t *relay) Handle(events []*store.InboxEntry) attempt.Outcome {
	switch first := events[0]; {
	case first.Err != nil:
		return attempt.Outcome{Err: Permanent(first.Err)}
	case first.Event.Kind == record.WakeKind:
		t.delivered = events[:1]
		return attempt.Outcome{Handled: 1}
	}
	if bad := slices.IndexFunc(events, func(e *store.InboxEntry) bool { return e.Err != nil || e.Event.Kind == record.WakeKind }); bad > 0 {
		events = events[:bad]
	}
	messages := make([]Message, len(events))
	for i, e := range events {
		messages[i] = Message{ID: e.Event.ID, Execution: t.id, Data: e.Event.Data}
	}
	// Each call has its own timeout. This one is for a publisher that ignores it.
	const year = 365 * 24 * time.Hour
	c := t.begin(max(t.q.timeout, slowCall+time.Duration(len(events)+2)*min(t.q.timeout, year)), events[0])
	sent, err := t.q.outlet.deliver(c.ctx, messages, events[0].Attempts > 0 || events[0].Crashes > 0)
	if err = c.end(err); sent == len(events) {
		err = nil
	}
	t.delivered = events[:sent]
	return attempt.Outcome{Handled: sent, Err: err}
}

func (t *relay) Commit() (_, _ []string, err error) {
	if _, err = t.r.store.DropEntries(t.r.ctx, t.delivered...).Await(t.r.ctx); err != nil {
		err = unreachable{fmt.Errorf("messages that were delivered may come again: %w", err)}
	}
	return nil, nil, err
}
