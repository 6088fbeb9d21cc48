package changes_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func sizeOf(stmts []engine.Statement) (n int) {
	for _, stmt := range stmts {
		n += len(stmt.SQL)
		for _, arg := range stmt.Args {
			text, _ := arg.Bytes()
			n += len(text)
		}
	}
	return n
}

func TestOneSmallStatementPollsAllIdleDefinitions(t *testing.T) {
	onEngines(t, func(t *testing.T, db database) {
		definitions := testkit.Size(20, 200)
		polls := make(chan []engine.Statement)
		p := db.start(t, spy{query: func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
			select {
			case polls <- stmts:
			default:
			}
			return eng.Query(ctx, engine.Linearizable, stmts)
		}}.wrap)
		other := db.start(t)
		var watchers []*watcher
		for i := range definitions {
			p.Records = actor.RecordsOf[account](p.store, fmt.Sprint("account-", i))
			watchers = append(watchers, p.watch("").reach(balances{}))
		}
		var waiting sync.WaitGroup
		for i, w := range watchers {
			waiting.Go(func() { w.reach(balances{fmt.Sprint(i): 1}) })
		}
		time.Sleep(300 * time.Millisecond)
		if poll := <-polls; len(poll) != 1 || sizeOf(poll) > 1500+80*definitions {
			t.Errorf("a poll has %d statements of %d bytes", len(poll), sizeOf(poll))
		}
		for i := range definitions {
			other.Records = actor.RecordsOf[account](other.store, fmt.Sprint("account-", i))
			other.put(fmt.Sprint(i), 1)
		}
		waiting.Wait()
	})
}

func TestAnIdleWatcherFindsTheChangeOfALongTransaction(t *testing.T) {
	testkit.Slow(t)
	var pages atomic.Int64
	p := newPostgres(t).start(t, spy{query: func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
		pages.Add(int64(len(stmts) / 2))
		return eng.Query(ctx, engine.Linearizable, stmts)
	}}.wrap)
	p.put("slow", 1)
	w := p.watch("").reach(balances{"slow": 1})
	tx, err := p.eng.(engine.Transactor).Begin(t.Context())
	must(t, err)
	defer tx.Rollback()
	_, err = tx.Exec(t.Context(), []engine.Statement{{SQL: `DELETE FROM executions WHERE id='slow'`}})
	must(t, err)
	p.put("quick", 2)
	w.reach(balances{"slow": 1, "quick": 2})
	time.Sleep(600 * time.Millisecond) // The definition is no longer busy.
	var waiting sync.WaitGroup
	waiting.Go(func() { w.reach(balances{"quick": 2}) })
	before := pages.Load()
	time.Sleep(time.Second)
	// The end of another test's transaction may cost a page.
	if n := pages.Load() - before; n > 6 {
		t.Errorf("%d pages were read while the transaction was open", n)
	}
	must(t, tx.Commit(t.Context()))
	waiting.Wait()
}

func TestChangesThatKeepComingArriveSooner(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		const oneWay, count = 10 * time.Millisecond, 100
		db := newSQLite(t)
		p, other := db.start(t, spy{
			query: func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
				time.Sleep(oneWay)
				defer time.Sleep(oneWay)
				return eng.Query(ctx, engine.Linearizable, stmts)
			},
			exec: func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
				time.Sleep(2 * oneWay)
				return eng.Exec(ctx, stmts)
			},
		}.wrap), db.start(t)
		w := p.watch("").reach(balances{})
		var delays []time.Duration
		for i := range count {
			written := time.Now().Add(time.Duration(50+i) * time.Millisecond)
			time.AfterFunc(time.Until(written), func() { other.put("a", i) })
			w.reach(balances{"a": i})
			delays = append(delays, time.Since(written))
		}
		slices.Sort(delays)
		t.Logf("the median delay is %v", delays[count/2])
		if delays[count/2] > 45*time.Millisecond {
			t.Error("that is too long")
		}
	})
}

func TestAWatchOfPrefixesListsAndYieldsOnlyTheirRecords(t *testing.T) {
	onEngines(t, func(t *testing.T, db database) {
		var rows atomic.Int64
		p := db.start(t, spy{query: func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
			results, err := eng.Query(ctx, engine.Linearizable, stmts)
			if err == nil && stmts[len(stmts)-1].Name == "watch list" {
				rows.Add(int64(results[len(stmts)-1].Len()))
			}
			return results, err
		}}.wrap)
		for _, id := range []string{"A/1", "a", "a/", "a/1", "a/1/x", "a0", "b/1", "é%", "é%1", "éx", "z"} {
			p.put(id, 1)
		}
		prefixes := []string{"é%", "a/1/", "a/", "none/"}
		want := balances{"a/": 1, "a/1": 1, "a/1/x": 1, "é%": 1, "é%1": 1}
		w := p.watch("", prefixes...)
		must(t, w.pull())
		if fmt.Sprint(w.balances) != fmt.Sprint(want) || rows.Load() != int64(len(want)) {
			t.Fatalf("the watcher has %v, from %d rows", w.balances, rows.Load())
		}
		p.put("b/2", 2)
		p.put("none/1", 2)
		p.exec(`DELETE FROM executions WHERE id IN ('z','a/')`)
		batch, err, _ := p.watch(w.position, "none/", "a/", "é%").next()
		if err != nil || len(batch.Records) != 1 || batch.Records[0].ID != "none/1" || fmt.Sprint(batch.Deleted) != "[a/]" {
			t.Errorf("got %+v, %v", batch, err)
		}
		testkit.WantErr(t, p.watch(w.position).pull(), store.ErrInvalid)
		testkit.WantErr(t, p.watch(w.position, "b/").pull(), store.ErrInvalid)
		testkit.WantErr(t, p.watch("", "a\x00").pull(), store.ErrInvalid)
		testkit.WantErr(t, p.watch("", "\xff").pull(), store.ErrInvalid)
	})
}
