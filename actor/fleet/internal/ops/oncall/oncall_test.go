//go:build extra

package oncall_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/report/timeline"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestTimelineIsRecorded(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		type step = fleet.Step[struct{}]
		orders := fleet.Define[struct{}](f.Fleet, "order", fleet.WithTracePayloads())
		fleet.On(orders, "placed", func(_ context.Context, s *step, _ map[string]string) error {
			s.After("ship", time.Hour)
			s.Stop("remind")
			s.Spawn("parcel", map[string]string{"street": "private"})
			return nil
		})
		fleet.On(orders, "paid", func(context.Context, *step, map[string]string) error { return fleet.Permanent(errors.New("declined")) })
		fleet.OnTimer(orders, "ship", func(_ context.Context, s *step) error {
			time.Sleep(2 * time.Second)
			for range 23 {
				s.Send("parcel", "p", fleet.Start, nil)
			}
			if s.Fail(errors.New("lost")); s.Attempt < 3 {
				return fmt.Errorf("busy %d\nstack", s.Attempt)
			}
			return nil
		})
		fleet.On(fleet.Define[struct{}](f.Fleet, "parcel", fleet.WithTrace()), fleet.Start, func(context.Context, *step, map[string]string) error { return nil })
		f.Send("order", "o", "placed", map[string]string{"item": "tea"})
		f.Wait()
		f.Send("order", "o", "paid", map[string]string{"a": strings.Repeat("x", 5000)})
		f.Advance(2 * time.Hour)
		f.Waiting("o") // the parked event is expected
		read := func(id string) []timeline.Row {
			var steps []store.TraceStep
			surely(t, func() (err error) { steps, err = f.Store().Sync().ReadTrace(t.Context(), id); return err })
			// The troubled database can make the fleet park an event a second time.
			return slices.CompactFunc(timeline.New(steps, 50).Rows, func(a, b timeline.Row) bool { return a.Parked && b.Parked })
		}
		rows := read("o")
		if len(rows) != 3 {
			t.Fatalf("%+v", rows)
		}
		for i, want := range [][]string{
			{"stopped timer remind", "scheduled timer ship for 2000-01-01 01:", "spawned parcel"},
			{"parked: declined", "payload of 5,008 bytes"},
			{"last error: busy 2 ", "to parcel p", "and 3 more", "now failed: lost"},
		} {
			for _, part := range want {
				if notes := fmt.Sprint(rows[i].Notes()); !strings.Contains(notes, part) {
					t.Errorf("row %d lacks %q: %s", i, part, notes)
				}
			}
		}
		if r := rows[2]; r.Took != 2*time.Second || r.Attempts() != 3 || r.At.Sub(r.Due) < 4*time.Second || r.Due.Sub(rows[0].At).Round(time.Second) != time.Hour {
			t.Errorf("the timer: %+v", r)
		}
		if child := read(rows[0].Effects[2].ID); rows[0].Payload != `{"item":"tea"}` || len(child) != 1 || child[0].Payload != "" {
			t.Errorf("payloads: %q, and without opting in %+v", rows[0].Payload, child)
		}
	})
}

func TestListByPrefixAndRecency(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		s := open(t, eng).Store().Sync()
		commit := func(id string) {
			time.Sleep(time.Minute)
			surely(t, func() error {
				x, err := s.Load(t.Context(), id)
				if errors.Is(err, store.ErrNotFound) {
					x, err = store.NewExecution(fmt.Sprint("d", len(id)%2)), nil
					x.ID = id
				}
				if err != nil {
					return err
				}
				_, err = s.Commit(t.Context(), &store.Commit{Execution: x, Labels: []store.Label{{Name: "l", Value: "v"}}})
				return err
			})
		}
		for _, id := range []string{"a%", "b", "a\U0010FFFFz", "A", "x'ab&", "a"} {
			commit(id)
		}
		since := time.Now().Add(time.Second)
		commit("A") // too soon for the index
		commit("ab")
		for want, q := range map[string]store.ListQuery{
			"a a% ab a\U0010FFFFz":           {IDPrefix: "a"},
			"a%":                             {IDPrefix: "a%"},
			"a\U0010FFFFz":                   {IDPrefix: "a\U0010FFFF"},
			"x'ab&":                          {IDPrefix: "x'ab&"},
			"ab a x'ab& A a\U0010FFFFz b a%": {NewestFirst: true},
			"ab a a\U0010FFFFz a%":           {NewestFirst: true, IDPrefix: "a"},
			"A ab":                           {MovedSince: since},
			"ab A":                           {MovedSince: since, NewestFirst: true},
		} {
			for _, q.Labels = range [][]store.Label{nil, {{Name: "l", Value: "v"}}} {
				var got []string
				for q.Limit = 2; len(got) < 10; {
					var page store.Page
					surely(t, func() (err error) { page, err = s.List(t.Context(), q); return err })
					for _, it := range page.Items {
						got = append(got, it.ID)
					}
					if q.Cursor = page.Next; q.Cursor == "" {
						break
					}
				}
				if strings.Join(got, " ") != want {
					t.Errorf("%+v: %q, want %q", q, got, want)
				}
			}
		}
	})
}

