package bounds

import (
	"errors"
	"net/http"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

func listOfJobs() []bound {
	return []bound{
		is("shelves", 1000, 0, "the latest execution of each definition and status"),
		is("definitions with events", 200, 0, "a look into an index for each"),
		is("latest executions", 750, 0, "up to 250 keys"),
		is("definitions with earlier jobs", 200, 0, "a look into an index for each"),
		is("latest earlier jobs", 1500, 0, "up to 250 keys"),
		is("count earlier jobs", 6000, 0, "counts to 1,000"),
		is("latest events", 750, 0, "up to 250 keys"),
		is("events that fell due", 3000, 0, "up to 1,000 keys"),
		is("jobs with a prefix", 3000, 0, "up to 1,000 keys"),
		is("jobs with a label", 6000, 0, "up to 1,000 ids, with a look for each"),
		is("labels of a parked job", few, 0, "its key"),
		is("parked jobs with a label", 300_000, 0, "the latest 100,000 of a definition"),
		is("sizes of jobs", few, 0, "its keys"),
		is("rows of jobs", few, 0, "its keys"),
		is("ids of jobs", 5000, 0, "up to 1,000 rows of an index"),
		is("ids of few jobs", 5000, 0, "the same"),
		is("ids of children", 1000, 0, "the children of one parent"),
		is("sizes at ids", 10_000, 0, "up to 1,000 jobs of each id"),
		is("rows at ids", 5000, 0, "up to 1,000 jobs"),
		is("keys at ids", few, 0, "the jobs of its ids"),
		is("make due", few, 4, "its keys"),
		is("delete earlier job", few, 1, "its key"),
		is("count starts", 25_000, 0, "counts to 1,000, with a few looks for the execution of each"),
		is("count jobs exactly", 2_500_000, 0, "counts to 100,000, and only as often as its cost allows"),
		is("outlines of events", few, 0, "its keys"),
		is("requests to cancel", 2500, 0, "up to 250 urgent events"),
		is("cancels at ids", few, 0, "the delayed and urgent events of its ids"),
		is("errors of jobs", 80_000, 0, "the latest 10,000, each with its labels"),
		is("count on a shelf", 6000, 0, "counts to 1,000"),
	}
}

// playListOfJobs reads that list in each state, and searches it by each index and by none.
func (w *world) playListOfJobs(f *fleet.Fleet, ui http.Handler) {
	w.scene("list of jobs")
	must(control.Operator{Process: hidden.Of(f).Process()}.CancelPaused(w.ctx, "post", 0))
	for _, view := range []string{"?view=list", "?view=list&definition=post&state=parked", "?search=post/done/700", "?id=post/done/700"} {
		w.browse(ui, view)
	}
	queries := []joblist.Query{
		{}, {Definition: "delivery"}, {Prefix: "post/done/70"}, {Labels: []store.Label{{Name: "customer", Value: "acme"}}, MostRead: 600},
		{Search: "nowhere", MostRead: 600}, {Search: "customer=nobody", MostRead: 600},
	}
	for _, state := range joblist.States {
		queries = append(queries, joblist.Query{States: []jobrows.State{state}, MostRead: 600})
	}
	for _, q := range queries {
		if q.Cursor = must(joblist.Read(w.ctx, f.Store().Sync(), q)).Next; q.Cursor != "" {
			must(joblist.Read(w.ctx, f.Store().Sync(), q))
		}
	}
	w.playJobsByID(f)
}

// playJobsByID reads a page by each of its indexes, and sends the statements that only the actions on a list have.
func (w *world) playJobsByID(f *fleet.Fleet) {
	s := f.Store().Sync()
	for _, q := range []joblist.Query{
		{},
		{Prefix: "post/done/70"},
		{States: []jobrows.State{jobrows.Parked, jobrows.Failed}, Limit: 5},
		{States: []jobrows.State{jobrows.Retrying}, Definition: "post", Since: time.Now().Add(-day)},
		{Labels: []store.Label{{Name: "customer", Value: "nobody"}}},
		{Parent: "post/done/700"},
	} {
		if q.Cursor = must(joblist.ReadByID(w.ctx, s, q)).Next; q.Cursor != "" {
			must(joblist.ReadByID(w.ctx, s, q))
		}
	}
	must(tables.Inbox{Store: s}.CancelsAt(w.ctx, []string{"post/scheduled/70", "order/5"}))
	scheduled := must(joblist.Read(w.ctx, s, joblist.Query{IDs: []string{"post/scheduled/70"}})).Rows[0]
	must(tables.Jobs{Store: s}.ParkedLabels(w.ctx, &store.InboxEntry{Seq: scheduled.Seq, Parked: true}))
	w.ok(tables.Inbox{Store: s}.MakeDue(w.ctx, []int64{scheduled.Seq}, time.Now()))
	if err := (tables.History{Store: s}).Delete(w.ctx, "delivery/busy", true, 7, time.Now()); !errors.Is(err, store.ErrNotFound) {
		w.Errorf("deleting a job that has ended at another time: got %v, want %v", err, store.ErrNotFound)
	}
}
