//go:build extra

package cli

import (
	"context"
	"log/slog"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// aStore returns a database in which an application has left an overdue timer, a later one, an outbox entry and a spawn.
func aStore(t *testing.T) (string, *fleet.Fleet) {
	db := filepath.Join(t.TempDir(), "store.db")
	f, err := fleet.Open(t.Context(), sqlite.File(db, sqlite.WithDurability(sqlite.Normal)), fleet.WithLogger(slog.New(slog.DiscardHandler)))
	harness.Must(t, err)
	t.Cleanup(func() { harness.Must(t, f.Close(context.Background())) })
	commitOwnRows(t, f)
	return db, f
}

func commitOwnRows(t *testing.T, f *fleet.Fleet) {
	x := store.NewExecution("order")
	x.ID, x.Status = "o-1", store.StatusRunning
	event, err := store.NewEvent("placed", nil)
	harness.Must(t, err)
	_, err = f.Store().Sync().Commit(t.Context(), &store.Commit{
		Execution: x,
		Timers:    []store.TimerOp{store.Schedule("payment", time.Now().Add(-48*time.Hour)), store.Schedule("archive", time.Now().Add(time.Hour))},
		Emits:     []store.Emit{{Target: "billing", Event: event}},
		Spawns:    []store.Spawn{{ChildID: "shipment-1", RootPath: "ship"}},
	})
	harness.Must(t, err)
}

func wantTexts(t *testing.T, got string, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if !strings.Contains(got, text) {
			t.Errorf("%q is not in:\n%s", text, got)
		}
	}
}

func TestStatusShowsTheStoresOwnRows(t *testing.T) {
	db, f := aStore(t)
	status := do(t, db, "", exitAlarm, "status", "-late", "1m")
	do(t, db, "", 0, "status", "-late", "3d")
	wantTexts(t, status, "1 overdue, the oldest by 2d", "quorate show o-1", "quorate outbox billing", "spawns", "no process runs RunTimers")
	if strings.Contains(status, "All is well") || strings.Contains(status, "othing is late") {
		t.Errorf("the status denies the overdue timer:\n%s", status)
	}
	wantTexts(t, do(t, db, "", 0, "status", "-json"), `"StoreQueues":{"OverdueTimers":{"N":1`, `"OverdueExecution":"o-1"`)
	wantTexts(t, do(t, db, "", 0, "show", "o-1"), `Its timer "payment" has been due since`, "payment  2d", "archive  in ")
	wantTexts(t, do(t, db, "", 0, "show", "-json", "o-1"), `"Timers":[{"Path":"payment"`)

	harness.ByHand(t, f, "DELETE FROM executions")
	wantTexts(t, do(t, db, "", 0, "status"), "quorate outbox billing")

	harness.ByHand(t, f, "DELETE FROM outbox")
	harness.ByHand(t, f, "DELETE FROM spawns")
	harness.ByHand(t, f, "DELETE FROM timers WHERE path='payment'")
	if status := do(t, db, "", 0, "status"); strings.Contains(status, "your application") {
		t.Errorf("nothing waits, but the status is:\n%s", status)
	}
}

func TestGaugesOfTheStoresOwnRows(t *testing.T) {
	_, f := aStore(t)
	harness.ByHand(t, f, "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<1500) INSERT INTO outbox(event) SELECT '{}' FROM n")
	served := httptest.NewRecorder()
	newMetrics(f).ServeHTTP(served, httptest.NewRequest("GET", "/metrics", nil))
	all, err := f.Status(t.Context())
	harness.Must(t, err)
	for _, text := range []string{served.Body.String(), reportedGauges(t, all)} {
		wantTexts(t, text, `quorate_store_waiting{quorate_table="timers"} 1`+"\n", `quorate_store_waiting{quorate_table="outbox"} 1000`, `quorate_store_waiting{quorate_table="spawns"} 1`, "quorate_store_late", " 1728")
		const payment = `{quorate_definition="order",quorate_queue="payment",quorate_table="timers"} `
		wantTexts(t, text, "quorate_store_queue_waiting"+payment+"1\n", "quorate_store_queue_failing"+payment+"0\n", payment+"1728",
			`quorate_store_queue_waiting{quorate_definition="",quorate_queue="billing",quorate_table="outbox"} 1`+"\n")
	}
}

func TestUnreadableTableOfTheStoreHidesNothingElse(t *testing.T) {
	_, f := aStore(t)
	harness.Must(t, f.Store().Sync().Engine().Define(t.Context(), []string{"ALTER TABLE timers RENAME COLUMN fire_at TO other"}))
	all, err := f.Status(t.Context())
	harness.Must(t, err)
	var status strings.Builder
	printStatus(&status, "quorate", all, counted{}, store.Count{}, time.Minute)
	if strings.Contains(status.String(), "All is well") || strings.Contains(reportedGauges(t, all), "quorate_store_waiting") {
		t.Errorf("the unknown counts pass for zero:\n%s", status.String())
	}
	in, err := f.Inspect(t.Context(), "o-1")
	harness.Must(t, err)
	wantTexts(t, in.Why, "timers cannot be read")
}

func TestStoresOwnRowsOnEachEngine(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng)
		commitOwnRows(t, f)
		all, err := f.Status(t.Context())
		harness.Must(t, err)
		one, due := store.Count{N: 1}, time.Now().Add(-48*time.Hour)
		if q := all[0].StoreQueues; q.OverdueTimers != one || q.Outbox != one || q.Spawns != one || q.OverdueSince.Sub(due).Abs() > time.Second {
			t.Errorf("the status has %+v", q)
		}
		in, err := f.Inspect(t.Context(), "o-1")
		harness.Must(t, err)
		if len(in.Timers) != 2 || in.Timers[0].Path != "payment" || in.Timers[0].FireAt.Sub(due).Abs() > time.Second {
			t.Errorf("the timers are %+v", in.Timers)
		}
	})
}
