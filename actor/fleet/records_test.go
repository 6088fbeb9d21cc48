package fleet_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/report/auditlog"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// These tests give a job, a workflow or handlers the name of typed records.

type bill struct{ Total int }

// savedBills are records of the definition "bill", as they were saved.
type savedBills []*store.Execution

// saveBills stores a record for each id, with its status. A record whose id is "dated" has times of the application.
func saveBills(t *testing.T, f *fleettest.Fleet, statuses map[string]store.Status) (saved savedBills) {
	t.Helper()
	for id, status := range statuses {
		c, err := actor.RecordsOf[bill](f.Store(), "bill").NewCommit(actor.Record[bill]{ID: id, Value: bill{Total: 7}})
		must(t, err)
		c.Execution.Status = status
		if id == "dated" {
			c.Execution.CreatedAt, c.Execution.FinishedAt = time.Now(), time.Now()
		}
		_, err = f.Store().Commit(t.Context(), c).Await(t.Context())
		must(t, err)
		saved = append(saved, f.Execution(id))
	}
	return saved
}

func saveAllSortsOfBills(t *testing.T, f *fleettest.Fleet) savedBills {
	t.Helper()
	return saveBills(t, f, map[string]store.Status{
		"open": store.StatusPending, "running": store.StatusRunning, "paid": store.StatusDone, "bounced": store.StatusFailed, "dated": store.StatusDone,
	})
}

func (saved savedBills) wantUnchanged(t *testing.T, f *fleettest.Fleet) {
	t.Helper()
	for _, was := range saved {
		if is, err := f.Store().Load(t.Context(), was.ID).Await(t.Context()); err != nil {
			t.Errorf("the record %s is lost: %v", was.ID, err)
		} else if is.Version != was.Version {
			t.Errorf("the record %s has changed to %s, %s", was.ID, is.Status, is.Context.Raw())
		}
	}
}

// awaitRemoval lets time pass until retention has removed some rows. Lost requests may delay that.
func awaitRemoval(t *testing.T, f *fleettest.Fleet, rows string) {
	t.Helper()
	for range 10 {
		f.AdvanceExactly(3 * time.Minute)
		if harness.Count(t, f.Fleet, rows) == 0 {
			return
		}
	}
	t.Errorf("retention keeps %s", rows)
}

// asJobAndWorkflow runs a test with a job, and with a workflow, whose name is "bill".
func asJobAndWorkflow(t *testing.T, test func(*testing.T, *fleettest.Fleet, *fleet.Method[bill, bill]), opts ...fleet.Option) {
	testkit.Slow(t)
	t.Run("job", func(t *testing.T) {
		fleets(t, func(t *testing.T, f *fleettest.Fleet) {
			test(t, f, fleet.Job(f.Fleet, "bill", func(_ context.Context, in bill) (bill, error) { return in, nil }))
		}, opts...)
	})
	t.Run("workflow", func(t *testing.T) {
		fleets(t, func(t *testing.T, f *fleettest.Fleet) {
			test(t, f, flow.Define(f.Fleet, "bill", func(_ *flow.Run, in bill) (bill, error) { return in, nil }, fleet.WithReuse()))
		}, opts...)
	})
}

func TestWorkAtTheIDOfARecordIsParked(t *testing.T) {
	asJobAndWorkflow(t, func(t *testing.T, f *fleettest.Fleet, m *fleet.Method[bill, bill]) {
		saved := saveAllSortsOfBills(t, f)
		for _, x := range saved {
			harness.SendJob(t, m, x.ID, bill{Total: 1})
		}
		f.Wait()
		saved.wantUnchanged(t, f)
		for _, x := range saved {
			harness.TheParked(t, f, x.ID, "a record")
			if result, _, err := m.Load(t.Context(), x.ID); !errors.Is(err, store.ErrNotFound) {
				t.Errorf("the record %s is taken for the result %v: %v", x.ID, result, err)
			}
		}
	})
}

func TestRetentionSparesRecords(t *testing.T) {
	asJobAndWorkflow(t, func(t *testing.T, f *fleettest.Fleet, m *fleet.Method[bill, bill]) {
		saved := saveAllSortsOfBills(t, f)
		harness.SendJob(t, m, "work", bill{Total: 1})
		awaitRemoval(t, f, "executions WHERE id='work'")
		saved.wantUnchanged(t, f)
		if late := harness.StatusOf(t, f.Fleet, "bill").Cleanup.RetentionLate; late > 0 {
			t.Errorf("retention is %s behind", late)
		}
	}, fleet.WithRetention(time.Second, time.Second))
}

