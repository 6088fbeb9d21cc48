//go:build extra

package compat_test

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/workspace"
)

// This file also compiles on c144bab, with testdata/c144bab/record_workspace_test.go.

var (
	noon  = time.Date(2020, 3, 1, 12, 0, 0, 123456000, time.UTC)
	india = time.FixedZone("", 5*3600+1800)
	shop  = workspace.Ref{Tenant: "acme", Workspace: "shop"}
	other = workspace.Ref{Tenant: "o'ther", Workspace: "shop"}
	rate  = coordination.Rate{Limit: 10, Window: year}
)

const (
	year    = 365 * 24 * time.Hour
	payload = `{"z":9007199254740993,"a":"café <'\u0000>"}`
	placed  = `{"type":"placed", "total":1.50}`
)

// The fixture "library" has rows in each table that is used without a fleet.
func TestRecordLibrary(t *testing.T) {
	if !compat.Recording() {
		t.Skip("for make baseline")
	}
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		eng := db.Open(t)
		writeExecutions(t, must(newStore(t.Context(), eng))(t))
		p := must(newProvider(t.Context(), eng))(t)
		writeCoordination(t, p)
		check(t, p.Close(t.Context()))
		writeWorkspaces(t, eng)
		db.RecordFixture(t, "library")
	})
}

func writeExecutions(t *testing.T, s *store.Store) {
	data := must(store.ParseObject(payload))(t)
	for i := range 6 {
		x := store.NewExecution("job")
		x.ID, x.Context = fmt.Sprint("j-", i), data
		x.Status = []store.Status{store.StatusRunning, store.StatusDone, store.StatusFailed}[i%3]
		if x.Status == store.StatusFailed {
			x.Error = fmt.Sprintf("sheet 1234%d is jammed", i)
		}
		if i >= 3 {
			x.ParentID = "j-0"
		}
		c := &store.Commit{Execution: x}
		if i == 0 {
			check(t, x.SetChild("j-4", store.Child{RootPath: "print", Finished: true, Outcome: "printed", Result: data}))
			c.ProcessedEvent, c.Trace = "e-1", &data
			c.Emits = []store.Emit{{Target: "j-3", Event: store.Event{ID: "e-2", Kind: "go", CreatedTime: noon, Data: data}}}
			c.Timers = []store.TimerOp{store.Schedule("remind", noon)}
			c.Spawns = []store.Spawn{{ChildID: "j-6", RootPath: "print", Context: data}}
		}
		must(s.Commit(t.Context(), c))(t)
	}
}

func writeCoordination(t *testing.T, p *coordination.Provider) {
	ctx := t.Context()
	lock := must(p.Lock("released", coordination.LockOptions{}))(t)
	for range 2 {
		check(t, must(lock.Acquire(ctx))(t).Release(ctx))
	}
	must(must(p.Lock("held", coordination.LockOptions{Lease: year}))(t).Acquire(ctx))(t)

	rw := must(p.RWLock("catalog", coordination.RWLockOptions{Lease: year}))(t)
	check(t, must(rw.AcquireWrite(ctx))(t).Release(ctx))
	must(rw.AcquireRead(ctx))(t)

	expect(t, "first term", "true", lead(t, p) > 0)
	must(must(p.Schedule("nightly"))(t).Claim(ctx, noon.Truncate(time.Second)))(t)
	must(must(p.Limiter("api", rate))(t).Allow(ctx, "ann", 7))(t)

	cache := must(p.Cache("prices", coordination.CacheOptions{}))(t)
	check(t, cache.Set(ctx, "tea", []byte("4.50"), year, "drinks"))
	check(t, cache.SetMany(ctx, map[string][]byte{"binary": {0, 255}, "deleted": {1}}, year))
	check(t, cache.Delete(ctx, "deleted"))
}

// lead wins an election, resigns, and returns the number of the term.
func lead(t *testing.T, p *coordination.Provider) (number int64) {
	done := errors.New("done")
	election := must(p.Election("leader", coordination.ElectionOptions{ID: "node"}))(t)
	err := election.Lead(t.Context(), func(_ context.Context, term coordination.Term) error {
		number = term.Number
		return done
	})
	if !errors.Is(err, done) {
		t.Fatal(err)
	}
	return number
}
