//go:build extra

package oncall_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Runs are found by their errors, which the store's index has without digits: also those in names.
func TestRunsThatAreHeldUpAreFound(t *testing.T) {
	harness.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		const step = `x'41'; "50%"/#2`
		for _, name := range []string{"trip 1", "trip 2"} {
			flow.Define(f.Fleet, name, func(r *flow.Run, reason string) (int, error) {
				_, _ = flow.Do(r, step, func(context.Context, string) (int, error) { return 0, nil })
				return flow.Do(r, step, func(context.Context, string) (int, error) { return 0, errors.New(reason) }, fleet.WithRetryPause(time.Hour))
			})
		}
		for i, reason := range []string{"a", "b", "b", "b", "c: 503", "c: 402", "moved on"} {
			f.Send("trip 1", fmt.Sprint("t", i), fleet.Start, map[string]string{"$value": reason})
		}
		f.Send("trip 2", "other", fleet.Start, map[string]string{"$value": "a"})
		s := f.Store().Sync()
		harness.Surely(t, func() error { // as a release does that knows no positions
			x, err := s.Load(t.Context(), "t6")
			if err == nil {
				_, err = s.Commit(t.Context(), &store.Commit{Execution: x})
			}
			return err
		})

		got := harness.StatusOf(t, f.Fleet, "trip 1")
		if steps := got.FailingSteps.All(); got.Retrying.N != 6 || len(steps) != 4 || steps[0].Step != strings.ReplaceAll(step, "#", "##") || steps[0].Error != "b" || steps[0].Runs.N != 3 {
			t.Errorf("%+v", got)
		}
		harness.Surely(t, func() error { // a frequent error hides no other
			runs, more, err := standing.HeldUp(t.Context(), s, []string{"trip 1"}, 2)
			var counts []string
			for _, g := range standing.Groups(runs) {
				counts = append(counts, fmt.Sprint(g.Error[:1], "=", g.Runs))
			}
			if err == nil && (!more || fmt.Sprint(counts) != "[b=more than 2 a=1 c=1 c=1]") {
				t.Errorf("%v, %v", counts, more)
			}
			return err
		})
		for want, q := range map[int]selection.Executions{
			7: selection.Executions{}.At("", "retrying"),
			6: selection.Executions{ListQuery: store.ListQuery{DefinitionID: "trip 1"}}.At("", "retrying"),
			1: selection.Executions{}.Containing("402"),
			0: selection.Executions{}.At("", "hung"),
		} {
			harness.Surely(t, func() error {
				found, _, err := q.Find(t.Context(), f.Fleet, 100)
				if err == nil && len(found) != want {
					t.Errorf("want %d: %+v", want, found)
				}
				return err
			})
		}
		harness.Surely(t, func() error {
			stands, _, err := oncall.Steps.Read(t.Context(), s, oncall.Query{Definition: "trip 1", Limit: 10})
			if err == nil && (len(stands) != 2 || stands[0].Runs.N != 6 || stands[1].State != "" || stands[1].Runs.N != 1) {
				t.Errorf("%+v", stands)
			}
			return err
		})
	})
}

// The note of a handler outlasts its process, so it keeps an event from being late only for a while.
func TestANoteLapses(t *testing.T) {
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng)
		harness.Surely(t, func() error {
			_, err := f.Send(t.Context(), "export", "e", fleet.Start, nil).Await(t.Context())
			return err
		})
		note := inboxrow.WithNote("an earlier érror", inboxrow.Vouched(inboxrow.Note(time.Now(), 1, "host"), time.Now()))
		harness.Until(t, "the note", func() bool {
			_, err := eng.Exec(t.Context(), []engine.Statement{{SQL: `UPDATE quorate_inbox SET error=?`, Args: []engine.Value{engine.Text(note)}}})
			return err == nil
		})
		for _, late := range []bool{false, true} {
			time.Sleep(70 * time.Second)
			if s := harness.StatusOf(t, f, "export"); (s.Late() > 0) != late {
				t.Errorf("late by %v, want %v", s.Late(), late)
			}
		}
	})
}

