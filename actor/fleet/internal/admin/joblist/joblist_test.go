//go:build extra

package joblist_test

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

type mail struct{ To, Fault string }

const day = 24 * time.Hour

// shop is a fleet with a job, a workflow and handlers.
type shop struct {
	*fleettest.Fleet
	t *testing.T
}

func inShop(t *testing.T, test func(t *testing.T, s shop)) {
	run := func(t *testing.T, f *fleettest.Fleet) {
		send := func(ctx context.Context, m mail) (int, error) {
			switch m.Fault {
			case "park":
				return 0, fleet.Permanent(errors.New("mailbox is full"))
			case "retry":
				return 0, errors.New("no route")
			}
			return 1, nil
		}
		fleet.Job(f.Fleet, "mail", func(ctx context.Context, m mail) (int, error) {
			if err := fleet.Label(ctx, "domain", m.To[strings.Index(m.To, "@")+1:]); err != nil {
				return 0, err
			}
			return send(ctx, m)
		}, fleet.WithRetryPause(day))
		fleet.Job(f.Fleet, "idle", send)
		fleet.Job(f.Fleet, "hook", send, fleet.WithHistory(5), fleet.WithoutParking())
		flow.Define(f.Fleet, "signup", func(r *flow.Run, m mail) (int, error) {
			if _, err := flow.Do(r, "greet", func(ctx context.Context, _ string) (int, error) { return send(ctx, m) }, fleet.WithRetryPause(day)); err != nil || m.Fault != "sleep" {
				return 0, err
			}
			return 0, flow.Sleep(r, "rest", 300*day)
		})
		fleet.On(fleet.Define[mail](f.Fleet, "cart"), fleet.Start, func(context.Context, *fleet.Step[mail], mail) error { return nil })
		test(t, shop{f, t})
	}
	t.Run("sqlite", func(t *testing.T) { fleettest.Run(t, run) })
	t.Run("postgres", func(t *testing.T) { fleettest.RunOn(t, postgres.Server(postgrestest.Schema(t)), run) })
}

// start sends a start, a second after the last.
func (s shop) start(definition, id string, m mail, opts ...fleet.SendOption) {
	s.Advance(time.Second)
	s.Send(definition, id, fleet.Start, m, opts...)
	s.Wait()
	s.Waiting(id) // a failure that the test has seen does not fail it
}

func (s shop) do(err error) {
	s.t.Helper()
	if err != nil {
		s.t.Fatal(err)
	}
}

func (s shop) page(q joblist.Query) joblist.Page {
	s.t.Helper()
	page, err := joblist.Read(s.t.Context(), s.Store().Sync(), q)
	s.do(err)
	return page
}

// ids returns those of all pages.
func (s shop) ids(q joblist.Query) (ids []string) {
	s.t.Helper()
	for {
		page := s.page(q)
		for _, row := range page.Rows {
			ids = append(ids, row.ID)
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			return ids
		}
	}
}

func (s shop) wants(q joblist.Query, ids ...string) {
	s.t.Helper()
	if got := s.ids(q); !slices.Equal(got, ids) {
		s.t.Errorf("%+v finds %q, not %q", q, got, ids)
	}
}

