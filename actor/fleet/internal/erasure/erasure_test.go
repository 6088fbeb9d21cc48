//go:build extra

package erasure_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var (
	open   = harness.Open
	run    = harness.Run
	until  = harness.Until
	surely = harness.Surely
	count  = harness.Count
	must   = harness.Must
)

type (
	none = struct{}
	note struct {
		Text  string
		Depth int
	}
	step = fleet.Step[note]
)

// dump returns each row of each table as a text, without the audit log.
func dump(t *testing.T, eng engine.Engine) (rows []string) {
	t.Helper()
	query := func(sql string) *engine.Result {
		results, err := eng.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: sql}})
		must(t, err)
		return &results[0]
	}
	tables, all := `SELECT name FROM sqlite_master WHERE type='table'`, `SELECT * FROM %s`
	if eng.Traits().Dialect == engine.PostgreSQL {
		tables, all = `SELECT tablename::text FROM pg_tables WHERE schemaname=current_schema()`, `SELECT t::text FROM %s t`
	}
	for _, name := range query(tables).Values {
		table, _ := name.Bytes()
		res := query(fmt.Sprintf(all, table))
		for i := range res.Len() {
			row := table + ":"
			for _, v := range res.Row(i) {
				text, _ := v.Bytes()
				row += " " + text
			}
			if table != "trace" || !strings.Contains(row, "quorate/fleet") {
				rows = append(rows, row)
			}
		}
	}
	return rows
}

// having returns the rows that have a text, and their tables. It leaves out what the last conflict happens to have left.
func having(t *testing.T, eng engine.Engine, text string) (rows, tables []string) {
	t.Helper()
	for _, row := range dump(t, eng) {
		if table, _, _ := strings.Cut(row, ":"); strings.Contains(row, text) && table != "quorate_lost" {
			rows, tables = append(rows, row), append(tables, table)
		}
	}
	slices.Sort(tables)
	return rows, slices.Compact(tables)
}

func wantNone(t *testing.T, eng engine.Engine, text string) {
	t.Helper()
	if rows := slices.DeleteFunc(dump(t, eng), func(row string) bool { return !strings.Contains(row, text) }); len(rows) > 0 {
		t.Fatalf("%d rows still have %q:\n%.300s", len(rows), text, rows)
	}
}

func await[T any](t *testing.T, f interface {
	Await(context.Context) (T, error)
}) {
	t.Helper()
	_, err := f.Await(t.Context())
	must(t, err)
}

// erasePrefix repeats it while the database is troubled.
func erasePrefix(t *testing.T, f *fleet.Fleet, prefix string) (total fleet.Erased) {
	t.Helper()
	surely(t, func() error {
		n, err := f.EraseRawPrefix(t.Context(), prefix)
		total = fleet.Erased{Executions: total.Executions + n.Executions, Events: total.Events + n.Events, Replies: total.Replies + n.Replies}
		return err
	})
	return total
}

// defineTree defines executions that spawn two children each, down to a depth, and stay.
func defineTree(f *fleet.Fleet, opts ...fleet.Option) *fleet.Definition[note] {
	d := fleet.Define[note](f, "tree", opts...)
	fleet.On(d, fleet.Start, func(_ context.Context, s *step, n note) error {
		s.State = n
		for i := 0; i < 2 && n.Depth > 0; i++ {
			s.Spawn("tree", note{n.Text, n.Depth - 1})
		}
		return nil
	})
	return d
}

