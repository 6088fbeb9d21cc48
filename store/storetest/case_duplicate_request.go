package storetest

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

var duplicateRequestCases = []storeCase{
	{promise: "a request that is applied twice does nothing the second time", options: []store.Option{store.WithTraceMax(2)}, run: func(e *env) {
		once := e.scenario(nil)
		for name, f := range map[string]fault{"first answer": twiceFirst, "second answer": twiceSecond, "lost answer": alternate(answerLost, pass)} {
			if got := e.scenario(f); got != once {
				e.Errorf("with each request applied twice (%s):\n%s\nonce:\n%s", name, got, once)
			}
		}
	}},
	{promise: "whichever answer arrives, a commit that was applied twice is won", run: func(e *env) {
		for i, f := range []fault{twiceFirst, twiceSecond} {
			id := fmt.Sprint("x", i)
			e.tap.playAlways(f)
			done := e.ok(e.Commit(e.ctx, full(execution(id), id)))
			x := done.Execution()
			for range 3 {
				x = e.ok(e.Commit(e.ctx, full(x, fmt.Sprint(id, "-", x.Version)))).Execution()
			}
			e.tap.playAlways(nil)
			if got := e.load(id); got.Version != 4 {
				e.Errorf("version %d, want 4", got.Version)
			}
		}
		if n := e.count("outbox"); n != 16 {
			e.Errorf("%d rows in the outbox, want 16", n)
		}
	}},
	{promise: "an event whose answer was lost is sent once, whatever the clocks of the processes say", run: func(e *env) {
		e.skipWhereNoAnswerIsLost()
		at := func(eng engine.Engine, off time.Duration) (*store.Store, *faultyEngine) {
			now := new(hands)
			now.Store(time.Now().Add(off).UnixMicro())
			tap := &faultyEngine{Engine: eng, tb: e.T}
			return e.openStore(clock.Engine{Engine: tap, Own: now}), tap
		}
		send := func(st *store.Store, id string) {
			w, err := st.PrepareSend(store.Send{DefinitionID: "d", ExecutionID: "x", Event: store.Event{ID: id, Kind: "k"}})
			e.must(err)
			st.Apply(e.ctx, []*store.Write{w}, func(_ int, err error) { e.must(err) })
		}
		clocks := []time.Duration{-time.Hour, 0, time.Hour}
		for i, mine := range clocks {
			for k, others := range clocks {
				id := fmt.Sprintf("%d-%d", i, k)
				other, _ := at(e.again(), others)
				st, tap := at(shared{e.db.Engine}, mine)
				tap.play(func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
					res, err := answerLost(ctx, eng, stmts)
					send(other, "other") // it forgets what was sent long ago
					return res, err
				})
				send(st, id)
				if n := e.number("SELECT count(*) AS n FROM quorate_inbox WHERE event LIKE ?", "%"+id+"%"); n != 1 {
					e.Errorf("the event is there %d times; this clock is wrong by %v, the other one by %v", n, mine, others)
				}
			}
		}
	}},
	{promise: "events that were sent together are there once each if that was reported, whatever became of each request", run: func(e *env) {
		e.skipWhereNoAnswerIsLost()
		tooLarge := func(context.Context, engine.Engine, []engine.Statement) ([]engine.Result, error) {
			return nil, refused(engine.ErrTooLarge)
		}
		unavailable := func(context.Context, engine.Engine, []engine.Statement) ([]engine.Result, error) {
			return nil, refused(engine.ErrUnavailable)
		}
		requestLost := func(context.Context, engine.Engine, []engine.Statement) ([]engine.Result, error) {
			return nil, unknown()
		}
		faults := []fault{pass, answerLost, requestLost, tooLarge, unavailable, twiceFirst, twiceSecond}
		x := e.ok(e.Save(e.ctx, execution("x"))).Execution()
		r := rand.New(rand.NewPCG(1, 2))
		for n := range 60 {
			var played []fault
			var names []int
			for range 4 {
				names = append(names, r.IntN(len(faults)))
				played = append(played, faults[names[len(names)-1]])
			}
			var writes []*store.Write
			for i := range 5 {
				w, err := e.st.PrepareSend(store.Send{DefinitionID: "d", ExecutionID: "x", Event: store.Event{ID: fmt.Sprintf("%d-%d", n, i), Kind: "k"}})
				e.must(err)
				writes = append(writes, w)
			}
			if n%2 == 0 { // one that loses, with others that win
				for _, c := range []*store.Commit{full(execution("x"), "x"), full(execution(fmt.Sprint("y", n)), "y")} {
					w, err := e.st.PrepareCommit(c)
					e.must(err)
					writes = append(writes, w)
				}
			}
			e.tap.play(played...)
			e.st.Apply(e.ctx, writes, func(i int, err error) {
				if i >= 5 {
					return
				}
				there := e.number("SELECT count(*) AS n FROM quorate_inbox WHERE event LIKE ?", fmt.Sprintf("%%\"%d-%d\"%%", n, i))
				switch {
				case there > 1, err == nil && there == 0, errors.Is(err, engine.ErrNotApplied) && there == 1:
					e.Errorf("after the faults %v, event %d is there %d times: %v", names, i, there, err)
				}
			})
			e.tap.play()
		}
		if got := e.load("x"); got.Version != x.Version {
			e.Errorf("a commit that had to lose has won")
		}
	}},
	{promise: "a commit that is repeated after another one built on it is won", run: func(e *env) {
		other := e.rival()
		repeated := func(ids ...string) fault {
			return func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
				if _, err := eng.Exec(ctx, stmts); err != nil {
					return nil, err
				}
				for _, id := range ids {
					x, err := other.Load(ctx, id)
					if err == nil {
						_, err = other.Save(ctx, x)
					}
					if err != nil {
						e.Error("build on the commit:", err)
					}
				}
				return eng.Exec(ctx, stmts)
			}
		}
		for _, commit := range []func(x *store.Execution) *store.Commit{
			func(x *store.Execution) *store.Commit { return &store.Commit{Execution: x} },
			func(x *store.Execution) *store.Commit {
				c := full(x, x.ID)
				c.ProcessedEvent = store.NewID()
				return c
			},
		} {
			x, y := execution(store.NewID()), execution(store.NewID())
			e.tap.play(repeated(x.ID), repeated(x.ID), repeated(x.ID, y.ID))
			for want := range int64(2) {
				if done := e.ok(e.Commit(e.ctx, commit(x))); done.Version != 2*want+1 {
					e.Errorf("won version %d, want %d", done.Version, 2*want+1)
				}
				x = e.load(x.ID)
			}
			for i, r := range e.together(e.ctx, []op{{commit: commit(x)}, {commit: commit(y)}}) {
				if r.err != nil {
					e.Errorf("commit %d of a batch: %v", i, r.err)
				}
			}
			if n := e.number("SELECT count(*) FROM outbox WHERE target_id=?", "target-"+x.ID); n != int64(3*min(1, len(commit(x).Emits))) {
				e.Errorf("%d events", n)
			}
		}
	}},
	{promise: "a request that is applied again long after changes nothing", run: func(e *env) {
		var l late
		e.tap.play(l.copy)
		done := e.ok(e.Commit(e.ctx, full(execution("x"), "a")))
		e.ok(e.Commit(e.ctx, full(done.Execution(), "b")))
		before := e.dump()
		// It may find that all have lost, and undo itself.
		if err := l.arrive(e.ctx, e.db.Engine); err != nil && engine.OutcomeOf(err) != engine.NotApplied {
			e.Error(err)
		}
		e.unchanged(before)
	}},
}

