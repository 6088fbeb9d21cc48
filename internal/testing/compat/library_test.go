//go:build extra

package compat_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
	"github.com/quorate/quorate/store/workspace/rules"
)

const firstRelease = "c144bab"

func TestDataOfAReleaseOpensWhole(t *testing.T) {
	t.Parallel()
	compat.EachFixture(t, "library", func(t *testing.T, f compat.Fixture) {
		eng := f.Restore(t).Open(t)
		useExecutions(t, eng)
		useWorkspaces(t, eng, f)
		useCoordination(t, eng, f)

		fresh := quickDatabase(t, f.Engine).Open(t)
		check(t, store.Migrate(t.Context(), fresh))
		// Dropping this unused column of the first release would rewrite all executions.
		upgraded := slices.DeleteFunc(catalog(t, eng), func(line string) bool { return strings.HasPrefix(line, "executions.quorate_status ") })
		if changes := diff(catalog(t, fresh), upgraded); changes != "" {
			t.Errorf("the upgraded schema differs from a new one:\n%s", changes)
		}
	})
}

// useExecutions reads what writeExecutions stored, and finishes its work.
func useExecutions(t *testing.T, eng engine.Engine) {
	ctx := t.Context()
	s := must(store.New(ctx, eng))(t)
	running := store.ListQuery{Status: []store.Status{store.StatusRunning}}
	expect(t, "by status", "[j-0 j-3]", ids(t, s, running))
	expect(t, "by parent", "[j-3 j-4 j-5]", ids(t, s, store.ListQuery{ParentID: "j-0"}))
	expect(t, "roots", "[j-0 j-1 j-2]", ids(t, s, store.ListQuery{DefinitionID: "job", RootsOnly: true}))
	expect(t, "by error", "[j-2 j-5]", ids(t, s, store.ListQuery{Error: "sheet 12342 is jammed"}))
	expect(t, "finished before it was written", "[]", ids(t, s, store.ListQuery{FinishedBefore: noon}))

	loaded := must(s.LoadForEvent(ctx, "j-0", "e-1"))(t)
	expect(t, "execution", "true 1 "+payload, loaded.Processed, loaded.Execution.Version, loaded.Execution.Context.Raw())
	child, _, err := loaded.Execution.Child("j-4")
	expect(t, "child", "<nil> printed "+payload, err, child.Outcome, child.Result.Raw())
	expect(t, "trace", payload, only(t, must(s.ReadTrace(ctx, "j-0"))(t)).Entry.Raw())
	emit := only(t, must(s.PendingOutbox(ctx, store.OutboxQuery{}))(t))
	expect(t, "outbox", "j-3 e-2 true "+payload, emit.Target, emit.Event.ID, emit.Event.CreatedTime.Equal(noon), emit.Event.Data.Raw())
	spawn := only(t, must(s.PendingSpawns(ctx, store.SpawnQuery{}))(t))
	expect(t, "spawn", "j-0 j-6 "+payload, spawn.ParentID, spawn.ChildID, spawn.Context.Raw())
	timer := only(t, must(s.DueTimers(ctx, store.TimerQuery{Due: time.Now()}))(t))
	expect(t, "timer", "remind true", timer.Path, timer.FireAt.Round(time.Microsecond).Equal(noon))

	check(t, errors.Join(s.AckOutbox(ctx, emit.Seq), s.AckSpawn(ctx, spawn.Seq), s.DeleteTimer(ctx, timer)))
	for _, id := range []string{"j-0", "j-3"} {
		must(s.Update(ctx, id, func(c *store.Commit) error {
			c.Execution.Status = store.StatusDone
			return nil
		}))(t)
	}
	expect(t, "left to do", "[] []", ids(t, s, running), compat.Texts(t, eng, "SELECT event FROM outbox", "SELECT child_id FROM spawns", "SELECT path FROM timers"))
}

