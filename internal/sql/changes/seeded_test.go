package changes_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/changes"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Writers of all kinds change a few accounts. Each read of the watcher also reads the whole definition in its own
// snapshot, and at each complete batch the watcher must have exactly those versions.

const accountCount = 60

func TestTheCacheEqualsTheTableAtEachComplete(t *testing.T) {
	testkit.SlowConcurrent(t)
	engines := map[string]func(*testing.T) database{
		"sqlite": newSQLite, "rqlitetest": newSimulated, "rqlite": newRqlite, "postgres": newPostgres, "pgbouncer": newPooled,
	}
	for _, name := range slices.Sorted(maps.Keys(engines)) {
		t.Run(name, func(t *testing.T) {
			for seed := range uint64(testkit.Size(1, 10)) {
				if err := runSeed(t, engines[name](t), seed, testkit.Size(30, 100)); err != nil {
					t.Errorf("seed %d: %v", seed, err)
				}
			}
		})
	}
}

var errDiffers = errors.New("the cache differs from the table")

// A sequence numbers the changes in the order of the writes, and not in that of their commits.
func TestAPlainSequenceFailsTheSeededTest(t *testing.T) {
	testkit.Slow(t)
	db := newPostgres(t)
	p := db.start(t)
	must(t, changes.Enable(t.Context(), p.eng, "account", ""))
	must(t, p.eng.Define(t.Context(), []string{
		`CREATE SEQUENCE planted`,
		`CREATE FUNCTION renumber() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN NEW.seq:=nextval(TG_TABLE_SCHEMA||'.planted'); RETURN NEW; END$$`,
		`CREATE TRIGGER renumber BEFORE INSERT ON quorate_changes FOR EACH ROW EXECUTE FUNCTION renumber()`,
	}))
	// The watcher ignores numbers above the server's transaction ids, so subtransactions move those ahead.
	p.exec(`CREATE TABLE burnt(n int)`, `DO $$BEGIN FOR n IN 1..5000 LOOP BEGIN INSERT INTO burnt VALUES(n); EXCEPTION WHEN others THEN END; END LOOP; END$$`)
	if err := runSeed(t, db, 0, 500); !errors.Is(err, errDiffers) {
		t.Errorf("got %v, want a difference", err)
	}
}

// runSeed returns once the watcher has been complete so often, and has trimmed.
func runSeed(t *testing.T, db database, seed uint64, completes int) error {
	changes.SetPageRows(t, 8)
	changes.SetRetention(t, 500*time.Millisecond)
	var table atomic.Pointer[map[string]int64]
	faults := rand.New(rand.NewPCG(seed, 0))
	lost := &engine.Error{Op: "test", Outcome: engine.Unknown, Reason: engine.ErrUnavailable}
	watching := db.start(t, spy{
		query: func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
			all := engine.Statement{SQL: `SELECT id AS id,version AS version FROM executions WHERE definition_id='account'`}
			results, err := eng.Query(ctx, engine.Linearizable, append(stmts, all))
			if err != nil {
				return nil, err
			}
			if faults.IntN(20) == 0 {
				return nil, lost
			}
			versions := make(map[string]int64)
			for _, row := range query.RowsOf(results[len(stmts)]) {
				versions[row.Text(0)] = row.Int(1)
			}
			table.Store(&versions)
			return results[:len(stmts)], nil
		},
		exec: func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
			results, err := eng.Exec(ctx, stmts)
			if faults.IntN(20) == 0 {
				return nil, lost
			}
			return results, err
		},
	}.wrap)
	writing := db.start(t)
	for i := range accountCount / 2 {
		writing.put(fmt.Sprint("a", i), 100)
	}

	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	var writers sync.WaitGroup
	defer writers.Wait()
	defer cancel()
	var written atomic.Int64
	for i, p := range []process{watching, writing, writing, writing} {
		random := rand.New(rand.NewPCG(seed, uint64(i)+1))
		writers.Go(func() {
			for retry.Sleep(ctx, time.Duration(random.IntN(60))*time.Millisecond) {
				if p.write(ctx, random) == nil {
					written.Add(1)
				}
			}
		})
	}
	writers.Go(func() {
		for retry.Sleep(ctx, 50*time.Millisecond) {
			_ = changes.Trim(ctx, writing.store.Sync()) // The test ends only once one has succeeded.
		}
	})
	if db.cluster != nil {
		writers.Go(func() {
			for i := 1; retry.Sleep(ctx, 300*time.Millisecond); i++ {
				db.cluster.Elect(i % 3)
			}
		})
	}

	random := rand.New(rand.NewPCG(seed, 100))
	cache, position := map[string]int64{}, actor.Position("")
	for left := completes; left > 0 || writing.count(`quorate_watched WHERE trimmed>0`) == 0; {
		for batch, err := range watching.Watch(ctx, position) {
			isLost := errors.Is(err, store.ErrPositionLost)
			if err != nil && !isLost {
				return err
			}
			for _, r := range batch.Records {
				cache[r.ID] = r.Version
			}
			for _, id := range batch.Deleted {
				delete(cache, id)
			}
			if batch.Complete {
				if left--; !maps.Equal(cache, *table.Load()) {
					return fmt.Errorf("%w:\n%v\n%v", errDiffers, cache, *table.Load())
				}
			}
			position = batch.Position
			if isLost || batch.Complete && left%20 == 0 {
				cache, position = map[string]int64{}, ""
				break
			}
			if position != "" && random.IntN(8) == 0 {
				break
			}
		}
	}
	if written.Load() == 0 {
		return errors.New("no write has succeeded")
	}
	t.Logf("seed %d: %d writes", seed, written.Load())
	return nil
}

