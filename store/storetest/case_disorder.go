package storetest

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

var disorderCases = []storeCase{
	{promise: "whatever workers and the network do, each answer agrees with what is stored", run: func(e *env) {
		seed := rand.Uint64()
		h := &disorder{env: e, random: rand.New(rand.NewPCG(seed, 0)), commits: make(map[string]*attempt), writes: make(map[string]*attempt)}
		h.refusePoison()
		// A request that something in between sends twice may lose against itself. The row shows
		// that until others have committed to it twice, so those come alone.
		workers := 3
		if h.twice = seed%3 == 0; h.twice {
			workers = 1
		}
		var wg sync.WaitGroup
		for worker := range workers {
			eng := &faultyEngine{Engine: e.again(), tb: e.T}
			f := e.openAPI(e.openStore(eng), eng, false)
			eng.playAlways(h.fault)
			random := rand.New(rand.NewPCG(seed, uint64(worker)+1))
			wg.Go(func() {
				for round := range 36 / workers {
					h.round(f, random, fmt.Sprintf("%d.%d", worker, round))
				}
			})
		}
		wg.Wait()
		h.settle()
		h.check()
		if e.Failed() {
			e.Logf("seed %d", seed)
		}
	}},
}

// disorder is what workers did to a few executions at the same time, and what they were
// told. The state of each execution lists the marks of the commits that made it.
type disorder struct {
	*env
	clock atomic.Int64
	twice bool // some requests are sent twice

	mu      sync.Mutex
	random  *rand.Rand
	late    []*late
	commits map[string]*attempt // by their marks
	writes  map[string]*attempt // by what they append or remove
}

// attempt is one write.
type attempt struct {
	commit       store.Commit
	began, ended int64
	done         store.Committed
	err          error
}

const disorderIDs = 4

// refusePoison makes the database refuse some events.
func (h *disorder) refusePoison() {
	if h.db.Engine.Traits().Dialect == engine.PostgreSQL {
		h.foreign(`ALTER TABLE outbox ADD CONSTRAINT storetest_poison CHECK(event NOT LIKE '%poison%')`)
		return
	}
	h.foreign(`CREATE TRIGGER storetest_poison BEFORE INSERT ON outbox WHEN new.event LIKE '%poison%' BEGIN SELECT RAISE(ABORT,'poison'); END`)
}

// fault plays any fault, or none.
func (h *disorder) fault(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
	faults := []fault{answerLost, requestLost, resultsLost, unavailable, nil, nil}
	if h.twice {
		faults = append(faults, twiceFirst, twiceSecond)
	}
	h.mu.Lock()
	f := fault(pass)
	if k := h.random.IntN(3 * len(faults)); k < len(faults) {
		if f = faults[k]; f == nil {
			f = h.leave(k%2 == 0)
		}
	}
	var arrives *late
	if len(h.late) > 0 && h.random.IntN(4) == 0 {
		i := h.random.IntN(len(h.late))
		arrives = h.late[i]
		h.late = slices.Delete(h.late, i, i+1)
	}
	h.mu.Unlock()
	if arrives != nil {
		_ = arrives.arrive(ctx, eng)
	}
	return f(ctx, eng, stmts)
}

// leave returns a fault that leaves a request in the network, or a copy of one that was
// applied. A copy of one that was refused for one of its writes is another matter: once that
// write has lost, the copy may be applied for the others.
func (h *disorder) leave(arrived bool) fault {
	return func(ctx context.Context, eng engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
		l := &late{}
		res, err := l.leave(ctx, eng, stmts)
		if arrived {
			if res, err = eng.Exec(ctx, stmts); err != nil {
				return nil, err
			}
		}
		h.mu.Lock()
		defer h.mu.Unlock()
		h.late = append(h.late, l)
		return res, err
	}
}