func TestWorkIsNoRecord(t *testing.T) {
	asJobAndWorkflow(t, func(t *testing.T, f *fleettest.Fleet, m *fleet.Method[bill, bill]) {
		ctx, bills := t.Context(), actor.RecordsOf[bill](f.Store(), "bill")
		saveBills(t, f, map[string]store.Status{"paid": store.StatusDone})
		harness.SendJob(t, m, "done", bill{Total: 1})
		harness.Send(t, ctx, m, "held", bill{}, fleet.At(time.Now().Add(time.Hour)))
		must(t, f.Suspend(ctx, "held"))
		harness.Send(t, ctx, m, "ended early", bill{}, fleet.At(time.Now().Add(time.Hour)))
		must(t, f.Terminate(ctx, "ended early"))
		f.Wait()

		for _, id := range []string{"done", "held", "ended early"} {
			// A conflict would say that the record exists.
			if _, err := bills.Save(ctx, actor.Record[bill]{ID: id}).Await(ctx); !errors.Is(err, store.ErrInvalid) {
				t.Errorf("creating a record at the id %q gave %v", id, err)
			}
		}
		for record, err := range bills.All(ctx, store.ListQuery{Limit: 1}) {
			if record.ID != "paid" || err != nil {
				t.Errorf("listed %q: %v", record.ID, err)
			}
		}
		for _, id := range []string{"done", "held", "ended early"} {
			if _, err := bills.Load(ctx, id).Await(ctx); !errors.Is(err, store.ErrNotFound) {
				t.Errorf("Load of %s: %v", id, err)
			}
			_, err := bills.Upsert(ctx, id, func(b *bill, _ *store.Commit) error { b.Total++; return nil }).Await(ctx)
			if !errors.Is(err, store.ErrInvalid) {
				t.Errorf("Upsert of %s: %v", id, err)
			}
		}
	})
}

func TestScheduleIsNoRecord(t *testing.T) {
	testkit.Slow(t)
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		fleet.Periodic(f.Fleet, "bill", "@hourly", func(context.Context, time.Time) error { return nil })
		f.Advance(time.Minute)
		f.Execution("periodic/bill")
		for record, err := range actor.RecordsOf[bill](f.Store(), "bill").All(t.Context(), store.ListQuery{}) {
			t.Errorf("listed %q: %v", record.ID, err)
		}
	})
}

func TestActionsOnWorkSpareRecords(t *testing.T) {
	all := fleet.JobQuery{Definition: "bill"}
	actions := map[string]func(context.Context, *fleet.Fleet, savedBills) error{
		"Cancel": func(ctx context.Context, f *fleet.Fleet, saved savedBills) (err error) {
			for _, x := range saved {
				_, failed := f.Cancel(ctx, "bill", x.ID).Await(ctx)
				err = errors.Join(err, failed)
			}
			return err
		},
		"CancelJobs": func(ctx context.Context, f *fleet.Fleet, _ savedBills) error {
			_, err := f.CancelJobs(ctx, all)
			return err
		},
		"RetryJobs": func(ctx context.Context, f *fleet.Fleet, _ savedBills) error {
			_, err := f.RetryJobs(ctx, all)
			return err
		},
		"delete jobs": func(ctx context.Context, f *fleet.Fleet, _ savedBills) error {
			_, _, err := hidden.Of(f).OnJobs(jobaction.Delete, joblist.Query{Definition: "bill"}).DoAndRecord(ctx, auditlog.Program(), "program")
			return err
		},
		"delete queued": func(ctx context.Context, f *fleet.Fleet, saved savedBills) error {
			for _, x := range saved {
				err := f.Do(ctx, fleet.ActionDelete, store.Summary{ID: x.ID, DefinitionID: "bill", Status: fleet.StatusQueued})
				if err != nil && !errors.Is(err, store.ErrConflict) {
					return err
				}
			}
			return nil
		},
	}
	for name, act := range actions {
		t.Run(name, func(t *testing.T) {
			asJobAndWorkflow(t, func(t *testing.T, f *fleettest.Fleet, m *fleet.Method[bill, bill]) {
				f.Wait()
				must(t, f.Pause(t.Context(), "bill"))
				f.Advance(time.Minute)
				saved := saveAllSortsOfBills(t, f)
				for _, x := range saved {
					harness.SendJob(t, m, x.ID, bill{})
				}
				must(t, act(t.Context(), f.Fleet, saved))
				must(t, f.Unpause(t.Context(), "bill"))
				f.Advance(time.Minute)
				saved.wantUnchanged(t, f)
				for _, x := range saved {
					for _, e := range f.Waiting(x.ID) {
						if !e.Parked {
							t.Errorf("%v still waits", e)
						}
					}
				}
			})
		})
	}
}

// Handlers share their executions with typed calls. But a finished record that the fleet has never had is not theirs to
// replace or to delete.
func TestHandlersShareRecords(t *testing.T) {
	testkit.SlowConcurrent(t)
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, bills := t.Context(), actor.RecordsOf[bill](f.Store(), "bill")
		d := fleet.Define[bill](f.Fleet, "bill", fleet.WithReuse())
		fleet.On(d, "add", func(_ context.Context, s *fleet.Step[bill], _ struct{}) error { s.State.Total++; return nil })
		fleet.On(d, "end", func(_ context.Context, s *fleet.Step[bill], _ struct{}) error { s.Finish("paid"); return nil })
		saveBills(t, f, map[string]store.Status{"open": store.StatusPending})
		finished := saveBills(t, f, map[string]store.Status{"paid": store.StatusDone, "bounced": store.StatusFailed})

		for id, want := range map[string]int{"open": 8, "new": 1} {
			f.Send("bill", id, "add", nil)
			f.Wait()
			if record, err := bills.Load(ctx, id).Await(ctx); err != nil || record.Value.Total != want {
				t.Errorf("%s has %v, want %d: %v", id, record.Value, want, err)
			}
			f.Send("bill", id, "end", nil)
		}
		f.Send("bill", "paid", "add", nil)
		awaitRemoval(t, f, "executions WHERE id IN ('open','new')")
		finished.wantUnchanged(t, f)
		harness.TheParked(t, f, "paid", "a record")
	}, fleet.WithRetention(time.Minute, time.Minute))
}