func TestNoTableKeepsTheCustomersText(t *testing.T) {
	testkit.Slow(t)
	t.Parallel()
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		defineTree(f)
		accounts := fleet.Define[note](f, "account", fleet.WithTrace(), fleet.WithRetryPause(time.Hour))
		ask := fleet.OnCall(accounts, "open", func(ctx context.Context, s *step, n note) (note, error) {
			s.State = n
			s.Label("name", n.Text)
			s.After(n.Text, time.Hour)
			s.Publish("mail", n)
			s.Spawn("tree", note{n.Text, 1})
			s.Spawn("nobody", n)
			s.Spawn("broken", n)
			s.Spawn("middle", n)
			for range 6 { // so that they move to rows
				s.Spawn("echo", note{Text: strings.Repeat(n.Text, 400)})
			}
			return n, fleet.Emit(ctx, n)
		})
		fleet.On(accounts, "fail", func(ctx context.Context, _ *step, n note) error {
			return errors.Join(fleet.Progress(ctx, "at", n), fleet.Permanent(errors.New(n.Text)))
		})
		echo := fleet.Job(f, "echo", func(_ context.Context, n note) (note, error) { return n, nil }, fleet.WithRetention(time.Second, 0))
		broken := fleet.Job(f, "broken", func(ctx context.Context, n note) (none, error) {
			return none{}, errors.Join(fleet.Emit(ctx, n), fleet.Permanent(errors.New(n.Text)))
		})
		harness.KeepParked(broken)
		// Retention removes it, and leaves its child.
		fleet.On(fleet.Define[note](f, "middle", fleet.WithRetention(time.Second, 0)), fleet.Start, func(_ context.Context, s *step, n note) error {
			s.Spawn("tree", note{Text: n.Text})
			s.Finish("done")
			return nil
		})
		trip := flow.Define(f, "trip", func(r *flow.Run, n note) (none, error) {
			r.Undo("undo", func(context.Context, string) error { t.Error("a compensation has run"); return nil })
			if _, err := flow.Do(r, "book", func(context.Context, string) (string, error) { return strings.Repeat(n.Text, 400), nil }); err != nil {
				return none{}, err
			}
			return none{}, flow.Sleep(r, "rest", time.Hour)
		})
		stop := run(t, f)
		for _, name := range []string{"alice", "bob"} {
			n, id := note{Text: name + "s-secret"}, "of/"+name+"/"
			await(t, ask.Call(ctx, id+"account", n, fleet.Once(n.Text)))
			await(t, f.Send(ctx, "account", id+"account", "fail", n))
			await(t, f.Send(ctx, "account", id+"later", "open", n, fleet.At(time.Now().Add(time.Hour))))
			await(t, f.Send(ctx, "nobody", id+"queued", "x", n))
			await(t, echo.Call(ctx, id+"expired", n, fleet.Once("key"))) // its reply stays
			await(t, broken.Send(ctx, id+"parked", n))
			await(t, trip.Send(ctx, id+"trip", n))
			for _, sql := range []string{
				`INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('nobody','%[1]sforeign','{"id":"%[2]s","kind":"x","data":{}}')`,
				`INSERT INTO executions(id,definition_id,version,data) VALUES('%[1]sunreadable','other',1,'{%[2]s') ON CONFLICT DO NOTHING`,
				`INSERT INTO outbox(target_id,event) VALUES('%[1]saccount','%[2]s')`,
				`INSERT INTO spawns(parent_id,child_id,root_path,context) VALUES('%[1]saccount','c','','%[2]s')`,
				`INSERT INTO timers(execution_id,path,fire_at) VALUES('%[1]saccount','%[2]s',1e10) ON CONFLICT DO NOTHING`,
				`INSERT INTO processed_events(execution_id,event_id) VALUES('%[1]saccount','%[2]s') ON CONFLICT DO NOTHING`,
			} {
				surely(t, func() error {
					_, err := eng.Exec(ctx, []engine.Statement{{SQL: fmt.Sprintf(sql, id, n.Text)}})
					return err
				})
			}
		}
		until(t, "all to settle", func() bool {
			return count(t, f, "quorate_inbox WHERE parked=1") == 6 && count(t, f, "executions WHERE definition_id='tree'") == 8 &&
				count(t, f, "executions WHERE definition_id IN ('echo','middle')") == 0 && count(t, f, "quorate_journal") > 0
		})
		time.Sleep(time.Second)
		all := []string{"executions", "outbox", "processed_events", "quorate_checkpoints", "quorate_children", "quorate_inbox", "quorate_journal", "quorate_labels",
			"quorate_received", "quorate_replies", "quorate_streams", "spawns", "timers", "trace"}
		if _, tables := having(t, eng, "alice"); !slices.Equal(tables, all) {
			t.Fatalf("the test has filled only %v", tables)
		}
		others, _ := having(t, eng, "bob")
		keys := count(t, f, "quorate_sent WHERE token LIKE '~%'")

		n := erasePrefix(t, f, "of/alice/")
		wantNone(t, eng, "alice")
		if left, _ := having(t, eng, "bob"); !slices.Equal(left, others) {
			t.Errorf("of another customer's %d rows, %d are as they were", len(others), len(left))
		}
		if left := count(t, f, "quorate_sent WHERE token LIKE '~%'"); left != keys/2 || count(t, f, "quorate_erasing") > 0 {
			t.Errorf("%d of %d tokens of keys are left, and %d notes", left, keys, count(t, f, "quorate_erasing"))
		}
		if want := (fleet.Erased{Executions: 8, Events: 12, Replies: 2}); n != want && !harness.HasFaults(t) { // which loses answers
			t.Errorf("got %+v, want %+v", n, want)
		}
		stop()
		erasePrefix(t, f, "of/") // without a worker
		wantNone(t, eng, "bob")
		if n := count(t, f, "quorate_inbox") + count(t, f, "executions"); n > 0 {
			t.Errorf("%d rows are left", n)
		}
	})
}