func (e *env) skipWhereNoAnswerIsLost() {
	if nature.IsEmbedded(e.st.Traits()) {
		e.Skip("the database is in this process")
	}
}

// scenario runs writes of every kind, each under f, and returns what is in the
// database then, without the numbers, which differ from run to run.
func (e *env) scenario(f fault) string {
	e.Helper()
	must := func(err error) {
		e.Helper()
		e.must(err)
	}
	for _, t := range tables {
		e.foreign("DELETE FROM " + t.name)
	}
	e.tap.playAlways(f)
	defer e.tap.playAlways(nil)

	done := e.ok(e.Commit(e.ctx, full(execution("x"), "a")))
	done = e.ok(e.Commit(e.ctx, full(done.Execution(), "b")))
	stale := done.Execution()
	c := full(done.Execution(), "c")
	c.Timers = append(c.Timers, store.CancelTimer("/timer/a"), store.TimerOp{Path: "/timer/b", FireAt: atSecond(7)})
	e.ok(e.Commit(e.ctx, c))
	must(e.AppendTrace(e.ctx, "x", object(`{"step":"appended"}`)))
	must(e.AppendTrace(e.ctx, "nobody", object(`{"step":"appended"}`)))
	must(e.DeleteTimer(e.ctx, store.Timer{ExecutionID: "x", Path: "/timer/b", FireAt: atSecond(7)}))
	outbox, err := e.PendingOutbox(e.ctx, store.OutboxQuery{Limit: 2})
	must(err)
	must(e.AckOutbox(e.ctx, outbox[0].Seq, outbox[1].Seq))
	spawns, err := e.PendingSpawns(e.ctx, store.SpawnQuery{Limit: 1})
	must(err)
	must(e.AckSpawn(e.ctx, spawns[0].Seq))
	for i, r := range e.together(e.ctx, []op{
		{commit: full(execution("y"), "d")}, {commit: full(execution("z"), "e")}, {commit: full(stale, "f")},
		{acks: []int64{outbox[0].Seq + 2}}, {trace: &step{"w", object(`{"step":"w"}`)}},
	}) {
		if i == 2 {
			e.wantConflict(r.err, "x", 2, 3)
		} else {
			must(r.err)
		}
	}
	var b strings.Builder
	for _, t := range tables {
		columns := strings.TrimPrefix(t.columns, "seq,")
		for _, row := range e.query("SELECT " + columns + " FROM " + t.name + " ORDER BY " + t.order) {
			fmt.Fprintln(&b, t.name, row)
		}
	}
	return b.String()
}