func TestTimersOfOneDefinitionHideNoOthers(t *testing.T) {
	testkit.Slow(t)
	harness.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		flow.Define(f.Fleet, "trip", func(r *flow.Run, _ struct{}) (int, error) { return 0, flow.Sleep(r, "rest", 1000*time.Hour) })
		f.Send("trip", "t", fleet.Start, nil)
		for _, want := range []store.Count{{N: 1}, {N: 1, More: true}} {
			harness.Until(t, "5,001 timers", func() bool {
				had := map[bool]int{true: 5001}[want.More]
				_, err := f.Store().Sync().Engine().Exec(t.Context(), []engine.Statement{{SQL: fmt.Sprintf(`WITH RECURSIVE g(i) AS (SELECT %d UNION ALL SELECT i+1 FROM g WHERE i<%d)`+
					` INSERT INTO quorate_inbox(seq,definition_id,execution_id,slot,due,event) SELECT 1000+i,'other','o',0,%d,'{}' FROM g WHERE true ON CONFLICT DO NOTHING`,
					had, had+5000, time.Now().Add(100*time.Hour).UnixMilli())}})
				return err == nil
			})
			if got := harness.StatusOf(t, f.Fleet, "trip").Delayed; got != want {
				t.Errorf("%v, want %v", got, want)
			}
		}
	})
}

type finalEnds struct {
	fleet.NoObserver
	mu   sync.Mutex
	text strings.Builder
}

func (o *finalEnds) End(_ context.Context, h fleet.Handling) {
	if h.Final {
		fmt.Fprintln(o, "final", h.Execution, h.Err)
	}
}

func (o *finalEnds) Write(line []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.text.Write(line)
}

func TestEachFailureIsReportedAndLogged(t *testing.T) {
	var seen finalEnds
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		flow.Define(f.Fleet, "trip", func(*flow.Run, struct{}) (int, error) { return 0, errors.New("no room") })
		fleet.On(fleet.Define[struct{}](f.Fleet, "order", fleet.WithStraysDropped()), "lost", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			s.Fail(errors.New("no parcel"))
			return nil
		})
		for i := range 4 {
			f.Send("trip", fmt.Sprint("t", i), fleet.Start, nil)
		}
		f.Send("order", "o", "lost", nil)
		f.Send("order", "o", "lost", nil)
		if s := harness.StatusOf(t, f.Fleet, "trip"); s.FailedLately != 4 || !s.OftenFails() {
			t.Errorf("%+v", s)
		}
	}, fleet.WithObserver(&seen), fleet.WithLogger(slog.New(slog.NewTextHandler(&seen, nil))))
	for line, want := range map[string]int{"final ": 5, "final t3 no room": 1, "final o no parcel": 1, "an execution has failed": 5} {
		if text := seen.text.String(); strings.Count(text, line) != want {
			t.Errorf("want %d of %q in\n%s", want, line, text)
		}
	}
}

func TestAParentNamesOneFailingChildAmongMany(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		parcel := flow.Define(f.Fleet, "parcel", func(r *flow.Run, _ int) (int, error) {
			if _, err := flow.Receive(r, flow.Message[bool]("go"), 100*time.Hour); err != nil {
				return 0, err
			}
			return flow.Do(r, "ship", func(context.Context, string) (int, error) { return 0, errors.New("no van") })
		})
		flow.Define(f.Fleet, "batch", func(r *flow.Run, _ struct{}) (int, error) {
			for i := range 110 {
				flow.Spawn(r, fmt.Sprint("parcel ", i), parcel, i)
			}
			return 0, flow.Sleep(r, "rest", 100*time.Hour)
		})
		f.Send("batch", "b", fleet.Start, nil)
		page, err := f.List(t.Context(), store.ListQuery{ParentID: "b", Limit: 110})
		harness.Must(t, err)
		last := page.Items[109].ID
		f.Send("parcel", last, "go", map[string]bool{"$value": true})
		in, err := f.Inspect(t.Context(), "b")
		harness.Must(t, err)
		if want := "Its child " + last + ` is held up in parcel at step "ship": no van.`; !strings.Contains(in.Why, want) {
			t.Errorf("want %s in %s", want, in.Why)
		}
	})
}