func TestEraseTakesOneIDAndIsRecorded(t *testing.T) {
	t.Parallel()
	harness.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, eng := t.Context(), f.Store().Sync().Engine()
		defineTree(f.Fleet)
		f.Send("tree", "c/1", fleet.Start, note{"alice", 1}, fleet.Once("key"))
		f.Send("tree", "c/17", fleet.Start, note{"bob", 1})
		must(t, f.Pause(ctx, "other"))
		surely(t, func() error { _, err := f.Erase(ctx, "c/1"); return err })
		wantNone(t, eng, "alice")
		erasePrefix(t, f.Fleet, "q")
		if paused, err := f.Paused(ctx); len(paused) != 1 || count(t, f.Fleet, "executions WHERE definition_id='tree'") != 3 {
			t.Errorf("the pauses or another id have gone: %v, %v", paused, err)
		}
		f.Send("tree", "c/1", fleet.Start, note{Text: "carol"}, fleet.Once("key"))
		if got := fleettest.State[note](f, "c/1"); got.Text != "carol" {
			t.Errorf("the id begins with %+v", got)
		}
		if rows, _, _ := oncall.Audit.Read(ctx, f.Store().Sync(), oncall.Query{Execution: "c/1", Limit: 10}); len(rows) == 0 || rows[0].Action != "erase" {
			t.Errorf("the audit log has %+v", rows)
		}
		for _, bad := range []string{"", "quorate/fleet", "a\x00"} {
			if _, err := f.Erase(ctx, bad); !errors.Is(err, store.ErrInvalid) {
				t.Errorf("the id %q: %v", bad, err)
			}
		}
		if _, err := f.ErasePrefix(ctx, ""); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("the empty prefix: %v", err)
		}
	})
}

func TestRunningCodeIsStoppedAndStoresNothing(t *testing.T) {
	t.Parallel()
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		link := &wire.Wire{Engine: eng}
		ctx, f, operator := t.Context(), open(t, eng), open(t, link)
		var first sync.Once
		link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			first.Do(func() { results, err = nil, wire.ErrLost }) // so the erasure has to be repeated
			return results, err
		})
		var running atomic.Int64
		work := func(ctx context.Context, n note) (note, error) {
			running.Add(1)
			defer running.Add(-1)
			if err := fleet.Emit(ctx, n); n.Depth == 0 && err == nil {
				<-ctx.Done()
			}
			time.Sleep(time.Duration(n.Depth) * time.Second)
			_ = fleet.Emit(context.WithoutCancel(ctx), n)
			return n, nil
		}
		d := defineTree(f)
		fleet.On(d, "work", func(ctx context.Context, s *step, n note) (err error) {
			s.Spawn("tree", n)
			s.State, err = work(ctx, n)
			return err
		})
		job := fleet.Job(f, "job", work)
		workflow := flow.Define(f, "workflow", func(r *flow.Run, n note) (note, error) {
			return flow.Do(r, "work", func(ctx context.Context, _ string) (note, error) { return work(ctx, n) })
		})
		run(t, f)
		n := note{Text: "alice"}
		await(t, f.Send(ctx, "tree", "c/record", fleet.Start, n))
		await(t, f.Send(ctx, "tree", "c/record", "work", n))
		await(t, f.Send(ctx, "tree", "c/record", "work", n)) // waits in the mailbox
		await(t, f.Send(ctx, "tree", "c/first", "work", n))
		await(t, workflow.Send(ctx, "c/run", n))
		await(t, job.Send(ctx, "c/deaf", note{"alice", 12}))
		call := job.Call(ctx, "c/job", n)
		until(t, "all to run", func() bool { return running.Load() == 5 })

		erasePrefix(t, operator, "c/")
		if wantNone(t, eng, "c/"); running.Load() != 1 {
			t.Errorf("%d handlers run, and only one ignores its context", running.Load())
		}
		if _, err := call.Await(ctx); !errors.Is(err, fleet.ErrNoReply) {
			t.Errorf("a caller got %v", err)
		}
		time.Sleep(12 * time.Second)
		wantNone(t, eng, "alice")
		wantNone(t, eng, "c/")
	})
}