func TestListsAndCountsAgree(t *testing.T) {
	inShop(t, func(t *testing.T, s shop) {
		s.do(s.Pause(t.Context(), "idle"))
		s.start("mail", "done", mail{To: "ann@a.example"})
		s.start("mail", "parked", mail{Fault: "park"})
		s.start("signup", "run-done", mail{})
		s.start("cart", "cart", mail{})
		s.start("mail", "retrying", mail{Fault: "retry"})
		s.start("signup", "run-retrying", mail{Fault: "retry"})
		s.start("mail", "scheduled", mail{}, fleet.At(time.Now().Add(day)))
		s.start("signup", "run-sleeping", mail{To: strings.Repeat("x", 2000), Fault: "sleep"})
		s.start("idle", "overdue", mail{}, fleet.At(time.Now().Add(time.Second)))
		s.start("idle", "queued", mail{})
		s.start("signup", "run-suspended", mail{Fault: "sleep"})
		s.do(s.Suspend(t.Context(), "run-suspended"))
		s.Advance(time.Second)

		for _, limit := range []int{1, 3, 0, math.MaxInt} {
			s.wants(joblist.Query{Limit: limit}, "run-suspended", "queued", "overdue", "run-sleeping", "scheduled", "run-retrying", "retrying", "run-done", "parked", "done")
		}
		census, err := joblist.Count(t.Context(), s.Store().Sync(), "")
		s.do(err)
		for state, ids := range map[jobrows.State][]string{
			jobrows.Scheduled: {"scheduled"}, jobrows.Queued: {"queued", "overdue"}, jobrows.Running: {"run-sleeping"},
			jobrows.Retrying: {"run-retrying", "retrying"}, jobrows.Parked: {"parked"}, joblist.Suspended: {"run-suspended"},
			jobrows.Done: {"run-done", "done"}, jobrows.Failed: nil,
		} {
			s.wants(joblist.Query{States: []jobrows.State{state}}, ids...)
			if n := census.Sum()[state]; n != (store.Count{N: len(ids)}) {
				t.Errorf("%v are counted as %s, and %d listed", n, state, len(ids))
			}
		}
		s.wants(joblist.Query{Definition: "signup", States: []jobrows.State{jobrows.Retrying}}, "run-retrying")
		for _, row := range s.page(joblist.Query{}).Rows {
			if !strings.Contains(string(row.Input), `"To"`) {
				t.Errorf("%s has the input %q", row.ID, row.Input)
			}
		}
	})
}

// Nothing is committed of such a turn, so its execution does not tell.
func TestRunWhoseSQLIsRefusedIsRetrying(t *testing.T) {
	inShop(t, func(t *testing.T, s shop) {
		flow.Define(s.Fleet.Fleet, "books", func(r *flow.Run, m mail) (int, error) {
			if _, err := flow.Do(r, "open", func(context.Context, string) (int, error) { return 1, nil }); err != nil {
				return 0, err
			}
			var err error
			switch m.Fault {
			case "timer":
				err = flow.Sleep(r, "rest", time.Minute)
			default:
				_, err = flow.Expect(r, flow.Message[mail]("go")).Await()
			}
			r.Exec("book", "INSERT INTO no_ledger VALUES(1)")
			return 0, err
		}, fleet.WithRetryPause(day))
		s.start("books", "waits", mail{})
		s.start("books", "by-message", mail{})
		s.start("books", "by-timer", mail{Fault: "timer"})
		s.Send("books", "by-message", "go", mail{})
		s.Advance(2 * time.Minute)
		s.Waiting("by-message")
		s.Waiting("by-timer")

		s.wants(joblist.Query{States: []jobrows.State{jobrows.Running}}, "waits")
		s.wants(joblist.Query{States: []jobrows.State{jobrows.Retrying}, Error: "no_ledger"}, "by-timer", "by-message")
		census, err := joblist.Count(t.Context(), s.Store().Sync(), "")
		s.do(err)
		if counts := census["books"]; counts[jobrows.Running].N != 1 || counts[jobrows.Retrying].N != 2 {
			t.Errorf("the counts are %v", counts)
		}
	})
}

func TestSearch(t *testing.T) {
	inShop(t, func(t *testing.T, s shop) {
		s.start("mail", "m/1", mail{To: "R&D@a.example"})
		s.start("mail", "m/2", mail{To: "ann@b.example"})
		s.start("mail", "m/2", mail{To: "bob@b.example", Fault: "park"})
		s.start("signup", "s/1", mail{To: "ann@b.example", Fault: "retry"})

		s.wants(joblist.Query{Search: "ANN@"}, "s/1", "m/2")
		s.wants(joblist.Query{Search: "mail ann@"}, "m/2")
		s.wants(joblist.Query{Search: "r&d"}, "m/1")
		s.wants(joblist.Query{Search: "m/", Limit: 1}, "m/2", "m/2", "m/1")
		s.wants(joblist.Query{Search: "is full"}, "m/2")
		s.wants(joblist.Query{Search: "domain=a.example"}, "m/1")
		s.wants(joblist.Query{Error: "Route"}, "s/1")
		s.wants(joblist.Query{Prefix: "s/"}, "s/1")
		s.wants(joblist.Query{Labels: []store.Label{{Name: "domain", Value: "b.example"}}, States: []jobrows.State{jobrows.Parked}}, "m/2")

		hideMails := func(definition, data string) string {
			if definition == "mail" {
				return ""
			}
			return data
		}
		s.wants(joblist.Query{Search: "ann@", Show: hideMails}, "s/1")
		s.wants(joblist.Query{Search: "a.exam", Show: hideMails})
		if row := s.page(joblist.Query{Prefix: "m/1", Show: hideMails}).Rows[0]; row.Input != nil {
			t.Errorf("the input %s is shown", row.Input)
		}
	})
}

