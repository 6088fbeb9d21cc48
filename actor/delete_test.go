package actor

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// inFakeTime runs a test with a store on SQLite, whose requests the test can lose.
func inFakeTime(t *testing.T, test func(t *testing.T, s *Store, w *wire.Wire, invoices *Records[invoice])) {
	faketime.Test(t, func(t *testing.T) {
		eng, err := sqlite.Open(":memory:")
		if err != nil {
			t.Fatal(err)
		}
		w := &wire.Wire{Engine: eng}
		s := newStore(t, w)
		defer eng.Close()
		defer mustClose(t, s)
		test(t, s, w, RecordsOf[invoice](s, "invoice"))
	})
}

func mustDelete(t *testing.T, invoices *Records[invoice], id string) {
	t.Helper()
	if err := invoices.Delete(t.Context(), await(t, invoices.Load(t.Context(), id))); err != nil {
		t.Error(err)
	}
}

func TestCloseWaitsForDeletes(t *testing.T) {
	testkit.SlowConcurrent(t)
	faketime.Test(t, func(t *testing.T) {
		c, open := newCluster(t, rqlitetest.Latency(20*time.Millisecond, 0))
		s, other := open(), open()
		defer mustClose(t, other)
		invoices := RecordsOf[invoice](s, "invoice")
		records := createMany(t, invoices, "a", 1000)
		requests := c.Inject(rqlitetest.Match{}, rqlitetest.Slow(time.Millisecond, 0))
		var callers sync.WaitGroup
		for _, record := range records {
			callers.Go(func() {
				if err := invoices.Delete(t.Context(), record); err != nil {
					t.Error(err)
				}
			})
		}
		synctest.Wait()
		mustClose(t, s)
		callers.Wait()
		if n := requests.Hits(); n == 0 || n > 50 {
			t.Errorf("1,000 deletes took %d requests", n)
		}
		checkErr(t, invoices.Delete(t.Context(), records[0]), store.ErrClosed, engine.ErrNotApplied)
		if n := await(t, other.Count(t.Context(), store.ListQuery{})); n.N != 0 {
			t.Errorf("%v records are left", n)
		}
	})
}

func TestAnAcceptedDeleteOutlivesItsContext(t *testing.T) {
	inFakeTime(t, func(t *testing.T, _ *Store, w *wire.Wire, invoices *Records[invoice]) {
		await(t, invoices.Upsert(t.Context(), "a", nextNumber))
		record := await(t, invoices.Load(t.Context(), "a"))
		w.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			pass(time.Second)
			return send()
		})
		ctx, cancel := context.WithTimeout(t.Context(), time.Millisecond)
		defer cancel()
		checkErr(t, invoices.Delete(ctx, record), ErrPending, store.ErrOutcomeUnknown)
		checkErr(t, invoices.Delete(ctx, record), context.DeadlineExceeded, engine.ErrNotApplied)
		pass(2 * time.Second)
		wantErr(t, invoices.Load(t.Context(), "a"), store.ErrNotFound)
	})
}

func TestARefusedDeleteFailsAlone(t *testing.T) {
	inFakeTime(t, func(t *testing.T, s *Store, _ *wire.Wire, invoices *Records[invoice]) {
		const keep = `CREATE TRIGGER kept BEFORE DELETE ON executions WHEN old.id='a-7' BEGIN SELECT raise(ABORT,'kept'); END`
		if err := s.Sync().Engine().Define(t.Context(), []string{keep}); err != nil {
			t.Fatal(err)
		}
		var records []Record[invoice]
		for _, id := range ids("a", 20) {
			await(t, invoices.Upsert(t.Context(), id, nextNumber))
			records = append(records, await(t, invoices.Load(t.Context(), id)))
		}
		var callers sync.WaitGroup
		for _, record := range records {
			callers.Go(func() {
				err := invoices.Delete(t.Context(), record)
				if _, isRefused := errors.AsType[*engine.StatementError](err); isRefused != (record.ID == "a-7") || !isRefused && err != nil {
					t.Errorf("%s: %v", record.ID, err)
				}
			})
		}
		callers.Wait()
		if n := await(t, s.Count(t.Context(), store.ListQuery{})); n.N != 1 {
			t.Errorf("%v records are left", n)
		}
	})
}

func TestARecordIsCreatedAgainWhileTimeStandsStill(t *testing.T) {
	inFakeTime(t, func(t *testing.T, s *Store, _ *wire.Wire, invoices *Records[invoice]) {
		ctx := t.Context()
		for range 10 {
			await(t, invoices.Save(ctx, Record[invoice]{ID: "typed"}))
			await(t, invoices.Update(ctx, "typed", nextNumber))
			mustDelete(t, invoices, "typed")

			await(t, s.Save(ctx, execution("untyped")))
			await(t, s.Update(ctx, "untyped", count))
			if err := s.Sync().Delete(ctx, await(t, s.Load(ctx, "untyped"))); err != nil {
				t.Fatal(err)
			}
		}
	})
}

func TestTheTokensOfDeletesExpire(t *testing.T) {
	inFakeTime(t, func(t *testing.T, s *Store, _ *wire.Wire, invoices *Records[invoice]) {
		await(t, invoices.Upsert(t.Context(), "old", nextNumber))
		pass(5 * time.Hour)
		mustDelete(t, invoices, "old")
		for hour := range 12 {
			id := fmt.Sprint(hour)
			await(t, invoices.Upsert(t.Context(), id, nextNumber))
			mustDelete(t, invoices, id)
			pass(time.Hour + time.Second)
		}
		results, err := s.Sync().Engine().Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: "SELECT token FROM quorate_sent"}})
		if err != nil || results[0].Len() != 3 {
			t.Errorf("want the tokens of the last three hours, got %v, %v", results, err)
		}
	})
}

func TestAnOldCreationIsNotResent(t *testing.T) {
	inFakeTime(t, func(t *testing.T, s *Store, w *wire.Wire, invoices *Records[invoice]) {
		ctx := t.Context()
		w.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			_, _ = send()
			return nil, wire.ErrLost
		})
		unknown := make(map[string]*store.UnknownError)
		for _, id := range []string{"kept", "deleted"} {
			unknown[id], _ = errors.AsType[*store.UnknownError](errOf(invoices.Save(ctx, Record[invoice]{ID: id}).Await(ctx)))
		}
		w.OnWrite(nil)
		pass(5 * plan.ResendLife)
		mustDelete(t, invoices, "deleted") // It is too old to get a tombstone.
		await(t, s.Settle(ctx, unknown["kept"]))
		wantErr(t, s.Settle(ctx, unknown["deleted"]), store.ErrOutcomeUnknown)
		wantErr(t, invoices.Load(ctx, "deleted"), store.ErrNotFound)
	})
}