// round sends a batch of writes, and then updates that run side by side.
func (h *disorder) round(f api, r *rand.Rand, name string) {
	timers, err := f.DueTimers(h.ctx, store.TimerQuery{Due: endOfTime, Limit: 1000})
	h.must(err)
	var ops []op
	var attempts []*attempt
	begin := func(o op, key string) {
		a := &attempt{began: h.clock.Add(1)}
		h.mu.Lock()
		defer h.mu.Unlock()
		if o.commit != nil {
			a.commit = *o.commit
			h.commits[key] = a
		} else {
			h.writes[key] = a
		}
		ops, attempts = append(ops, o), append(attempts, a)
	}
	for _, n := range r.Perm(disorderIDs)[:1+r.IntN(disorderIDs)] {
		id := fmt.Sprint("x", n)
		mark := name + "." + id
		mine := slices.DeleteFunc(slices.Clone(timers), func(t store.Timer) bool { return t.ExecutionID != id })
		switch {
		case r.IntN(8) == 0:
			begin(op{trace: &step{id, object(`{"step":"` + mark + `"}`)}}, mark)
		case r.IntN(8) == 0 && len(mine) > 0:
			begin(op{timer: &mine[0]}, timerKey(mine[0]))
		default:
			x, err := f.Load(h.ctx, id)
			if errors.Is(err, store.ErrNotFound) {
				x, err = execution(id), nil
			}
			h.must(err)
			c := &store.Commit{Execution: x}
			h.step(r, c, mark, mine)
			begin(op{commit: c}, mark)
		}
	}
	if r.IntN(3) == 0 {
		entries, err := f.PendingOutbox(h.ctx, store.OutboxQuery{Limit: 2})
		h.must(err)
		for _, entry := range entries {
			begin(op{acks: []int64{entry.Seq}}, entry.Event.ID+"/"+name)
		}
	}
	for i, res := range f.together(h.ctx, ops) {
		attempts[i].done, attempts[i].err, attempts[i].ended = res.done, res.err, h.clock.Add(1)
	}

	var wg sync.WaitGroup
	updates := r.IntN(5)
	if h.twice {
		updates = min(updates, 1)
	}
	for n := range updates {
		mark := fmt.Sprint(name, ".update", n)
		id := fmt.Sprint("x", r.IntN(2))
		seed := r.Uint64()
		a := &attempt{began: h.clock.Add(1)}
		h.mu.Lock()
		h.commits[mark] = a
		h.mu.Unlock()
		wg.Go(func() {
			mine := slices.DeleteFunc(slices.Clone(timers), func(t store.Timer) bool { return t.ExecutionID != id })
			a.done, a.err = f.Update(h.ctx, id, func(c *store.Commit) error {
				h.step(rand.New(rand.NewPCG(seed, 0)), c, mark, mine)
				a.commit = *c
				return nil
			})
			a.ended = h.clock.Add(1)
		})
	}
	wg.Wait()
}

// step fills a commit.
func (h *disorder) step(r *rand.Rand, c *store.Commit, mark string, timers []store.Timer) {
	c.Execution.Outcome += mark + ","
	if r.IntN(4) == 0 {
		return // nothing beside the state
	}
	for i := range r.IntN(3) {
		c.Emits = append(c.Emits, emit(fmt.Sprint(mark, "-", i)))
	}
	if r.IntN(12) == 0 {
		c.Emits = append(c.Emits, emit(mark+"-poison"))
	}
	for i := range r.IntN(3) {
		c.Spawns = append(c.Spawns, store.Spawn{ChildID: fmt.Sprint(mark, "-", i), RootPath: "/", Context: object(`{}`)})
	}
	if r.IntN(3) == 0 {
		c.ProcessedEvent = mark
	}
	if r.IntN(3) == 0 {
		trace := object(`{"step":"` + mark + `"}`)
		c.Trace = &trace
	}
	if len(timers) > 0 && r.IntN(2) == 0 {
		c.Fires = timers[:1+r.IntN(len(timers))]
	}
	for _, path := range []string{"/a", "/b"} {
		switch r.IntN(4) {
		case 0:
			c.Timers = append(c.Timers, store.CancelTimer(path))
		case 1, 2:
			c.Timers = append(c.Timers, store.Schedule(path, time.Unix(h.clock.Add(1), 0)))
		}
	}
}

func timerKey(t store.Timer) string { return fmt.Sprint(t.ExecutionID, t.Path, t.FireAt.Unix()) }

// settle lets everything arrive that is under way, and asks again what became of
// commits that nobody could tell of.
func (h *disorder) settle() {
	for _, l := range h.late {
		_ = l.arrive(h.ctx, h.db.Engine)
	}
	for _, a := range h.commits {
		if unknown, ok := errors.AsType[*store.UnknownError](a.err); ok {
			_, a.err = h.st.Settle(h.ctx, unknown)
		}
	}
}

// told returns what the answer said: whether the write was applied, and whether that is
// certain.
func (a *attempt) told() (applied, certain bool) {
	return a.err == nil, a.err == nil || errors.Is(a.err, store.ErrConflict) || engine.OutcomeOf(a.err) == engine.NotApplied
}

