package fleet_test

import (
	"context"
	"errors"
	"path"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/ncruces/go-sqlite3/driver"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

func returnOwnID(ctx context.Context, _ string) (string, error) { return fleet.Current(ctx).ID, nil }

func receiptOf[In, Out any](t *testing.T, m *fleet.Method[In, Out], in In, opts ...fleet.SendOption) fleet.Receipt {
	t.Helper()
	receipt, err := m.Enqueue(t.Context(), in, opts...).Await(t.Context())
	harness.Must(t, err)
	return receipt
}

func TestOnceCountsWithinThePrefix(t *testing.T) {
	harness.Engines{Calm: true}.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		mail := fleet.Job(f.Fleet, "mail", returnOwnID)
		key := fleet.Once("welcome")
		receiptOf(t, mail, "", key)
		for _, prefix := range []string{"acme/", "acme/eu/", "ann+x@example.com:", `x'%_ "é"/`} {
			first := receiptOf(t, mail, "", key, fleet.Under(prefix))
			if first.Duplicate || !strings.HasPrefix(first.ID, prefix) {
				t.Errorf("got %+v, want a new job under %q", first, prefix)
			}
			if second := receiptOf(t, mail, "", key, fleet.Under(prefix)); !second.Duplicate || second.ID != first.ID {
				t.Errorf("got %+v, want a duplicate of %s", second, first.ID)
			}
			_, err := f.ErasePrefix(t.Context(), prefix)
			harness.Must(t, err)
			if receiptOf(t, mail, "", key, fleet.Under(prefix)).Duplicate {
				t.Errorf("the key under %q has outlived the erasure", prefix)
			}
		}
	})
}

func TestUnderServesTransactions(t *testing.T) {
	file := filepath.Join(t.TempDir(), "app.db")
	fleettest.RunOn(t, sqlite.File(file), func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		mail := fleet.Job(f.Fleet, "mail", returnOwnID)
		opts := []fleet.SendOption{fleet.Under("acme/"), fleet.Once("welcome")}
		db, err := driver.Open(file)
		harness.Must(t, err)
		defer db.Close()
		tx, err := db.BeginTx(ctx, nil)
		harness.Must(t, err)
		first, err := mail.EnqueueTx(ctx, tx, "", opts...)
		harness.Must(t, errors.Join(err, tx.Commit()))

		stmts, receipt, err := mail.EnqueueStatements(ctx, "", opts...)
		harness.Must(t, err)
		results, err := f.Store().Sync().Engine().Exec(ctx, stmts)
		harness.Must(t, err)
		second, err := receipt(results)
		harness.Must(t, err)
		if path.Dir(first.ID) != "acme" || second.ID != first.ID {
			t.Errorf("got %+v and %+v, want one job of acme", first, second)
		}
	})
}

func TestUnderRefusesGivenIDsAndBadPrefixes(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		mail := fleet.Job(f.Fleet, "mail", returnOwnID)
		for _, prefix := range []string{"a\x00/", "\xff/", strings.Repeat("a/", 650), "periodic/"} {
			_, err := mail.Enqueue(ctx, "", fleet.Under(prefix)).Await(ctx)
			testkit.WantErr(t, err, store.ErrInvalid)
		}
		acme := fleet.Under("acme/")
		_, err := mail.Send(ctx, "acme/1", "", acme).Await(ctx)
		testkit.WantErr(t, err, store.ErrInvalid)
		_, err = mail.Call(ctx, "acme/1", "", acme).Await(ctx)
		testkit.WantErr(t, err, store.ErrInvalid)
		_, err = f.SendStatements(ctx, "mail", "acme/1", fleet.Start, nil, acme)
		testkit.WantErr(t, err, store.ErrInvalid)
		if n := harness.Count(t, f.Fleet, "quorate_inbox"); n != 0 {
			t.Errorf("%d events are stored, want none", n)
		}
	})
}