func TestEarlierJobsAreListedAndCounted(t *testing.T) {
	inShop(t, func(t *testing.T, s shop) {
		s.start("hook", "a", mail{To: "first", Fault: "park"})
		s.start("hook", "b", mail{To: "second"})
		s.start("hook", "b", mail{To: "third"})
		s.start("hook", "a", mail{To: "fourth"})
		s.wants(joblist.Query{Limit: 1}, "a", "b", "b", "a")
		s.wants(joblist.Query{States: []jobrows.State{jobrows.Failed}}, "a")
		s.wants(joblist.Query{Search: "second"}, "b")
		s.wants(joblist.Query{Prefix: "b"}, "b", "b")
		s.wants(joblist.Query{Search: "b", Limit: 1, States: []jobrows.State{jobrows.Done}}, "b", "b")
		census, err := joblist.Count(t.Context(), s.Store().Sync(), "hook")
		s.do(err)
		if counts := census["hook"]; counts[jobrows.Done].N != 3 || counts[jobrows.Failed].N != 1 {
			t.Errorf("the counts are %v", counts)
		}
	})
}

func TestSearchStopsAndGoesOn(t *testing.T) {
	inShop(t, func(t *testing.T, s shop) {
		s.start("mail", "old", mail{To: "ann@a.example"})
		for i := range 12 {
			s.start("mail", fmt.Sprint("new/", i), mail{To: "bob@b.example"})
		}
		page := s.page(joblist.Query{Search: "ann", MostRead: 5})
		if age := time.Since(page.BackTo).Round(time.Second); len(page.Rows) > 0 || !page.Stopped || page.Read != 5 || age != 4*time.Second {
			t.Errorf("it got back %v: %+v", age, page)
		}
		s.wants(joblist.Query{Search: "ann", MostRead: 5}, "old")
		for _, id := range []string{"later/1", "later/2"} {
			s.start("mail", id, mail{To: "cleo@c.example"}, fleet.At(time.Now().Add(day)))
		}
		if page := s.page(joblist.Query{Search: "cleo", Limit: 1}); len(page.Rows) != 1 || page.Read > 4 {
			t.Errorf("it has read on behind a full page: %+v", page)
		}
		for _, byIndex := range []string{"ol", "domain=a.example"} {
			if page := s.page(joblist.Query{Search: byIndex, MostRead: 5}); len(page.Rows) != 1 {
				t.Errorf("%s does not find the old one at once: %+v", byIndex, page)
			}
			s.wants(joblist.Query{Search: byIndex, MostRead: 5}, "old")
		}
	})
}

func TestLargeInputsAreReadInParts(t *testing.T) {
	testkit.Slow(t)
	inShop(t, func(t *testing.T, s shop) {
		var ids []string
		for i := range 7 {
			ids = slices.Insert(ids, 0, fmt.Sprint(i))
			s.start("mail", ids[0], mail{To: strings.Repeat("x", 900<<10) + "end"}, fleet.At(time.Now().Add(day)))
		}
		s.wants(joblist.Query{Search: "xend"}, ids...)
	})
}

func TestBadQueries(t *testing.T) {
	inShop(t, func(t *testing.T, s shop) {
		for _, q := range []joblist.Query{{States: []jobrows.State{"busy"}}, {Limit: -1}, {Cursor: "e30"}, {Search: "\x00"}, {Prefix: "\xff"}, {Error: strings.Repeat("x", 50_000)}} {
			_, err := joblist.Read(t.Context(), s.Store().Sync(), q)
			testkit.WantErr(t, err, store.ErrInvalid)
		}
	})
}
