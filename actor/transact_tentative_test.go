package actor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// replacedLeader answers each weak query as it has answered that query the first time.
type replacedLeader struct {
	engine.Engine

	mu      sync.Mutex
	answers map[string][]engine.Result
	loads   []engine.Consistency
}

func (e *replacedLeader) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := e.Engine.Query(ctx, level, stmts)
	if err != nil || len(stmts) == 0 || stmts[0].Name != "load" {
		return results, err
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	e.loads = append(e.loads, level)
	if level != engine.Weak {
		return results, nil
	}
	query := fmt.Sprint(stmts)
	if e.answers == nil {
		e.answers = make(map[string][]engine.Result)
	}
	if e.answers[query] == nil {
		e.answers[query] = results
	}
	return slices.Clone(e.answers[query]), nil
}

// takeLoads returns the levels of the loads since its last call.
func (e *replacedLeader) takeLoads() string {
	e.mu.Lock()
	defer e.mu.Unlock()
	levels := fmt.Sprint(e.loads)
	e.loads = nil
	return levels
}

// staleCase has two stores on one cluster. Only the tentative loads of stale go to a replaced leader.
type staleCase struct {
	*testing.T
	cluster      *rqlitetest.Cluster
	leader       *replacedLeader
	stale, fresh *Records[invoice]
}

func withReplacedLeader(t *testing.T, test func(staleCase)) {
	faketime.Test(t, func(t *testing.T) {
		cluster, open := newCluster(t)
		other := open()
		defer mustClose(t, other)
		leader := &replacedLeader{Engine: connectTo(t, cluster)}
		s := newStore(t, leader)
		defer mustClose(t, s)
		test(staleCase{t, cluster, leader, RecordsOf[invoice](s, "invoice"), RecordsOf[invoice](other, "invoice")})
	})
}

func skip(*invoice, *store.Commit) error { return store.ErrSkip }

// freeze makes all later tentative loads of the record a see its present state.
func (c staleCase) freeze() {
	_, _ = c.stale.Update(c.Context(), "a", skip).Await(c.Context())
	c.leader.takeLoads()
}

func (c staleCase) exec(sql string) {
	c.Helper()
	if _, err := c.leader.Exec(c.Context(), []engine.Statement{testkit.Statement(sql)}); err != nil {
		c.Fatal(err)
	}
}

func TestStatsCountTentativeLoads(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		_, open := newCluster(t)
		s := open()
		defer mustClose(t, s)
		await(t, RecordsOf[invoice](s, "invoice").Upsert(t.Context(), "a", nextNumber))
		if reads := s.Stats().Reads; reads.Items != 1 || reads.Batches != 1 {
			t.Errorf("got %+v, want one load", reads)
		}
	})
}

func TestNoResultRestsOnAStaleLoad(t *testing.T) {
	testkit.Slow(t)
	for name, onStale := range map[string]func(*store.Commit) error{
		"change":         func(*store.Commit) error { return nil },
		"skip":           func(*store.Commit) error { return store.ErrSkip },
		"failure":        func(*store.Commit) error { return errFunds },
		"panic":          func(*store.Commit) error { panic("stale") },
		"invalid commit": func(c *store.Commit) error { c.Exec("DROP TABLE executions"); return nil },
		"refused SQL":    func(c *store.Commit) error { c.Exec("INSERT INTO nowhere VALUES(1); SELECT 1"); return nil },
		"unreplicable SQL": func(c *store.Commit) error {
			c.Exec("INSERT INTO outbox(event) SELECT random() FROM executions")
			return nil
		},
	} {
		t.Run(name, func(t *testing.T) {
			withReplacedLeader(t, func(c staleCase) {
				await(c, c.fresh.Upsert(c.Context(), "a", nextNumber))
				c.freeze()
				await(c, c.fresh.Update(c.Context(), "a", nextNumber))
				var seen []int
				got := await(c, c.stale.Update(c.Context(), "a", func(v *invoice, commit *store.Commit) error {
					seen = append(seen, v.Number)
					if v.Number++; v.Number == 2 {
						return onStale(commit)
					}
					return nil
				}))
				if got.Number != 3 || !slices.Equal(seen, []int{1, 2}) {
					c.Errorf("the function saw %v, and left %d", seen, got.Number)
				}
			})
		})
	}
}