// The run sleeps first, so its prefix has to outlast the event that has brought it.
func TestPrefixReachesAllThatWorkStarts(t *testing.T) {
	harness.Engines{Calm: true}.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		mail := fleet.Job(f.Fleet, "mail", returnOwnID)
		remind := func(ctx context.Context, _ string) (fleet.Receipt, error) {
			return fleet.EnqueueTo(ctx, mail, "", fleet.At(time.Now().Add(time.Hour)))
		}
		child := fleet.Job(f.Fleet, "child", remind)
		var isMended atomic.Bool
		signup := flow.Define(f.Fleet, "signup", func(r *flow.Run, chosenID string) (int, error) {
			if err := flow.Sleep(r, "wait", time.Second); err != nil {
				return 0, err
			}
			_, err := flow.Do(r, "remind", func(ctx context.Context, key string) (fleet.Receipt, error) {
				if !isMended.Load() {
					return fleet.Receipt{}, fleet.Permanent(errors.New("down"))
				}
				if _, err := fleet.EnqueueTo(ctx, mail, "", fleet.Under("staff/")); err != nil {
					return fleet.Receipt{}, err
				}
				return remind(ctx, key)
			})
			if err != nil {
				return 0, err
			}
			_, spawned := flow.Spawn(r, "spawned", child, "").Await()
			_, chosen := flow.SpawnAs(r, "chosen", child, chosenID, "").Await()
			return 0, errors.Join(spawned, chosen)
		})
		restarted := receiptOf(t, signup, "child/1", fleet.Under("acme/")).ID
		f.Advance(5 * time.Second)
		isMended.Store(true)
		failed := store.Summary{ID: restarted, DefinitionID: "signup", Version: f.Execution(restarted).Version}
		harness.Must(t, f.Do(ctx, fleet.ActionRestart, failed))
		receiptOf(t, signup, "child/2", fleet.Under("globex/"))
		_, err := signup.Send(ctx, "initech/"+fleet.NewID(), "child/3").Await(ctx)
		harness.Must(t, err)
		f.Advance(5 * time.Second)

		// A tenant has its run, one child and three mails. Without Under, the child with a chosen id passes on its own prefix.
		for prefix, want := range map[string]int{"acme/": 5, "globex/": 5, "initech/": 4, "staff/": 3} {
			if got := harness.Count(t, f.Fleet, "quorate_jobs WHERE id LIKE '"+prefix+"%'"); got != want {
				t.Errorf("%d jobs are under %s, want %d", got, prefix, want)
			}
		}
		_, err = f.ErasePrefix(ctx, "acme/")
		harness.Must(t, err)
		f.Advance(2 * time.Hour)
		if got := harness.Count(t, f.Fleet, "quorate_jobs WHERE definition='mail' AND state='done'"); got != 9 {
			t.Errorf("%d mails were sent, want the 9 that are not acme's", got)
		}
	})
}

func TestEraseFindsPrefixedDescendantsBehindARemovedChild(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		fleet.Job(f.Fleet, "leaf", func(context.Context, struct{}) (int, error) { return 0, nil })
		define := func(name, child string, opts ...fleet.Option) {
			d := fleet.Define[struct{}](f.Fleet, name, opts...)
			fleet.On(d, fleet.Start, func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
				s.Spawn(child, nil)
				s.Finish("done")
				return nil
			})
		}
		define("root", "branch")
		define("branch", "leaf", fleet.WithRetention(time.Second, 0))
		root := receiptOf(t, fleet.NewMethod[struct{}, struct{}](f.Fleet, "root", fleet.Start), struct{}{}, fleet.Under("acme/"))
		f.Wait()
		harness.Until(t, "retention", func() bool { return harness.Count(t, f.Fleet, "executions WHERE id LIKE 'acme/%'") == 2 })
		erased, err := f.Erase(t.Context(), root.ID)
		if err != nil || erased.Executions != 2 {
			t.Errorf("got %+v, %v; want the root and its grandchild", erased, err)
		}
	})
}
