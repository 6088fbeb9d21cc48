package fleet_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// setStatusBySQL changes the status of an execution as another service does.
func setStatusBySQL(t *testing.T, f *fleettest.Fleet, id string, status store.Status) {
	t.Helper()
	x := f.Execution(id)
	x.Status = status
	data, err := x.MarshalJSON()
	must(t, err)
	execute(t, f.Fleet, engine.Statement{SQL: `UPDATE executions SET data=?,version=version+1 WHERE id=? AND version=?`,
		Args: []engine.Value{engine.Text(string(data)), engine.Text(id), engine.Int(x.Version)}})
}

func countGo(_ context.Context, s *fleet.Step[order]) error {
	s.State.Items = append(s.State.Items, 1)
	return nil
}

func TestForeignResumeIsNoticed(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		handling(countGo)(f.Fleet)
		f.Send("order", "a", "go", nil)
		setStatusBySQL(t, f, "a", store.StatusSuspended)
		f.Send("order", "a", "go", nil)
		time.Sleep(140 * time.Second) // the next look at a suspended execution is far off by then
		if got := fleettest.State[order](f, "a").Items; len(got) != 1 {
			t.Fatalf("handled while suspended: %v", got)
		}
		setStatusBySQL(t, f, "a", store.StatusRunning)
		time.Sleep(20 * time.Second)
		x, o := load(t, f.Fleet, "a")
		if len(o.Items) != 2 {
			t.Errorf("%s, handled: %v", x.Status, o.Items)
		}
	})
}

func TestForeignEventsTakeEffectOnceOrAreParked(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		handling(countGo)(f.Fleet)
		for range 2 {
			execute(t, f.Fleet, engine.Statement{SQL: `INSERT INTO quorate_inbox(definition_id,execution_id,event)` +
				` VALUES('order','a','{"id":"1","kind":"go"}'),('order','a','{"id":"2","kind":"go","payload":{}}')`})
			f.Advance(5 * time.Second)
		}
		if got := fleettest.State[order](f, "a").Items; len(got) != 1 {
			t.Errorf("handled: %v", got)
		}
		if w := f.Waiting("a"); len(w) != 1 || !w[0].Parked || !strings.Contains(w[0].Error, "payload") {
			t.Errorf("waiting: %v", w)
		}
	})
}

func TestForeignTerminationReachesTheParent(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[order](f.Fleet, "order")
		fleet.On(orders, "go", func(_ context.Context, s *fleet.Step[order], _ struct{}) error { s.Spawn("parcel", nil); return nil })
		fleet.OnChild(orders, "parcel", func(_ context.Context, s *fleet.Step[order], _ fleet.Child) error { s.Finish("heard"); return nil })
		fleet.On(fleet.Define[order](f.Fleet, "parcel"), fleet.Start, func(context.Context, *fleet.Step[order], struct{}) error { return nil })
		f.Send("order", "a", "go", nil)
		f.Wait()
		children, err := f.Store().Sync().List(t.Context(), store.ListQuery{ParentID: "a"})
		must(t, err)
		setStatusBySQL(t, f, children.Items[0].ID, store.StatusCancelled)
		time.Sleep(20 * time.Second)
		if x := f.Execution("a"); x.Outcome != "heard" {
			t.Errorf("the parent is %s", x.Status)
		}
	})
}

// Such an event has no time of its own, so it must not seem older than the job before it.
func TestParkedForeignJobHidesTheResultBeforeIt(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		job := fleet.Job(f.Fleet, "report", func(_ context.Context, in struct{ Broken bool }) (string, error) {
			if in.Broken {
				return "", fleet.Permanent(errors.New("broken"))
			}
			return "old", nil
		})
		f.Send("report", "a", fleet.Start, nil)
		f.Advance(time.Second)
		execute(t, f.Fleet, engine.Statement{
			SQL:  `INSERT INTO quorate_inbox(definition_id,execution_id,arrived,event) VALUES('report','a',?,'{"id":"1","kind":"start","data":{"Broken":true}}')`,
			Args: []engine.Value{engine.Int(time.Now().UnixMilli())}})
		f.Advance(5 * time.Second)
		if w := f.Waiting("a"); len(w) != 1 || !w[0].Parked {
			t.Fatalf("waiting: %v", w)
		}
		result, x, err := job.Load(t.Context(), "a")
		if must(t, err); x.Status != fleet.StatusQueued || result != "" {
			t.Errorf("%s with the result %q", x.Status, result)
		}
	})
}