func TestParentThatStaysHearsOfTheEnd(t *testing.T) {
	t.Parallel()
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		defineTree(f)
		fleet.Job(f, "broken", func(context.Context, note) (none, error) { return none{}, errors.New("no") }, fleet.WithMaxAttempts(1))
		type family struct{ IDs, Ends []string }
		d := fleet.Define[family](f, "parent")
		spawn := fleet.OnCall(d, "spawn", func(_ context.Context, s *fleet.Step[family], kinds []string) ([]string, error) {
			for _, definition := range kinds {
				s.State.IDs = append(s.State.IDs, s.Spawn(definition, note{"alice", 1}))
			}
			return s.State.IDs, nil
		})
		kinds := []string{"tree", "broken", "nobody"} // it runs, is parked, and waits
		for _, definition := range kinds {
			fleet.OnChild(d, definition, func(_ context.Context, s *fleet.Step[family], c fleet.Child) error {
				s.State.Ends = append(s.State.Ends, c.Outcome)
				return nil
			})
		}
		run(t, f)
		ids, err := spawn.Call(ctx, "parent", kinds).Await(ctx)
		must(t, err)
		until(t, "the children", func() bool {
			return count(t, f, "executions WHERE definition_id='tree'") == 3 && count(t, f, "quorate_inbox WHERE parked=1") == 1
		})
		for _, id := range ids {
			surely(t, func() error { _, err := f.Erase(ctx, id); return err })
		}
		wantNone(t, eng, "alice")
		until(t, "the ends", func() bool {
			got, _, _ := d.Load(ctx, "parent")
			return slices.Equal(got.Ends, []string{"deleted", "deleted", "deleted"})
		})
	})
}

func TestEraseGoesOnAfterAnInterruptionAtAnyWrite(t *testing.T) {
	testkit.Slow(t)
	for stopAt, interrupted := int64(1), true; interrupted; stopAt++ {
		harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
			link := &wire.Wire{Engine: eng}
			f, operator := open(t, eng), open(t, link)
			defineTree(f)
			stop := run(t, f)
			await(t, f.Send(t.Context(), "tree", "root", fleet.Start, note{"alice", 3}))
			until(t, "the tree", func() bool { return count(t, f, "executions") == 15 })
			stop()
			var writes atomic.Int64
			link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
				if writes.Add(1) > stopAt {
					return nil, wire.ErrNotTaken
				}
				return send()
			})
			first, err := operator.Erase(t.Context(), "root")
			if interrupted = err != nil; first.Executions > 0 && errors.Is(err, engine.ErrNotApplied) || !interrupted && stopAt < 4 {
				t.Errorf("after %d writes: %+v, %v", stopAt, first, err)
			}
			rest, err := f.Erase(t.Context(), "root")
			if must(t, err); first.Executions+rest.Executions != 15 || count(t, f, "quorate_erasing") > 0 {
				t.Errorf("after %d writes: %+v, and then %+v", stopAt, first, rest)
			}
			wantNone(t, eng, "alice")
		})
	}
}

