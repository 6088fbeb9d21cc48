package process

import (
	"context"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Questions are the kinds of events that workflows answer.
type Questions struct{ declared sync.Map }

// Declare records that a workflow answers a kind of event.
func (q *Questions) Declare(workflow, kind string) { q.declared.Store([2]string{workflow, kind}, true) }

// Has reports whether a workflow has declared that it answers a kind of event.
func (q *Questions) Has(workflow, kind string) bool {
	_, found := q.declared.Load([2]string{workflow, kind})
	return found
}

// NewMarkers records when each workflow's function last reached a marker that was new to this process.
type NewMarkers struct{ times sync.Map }

// Note records that a workflow's function has just reached a new marker.
func (n *NewMarkers) Note(workflow string) { n.times.Store(workflow, time.Now()) }

// HasWithin reports whether a workflow's function reached a new marker less than d ago.
func (n *NewMarkers) HasWithin(workflow string, d time.Duration) bool {
	at, found := n.times.Load(workflow)
	return found && time.Since(at.(time.Time)) < d
}

// forwardReplies sends the replies to dropped calls to the runs that made them. It reads the stored replies, since
// another process may have answered first. If that fails, the runs find the replies later.
func (p *Process) forwardReplies(ctx context.Context, dropped []*store.InboxEntry) {
	var calls []*replies.Call
	var runs []record.CallingRun
	for _, e := range dropped {
		if run, ok := record.CallingRunOf(&e.Event); ok {
			calls, runs = append(calls, &replies.Call{Execution: e.ExecutionID, ID: record.CallID(&e.Event)}), append(runs, run)
		}
	}
	results, err := replies.Find(ctx, p.Store.Sync(), calls, false)
	var sends []store.Send
	for i, r := range results {
		if data, broken := store.ParseObject(r.Text); r.State == replies.Answered && broken == nil {
			sends = append(sends, replies.ToRun(runs[i], store.Reply{CallID: calls[i].ID, Data: data}))
		}
	}
	if len(sends) > 0 {
		_, err = p.Store.Send(ctx, sends...).Await(ctx)
	}
	if err != nil {
		p.Log.Warn("fleet: failed to wake workflow runs whose calls were answered; they will get the replies late", "execution", runs[0].ID, "error", err)
	}
}
