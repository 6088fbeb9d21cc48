package bounds

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/polling"
	"github.com/quorate/quorate/store"
)

// playLoops sends the statements of RunTimers and Relay, behind the timers and messages of others.
func (w *world) playLoops(s *store.Store) {
	w.scene("loops")
	timers := polling.Timers{Store: s, Definition: "plain", Name: "t"}
	outbox := polling.Outbox{Store: s, Target: "plain"}
	must(timers.Poll(w.ctx))
	must(outbox.Poll(w.ctx))
	page := must(outbox.Page(w.ctx, 0))
	must(outbox.Remaining(w.ctx, []int64{page[0].Seq}))
	outbox.Skip(slices.Values([]polling.Record{page[0].Record}))
	must(outbox.Poll(w.ctx))
	must(outbox.Page(w.ctx, 0))
	messages := tables.Outbox{Store: s}
	_, _, err := messages.List(w.ctx, tables.OutboxQuery{Execution: "none", Limit: 50})
	w.ok(err)
	must(messages.Discard(w.ctx, must(messages.Find(w.ctx, page[0].Seq))))
	w.ok(outbox.Remove(w.ctx, page))

	reporter := polling.Reporter{Store: s, ID: "process"}
	w.ok(reporter.Write(w.ctx, polling.Report{}))
	must(reporter.HasExpired(w.ctx))
	w.ok(reporter.Delete(w.ctx))
}
