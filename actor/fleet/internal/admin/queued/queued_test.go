//go:build extra

package queued_test

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

type none = struct{}

var (
	must       = harness.Must
	onlyQueued = []store.Status{fleet.StatusQueued}
	anyStatus  = append(slices.Clone(record.StoredStatuses), fleet.StatusQueued)
)

// reports is a job that notes its runs. The payload "fail" is tried again, and "park" is parked.
type reports struct {
	*fleet.Method[string, string]
	mu  sync.Mutex
	ran []string
}

func defineReports(f *fleet.Fleet, opts ...fleet.Option) *reports {
	r := new(reports)
	r.Method = fleet.Job(f, "report", func(_ context.Context, in string) (string, error) {
		switch in {
		case "fail":
			return "", errors.New("no ink")
		case "park":
			return "", fleet.Permanent(errors.New("no paper"))
		}
		r.mu.Lock()
		defer r.mu.Unlock()
		r.ran = append(r.ran, in)
		return in, nil
	}, append(opts, fleet.WithRetryPause(time.Hour))...)
	return r
}

func (r *reports) runs() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Sorted(slices.Values(r.ran))
}

func (r *reports) send(t *testing.T, id, in string, opts ...fleet.SendOption) {
	t.Helper()
	_, err := r.Send(t.Context(), id, in, opts...).Await(t.Context())
	must(t, err)
	time.Sleep(time.Millisecond) // for lists by time
}

// list returns each execution as "id status". It checks that pages of any size and counts agree with Find.
func list(t *testing.T, f *fleet.Fleet, q store.ListQuery) (all []string) {
	t.Helper()
	found, more, err := f.Find(t.Context(), q, 1000)
	if must(t, err); more {
		t.Fatal("more than 1,000")
	}
	for _, size := range []int{1, 3} {
		var paged []store.Summary
		for q.Limit, q.Cursor = size, ""; ; {
			page, err := f.List(t.Context(), q)
			must(t, err)
			if paged, q.Cursor = append(paged, page.Items...), page.Next; q.Cursor == "" || len(paged) > len(found) {
				break
			}
		}
		if !slices.Equal(paged, found) {
			t.Errorf("pages of %d have %v, want %v", size, paged, found)
		}
		n, err := f.Count(t.Context(), q)
		if must(t, err); n != (store.Count{N: min(size, len(found)), More: len(found) > size}) {
			t.Errorf("the count up to %d is %v of %d", size, n, len(found))
		}
	}
	for _, it := range found {
		all = append(all, it.ID+" "+strings.ToLower(string(it.Status)))
	}
	return all
}

func wantList(t *testing.T, f *fleet.Fleet, q store.ListQuery, want string) {
	t.Helper()
	if got := strings.Join(list(t, f, q), ", "); got != want {
		t.Errorf("%+v selects\n%s, want\n%s", q, got, want)
	}
}

func wantPhase(t *testing.T, f *fleet.Fleet, id, want string) {
	t.Helper()
	in, err := f.Inspect(t.Context(), id)
	if must(t, err); in.Phase != want {
		t.Errorf("%s is %q, want %q", id, in.Phase, want)
	}
}

func untilNone(t *testing.T, f *fleet.Fleet, rows string) {
	t.Helper()
	harness.Until(t, "no "+rows, func() bool { return harness.Count(t, f, rows) == 0 })
}

