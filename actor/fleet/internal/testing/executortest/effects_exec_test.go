//go:build extra

package executortest

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

// creditStore is a store with harness.CreditTables, in real time.
type creditStore struct {
	*store.Store
	t *testing.T
}

func newCreditStore(t *testing.T, eng engine.Engine) creditStore {
	s, err := store.New(t.Context(), eng)
	must(t, err)
	must(t, eng.Define(t.Context(), harness.CreditTables))
	return creditStore{s, t}
}

// crediting returns a commit that creates an execution and credits it.
func crediting(id string) *store.Commit {
	c := &store.Commit{Execution: &store.Execution{ID: id, DefinitionID: "account", Status: store.StatusRunning}}
	c.Exec(harness.InsertCredit, id, 1)
	return c
}

// batch applies commits in one batch with an event for the execution to.
func (s creditStore) batch(to string, commits ...*store.Commit) []error {
	var writes []*store.Write
	for _, c := range commits {
		w, err := s.PrepareCommit(c)
		must(s.t, err)
		writes = append(writes, w)
	}
	w, err := s.PrepareSend(store.Send{DefinitionID: "account", ExecutionID: to, Event: store.Event{ID: store.NewID()}})
	must(s.t, err)
	errs := slices.Repeat([]error{errors.New("not reported")}, len(commits)+1)
	s.Apply(s.t.Context(), append(writes, w), func(i int, err error) { errs[i] = err })
	must(s.t, errs[len(commits)])
	return errs
}

func (s creditStore) expect(want int64, format string, args ...any) {
	s.t.Helper()
	rows := fmt.Sprintf(format, args...)
	results, err := s.Engine().Query(s.t.Context(), engine.Linearizable, []engine.Statement{{SQL: "SELECT count(*) AS n FROM " + rows}})
	must(s.t, err)
	if n, _ := results[0].Row(0)[0].Int(); n != want {
		s.t.Errorf("%d %s, want %d", n, rows, want)
	}
}

func TestExecInCommits(t *testing.T) {
	testkit.Slow(t)
	all := func(t *testing.T, source engine.Source) {
		eng := harness.OpenEngine(t, source)
		t.Run("refused", func(t *testing.T) { execRefused(t, newCreditStore(t, eng)) })
		t.Run("arguments", func(t *testing.T) { execArguments(t, newCreditStore(t, eng)) })
		t.Run("once", func(t *testing.T) { execOnce(t, eng) })
	}
	t.Run("sqlite", func(t *testing.T) { all(t, sqlite.File(":memory:")) })
	t.Run("postgres", func(t *testing.T) { all(t, postgres.Server(postgrestest.Schema(t))) })
	t.Run("rqlitetest", func(t *testing.T) {
		c, err := rqlitetest.New(rqlitetest.InMemoryNetwork(), rqlitetest.Nodes(1), rqlitetest.ForeignKeys())
		must(t, err)
		t.Cleanup(func() { c.Close() })
		all(t, client.Cluster(c.URLs(), client.WithDialContext(c.DialContext)))
	})
	t.Run("rqlited", func(t *testing.T) {
		c, err := rqlited.Start(t.Context(), rqlited.Options{Binary: testkit.Rqlited(t), Nodes: 1, ExtraArgs: []string{"-fk"}})
		must(t, err)
		t.Cleanup(func() { must(t, c.Close()) })
		all(t, client.Cluster(c.URLs()))
	})
}

