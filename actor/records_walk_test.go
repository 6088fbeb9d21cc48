package actor

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// steppedClock is an engine whose store has a clock that only the test moves.
type steppedClock struct {
	*wire.Wire
	micros atomic.Int64
}

func (c *steppedClock) TimeOfDay() time.Time { return time.UnixMicro(c.micros.Load()) }
func (c *steppedClock) pass(d time.Duration) { c.micros.Add(d.Microseconds()) }

// walkCase has records that were created a second apart, in the order of their ids.
type walkCase struct {
	*testing.T
	clock    *steppedClock
	invoices *Records[invoice]
	ids      []string
	created  time.Time
}

func newWalkCase(t *testing.T, eng engine.Engine, n int, status store.Status) *walkCase {
	clock := &steppedClock{Wire: &wire.Wire{Engine: eng}}
	clock.micros.Store(time.Now().UnixMicro())
	s := newStore(t, clock)
	t.Cleanup(func() { mustClose(t, s) })
	c := &walkCase{T: t, clock: clock, invoices: RecordsOf[invoice](s, t.Name()), created: clock.TimeOfDay()}
	var saves []*CommitFuture
	for i := range n {
		e := store.NewExecution(t.Name())
		e.ID, e.Status = fmt.Sprintf("%s/%03d", t.Name(), i), status
		c.ids = append(c.ids, e.ID)
		saves = append(saves, s.Save(t.Context(), e))
		clock.pass(time.Second)
	}
	if _, err := AwaitAll(t.Context(), saves...); err != nil {
		t.Fatal(err)
	}
	return c
}

// edit changes a record, and sets its status unless that is empty.
func (c *walkCase) edit(id string, status store.Status) {
	c.clock.pass(time.Millisecond)
	await(c, c.invoices.Update(c.Context(), id, func(v *invoice, commit *store.Commit) error {
		v.Number++
		if status != "" {
			commit.Execution.Status = status
		}
		return nil
	}))
}

// wantEachOnce calls visit for the records of q, and returns their ids.
func (c *walkCase) wantEachOnce(q store.ListQuery, visit func(n int, id string)) (visited []string) {
	c.Helper()
	for record, err := range c.invoices.All(c.Context(), q) {
		if err != nil || len(visited) > 3*len(c.ids) {
			c.Fatalf("after %d visits: %v", len(visited), err)
		}
		visit(len(visited), record.ID)
		visited = append(visited, record.ID)
	}
	if !slices.Equal(slices.Sorted(slices.Values(visited)), c.ids) {
		c.Errorf("%d visits to %d records", len(visited), len(c.ids))
	}
	return visited
}

func TestAllVisitsEditedRecordsOnce(t *testing.T) {
	onEachEngine(t, func(t *testing.T, eng engine.Engine) {
		t.Run("each is edited", func(t *testing.T) {
			c := newWalkCase(t, eng, 150, store.StatusRunning)
			c.clock.pass(time.Hour)
			c.wantEachOnce(store.ListQuery{MovedSince: c.created}, func(_ int, id string) { c.edit(id, "") })
		})
		t.Run("each is finished", func(t *testing.T) {
			c := newWalkCase(t, eng, 10, store.StatusRunning)
			c.wantEachOnce(store.ListQuery{MovedSince: c.created, Limit: 3}, func(_ int, id string) { c.edit(id, store.StatusDone) })
		})
		t.Run("the last is edited first", func(t *testing.T) {
			c := newWalkCase(t, eng, 150, store.StatusRunning)
			c.clock.pass(time.Hour)
			visited := c.wantEachOnce(store.ListQuery{NewestFirst: true}, func(n int, _ string) {
				if n == 0 {
					c.edit(c.ids[0], "")
				}
			})
			if slices.Reverse(visited); !slices.IsSorted(visited) {
				t.Error("the records are out of order")
			}
		})
		t.Run("edited between list and load", func(t *testing.T) {
			c := newWalkCase(t, eng, 10, store.StatusRunning)
			c.clock.pass(time.Hour)
			var isEdited atomic.Bool
			c.clock.OnRead(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
				if wire.Has(stmts, "load") && !isEdited.Swap(true) {
					c.edit(c.ids[1], "")
				}
				return send()
			})
			c.wantEachOnce(store.ListQuery{MovedSince: c.created, Limit: 3}, func(int, string) {})
		})
		t.Run("each is copied", func(t *testing.T) {
			c := newWalkCase(t, eng, 10, store.StatusRunning)
			c.wantEachOnce(store.ListQuery{NewestFirst: true, Limit: 3}, func(_ int, id string) {
				await(t, c.invoices.Save(t.Context(), Record[invoice]{ID: id + "/copy"}))
			})
		})
	})
}

