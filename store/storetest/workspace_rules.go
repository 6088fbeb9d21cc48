package storetest

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/quorate/quorate/store/workspace"
	"github.com/quorate/quorate/store/workspace/rules"
)

// run returns a pending run that is due at the start of the clock, changed by with.
func run(id, rule string, fired int64, with ...func(r *rules.Run)) rules.Run {
	r := rules.Run{ID: id, Rule: rule, ScopeKey: "[]", FiredSeq: fired, Matched: []int64{fired}, Status: rules.Pending, NextAttemptAt: newFakeClock().now()}
	for _, f := range with {
		f(&r)
	}
	return r
}

func status(s rules.Status) func(*rules.Run) { return func(r *rules.Run) { r.Status = s } }

func scope(key string) func(*rules.Run) { return func(r *rules.Run) { r.ScopeKey = key } }

func after(minutes int) func(*rules.Run) {
	return func(r *rules.Run) { r.NextAttemptAt = r.NextAttemptAt.Add(time.Duration(minutes) * time.Minute) }
}

// rulesEnv is a store of runs beside the workspace store of a case.
type rulesEnv struct {
	*wsEnv
	rules *rules.Store
}

func withRules(f func(w *rulesEnv)) func(w *wsEnv) {
	return func(w *wsEnv) {
		s, err := rules.New(w.ctx, w.ws)
		w.must(err)
		f(&rulesEnv{w, s})
	}
}

func (w *rulesEnv) in(ref workspace.Ref, fn func(ctx context.Context, tx *rules.Tx)) {
	w.Helper()
	w.must(w.rules.Transact(w.ctx, ref, func(ctx context.Context, tx *rules.Tx) error { fn(ctx, tx); return nil }))
}

func (w *rulesEnv) save(ref workspace.Ref, runs ...rules.Run) {
	w.Helper()
	w.in(ref, func(_ context.Context, tx *rules.Tx) { w.must(tx.SaveRuns(runs...)) })
}

func runIDs(runs []rules.Run) []string {
	out := make([]string, len(runs))
	for i, r := range runs {
		out[i] = r.ID
	}
	return out
}

// due returns the ids of the runs that are due so many minutes after the clock's start.
func (w *rulesEnv) due(minutes, limit int, p rules.Policy) string {
	w.Helper()
	found, err := w.rules.Due(w.ctx, newFakeClock().now().Add(time.Duration(minutes)*time.Minute).In(time.FixedZone("", 3600*9)), limit, p)
	w.must(err)
	s := ""
	for _, f := range found {
		s += f.Workspace + "/" + f.Run.ID + " "
	}
	return s
}