func TestListsShowWhatHasNotBegun(t *testing.T) {
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f, operator := t.Context(), harness.Open(t, eng), harness.Open(t, eng)
		r := defineReports(f)
		orders := fleet.Define[none](f, "order")
		fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[none], _ none) error {
			s.After("expire", time.Hour)
			s.Publish("bus", nil)
			return nil
		})
		fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[none], _ none) error { s.Finish("paid"); return nil })
		order := func(id string, kinds ...string) {
			for _, kind := range kinds {
				_, err := f.Send(ctx, "order", id, kind, nil).Await(ctx)
				must(t, err)
			}
		}
		stop := harness.Run(t, f)
		r.send(t, "again", "")
		r.send(t, "done", "")
		r.send(t, "parked", "park")
		r.send(t, "retrying", "fail")
		order("open", "placed")
		order("paid", "placed", "paid", "paid")
		untilNone(t, f, "quorate_inbox WHERE due=0 AND parked=0 AND attempts=0 AND definition_id<>'publisher:bus'")
		stop()

		time.Sleep(time.Minute)
		since := time.Now()
		r.send(t, "x'00&", "") // rqlite would take the next text for a blob
		r.send(t, "twice", "")
		r.send(t, "twice", "")
		r.send(t, "later", "", fleet.At(time.Now().Add(time.Hour)))
		r.send(t, "again", "")
		r.send(t, "held", "")
		r.send(t, "resumed", "")
		r.send(t, "ended", "")
		order("open", "paid")
		order("paid", "placed")
		must(t, errors.Join(f.Suspend(ctx, "held"), f.Suspend(ctx, "resumed"), f.Resume(ctx, "resumed"), f.Terminate(ctx, "ended"), f.Pause(ctx, "order")))
		for _, id := range []string{"later", "nobody"} {
			_, err := f.Cancel(ctx, "report", id).Await(ctx)
			must(t, err)
		}

		for _, f := range []*fleet.Fleet{f, operator} {
			wantList(t, f, store.ListQuery{Status: anyStatus}, "again queued, done done, ended cancelled, held suspended, later queued, open running, "+
				"paid done, parked queued, resumed queued, retrying queued, twice queued, x'00& queued")
		}
		f = operator
		for want, q := range map[string]store.ListQuery{
			"again queued, later queued, parked queued, resumed queued, retrying queued, twice queued, x'00& queued": {Status: onlyQueued, DefinitionID: "report"},
			"resumed queued, retrying queued": {Status: onlyQueued, IDPrefix: "re", RootsOnly: true},
			"x'00& queued":                    {Status: anyStatus, IDPrefix: "x'00&"},
			"open running, paid done":         {Status: anyStatus, DefinitionID: "order"},
			"parked queued, retrying queued":  {Status: onlyQueued, NotMovedSince: since},
			"":                                {Status: onlyQueued, Labels: []store.Label{{Name: "a", Value: "b"}}},
			"x'00& queued, twice queued, later queued, again queued, resumed queued": {Status: onlyQueued, MovedSince: since},
		} {
			wantList(t, f, q, want)
		}
		newest := list(t, f, store.ListQuery{Status: []store.Status{fleet.StatusQueued, store.StatusDone, store.StatusSuspended}, DefinitionID: "report", NewestFirst: true})
		if len(newest) != 9 || strings.Join(newest[:6], ", ") != "held suspended, resumed queued, again queued, later queued, twice queued, x'00& queued" {
			t.Errorf("the newest first: %q", newest)
		}
		released, _, err := f.Find(ctx, store.ListQuery{}, 100)
		if must(t, err); len(released) != 7 || released[0].Status != store.StatusDone {
			t.Errorf("without that status: %v", released)
		}
		page, err := f.List(ctx, store.ListQuery{Status: onlyQueued, IDPrefix: "parked"})
		if must(t, err); page.Items[0].Error != "no paper" || page.Items[0].DefinitionID != "report" || !page.Items[0].CreatedAt.Before(since) {
			t.Errorf("the summary is %+v", page.Items[0])
		}
		for id, phase := range map[string]string{"again": "queued", "done": "finished", "ended": "finished", "held": "suspended", "later": "cancelling",
			"nobody": "", "open": "running", "paid": "finished", "parked": "queued", "resumed": "queued"} {
			wantPhase(t, f, id, phase)
		}
		for _, q := range []store.ListQuery{{Error: "no paper"}, {Limit: -1}, {Cursor: "x"}, {Status: []store.Status{"LOST"}}} {
			q.Status = append(q.Status, fleet.StatusQueued)
			_, listErr := f.List(ctx, q)
			if _, err := f.Count(ctx, q); !errors.Is(err, store.ErrInvalid) || !errors.Is(listErr, store.ErrInvalid) {
				t.Errorf("%+v: %v and %v", q, listErr, err)
			}
		}
	})
}

// A tenant's jobs wait in the memory of a worker, behind a limit.
func TestActionsSelectWhatHasNotBegun(t *testing.T) {
	testkit.Slow(t)
	const n = 20
	for action, left := range map[fleet.Action]store.Status{
		fleet.ActionCancel: store.StatusCancelled, fleet.ActionTerminate: store.StatusCancelled, fleet.ActionSuspend: store.StatusSuspended, fleet.ActionDelete: "",
	} {
		on := harness.InMemory
		if action == fleet.ActionDelete {
			on = harness.Everywhere
		}
		t.Run(string(action), func(t *testing.T) {
			on(t, func(t *testing.T, eng engine.Engine) {
				ctx, f, operator := t.Context(), harness.Open(t, eng), harness.Open(t, eng)
				r := defineReports(f, fleet.WithLimit(fleet.Limit{Rate: 1, Per: 20 * time.Second, By: path.Dir}))
				harness.Run(t, f)
				for _, id := range []string{"acme/0", "zeta/0"} {
					_, err := r.Call(ctx, id, id).Await(ctx)
					must(t, err)
				}
				var sends []*actor.DoneFuture
				for i := range n {
					sends = append(sends, r.Send(ctx, fmt.Sprint("acme/", i), "unwanted", fleet.Once("key")))
				}
				_, err := actor.AwaitAll(ctx, append(sends, r.Send(ctx, "zeta/1", "zeta/1"))...)
				must(t, err)
				time.Sleep(2 * time.Second)

				q := store.ListQuery{DefinitionID: "report", IDPrefix: "acme/", Status: onlyQueued}
				found, _, err := operator.Find(ctx, action.Narrow(q), 1000)
				must(t, err)
				if changed, err := operator.DoAll(ctx, action, found); err != nil || changed != n {
					t.Fatalf("%d of %d were changed: %v", changed, len(found), err)
				}
				time.Sleep(45 * time.Second)
				if got := r.runs(); !slices.Equal(got, []string{"acme/0", "zeta/0", "zeta/1"}) {
					t.Errorf("these ran: %q", got)
				}
				q.Status = anyStatus
				found, _, err = operator.Find(ctx, q, 1000)
				if must(t, err); left != "" && len(found) != n || slices.ContainsFunc(found, func(it store.Summary) bool { return it.Status != left }) {
					t.Errorf("left are %v", found)
				}
				if action == fleet.ActionDelete {
					untilNone(t, f, "quorate_inbox")
					r.send(t, "acme/1", "anew", fleet.Once("key"))
					harness.Until(t, "its id and key are free", func() bool { return slices.Contains(r.runs(), "anew") })
				}
			})
		})
	}
}