func TestARecordThatAStaleLoadMissesIsFound(t *testing.T) {
	withReplacedLeader(t, func(c staleCase) {
		c.freeze()
		await(c, c.fresh.Upsert(c.Context(), "a", nextNumber))
		updated := await(c, c.stale.Update(c.Context(), "a", nextNumber))
		pass(time.Second)
		upserted := await(c, c.stale.Upsert(c.Context(), "a", nextNumber))
		pass(time.Second)
		await(c, c.stale.Remove(c.Context(), "a"))
		wantErr(c, c.fresh.Load(c.Context(), "a"), store.ErrNotFound)
		if updated.Number != 2 || upserted.Number != 3 {
			c.Errorf("the update gave %d, and the upsert %d", updated.Number, upserted.Number)
		}
	})
}

func TestInvalidDataInAStaleLoadFailsNoUpdate(t *testing.T) {
	withReplacedLeader(t, func(c staleCase) {
		await(c, c.fresh.Upsert(c.Context(), "a", nextNumber))
		c.exec(`UPDATE executions SET data='!'||data`)
		c.freeze()
		c.exec(`UPDATE executions SET data=substr(data,2)`)
		if got := await(c, c.stale.Update(c.Context(), "a", nextNumber)); got.Number != 2 {
			c.Errorf("the update gave %d", got.Number)
		}
	})
}

func TestOnlyALoadWithProofReportsARollback(t *testing.T) {
	withReplacedLeader(t, func(c staleCase) {
		await(c, c.fresh.Upsert(c.Context(), "a", nextNumber))
		c.exec(`CREATE TABLE backup AS SELECT * FROM executions`)
		c.freeze()
		for range 2 {
			pass(time.Second)
			await(c, c.stale.Update(c.Context(), "a", nextNumber))
		}
		c.exec(`DELETE FROM executions`)
		c.exec(`INSERT INTO executions SELECT * FROM backup`)
		pass(time.Second)
		wantErr(c, c.stale.Update(c.Context(), "a", nextNumber), store.ErrRolledBack)
	})
}

func TestWhichLoadsOfUpdatesHaveAProof(t *testing.T) {
	withReplacedLeader(t, func(c staleCase) {
		next := 0
		want := func(what string, fn func(*invoice, *store.Commit) error, levels string) {
			c.Helper()
			if _, err := c.stale.Upsert(c.Context(), fmt.Sprint(next), fn).Await(c.Context()); err != nil && !errors.Is(err, errFunds) {
				c.Fatal(err)
			}
			pass(time.Millisecond)
			if got := strings.Trim(c.leader.takeLoads(), "[]"); levels != "any" && got != levels {
				c.Errorf("%s loaded at the levels %q, want %q", what, got, levels)
			}
		}
		want("a change", nextNumber, "weak")
		want("a change in a loop", nextNumber, "linearizable")
		next++
		want("a skip", skip, "weak linearizable")
		for range 2 * habitMemory {
			want("a failure", add(-1), "any")
		}
		want("one of many skips", skip, "linearizable")
		for range habitMemory + 1 {
			next++
			want("a change", nextNumber, "any")
		}
		next++
		want("one of many changes", nextNumber, "weak")

		c.cluster.SetLatency(slowWaste, slowWaste)
		for range habitMemory {
			next++
			want("a change far from the leader", nextNumber, "weak")
		}
		next++
		want("the first skip far from the leader", skip, "weak linearizable")
		want("the next one", skip, "linearizable")
		pass(slowWastePause)
		want("a change much later", nextNumber, "weak")
	})
}
