//go:build extra

package faults

import (
	"context"
	"errors"
	"log/slog"
	"math"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

// liar is an engine whose answers have other columns, rows and values than the database gave.
type liar struct {
	engine.Engine
	lies atomic.Bool

	mu     sync.Mutex
	random *rand.Rand
}

func (l *liar) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := l.Engine.Exec(ctx, stmts)
	return l.change(results), err
}

func (l *liar) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := l.Engine.Query(ctx, level, stmts)
	return l.change(results), err
}

func (l *liar) change(results []engine.Result) []engine.Result {
	if !l.lies.Load() {
		return results
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	r := l.random
	for i := range results {
		res := &results[i]
		if len(res.Columns) == 0 || r.IntN(3) > 0 {
			continue
		}
		rows := make([][]engine.Value, res.Len())
		for k := range rows {
			rows[k] = slices.Clone(res.Row(k))
		}
		columns := slices.Clone(res.Columns)
		switch r.IntN(5) {
		case 0: // one column less
			columns = columns[:len(columns)-1]
			for k := range rows {
				rows[k] = rows[k][:len(columns)]
			}
		case 1: // some more
			for range 1 + r.IntN(12) {
				columns = append(columns, "more")
				for k := range rows {
					rows[k] = append(rows[k], l.value())
				}
			}
		case 2:
			rows = nil
		case 3:
			row := make([]engine.Value, len(columns))
			for k := range row {
				row[k] = l.value()
			}
			rows = append(rows, row)
		case 4:
			for k := range rows {
				rows[k][r.IntN(len(columns))] = l.value()
			}
		}
		res.Columns, res.Values = columns, slices.Concat(rows...)
		if r.IntN(4) == 0 {
			res.RowsAffected, res.LastInsertID = r.Int64()-math.MaxInt64/2, r.Int64()-math.MaxInt64/2
		}
	}
	return results
}

func (l *liar) value() engine.Value {
	values := []engine.Value{
		engine.Null(), engine.Int(0), engine.Int(-5), engine.Int(math.MinInt64), engine.Int(math.MaxInt64), engine.Float(-0.5), engine.Float(1e300),
		engine.Text(""), engine.Text("/"), engine.Text("{}"), engine.Text("[[]]"), engine.Text("\xff\x00"), engine.Blob("x"),
	}
	return values[l.random.IntN(len(values))]
}

// Whatever a database answers, nothing above its engine panics or hangs, and all goes on when it
// tells the truth again.
func TestLyingDatabase(t *testing.T) {
	testkit.Slow(t)
	for _, layer := range []struct {
		name  string
		times int
		use   func(context.Context, *testing.T, *actor.Store)
	}{{"store", 10, useStore}, {"coordination", 3, useCoordination}, {"workspace", 10, useWorkspace}, {"fleet", 1, useFleet}} {
		t.Run(layer.name, func(t *testing.T) {
			onEach(t, func(t *testing.T, w *world) {
				l := &liar{Engine: w.eng, random: rand.New(rand.NewPCG(1, 0))}
				s, err := actor.Open(t.Context(), func(context.Context) (engine.Engine, error) { return shared{l}, nil }, actor.WithLogger(w.logger()), actor.WithStore(store.WithLogger(w.logger())))
				if err != nil {
					t.Fatal(err)
				}
				x := store.NewExecution("first")
				x.ID = "first"
				if _, err := s.Save(t.Context(), x).Await(t.Context()); err != nil {
					t.Fatal(err)
				}
				l.lies.Store(true)
				for range layer.times {
					ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
					layer.use(ctx, t, s)
					cancel()
				}
				l.lies.Store(false)
				_, err = s.Load(t.Context(), "first").Await(t.Context())
				if errors.Is(err, store.ErrRolledBack) { // a version was among the lies
					_, err = s.Load(t.Context(), "first").Await(t.Context())
				}
				if err != nil {
					t.Errorf("when the answers are true again: %v", err)
				}
				if err := s.Close(t.Context()); err != nil {
					t.Error(err)
				}
			})
		})
	}
}

// shared is an engine that a store does not close.
type shared struct{ engine.Engine }

func (shared) Close() error { return nil }

func useStore(ctx context.Context, t *testing.T, a *actor.Store) {
	s := a.Sync()
	soon, e := time.Now().Add(time.Hour), store.Event{ID: "e", Kind: "k"}
	_, _ = s.Commit(ctx, &store.Commit{Execution: store.NewExecution("d"), ProcessedEvent: "e", Timers: []store.TimerOp{store.Schedule("t", soon)}, Emits: []store.Emit{{Target: "x", Event: e}}})
	_, _ = s.Update(ctx, "first", func(*store.Commit) error { return nil })
	_, _ = s.LoadForEvent(ctx, "first", "e")
	_, _ = s.IsProcessed(ctx, "first", "e")
	_, _ = s.List(ctx, store.ListQuery{Status: []store.Status{store.StatusPending}, NotMovedSince: soon})
	_, _ = s.Count(ctx, store.ListQuery{DefinitionID: "first"})
	_, _ = s.Errors(ctx, store.ListQuery{})
	_, _ = s.DueTimers(ctx, store.TimerQuery{})
	_, _ = s.PendingOutbox(ctx, store.OutboxQuery{})
	_, _ = s.ReadTrace(ctx, "first")
	_, _ = s.Waiting(ctx, "first", "first")
	_, _ = s.Inbox(ctx, store.InboxQuery{})
	_, _ = s.Purge(ctx, store.ListQuery{FinishedBefore: soon}, 0)
	x := store.NewExecution("d")
	_ = s.Delete(ctx, x)
}

func useCoordination(ctx context.Context, t *testing.T, a *actor.Store) {
	p, err := coordination.New(ctx, a.Sync().Engine(), coordination.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		return
	}
	defer p.Close(context.Background())
	short, cancel := context.WithTimeout(ctx, 20*time.Second)
	defer cancel()
	var tasks sync.WaitGroup
	defer tasks.Wait()
	if election, err := p.Election("e", coordination.ElectionOptions{}); err == nil {
		tasks.Go(func() {
			_ = election.Lead(short, func(ctx context.Context, _ coordination.Term) error { <-ctx.Done(); return nil })
		})
		_, _, _ = election.Leader(ctx)
	}
	if slots, err := p.Slots("s", 3, coordination.SlotsOptions{}); err == nil {
		tasks.Go(func() { _ = slots.Run(short, func(ctx context.Context, _ *coordination.Slot) { <-ctx.Done() }) })
	}
	if jobs, err := p.Runner(coordination.RunnerOptions{}); err == nil {
		_ = jobs.Every("job", time.Second, func(context.Context, coordination.Tick) error { return nil }, coordination.JobOptions{})
		tasks.Go(func() { _ = jobs.Run(short) })
	}
	for range 3 {
		if lock, err := p.Lock("l", coordination.LockOptions{KeepAlive: true}); err == nil {
			if held, err := lock.Acquire(short); err == nil {
				time.Sleep(6 * time.Second)
				_ = held.Release(ctx)
			}
			_, _ = lock.State(ctx)
		}
		if lock, err := p.RWLock("rw", coordination.RWLockOptions{}); err == nil {
			if held, err := lock.TryAcquireRead(ctx); err == nil {
				_ = held.Release(ctx)
			}
			if held, err := lock.TryAcquireWrite(ctx); err == nil {
				_ = held.Release(ctx)
			}
			_, _ = lock.State(ctx)
		}
		if cache, err := p.Cache("c", coordination.CacheOptions{}); err == nil {
			_ = cache.Set(ctx, "k", []byte("v"), time.Hour, "tag")
			_, _, _ = cache.Get(ctx, "k")
			_, _ = cache.GetMany(ctx, "k", "l")
			_, _ = cache.GetOrSet(ctx, "m", time.Hour, func(context.Context) ([]byte, error) { return nil, nil })
		}
		if limiter, err := p.Limiter("r", coordination.Rate{Limit: 5, Window: time.Second}); err == nil {
			_, _ = limiter.Allow(ctx, "k", 1)
			_, _ = limiter.Peek(ctx, "k")
		}
	}
}

func useWorkspace(ctx context.Context, t *testing.T, a *actor.Store) {
	ws, err := workspace.New(ctx, a.Sync().Engine())
	if err != nil {
		return
	}
	defer ws.Close()
	ref := workspace.Ref{Tenant: "t", Workspace: "w"}
	entry, err := workspace.NewEntry("k", struct{}{})
	if err != nil {
		t.Fatal(err)
	}
	_, _ = ws.Append(ctx, ref, entry)
	_ = ws.Transact(ctx, ref, func(ctx context.Context, tx *workspace.Tx) error {
		_, _, err := workspace.Load[int64](ctx, tx, "position", "p")
		return errors.Join(err, workspace.Save(tx, "position", "p", 1))
	})
	_ = ws.SaveCursor(ctx, ref, "c", 1)
	_, _ = ws.Cursor(ctx, ref, "c")
	_, _ = ws.Documents(ctx, ref, "position")
	_, _ = ws.Read(ctx, ref, workspace.Query{})
	_, _ = ws.ByID(ctx, ref, "a", "b")
	_, _ = ws.At(ctx, ref, 1, 2)
	_, _ = ws.HeadSeq(ctx, ref)
	_, _ = ws.Workspaces(ctx)
}

func useFleet(ctx context.Context, t *testing.T, a *actor.Store) {
	quiet := slog.New(slog.DiscardHandler)
	f, err := fleet.New(a, fleet.WithLogger(quiet))
	if err != nil {
		t.Fatal(err)
	}
	d := fleet.Define[struct{}](f, "d")
	fleet.On(d, "k", func(context.Context, *fleet.Step[struct{}], struct{}) error { return http.ErrAbortHandler })
	page, err := monitor.New(f, monitor.WithLogger(quiet))
	if err != nil {
		t.Fatal(err)
	}
	defer page.Close()
	short, cancel := context.WithTimeout(ctx, 30*time.Second)
	defer cancel()
	var tasks sync.WaitGroup
	tasks.Go(func() { _ = f.Run(short) })
	f.Send(ctx, "d", "x", "k", nil)
	for range 3 {
		_, _ = f.Status(ctx)
		_, _ = f.Inspect(ctx, "x")
		for _, query := range []string{"", "?id=x", "?id=first", "?view=executions", "?view=events"} {
			r := httptest.NewRequestWithContext(ctx, http.MethodGet, "http://localhost/"+query, nil)
			r.RemoteAddr = "127.0.0.1:1"
			page.ServeHTTP(httptest.NewRecorder(), r)
		}
		time.Sleep(5 * time.Second)
	}
	tasks.Wait()
	synctest.Wait()
}