var wsRuleCases = []workspaceCase{
	{promise: "runs come newest first, in the order of creation, filtered", run: withRules(func(w *rulesEnv) {
		w.save(ws1, run("a", "r1", 3), run("b", "r2", 1, scope(`["x"]`)))
		w.save(ws1, run("c", "r1", 2))
		w.save(ws1, run("a", "r1", 3, status(rules.Dead)), run("d", "r1", 1), run("d", "r1", 1, status(rules.Running)))
		w.save(wsRef("w2"), run("e", "r1", 1))
		for _, c := range []struct {
			f    rules.Filter
			want string
		}{
			{rules.Filter{}, "[d c b a]"},
			{rules.Filter{Limit: 2}, "[d c]"},
			{rules.Filter{Rule: "r1"}, "[d c a]"},
			{rules.Filter{Rule: "r1", Status: rules.Dead}, "[a]"},
			{rules.Filter{Status: rules.Pending}, "[c b]"},
			{rules.Filter{ScopeKey: `["x"]`}, "[b]"},
			{rules.Filter{Rule: "r1", Limit: 1}, "[d]"},
			{rules.Filter{ID: "c"}, "[c]"},
			{rules.Filter{ID: "e"}, "[]"},
		} {
			runs, err := w.rules.Runs(w.ctx, ws1, c.f)
			w.must(err)
			w.equal(fmt.Sprint(c.f), runIDs(runs), c.want)
		}
		_, err := w.rules.Runs(w.ctx, ws1, rules.Filter{Limit: -1})
		w.is(err, workspace.ErrInvalid)
	})},
	{promise: "a transaction sees its own runs as they will be stored", run: withRules(func(w *rulesEnv) {
		w.save(ws1, run("a", "r", 1, status(rules.Succeeded)), run("b", "r", 1, scope("other")), run("c", "other", 1), run("d", "r", 1), run("gone", "r", 1))
		at := time.Date(1930, 1, 1, 12, 0, 0, 0, time.FixedZone("", 1172))
		check := func(ctx context.Context, tx *rules.Tx) {
			all, err := tx.ScopeRuns(ctx, "r", "[]")
			w.must(err)
			w.equal("order", runIDs(all), "[first a b c d f e]")
			for range 2 {
				a, _, err := tx.Run(ctx, "a")
				w.must(err)
				w.equal("time", a.NextAttemptAt.UTC(), at.UTC())
				w.equal("matched", a.Matched, "[1]")
				a.Matched[0]++
			}
		}
		var ended *rules.Tx
		w.in(ws1, func(ctx context.Context, tx *rules.Tx) {
			a := run("a", "r", 1, func(r *rules.Run) { r.NextAttemptAt = at })
			w.must(tx.SaveRuns(run("f", "r", 1), run("c", "r", 1), run("e", "r", 1), run("b", "r", 1), a, run("first", "r", 0), run("gone", "other", 1)))
			a.Matched[0]++
			check(ctx, tx)
			ended = tx
		})
		w.in(ws1, check)
		_, _, err := ended.Run(w.ctx, "a")
		w.is(err, workspace.ErrTxDone)
	})},
	{promise: "a run is kept whole, and changes together with the log", run: withRules(func(w *rulesEnv) {
		at := time.Date(2026, 2, 3, 4, 5, 6, 789123000, time.FixedZone("", 5*3600))
		want := run("a", "r", 1<<55, scope(`["x<"]`), func(r *rules.Run) {
			r.NextAttemptAt, r.Attempts, r.Error, r.Data = at, 3, "why", json.RawMessage(`{"z":12345678901234567890,"a":"<"}`)
		})
		w.is(w.rules.Transact(w.ctx, ws1, func(ctx context.Context, tx *rules.Tx) error {
			w.must(tx.Append(ctx, entry("a")))
			w.must(tx.SaveRuns(want))
			return errOwn
		}), errOwn)
		w.in(ws1, func(ctx context.Context, tx *rules.Tx) {
			_, found, err := tx.Run(ctx, "a")
			w.must(err)
			w.equal("after an error", found, false)
			w.must(tx.SaveRuns(want))
			got, found, err := tx.Run(ctx, "a")
			w.must(err)
			w.equal("inside", fmt.Sprint(found, string(got.Data)), `true{"z":12345678901234567890,"a":"<"}`)
		})
		got, err := w.rules.Runs(w.ctx, ws1, rules.Filter{})
		w.must(err)
		a, err := json.Marshal(got)
		w.must(err)
		b, err := json.Marshal([]rules.Run{want})
		w.must(err)
		w.equal("read", string(a), string(b))
	})},
	{promise: "a run with names of the largest size is found again", run: withRules(func(w *rulesEnv) {
		ref := workspace.Ref{Tenant: longestName(), Workspace: longestName()}
		r := run(longestName(), longestName(), 1, scope(longestName()), status(rules.Status(longestName())))
		w.save(ref, r)
		runs, err := w.rules.Runs(w.ctx, ref, rules.Filter{ID: r.ID, Rule: r.Rule, ScopeKey: r.ScopeKey, Status: r.Status})
		w.must(err)
		w.equal("found", runIDs(runs), []string{r.ID})
	})},
	{promise: "the runs of a scope come as they fired, without those that succeeded", run: withRules(func(w *rulesEnv) {
		w.save(ws1, run("c", "r", 3), run("b1", "r", 2), run("x", "r", 1, scope(`["x"]`)), run("y", "r2", 1))
		show := func(ctx context.Context, tx *rules.Tx) []string {
			runs, err := tx.ScopeRuns(ctx, "r", "[]")
			w.must(err)
			return runIDs(runs)
		}
		w.in(ws1, func(ctx context.Context, tx *rules.Tx) {
			w.must(tx.SaveRuns(run("b2", "r", 2), run("a", "r", 1)))
			w.equal("inside", show(ctx, tx), "[a b1 b2 c]")
			w.must(tx.SaveRuns(run("b1", "r", 2, status(rules.Succeeded)), run("c", "r", 3, status(rules.Skipped))))
			w.equal("with own versions", show(ctx, tx), "[a b2 c]")
		})
		w.save(ws1, run("a", "r", 1, status(rules.Succeeded)), run("b2", "r", 2, status(rules.Cancelled)))
		w.in(ws1, func(ctx context.Context, tx *rules.Tx) {
			w.equal("after", show(ctx, tx), "[b2 c]")
			w.is(tx.SaveRuns(rules.Run{ID: "z"}), workspace.ErrInvalid)
			w.is(tx.SaveRuns(run("z", "r", 1, func(r *rules.Run) { r.Data = json.RawMessage("{") })), workspace.ErrInvalid)
			w.is(tx.SaveRuns(run("z", "r", 1, func(r *rules.Run) { r.Error = "\xff" })), workspace.ErrInvalid)
		})
	})},
	{promise: "runs are due across workspaces, the longest due first", run: withRules(func(w *rulesEnv) {
		w.save(wsRef("w2"), run("a", "r", 1, after(5)), run("later", "r", 2, after(11)))
		w.save(workspace.Ref{Tenant: "t2", Workspace: "w3"}, run("b", "r", 1, after(3), status(rules.Retrying)), run("now", "r", 1, after(10)))
		w.save(ws1, run("dead", "r", 1, after(1), status(rules.Dead)), run("c", "r", 2, after(4)), run("d", "r", 1, after(4)), run("abandoned", "r", 1, after(9), status(rules.Running)))
		w.equal("due", w.due(10, 10, rules.Policy{}), "w3/b w1/c w1/d w2/a w1/abandoned w3/now ")
		w.equal("two of them", w.due(10, 2, rules.Policy{}), "w3/b w1/c ")
		w.equal("without a limit", w.due(10, 0, rules.Policy{}), "w3/b w1/c w1/d w2/a w1/abandoned w3/now ")
		_, err := w.rules.Due(w.ctx, time.Now(), -1, rules.Policy{})
		w.is(err, workspace.ErrInvalid)
	})},
	{promise: "runs of disabled rules are not due and take no place", run: withRules(func(w *rulesEnv) {
		w.save(ws1, run("a", "off", 1, after(-2)), run("b", "off", 1, status(rules.Running)), run("c", "on", 1))
		w.equal("due", w.due(0, 1, rules.Policy{Disabled: []string{"off", "nobody"}}), "w1/c ")
	})},
	{promise: "of an ordered rule only the first of each scope is due", run: withRules(func(w *rulesEnv) {
		ordered := rules.Policy{Ordered: []string{"o"}}
		var backlog []rules.Run
		for i := range 30 {
			backlog = append(backlog, run(workspaceID(i), "o", int64(i+1)))
		}
		w.save(ws1, backlog...)
		w.save(ws1, run("x", "o", 50, scope(`["x"]`)))
		w.save(wsRef("w2"), run("u1", "u", 1), run("u2", "u", 2))
		w.equal("due", w.due(0, 10, ordered), "w1/e00000 w1/x w2/u1 w2/u2 ")
		w.equal("limit after the filter", w.due(0, 2, ordered), "w1/e00000 w1/x ")
		for i, s := range []rules.Status{rules.Succeeded, rules.Cancelled, rules.Skipped} {
			backlog[i].Status = s
		}
		w.save(ws1, backlog[:3]...)
		w.equal("finished ones hold nothing", w.due(0, 1, ordered), "w1/e00003 ")
	})},
	{promise: "what waits for its time or runs holds its scope, and a dead run where its rule blocks", run: withRules(func(w *rulesEnv) {
		ordered, x := rules.Policy{Ordered: []string{"o"}}, scope(`["x"]`)
		w.save(ws1, run("a", "o", 1, after(5), status(rules.Retrying)), run("b", "o", 2))
		w.save(ws1, run("c", "o", 1, after(2), status(rules.Running), x), run("d", "o", 2, x))
		w.equal("both held", w.due(0, 10, ordered), "")
		w.equal("one may be taken over", w.due(2, 10, ordered), "w1/c ")
		w.equal("both are due", w.due(5, 10, ordered), "w1/c w1/a ")
		w.save(wsRef("w2"), run("e", "o", 1, status(rules.Dead)), run("f", "o", 2), run("g", "o", 2))
		w.equal("behind a dead one", w.due(0, 10, ordered), "w2/f ")
		w.equal("blocked by it", w.due(0, 10, rules.Policy{Ordered: []string{"o"}, Blocking: []string{"o"}}), "")
	})},
	{promise: "an abandoned run is due wherever it stands", run: withRules(func(w *rulesEnv) {
		w.save(ws1, run("a", "o", 1, after(5)), run("b", "o", 2, status(rules.Running)))
		w.equal("due", w.due(0, 10, rules.Policy{Ordered: []string{"o"}}), "w1/b ")
	})},
}