// Before each of the erasure's requests in turn, a worker that was held up grows the tree.
func TestWorkThatGoesOnMeanwhileIsErasedToo(t *testing.T) {
	testkit.SlowConcurrent(t)
	for growAt, reached := int64(1), true; reached; growAt += int64(testkit.Size(4, 1)) {
		harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
			link := &wire.Wire{Engine: eng}
			f, operator := open(t, eng), open(t, link)
			grow := make(chan struct{})
			fleet.On(fleet.Define[note](f, "tree"), fleet.Start, func(_ context.Context, s *step, n note) error {
				if s.State = n; n.Depth < 2 {
					<-grow
				}
				if n.Depth > 0 {
					s.Spawn("tree", note{n.Text, n.Depth - 1})
				}
				return nil
			})
			run(t, f)
			await(t, f.Send(t.Context(), "tree", "c/stored", fleet.Start, note{"alice", 3}))
			await(t, f.Send(t.Context(), "tree", "c/queued", fleet.Start, note{"alice", 1}))
			time.Sleep(2 * time.Second)
			var requests atomic.Int64
			hook := func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
				if requests.Add(1) == growAt {
					close(grow)
					time.Sleep(time.Second)
				}
				return send()
			}
			link.OnRead(hook)
			link.OnWrite(hook)
			erasePrefix(t, operator, "c/")
			if reached = growAt < 45; requests.Load() < growAt {
				close(grow)
			}
			time.Sleep(2 * time.Second)
			wantNone(t, eng, "alice")
		})
	}
}

func TestSenderThatGoesOnIsReported(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		link := &wire.Wire{Engine: eng}
		f, operator := open(t, eng), open(t, link)
		link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			defer func() { await(t, f.Send(t.Context(), "tree", "x", "more", nil)) }()
			return send()
		})
		await(t, f.Send(t.Context(), "tree", "x", "more", nil))
		if n, err := operator.Erase(t.Context(), "x"); !errors.Is(err, store.ErrConflict) || n.Events == 0 {
			t.Errorf("%+v, %v", n, err)
		}
	})
}

func TestRequestThatArrivesLateLeavesTheNextExecution(t *testing.T) {
	t.Parallel()
	harness.Everywhere(t, func(t *testing.T, eng engine.Engine) {
		ctx, link := t.Context(), &wire.Wire{Engine: eng}
		f, operator := open(t, eng), open(t, link)
		say := fleet.Job(f, "say", func(ctx context.Context, text string) (string, error) { return text, fleet.Emit(ctx, text) })
		run(t, f)
		await(t, say.Call(ctx, "x", "alice"))
		var copies []wire.Request
		link.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			if wire.Has(stmts, "erase") {
				copies = append(copies, send)
			}
			return send()
		})
		erasePrefix(t, operator, "x")
		time.Sleep(time.Second)
		await(t, say.Call(ctx, "x", "bob"))
		before, _ := having(t, eng, "bob")
		for _, again := range copies {
			surely(t, func() error { _, err := again(); return err })
		}
		if after, _ := having(t, eng, "bob"); len(copies) == 0 || len(before) < 2 || !slices.Equal(before, after) {
			t.Errorf("after %d copies: %q, before them: %q", len(copies), after, before)
		}
	})
}

func TestLargeErasureIsThrottledAndInSmallTransactions(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		link := &wire.Wire{Engine: eng}
		f := open(t, link)
		ids, queue := testkit.Size(1200, 25_000), 2500
		const numbers = `WITH RECURSIVE g(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM g WHERE i<%d) `
		_, err := eng.Exec(t.Context(), []engine.Statement{
			{SQL: fmt.Sprintf(numbers+`INSERT INTO executions(id,definition_id,version,quorate_listed,quorate_list,data) SELECT 'c/'||i,'d',1,1,'DONE','{}' FROM g`, ids)},
			{SQL: fmt.Sprintf(numbers+`INSERT INTO quorate_inbox(definition_id,execution_id,slot,event) SELECT 'd','c/1',0,'{}' FROM g`, queue)},
		})
		must(t, err)
		var busy time.Duration
		link.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			time.Sleep(10 * time.Millisecond)
			busy += 10 * time.Millisecond
			results, err := send()
			var rows int64
			for _, res := range results {
				rows += res.RowsAffected
			}
			if rows > 2600 || rows == int64(queue)+1 {
				t.Errorf("a transaction removes %d rows", rows)
			}
			return results, err
		})
		began := time.Now()
		if n := erasePrefix(t, f, "c/"); n != (fleet.Erased{Executions: ids, Events: queue}) || busy > time.Since(began)/4 {
			t.Errorf("%+v in %s, of which the database worked for %s", n, time.Since(began), busy)
		}
	})
}