// check compares the answers with the database.
func (h *disorder) check() {
	h.Helper()
	texts := func(sql string) (all []string) {
		for _, row := range h.query(sql) {
			text, _ := row[0].Text()
			all = append(all, text)
		}
		return all
	}
	events, steps := map[string]int{}, map[string]int{}
	for _, text := range texts("SELECT event AS event FROM outbox ORDER BY seq") {
		_, id, _ := strings.Cut(text, `"for":"`)
		id, _, _ = strings.Cut(id, `"`)
		events[id]++
	}
	for _, text := range texts("SELECT entry AS entry FROM trace") {
		steps[text]++
	}
	children, processed := texts("SELECT child_id AS id FROM spawns ORDER BY seq"), texts("SELECT event_id AS id FROM processed_events")

	timers := map[string]string{} // by execution and path
	won := map[string]bool{}
	for n := range disorderIDs {
		x, err := h.st.Load(h.ctx, fmt.Sprint("x", n))
		if errors.Is(err, store.ErrNotFound) {
			continue
		}
		h.must(err)
		marks := strings.Split(strings.TrimSuffix(x.Outcome, ","), ",")
		for _, mark := range marks {
			if won[mark] {
				h.Errorf("%s was applied twice", mark)
			}
			won[mark] = true
			a := h.commits[mark]
			for _, t := range a.commit.Fires {
				if timers[x.ID+t.Path] != timerKey(t) {
					h.Errorf("%s fired the timer %s when %q was there", mark, timerKey(t), timers[x.ID+t.Path])
				}
				if d := h.writes[timerKey(t)]; d != nil && d.err == nil && d.ended < a.began {
					h.Errorf("%s fired the timer %s, which had been deleted", mark, timerKey(t))
				}
				delete(timers, x.ID+t.Path)
			}
			for _, t := range a.commit.Timers {
				delete(timers, x.ID+t.Path)
				if !t.Cancel {
					timers[x.ID+t.Path] = timerKey(store.Timer{ExecutionID: x.ID, Path: t.Path, FireAt: t.FireAt})
				}
			}
		}
	}

	for mark, a := range h.commits {
		if applied, certain := a.told(); certain && applied != won[mark] {
			h.Errorf("%s: told %v, but applied is %v", mark, a.err, won[mark])
		}
		want := 0
		if won[mark] {
			want = 1
		}
		for _, em := range a.commit.Emits {
			id := em.Event.ID
			acked := slices.ContainsFunc(h.removals(id), func(d *attempt) bool { return d.err == nil })
			n := events[id]
			lost := n < want && len(h.removals(id)) == 0
			surplus := n > want || acked && n != 0
			if lost || surplus {
				h.Errorf("event %s is there %d times, applied is %v, acknowledged is %v", id, n, won[mark], acked)
			}
		}
		for _, s := range a.commit.Spawns {
			if n := occurrences(children, s.ChildID); n != want {
				h.Errorf("child %s is there %d times, applied is %v", s.ChildID, n, won[mark])
			}
		}
		if n := occurrences(processed, mark); a.commit.ProcessedEvent != "" && n != want {
			h.Errorf("event %s is in the ledger %d times, applied is %v", mark, n, won[mark])
		}
		if n := steps[`{"step":"`+mark+`"}`]; a.commit.Trace != nil && n != want {
			h.Errorf("step %s is there %d times, applied is %v", mark, n, won[mark])
		}
		if r := a.done.Outbox; r.Len > 0 {
			h.wantNumbers("outbox", "event", r, len(a.commit.Emits), mark)
		}
		if r := a.done.Spawns; r.Len > 0 {
			h.wantNumbers("spawns", "child_id", r, len(a.commit.Spawns), mark)
		}
	}

	there := map[string]bool{}
	rest, err := h.st.DueTimers(h.ctx, store.TimerQuery{Due: endOfTime, Limit: 1000})
	h.must(err)
	for _, t := range rest {
		there[timerKey(t)] = true
		if timers[t.ExecutionID+t.Path] != timerKey(t) {
			h.Errorf("the timer %s is there, and should not be", timerKey(t))
		}
	}
	for _, key := range timers {
		d := h.writes[key]
		lost := !there[key] && d == nil
		survived := there[key] && d != nil && d.err == nil
		if lost || survived {
			h.Errorf("the timer %s: there is %v, deleted %+v", key, there[key], d)
		}
	}
	for key, a := range h.writes {
		if traced := strings.Count(key, ".") == 2 && !strings.Contains(key, "/"); traced {
			n := steps[`{"step":"`+key+`"}`]
			if applied, certain := a.told(); n > 1 || certain && applied != (n == 1) {
				h.Errorf("step %s is there %d times, told %v", key, n, a.err)
			}
		}
	}
}

// removals returns the acknowledgements of an event.
func (h *disorder) removals(event string) (all []*attempt) {
	for key, a := range h.writes {
		if strings.HasPrefix(key, event+"/") {
			all = append(all, a)
		}
	}
	return all
}

func occurrences(list []string, text string) (n int) {
	for _, s := range list {
		if s == text {
			n++
		}
	}
	return n
}

// wantNumbers fails unless the numbers that a commit was told are those of its rows.
func (h *disorder) wantNumbers(table, column string, r store.SeqRange, n int, mark string) {
	h.Helper()
	if r.Len != n {
		h.Errorf("%s: %d numbers for %d rows in %s", mark, r.Len, n, table)
	}
	for i := range r.Len {
		rows := h.query("SELECT "+column+" AS c FROM "+table+" WHERE seq=?", r.At(i))
		for _, row := range rows { // none if it was acknowledged
			if text, _ := row[0].Text(); !strings.Contains(text, fmt.Sprint(mark, "-", i)) && !strings.Contains(text, mark+"-poison") {
				h.Errorf("%s: number %d in %s is of %s", mark, r.At(i), table, text)
			}
		}
	}
}