// write makes one random change. It may fail, for example because a record is missing.
func (p process) write(ctx context.Context, random *rand.Rand) (err error) {
	anyID := func() string { return fmt.Sprint("a", random.IntN(accountCount)) }
	a, b := anyID(), anyID()
	foreign := func(sql string, args ...any) error {
		_, err := p.eng.Exec(ctx, []engine.Statement{testkit.Statement(sql, args...)})
		return err
	}
	add := func(n int) func(*account, *store.Commit) error {
		return func(a *account, _ *store.Commit) error {
			a.Balance += n
			return nil
		}
	}
	switch random.IntN(12) {
	case 0:
		_, err = p.Remove(ctx, a).Await(ctx)
	case 1:
		return foreign(`DELETE FROM executions WHERE id=?`, a)
	case 2:
		return foreign(`UPDATE executions SET definition_id=CASE definition_id WHEN 'account' THEN 'other' ELSE 'account' END WHERE id=?`, a)
	case 3: // Up to eleven rows, which is more than a page.
		return foreign(`UPDATE executions SET version=version+1 WHERE id LIKE ?`, a[:2]+"%")
	case 4: // A status moves the record within the index that lists use.
		status := []store.Status{store.StatusRunning, store.StatusSuspended, store.StatusDone}[random.IntN(3)]
		_, err = p.Update(ctx, a, func(_ *account, c *store.Commit) error {
			c.Execution.Status = status
			return nil
		}).Await(ctx)
	case 5, 6, 7:
		return p.writeSlowly(ctx, random, a, b)
	default:
		_, err = p.store.Transact(ctx, func(tx *actor.Tx) error {
			return errors.Join(p.In(tx).Upsert(a, add(-1)), p.In(tx).Upsert(b, add(1)))
		}, a, b).Await(ctx)
	}
	return err
}

// writeSlowly changes two records in a transaction that sleeps after each, and may roll back.
func (p process) writeSlowly(ctx context.Context, random *rand.Rand, a, b string) error {
	transactor, ok := p.eng.(engine.Transactor)
	if !ok {
		return errors.ErrUnsupported
	}
	tx, err := transactor.Begin(ctx)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	for _, id := range []string{min(a, b), max(a, b)} {
		if _, err := tx.Exec(ctx, []engine.Statement{testkit.Statement(`UPDATE executions SET version=version+1 WHERE id=?`, id)}); err != nil {
			return err
		}
		retry.Sleep(ctx, time.Duration(random.IntN(80))*time.Millisecond)
	}
	if random.IntN(4) == 0 {
		return nil
	}
	return tx.Commit(ctx)
}