func TestDeleteSparesWhatHasBegunMeanwhile(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), harness.Open(t, eng)
		r := defineReports(f)
		r.send(t, "1", "")
		found, _, err := f.Find(ctx, store.ListQuery{Status: onlyQueued}, 10)
		must(t, err)
		harness.Run(t, f)
		untilNone(t, f, "quorate_inbox")
		if n, err := f.DoAll(ctx, fleet.ActionDelete, found); n != 0 || err != nil {
			t.Errorf("%d were deleted: %v", n, err)
		}
		if err := f.Do(ctx, fleet.ActionDelete, found[0]); !errors.Is(err, store.ErrConflict) || engine.OutcomeOf(err) != engine.NotApplied {
			t.Errorf("Do: %v", err)
		}
		wantList(t, f, store.ListQuery{Status: anyStatus}, "1 done")
	})
}

func TestParentHearsOfDeletedQueuedChild(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), harness.Open(t, eng)
		d := fleet.Define[none](f, "order")
		fleet.On(d, "placed", func(_ context.Context, s *fleet.Step[none], _ none) error { s.Spawn("parcel", nil); return nil })
		fleet.OnChild(d, "parcel", func(_ context.Context, s *fleet.Step[none], c fleet.Child) error { s.Finish(c.Outcome); return nil })
		harness.Run(t, f)
		_, err := f.Send(ctx, "order", "1", "placed", nil).Await(ctx)
		must(t, err)
		untilNone(t, f, "quorate_inbox WHERE definition_id='order'")
		wantList(t, f, store.ListQuery{Status: anyStatus, RootsOnly: true}, "1 running")
		wantList(t, f, store.ListQuery{Status: anyStatus, ParentID: "2"}, "")
		found, _, err := f.Find(ctx, store.ListQuery{Status: onlyQueued, ParentID: "1"}, 10)
		if must(t, err); len(found) != 1 {
			t.Fatalf("its children are %v", found)
		}
		must(t, f.Do(ctx, fleet.ActionDelete, found[0]))
		_, x, err := d.Wait(ctx, "1", func(_ none, x *store.Execution) bool { return x.Status.Finished() })
		if must(t, err); x.Outcome != "deleted" {
			t.Errorf("it has heard %q", x.Outcome)
		}
	})
}

// The ids fall as the numbers of their events rise, and the lowest have only events that begin nothing.
func TestLongBacklog(t *testing.T) {
	testkit.Slow(t)
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), harness.Open(t, eng)
		fill := func(n int, prefix, kind string, due int64) {
			_, err := eng.Exec(ctx, []engine.Statement{{SQL: fmt.Sprintf(`WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<%[1]d)`+
				` INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,event) SELECT 'report',printf('%[2]s%%05d',%[1]d-i),0,%[4]d,'{"id":"e","kind":"%[3]s","data":{}}' FROM g`, n, prefix, kind, due)}})
			must(t, err)
		}
		fill(20_001, "due/", fleet.Start, 0)
		fill(1100, "a/", record.CancelKind, 0)
		fill(20_002, "later/", fleet.Start, time.Now().Add(time.Hour).UnixMilli())

		wantPhase(t, f, "due/00000", "queued")
		page, err := f.List(ctx, store.ListQuery{Status: onlyQueued, Limit: 2})
		if must(t, err); len(page.Items) != 2 || page.Items[0].ID != "due/00000" || page.Items[1].ID != "due/00001" || page.Next == "" {
			t.Errorf("the first page is %v", page)
		}
		if n, err := f.Count(ctx, store.ListQuery{Status: onlyQueued, IDPrefix: "later/0", Limit: 11_000}); err != nil || n != (store.Count{N: 10_000}) {
			t.Errorf("%v are delayed: %v", n, err)
		}
	})
}