func listed[R oncall.Row](t *testing.T, f *fleet.Fleet, l oncall.List[R], q oncall.Query) (rows []R) {
	t.Helper()
	q.Limit = 2000
	surely(t, func() (err error) { rows, _, err = l.Read(t.Context(), f.Store().Sync(), q); return err })
	return rows
}

func TestListsOfWorkersAndLimits(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		if n := len(listed(t, f, oncall.Workers, oncall.Query{})) + len(listed(t, f, oncall.Limits, oncall.Query{})); n != 0 {
			t.Errorf("%d rows before any worker has run", n)
		}
		released, release := context.WithCancel(t.Context())
		for name, limit := range map[string]fleet.Limit{"a/report": {Running: 1, By: path.Dir}, "sms": {Rate: 1, Per: time.Hour}} {
			fleet.On(fleet.Define[struct{}](f, name, fleet.WithLimit(limit)), "go", func(context.Context, *fleet.Step[struct{}], struct{}) error {
				<-released.Done()
				return nil
			})
			surely(t, func() error { _, err := f.Send(t.Context(), name, name+"/1", "go", nil).Await(t.Context()); return err })
		}
		stop := run(t, f)
		until(t, "both limits are reached", func() bool {
			return slices.Equal(listed(t, f, oncall.Limits, oncall.Query{}), []oncall.Limit{
				{DefinitionID: "a/report", Name: "running by group", Group: "a/report", Running: 1, Held: 1, InUse: 1, Reached: true},
				{DefinitionID: "sms", Name: "rate per 1h0m0s", Interval: time.Hour, Reached: true}})
		})
		host, _ := os.Hostname()
		until(t, "one worker has all slots", func() bool {
			w := listed(t, f, oncall.Workers, oncall.Query{Definition: "a/report"})
			return len(w) == 1 && w[0].Slots == store.Slots && w[0].Name == fmt.Sprint(host, ":", os.Getpid())
		})
		release()
		stop()
		until(t, "the worker is gone, with its permit", func() bool {
			l := listed(t, f, oncall.Limits, oncall.Query{Definition: "a/report"})
			return len(listed(t, f, oncall.Workers, oncall.Query{})) == 0 && len(l) == 1 && l[0].Held == 0
		})
	})
}

func TestListOfSchedules(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		fleet.On(fleet.Define[struct{}](f.Fleet, "digest"), "on", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			s.After("cron_tick", time.Hour)
			for i := range 70 { // more than one request reads
				s.Cron(fmt.Sprint("t", i), "0 9 * * *", "Europe/Berlin")
			}
			if s.ID == "ended" {
				s.Finish("")
			}
			return nil
		})
		f.Send("digest", "ended", "on", nil)
		f.Send("digest", "d", "on", nil)
		f.Wait()
		all := listed(t, f.Fleet, oncall.Schedules, oncall.Query{})
		if len(all) != 70 || !strings.Contains(strings.Join(all[69].Cells(), "|"), "d|digest|t69|0 9 * * * Europe/Berlin|2000-01-01 08:00:00 UTC") {
			t.Errorf("%d schedules: %v", len(all), all)
		}
		if other := listed(t, f.Fleet, oncall.Schedules, oncall.Query{Definition: "other"}); len(other) > 0 {
			t.Error(other)
		}
	})
}

func TestAuditLogIsBounded(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		until(t, "a full log", func() bool {
			_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: `WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i+1 FROM n WHERE i<999)` +
				` INSERT INTO trace(execution_id,idx,entry) SELECT 'quorate/fleet',i,'{' FROM n WHERE true ON CONFLICT DO NOTHING`}})
			return err == nil
		})
		const id = `<é"%>`
		ended, end := context.WithCancel(t.Context())
		end()
		until(t, "a record", func() bool {
			return oncall.Record(ended, f.Store().Sync(), oncall.Change{Who: "ops", Action: "cancel", Executions: []string{id}}, store.ErrOutcomeUnknown) == nil
		})
		if all := listed(t, f, oncall.Audit, oncall.Query{}); len(all) != 1000 || all[0].Who != "ops" || !all[0].Unknown || !strings.Contains(all[999].Error, "unreadable") {
			t.Errorf("%d entries, the first %+v", len(all), all[0])
		}
		if len(listed(t, f, oncall.Audit, oncall.Query{Execution: id})) == 0 || len(listed(t, f, oncall.Audit, oncall.Query{Execution: "ops"})) != 0 {
			t.Error("the filter by execution is wrong")
		}
	})
}
