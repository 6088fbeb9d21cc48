//go:build extra

package model

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// enqueuedKinds are the definitions of these scripts. Only the first keeps its jobs.
var enqueuedKinds = []string{"kept", "expiring", "unrecorded"}

// enqueuers plays a script of Enqueue against a keyBook.
type enqueuers struct {
	t    *testing.T
	eng  engine.Engine
	rand *rand.Rand
	book keyBook
	seen map[string]int

	worker  *fleet.Fleet
	senders []*fleet.Fleet
	// toLose is how many of the next answers are lost.
	toLose, lost atomic.Int64

	mu   sync.Mutex
	runs map[string]int
}

// TestReceipts plays scripts in which callers of several processes share a few keys, while answers are lost, processes crash,
// days pass and jobs are removed.
func TestReceipts(t *testing.T) {
	testkit.Slow(t)
	seedCount := testkit.Size[uint64](2, 20)
	seen := make(map[string]int)
	for seed := range seedCount {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
				e := &enqueuers{t: t, eng: eng, rand: rand.New(rand.NewPCG(seed, 64)), seen: seen, runs: make(map[string]int)}
				e.book = keyBook{holders: make(map[enqueueKey]keyHolder), jobs: make(map[string]bool)}
				e.play()
			})
		})
	}
	for _, sign := range []string{"new", "duplicate", "new after a crash", "duplicate after a crash", "expired", "deleted", "erased", "lost answers"} {
		if seen[sign] == 0 && !t.Failed() {
			t.Errorf("too little was done: %q is not among %v", sign, seen)
		}
	}
}

func (e *enqueuers) play() {
	e.worker = harness.Open(e.t, e.eng)
	fleet.Job(e.worker, "kept", e.run)
	fleet.Job(e.worker, "expiring", e.run, fleet.WithRetention(time.Second, time.Second))
	fleet.Job(e.worker, "unrecorded", e.run, fleet.WithoutRecord())
	for range 2 {
		w := &wire.Wire{Engine: e.eng}
		e.senders = append(e.senders, harness.Open(e.t, w))
		w.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			if wire.Has(stmts, "send") && e.toLose.Add(-1) >= 0 {
				e.lost.Add(1)
				return nil, wire.ErrLost
			}
			return results, err
		})
	}
	for range 80 {
		k := enqueueKey{enqueuedKinds[e.rand.IntN(len(enqueuedKinds))], fmt.Sprint("key ", e.rand.IntN(2))}
		switch n := e.rand.IntN(10); {
		case n < 6:
			e.enqueue(k, n == 0)
		case n < 8:
			time.Sleep(time.Duration(e.rand.IntN(30*60)) * time.Minute)
		default:
			e.remove(k)
		}
	}
	e.work()
	e.seen["lost answers"] += int(e.lost.Load())
}

func (e *enqueuers) run(ctx context.Context, _ struct{}) (struct{}, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	e.runs[fleet.Current(ctx).ID]++
	return struct{}{}, nil
}

func (k enqueueKey) enqueueOn(ctx context.Context, f *fleet.Fleet) *actor.Future[fleet.Receipt] {
	return fleet.NewMethod[struct{}, struct{}](f, k.definition, fleet.Start).Enqueue(ctx, struct{}{}, fleet.Once(k.key))
}

func (e *enqueuers) enqueue(k enqueueKey, afterCrash bool) {
	ctx := e.t.Context()
	if afterCrash {
		e.crashWhileEnqueuing(k)
	}
	e.toLose.Store(int64(e.rand.IntN(3)))
	var futures []*actor.Future[fleet.Receipt]
	for range 1 + e.rand.IntN(4) {
		futures = append(futures, k.enqueueOn(ctx, e.senders[e.rand.IntN(len(e.senders))]))
	}
	receipts, err := actor.AwaitAll(ctx, futures...)
	must(e.t, err)
	var told []toldReceipt
	for _, r := range receipts {
		told = append(told, toldReceipt{r.ID, r.Duplicate})
	}
	_, wasHeld := e.book.holders[k]
	isNew, err := e.book.use(k, time.Now(), afterCrash, told)
	must(e.t, err)
	sign := "duplicate"
	if isNew {
		sign = "new"
	}
	if afterCrash {
		sign += " after a crash"
	}
	e.seen[sign]++
	if isNew && wasHeld {
		e.seen["expired"]++
	}
}

// crashWhileEnqueuing cuts a process off as soon as its request has arrived.
func (e *enqueuers) crashWhileEnqueuing(k enqueueKey) {
	ctx, w := e.t.Context(), &wire.Wire{Engine: e.eng}
	f, err := fleet.Open(ctx, harness.Borrowed(w), fleet.WithLogger(slog.New(slog.DiscardHandler)))
	must(e.t, err)
	var isCut atomic.Bool
	w.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		if isCut.Load() {
			return nil, &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrClosed}
		}
		if !wire.Has(stmts, "send") {
			return send()
		}
		isCut.Store(true)
		_, err := send()
		return nil, errors.Join(wire.ErrLost, err)
	})
	if receipt, err := k.enqueueOn(ctx, f).Await(ctx); !errors.Is(err, store.ErrOutcomeUnknown) {
		e.t.Errorf("a process that is cut off gets %+v, %v", receipt, err)
	}
	must(e.t, f.Close(ctx))
}

// work lets all jobs run, and checks that they are those of the book.
func (e *enqueuers) work() {
	stop := harness.Run(e.t, e.worker)
	harness.Until(e.t, "all jobs have run", func() bool { return harness.Count(e.t, e.worker, "quorate_inbox") == 0 })
	stop()
	e.mu.Lock()
	defer e.mu.Unlock()
	if !maps.EqualFunc(e.runs, e.book.jobs, func(runs int, _ bool) bool { return runs == 1 }) {
		e.t.Fatalf("the jobs %v have run so: %v", slices.Sorted(maps.Keys(e.book.jobs)), e.runs)
	}
}

func (e *enqueuers) remove(k enqueueKey) {
	held, isHeld := e.book.holders[k]
	if !isHeld {
		return
	}
	e.work()
	ctx := e.t.Context()
	if k.definition == "kept" {
		x, err := e.worker.Store().Sync().Load(ctx, held.id)
		must(e.t, err)
		must(e.t, e.worker.Store().Sync().Delete(ctx, x))
		e.seen["deleted"]++
	} else {
		_, err := e.worker.Erase(ctx, held.id)
		must(e.t, err)
		e.seen["erased"]++
	}
	e.book.remove(k)
}