func useWorkspaces(t *testing.T, eng engine.Engine, f compat.Fixture) {
	ctx := t.Context()
	ws := must(workspace.New(ctx, eng))(t)
	defer ws.Close()
	rs := must(rules.New(ctx, ws))(t)
	var due []string
	for _, found := range must(rs.Due(ctx, time.Now(), 10, rules.Policy{}))(t) {
		due = append(due, found.Run.ID)
	}
	expect(t, "due runs", "[r-1 r-3 r-1 r-3]", due)
	refs := []workspace.Ref{shop, other}
	expect(t, "workspaces", fmt.Sprint(refs), must(ws.Workspaces(ctx))(t))
	for _, ref := range refs {
		events := []workspace.Envelope{{Seq: 1, TS: noon.In(india), Entry: entries[0]}, {Seq: 2, TS: noon, Entry: entries[1]}}
		expect(t, "events", asJSON(t, events), asJSON(t, must(ws.Read(ctx, ref, workspace.Query{Types: []string{"placed", "paid"}}))(t)))
		_, err := ws.Append(ctx, ref, entries[0])
		if again, ok := errors.AsType[*workspace.DuplicateError](err); !ok || !again.Same {
			t.Errorf("appending an event again: %v", err)
		}
		expect(t, "cursor", "1", must(ws.Cursor(ctx, ref, "mailer"))(t))
		for kind, want := range documents(ref) {
			got := only(t, must(ws.Documents(ctx, ref, kind))(t))
			expect(t, kind, want.Name+" "+string(want.Value), got.Name, string(got.Value))
		}
		check(t, rs.Transact(ctx, ref, func(ctx context.Context, tx *rules.Tx) error {
			open := must(tx.ScopeRuns(ctx, "remind", "[]"))(t)
			expect(t, "runs", asJSON(t, runs), asJSON(t, open))
			for i := range open {
				open[i].Status = rules.Succeeded
			}
			return errors.Join(tx.SaveRuns(open...), tx.Append(ctx, workspace.Entry{ID: "e-3", Event: []byte(placed)}))
		}))
		expect(t, "head", "3", must(ws.HeadSeq(ctx, ref))(t))
		if f.Release == firstRelease {
			acquire := func(key, holder string) bool { return must(ws.AcquireLease(ctx, ref, key, holder, time.Hour))(t) }
			expect(t, "leases", "false true true", acquire("run:r-2", "rival"), acquire("run:r-2", "worker"), acquire("expired", "rival"))
		}
	}
	expect(t, "due runs at the end", "[]", must(rs.Due(ctx, time.Now(), 10, rules.Policy{}))(t))
	expect(t, "a new workspace", "1", only(t, must(ws.Append(ctx, workspace.Ref{Tenant: "new", Workspace: "new"}, entries[0]))(t)).Seq)
}

func useCoordination(t *testing.T, eng engine.Engine, f compat.Fixture) {
	ctx := t.Context()
	// Nothing here can last more than a year, so take back the time that has passed.
	for _, sql := range []string{
		"UPDATE quorate_cache SET expires=expires+?1,until=until+?1 WHERE expires>0",
		"UPDATE quorate_cache_tags SET until=until+?1 WHERE key<>''",
		"UPDATE quorate_locks SET deadline_us=deadline_us+?1 WHERE name='held'",
		"UPDATE quorate_rwlock_holders SET deadline_us=deadline_us+?1",
		"UPDATE quorate_limits SET tat=tat+?1",
	} {
		must(eng.Exec(ctx, []engine.Statement{{SQL: sql, Args: []engine.Value{engine.Int((f.Age(t) - time.Hour).Microseconds())}}}))(t)
	}
	p := must(coordination.New(ctx, eng))(t)
	defer p.Close(ctx)
	held := must(must(p.Lock("released", coordination.LockOptions{}))(t).TryAcquire(ctx))(t)
	expect(t, "next fencing token", "true <nil>", held.Token() > 2, held.Release(ctx))
	expect(t, "held lock", "true", must(must(p.Lock("held", coordination.LockOptions{}))(t).State(ctx))(t).Held)
	rw := must(must(p.RWLock("catalog", coordination.RWLockOptions{}))(t).State(ctx))(t)
	expect(t, "generation and readers", "true 1", rw.Generation > 0, rw.Readers)
	expect(t, "next term", "true", lead(t, p) > 1)
	nightly := must(p.Schedule("nightly"))(t)
	expect(t, "claims", "false true", must(nightly.Claim(ctx, noon.Truncate(time.Second)))(t), must(nightly.Claim(ctx, noon.Add(time.Hour)))(t))
	expect(t, "left of the rate", "2", must(must(p.Limiter("api", rate))(t).Allow(ctx, "ann", 1))(t).Remaining)

	cache := must(p.Cache("prices", coordination.CacheOptions{}))(t)
	cached := func() string { return fmt.Sprintf("%q", must(cache.GetMany(ctx, "tea", "binary", "deleted"))(t)) }
	expect(t, "cache", `map["binary":"\x00\xff" "tea":"4.50"]`, cached())
	check(t, errors.Join(cache.DeleteTags(ctx, "drinks"), cache.Set(ctx, "binary", []byte("new"), time.Hour)))
	expect(t, "cache after changes", `map["binary":"new"]`, cached())
}

func only[T any](t *testing.T, all []T) T {
	t.Helper()
	if len(all) != 1 {
		t.Fatalf("got %v, want one", all)
	}
	return all[0]
}

func asJSON[T any](t *testing.T, v T) string { return string(must(json.Marshal(v))(t)) }
