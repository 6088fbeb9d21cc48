package store_test

import (
	"errors"
	"path/filepath"
	"testing"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// otherEngine returns an SQLite database with the traits of an engine that the store does not know.
func otherEngine(t *testing.T, rowsPerStatement int) renamed {
	t.Helper()
	eng, err := sqlite.Open(filepath.Join(t.TempDir(), "test.db"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { eng.Close() })
	traits := eng.Traits()
	traits.Name, traits.Embedded, traits.RowsPerStatement = "other", false, rowsPerStatement
	return renamed{eng, traits}
}

func storeOn(t *testing.T, eng engine.Engine) *store.Store {
	t.Helper()
	s, err := store.New(t.Context(), eng)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	return s
}

func rowsIn(t *testing.T, eng engine.Engine, table string) int {
	t.Helper()
	results, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: "SELECT 1 FROM " + table}})
	if err != nil {
		t.Fatal(err)
	}
	return results[0].Len()
}

// claimOf prepares a start that is stored only if nothing else holds the id.
func claimOf(t *testing.T, s *store.Store, id string) *store.Write {
	t.Helper()
	start := store.Event{ID: store.NewExecution("d").ID, Kind: inboxrow.StartKind}
	if err := start.Meta.Set(plan.ClaimKey, plan.Claim{Reuse: plan.NotReused}); err != nil {
		t.Fatal(err)
	}
	w, err := hidden.Of(s).PrepareEnqueue("", store.Send{DefinitionID: "d", ExecutionID: id, Event: start})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func applyWrites(t *testing.T, s *store.Store, writes ...*store.Write) []error {
	errs := make([]error, len(writes))
	s.Apply(t.Context(), writes, func(i int, err error) { errs[i] = err })
	return errs
}

func TestEachClaimOfABatchGetsItsOwnVerdict(t *testing.T) {
	for _, rows := range []int{1, 64} {
		for _, isEmbedded := range []bool{false, true} {
			eng := otherEngine(t, rows)
			eng.traits.Embedded = isEmbedded
			s := storeOn(t, eng)
			earlier := applyWrites(t, s, claimOf(t, s, "held"))
			claims := []*store.Write{claimOf(t, s, "a"), claimOf(t, s, "held"), claimOf(t, s, "b")}
			if err := errors.Join(earlier[0], errors.Join(applyWrites(t, s, claims...)...)); err != nil {
				t.Fatal(err)
			}
			for i, want := range []bool{false, true, false} {
				if got := hidden.Of(s).Receipt(claims[i]).Duplicate; got != want {
					t.Errorf("%+v: claim %d is a duplicate: %t, want %t", eng.traits, i, got, want)
				}
			}
			if n := rowsIn(t, eng, "quorate_inbox"); n != 3 {
				t.Errorf("%+v: %d starts are stored, want 3", eng.traits, n)
			}
		}
	}
}

func TestMissingRowsFailOnlyTheWritesThatNeedThem(t *testing.T) {
	for _, rows := range []int{1, 64} {
		w := &wire.Wire{Engine: otherEngine(t, rows)}
		s := storeOn(t, w)
		prepared := func(write *store.Write, err error) *store.Write {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
			return write
		}
		taken := &store.Commit{Execution: store.NewExecution("d")}
		if err := applyWrites(t, s, prepared(s.PrepareCommit(taken)))[0]; err != nil {
			t.Fatal(err)
		}
		w.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			if err == nil && wire.Has(stmts, "verdict") {
				return nil, &engine.Error{Op: "exec", Outcome: engine.Applied, Err: failure.ErrRowsMissing}
			}
			return results, err
		})
		errs := applyWrites(t, s,
			prepared(s.PrepareCommit(&store.Commit{Execution: store.NewExecution("d")})),
			prepared(s.PrepareCommit(taken)),
			prepared(s.PrepareSend(store.Send{DefinitionID: "d", ExecutionID: "a", Event: store.Event{ID: "e", Kind: "k"}})),
			claimOf(t, s, "b"),
		)
		for i, want := range []error{nil, store.ErrConflict, nil, store.ErrOutcomeUnknown} {
			if !errors.Is(errs[i], want) {
				t.Errorf("%d rows per statement, write %d: %v, want %v", rows, i, errs[i], want)
			}
		}
		if n := rowsIn(t, w, "quorate_inbox"); n != 2 {
			t.Errorf("%d rows per statement: %d events are stored, want 2", rows, n)
		}
	}
}

// Each node would stamp an event by its own clock.
func TestAFileThatIsLoadedIntoAClusterLosesItsClockTrigger(t *testing.T) {
	const trigger = "sqlite_master WHERE name='quorate_inbox_stamped'"
	cluster := otherEngine(t, 64)
	cluster.traits.Replicated = true
	storeOn(t, cluster.Engine)
	if rowsIn(t, cluster, trigger) != 1 {
		t.Fatal("the file lacks the trigger")
	}
	storeOn(t, cluster)
	if rowsIn(t, cluster, trigger) != 0 {
		t.Error("the cluster has kept the trigger")
	}
}