// execOnce mixes winners with both kinds of losers, while requests arrive twice or lose their answers.
func execOnce(t *testing.T, eng engine.Engine) {
	rng := rand.New(rand.NewPCG(1, 2))
	remote := eng.Traits().Name != "sqlite"
	link := &wire.Wire{Engine: eng}
	var s creditStore
	var recovered, conflicts uint64
	for round := range 18 {
		if round%6 == 0 { // a new store expects no conflict
			link.OnWrite(nil)
			s = newCreditStore(t, link)
		}
		link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			switch fault := rng.IntN(5); {
			case remote && fault == 0:
				return nil, &engine.Error{Op: "exec", Reason: engine.ErrUnavailable}
			case remote && fault == 1:
				return send()
			}
			return results, err
		})
		var commits []*store.Commit
		var want []error
		for i := range 1 + rng.IntN(5) {
			c, verdict := crediting(fmt.Sprint(round, "/", i)), store.ErrConflict
			switch rng.IntN(6) {
			case 0:
				_, err := s.Commit(t.Context(), &store.Commit{Execution: c.Execution})
				must(t, err)
			case 1:
				c.Takes = []int64{1 << 40}
			default:
				verdict = nil
			}
			commits, want = append(commits, c), append(want, verdict)
		}
		errs := s.batch(fmt.Sprint(round), commits...)
		for i, c := range commits {
			if !errors.Is(errs[i], want[i]) {
				t.Errorf("%s: %v, want %v", c.Execution.ID, errs[i], want[i])
			}
			credits := int64(0)
			if want[i] == nil {
				credits = 1
			}
			s.expect(credits, "credits WHERE id='%s'", c.Execution.ID)
		}
		s.expect(1, "quorate_inbox WHERE execution_id='%d'", round)
		recovered, conflicts = max(recovered, s.Stats().Recovered), max(conflicts, s.Stats().Conflicts)
	}
	if conflicts == 0 || remote && recovered == 0 {
		t.Errorf("only %d conflicts and %d recovered commits", conflicts, recovered)
	}
}

func execRefused(t *testing.T, s creditStore) {
	for i, bad := range []string{
		"INSERT INTO credits(amount) VALUES(-1)",
		"INSERT OR ROLLBACK INTO credits(amount) VALUES(-1)",
		"INSERT INTO credits(bank) VALUES('deferred')",
		"DELETE FROM missing",
		"DELETE nonsense (",
	} {
		id := fmt.Sprint("refused", i)
		c := crediting(id)
		c.Exec(bad)
		errs := s.batch(id, crediting(id+"a"), c, crediting(id+"b"))
		must(t, errors.Join(errs[0], errs[2]))
		refused, ok := errors.AsType[*engine.StatementError](errs[1])
		if !ok || refused.Index != 1 || engine.OutcomeOf(errs[1]) != engine.NotApplied || !strings.Contains(errs[1].Error(), bad) {
			t.Errorf("%s: %v", bad, errs[1])
		}
		s.expect(2, "credits WHERE id LIKE '%s%%'", id)
		s.expect(2, "executions WHERE id LIKE '%s%%'", id)
	}
	c := crediting("invalid")
	c.Exec("DELETE FROM credits; COMMIT")
	if _, err := s.Commit(t.Context(), c); !errors.Is(err, store.ErrInvalid) {
		t.Errorf("COMMIT: %v", err)
	}
}

func execArguments(t *testing.T, s creditStore) {
	const id = "6ba7b810-9dad-11d1-80b4-00c04fd430c8"
	must(t, s.Engine().Define(t.Context(), []string{"CREATE TABLE typed(u uuid,at timestamptz,ok boolean,j jsonb,n bigint,f float8,b bytea,s text,e text)"}))
	n, blob, literal := int64(1<<62+1), []byte{0, 255}, "x'00ff'"
	if s.Engine().Traits().Dialect == engine.PostgreSQL {
		literal = `'\x00ff'`
	}
	c := crediting("typed")
	c.Exec("INSERT INTO typed VALUES(?,?,?,?,?,?,?,?,?)", id, time.Unix(1, 5000).In(time.FixedZone("", 3600)), true, json.RawMessage(`{"a":1}`), &n, 0.1, blob, sql.NullString{}, "")
	c.Exec("UPDATE typed SET n=n+$2 WHERE u=$1;", id, 1)
	n, blob[0] = 0, 1
	_, err := s.Commit(t.Context(), c)
	must(t, err)
	s.expect(1, `typed WHERE at='1970-01-01T00:00:01.000005000Z' AND ok AND j='{"a":1}' AND n=4611686018427387906 AND f=0.1 AND b=%s AND s IS NULL AND e=''`, literal)
}