// The loop edits any records, visited or not, finished or not, while any time passes.
func TestAllVisitsOnceUnderSeededEdits(t *testing.T) {
	statuses := []store.Status{"", "", "", store.StatusRunning, store.StatusDone, store.StatusFailed}
	pauses := []time.Duration{0, 0, time.Second, 4 * time.Minute, time.Hour}
	onEachEngine(t, func(t *testing.T, eng engine.Engine) {
		for seed := range uint64(12) {
			t.Run(fmt.Sprint(seed), func(t *testing.T) {
				random := rand.New(rand.NewPCG(seed, 0))
				c := newWalkCase(t, eng, 12, statuses[3+random.IntN(3)])
				edit := func(id string) {
					c.clock.pass(pauses[random.IntN(len(pauses))])
					c.edit(id, statuses[random.IntN(len(statuses))])
				}
				c.clock.pass(pauses[random.IntN(len(pauses))])
				q := store.ListQuery{NewestFirst: seed%3 != 0, Limit: 1 + random.IntN(4)}
				if seed%3 != 1 {
					q.MovedSince = c.clock.TimeOfDay()
				}
				for _, i := range random.Perm(len(c.ids)) {
					edit(c.ids[i])
				}
				c.wantEachOnce(q, func(int, string) {
					edit(c.ids[random.IntN(len(c.ids))])
					edit(c.ids[random.IntN(len(c.ids))])
				})
			})
		}
	})
}

func TestAllAtACursorDoesNotGoBack(t *testing.T) {
	c := newWalkCase(t, openSQLite(t), 10, store.StatusRunning)
	c.edit(c.ids[9], "")
	c.clock.pass(time.Second)
	q := store.ListQuery{NewestFirst: true, Limit: 2}
	q.Cursor = await(t, c.invoices.List(t.Context(), q)).Next
	c.ids = c.ids[:8]
	c.wantEachOnce(q, func(int, string) { c.edit(c.ids[0], store.StatusDone) })
}

// A walk that cannot remember all records still reads them all, and fails rather than repeat one.
func TestAWalkByTimeHasBoundedMemory(t *testing.T) {
	for _, edits := range []bool{false, true} {
		c := newWalkCase(t, openSQLite(t), 10, store.StatusRunning)
		walk := newTimeWalk(&c.invoices.set, 4)
		var visited []string
		var err error
		walk.run(t.Context(), store.ListQuery{MovedSince: c.created, Limit: 3}, func(item loadedItem) bool {
			if err = item.err; err == nil {
				visited = append(visited, item.id)
			}
			if err == nil && edits {
				c.edit(item.id, store.StatusDone)
			}
			return true
		})
		if !slices.Equal(visited, c.ids) || len(walk.visited) != 4 || errors.Is(err, store.ErrInvalid) != edits {
			t.Errorf("with edits %t: visited %v, remembers %d, ends with %v", edits, visited, len(walk.visited), err)
		}
	}
}

func openSQLite(t *testing.T) engine.Engine {
	eng, err := sqlite.File(":memory:")(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { eng.Close() })
	return eng
}