// Commits lock two rows in opposite orders, and a third row is held by the application.
func TestExecWithRowLocks(t *testing.T) {
	ctx, url := t.Context(), postgrestest.Schema(t)
	f := open(t, harness.OpenEngine(t, postgres.Server(url)))
	s := newCreditStore(t, f.Store().Sync().Engine())
	must(t, errors.Join(s.batch("x", crediting("0"), crediting("1"), crediting("held"))...))
	const add = "UPDATE credits SET amount=amount+1 WHERE id=$1"
	tx, err := harness.OpenSQL(t, "pgx", url).BeginTx(ctx, nil)
	must(t, err)
	_, err = tx.ExecContext(ctx, add, "held")
	must(t, err)
	c := crediting("waiting")
	c.Exec(add, "held")
	waiting := f.Store().Commit(ctx, c)
	var wg sync.WaitGroup
	for i := range 6 {
		c := crediting(fmt.Sprint("transfer", i))
		c.Exec(add, i%2)
		c.Exec("SELECT pg_sleep(0.005)")
		c.Exec(add, 1-i%2)
		wg.Go(func() {
			if _, err := f.Store().Commit(ctx, c).Await(ctx); err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	s.expect(2, "credits WHERE amount=7")
	must(t, tx.Commit())
	_, err = waiting.Await(ctx)
	must(t, err)
	s.expect(1, "credits WHERE id='held' AND amount=3")
}

func TestExecInSteps(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		type credit struct{ Amount int }
		type account struct{ Seen []int }
		surely(t, func() error { return f.Store().Sync().Engine().Define(t.Context(), harness.CreditTables) })
		d := fleet.Define[account](f.Fleet, "account", fleet.WithMaxAttempts(2))
		fleet.On(d, "credit", func(_ context.Context, s *fleet.Step[account], c credit) error {
			s.State.Seen = append(s.State.Seen, count(t, f.Fleet, "credits WHERE id='"+s.ID+"'"))
			s.Exec(harness.InsertCredit, s.ID, c.Amount)
			switch {
			case c.Amount == 99:
				s.Exec("COMMIT")
			case c.Amount == 4 && s.Attempt == 1:
				return errors.New("not yet")
			}
			return nil
		})
		ids := []string{"a", "b", "c"}
		for _, amount := range []int{1, 2, 3, -1, 4, 99, 5} {
			for _, id := range ids {
				_, err := f.Fleet.Send(t.Context(), "account", id, "credit", credit{amount}).Await(t.Context())
				must(t, err)
			}
		}
		f.Advance(time.Minute)
		for _, id := range ids { // The negative amount has halted it.
			surely(t, func() error { return f.Resume(t.Context(), id) })
		}
		f.Advance(time.Minute)
		for _, id := range ids {
			if seen := fleettest.State[account](f, id).Seen; !slices.Equal(seen, []int{0, 1, 2, 3, 4}) {
				t.Errorf("the handlers of %s saw %v credits", id, seen)
			}
			w := f.Waiting(id)
			if len(w) != 2 || !w[0].Parked || w[0].Attempts != 2 || !strings.Contains(w[0].Error, "INSERT INTO credits") ||
				!w[1].Parked || w[1].Attempts != 1 || !strings.Contains(w[1].Error, "COMMIT") {
				t.Errorf("%s is left with %v", id, w)
			}
		}
		if n := count(t, f.Fleet, "credits"); n != 15 {
			t.Errorf("%d credits", n)
		}
	}, fleet.WithLogger(slog.New(slog.DiscardHandler)))
}
