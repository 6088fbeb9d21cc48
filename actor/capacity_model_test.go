package actor

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// slowCluster models a replicated database with a fixed capacity, in fake time. It serves one
// request after the other. A write that has arrived is applied even if its client has left.
//
// It keeps no rows, so that large loads are cheap. It only records the numbers of applied writes.
type slowCluster struct {
	*fakeEngine
	cost   time.Duration // of one operation
	reader chan struct{} // full while a read is served

	mu        sync.Mutex
	roundTrip time.Duration
	busyUntil time.Time
	downUntil time.Time
	applied   map[int]int // the position of each write in the cluster's log
	repeated  int         // writes that arrived again
}

func newSlowCluster(t *testing.T, perSecond int) *slowCluster {
	c := &slowCluster{
		fakeEngine: newFake(t),
		cost:       time.Second / time.Duration(perSecond),
		reader:     make(chan struct{}, 1),
		roundTrip:  20 * time.Millisecond,
		applied:    make(map[int]int),
	}
	c.traits.Replicated = true
	c.traits.Writers, c.traits.Readers = 4, 4
	return c
}

// openWithLimit returns a store that is closed with the test. A limit of zero is the default.
func openWithLimit(t *testing.T, eng engine.Engine, limit time.Duration, opts ...Option) *Store {
	s, err := New(openSync(t, eng, store.WithTimeLimit(limit)), append([]Option{quiet}, opts...)...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { mustClose(t, s) })
	return s
}

// occupy reserves the cluster's time for writes, and returns how long it is until that has passed.
func (c *slowCluster) occupy(d time.Duration) time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	wait := max(0, time.Until(c.busyUntil)) + d
	c.busyUntil = time.Now().Add(wait)
	return wait
}

// stall makes the cluster accept requests without serving them.
func (c *slowCluster) stall(d time.Duration) {
	c.occupy(d)
	c.reader <- struct{}{}
	pass(d)
	<-c.reader
}

// loseLeader makes the cluster accept no requests.
func (c *slowCluster) loseLeader(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.downUntil = time.Now().Add(d)
}

// setRoundTrip changes the time that each later request spends in the network.
func (c *slowCluster) setRoundTrip(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.roundTrip = d
}

func (c *slowCluster) travelTime() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.roundTrip
}

func (c *slowCluster) downFor() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return time.Until(c.downUntil)
}

func (c *slowCluster) Trouble() error {
	if c.downFor() > 0 {
		return engine.ErrNoLeader
	}
	return nil
}

// spend lets time pass. If ctx ends first, it returns an error with the given outcome.
func spend(ctx context.Context, d time.Duration, outcome engine.Outcome) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return &engine.Error{Op: "request", Outcome: outcome, Reason: engine.ErrUnavailable, Err: ctx.Err()}
	}
}

func (c *slowCluster) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	numbers := writeNumbers(stmts)
	if len(numbers) == 0 {
		if err := spend(ctx, c.occupy(0), engine.Unknown); err != nil {
			return nil, err
		}
		return c.db.Exec(ctx, stmts)
	}
	if err := spend(ctx, c.downFor(), engine.NotApplied); err != nil {
		return nil, err
	}
	c.mu.Lock()
	for _, n := range numbers {
		if _, isApplied := c.applied[n]; isApplied {
			c.repeated++
		} else {
			c.applied[n] = len(c.applied)
		}
	}
	c.mu.Unlock()
	if err := spend(ctx, c.travelTime()+c.occupy(time.Duration(len(numbers))*c.cost), engine.Unknown); err != nil {
		return nil, err
	}
	results := make([]engine.Result, len(stmts))
	for i, s := range stmts {
		results[i].Columns = []string{"id"}
		if s.Name == "create" {
			results[i].RowsAffected = int64(s.Rows)
		}
	}
	return results, nil
}

// writeNumbers finds the writes of a request by the marks that numberedWrite gives them.
func writeNumbers(stmts []engine.Statement) []int {
	var numbers []int
	seen := make(map[int]bool)
	for _, s := range stmts {
		for _, arg := range s.Args {
			text, _ := arg.Text()
			_, rest, isMarked := strings.Cut(text, "#")
			if !isMarked {
				continue
			}
			digits, _, _ := strings.Cut(rest, "#")
			if n, err := strconv.Atoi(digits); err == nil && !seen[n] {
				seen[n] = true
				numbers = append(numbers, n)
			}
		}
	}
	return numbers
}

func (c *slowCluster) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if name := stmts[0].Name; name != "load" && name != "list" {
		return c.db.Query(ctx, level, stmts)
	}
	if err := spend(ctx, max(0, c.downFor())+c.travelTime(), engine.NotApplied); err != nil {
		return nil, err
	}
	select {
	case c.reader <- struct{}{}:
		defer func() { <-c.reader }()
	case <-ctx.Done():
	}
	rows := 0
	for _, s := range stmts {
		rows += max(1, s.Rows)
	}
	if err := spend(ctx, time.Duration(rows)*c.cost, engine.NotApplied); err != nil {
		return nil, err
	}
	none := engine.Result{Columns: []string{"id", "definition_id", "version", "list", "summary", "created", "moved", "token", "data", "definition"}}
	return slices.Repeat([]engine.Result{none}, len(stmts)), nil
}

// traffic submits operations without waiting for them, and records how each of them ends.
type traffic struct {
	t       *testing.T
	cluster *slowCluster
	store   *Store
	random  *rand.Rand
	start   time.Time
	ops     []*trafficOp
	pending sync.WaitGroup
}

type trafficOp struct {
	isWrite      bool
	key          string        // of a write that has an order to keep
	began, ended time.Duration // since the start of the traffic
	err          error
}

func newTraffic(t *testing.T, c *slowCluster, s *Store, seed int) *traffic {
	return &traffic{t: t, cluster: c, store: s, random: rand.New(rand.NewPCG(uint64(seed), 0)), start: time.Now()}
}

func (tr *traffic) follow(op *trafficOp, f *futureState) {
	op.began = time.Since(tr.start)
	tr.ops = append(tr.ops, op)
	tr.pending.Add(1)
	afterState(f, func() {
		op.ended = time.Since(tr.start)
		if _, err := pollState(f); !errors.Is(err, store.ErrNotFound) {
			op.err = err
		}
		tr.pending.Done()
	})
}

// numberedWrite saves a new record, or sends an event to an execution that has recently got others.
func (tr *traffic) numberedWrite(ctx context.Context) {
	mark := fmt.Sprintf("#%d#", len(tr.ops))
	if tr.random.IntN(5) > 0 {
		tr.follow(&trafficOp{isWrite: true}, &tr.store.Save(ctx, execution(mark)).futureState)
		return
	}
	key := fmt.Sprint("key-", len(tr.ops)/50+tr.random.IntN(3))
	send := store.Send{DefinitionID: "order", ExecutionID: key, Event: store.Event{ID: mark, Kind: "event"}}
	tr.follow(&trafficOp{isWrite: true, key: key}, &tr.store.Send(ctx, send).futureState)
}

func (tr *traffic) load(ctx context.Context) {
	tr.follow(&trafficOp{}, &tr.store.Load(ctx, strconv.Itoa(len(tr.ops))).futureState)
}

func (tr *traffic) list(ctx context.Context) {
	query := store.ListQuery{DefinitionID: strconv.Itoa(len(tr.ops))}
	tr.follow(&trafficOp{}, &tr.store.List(ctx, query).futureState)
}

// offer submits operations at random times, at a multiple of the cluster's capacity. A deadline of
// zero means none. It returns when all of them have ended.
func (tr *traffic) offer(factor float64, length, deadline time.Duration, submit func(*traffic, context.Context)) {
	const tick = 5 * time.Millisecond
	due := time.Duration(0)
	for at := tick; time.Since(tr.start) < length; at += tick {
		ctx := context.Background()
		if deadline > 0 {
			var cancel context.CancelFunc
			ctx, cancel = context.WithTimeout(ctx, deadline)
			tr.t.Cleanup(cancel)
		}
		for ; due < at; due += time.Duration(tr.random.ExpFloat64() * float64(tr.cluster.cost) / factor) {
			submit(tr, ctx)
		}
		pass(time.Until(tr.start.Add(at)))
	}
	tr.finish()
}

// burst submits n operations at once, and returns when all of them have ended.
func (tr *traffic) burst(ctx context.Context, n int, submit func(*traffic, context.Context)) {
	for range n {
		submit(tr, ctx)
	}
	tr.finish()
}

// finish waits for all operations, and checks every verdict and the order of every key.
func (tr *traffic) finish() {
	tr.pending.Wait()
	mustClose(tr.t, tr.store)
	latest := make(map[string]int)
	for n, op := range tr.ops {
		position, isApplied := tr.cluster.applied[n]
		isDefinite := op.isWrite && !errors.Is(op.err, store.ErrOutcomeUnknown)
		if isDefinite && isApplied != (op.err == nil) {
			tr.t.Fatalf("write %d: applied is %v, but the error is %v", n, isApplied, op.err)
		}
		if isApplied && op.key != "" {
			if position < latest[op.key] {
				tr.t.Fatalf("write %d overtook an earlier write to %s", n, op.key)
			}
			latest[op.key] = position
		}
	}
}

// isGood reports whether the operation succeeded within the deadline, if there is one.
func (op *trafficOp) isGood(deadline time.Duration) bool {
	return op.err == nil && (deadline == 0 || op.ended-op.began <= deadline)
}

func (tr *traffic) count(matches func(*trafficOp) bool) int {
	n := 0
	for _, op := range tr.ops {
		if matches(op) {
			n++
		}
	}
	return n
}

// wantGoodput checks the share of the capacity that went into timely successes during a period.
func (tr *traffic) wantGoodput(least float64, from, to, deadline time.Duration) {
	tr.t.Helper()
	good := tr.count(func(op *trafficOp) bool { return op.isGood(deadline) && op.ended > from && op.ended <= to })
	goodput := float64(good) * float64(tr.cluster.cost) / float64(to-from)
	tr.t.Logf("goodput %.2f", goodput)
	if goodput < least {
		tr.t.Errorf("want at least %.2f", least)
	}
}

// wantAllGood checks that operations began from a given time on, and that all of them were good.
func (tr *traffic) wantAllGood(from, deadline time.Duration) {
	tr.t.Helper()
	if tr.ops[len(tr.ops)-1].began < from {
		tr.t.Fatalf("no operation began after %v", from)
	}
	for _, op := range slices.Backward(tr.ops) {
		if !op.isGood(deadline) {
			tr.t.Logf("the last failure began at %v and ended at %v: %v", op.began, op.ended, op.err)
			if op.began >= from {
				tr.t.Errorf("want none from %v on", from)
			}
			return
		}
	}
}

// wantAllEnded checks that no operation took longer than a limit and its grace period.
func (tr *traffic) wantAllEnded(limit time.Duration) {
	tr.t.Helper()
	if late := tr.count(func(op *trafficOp) bool { return op.ended-op.began > limit+limit/10 }); late > 0 {
		tr.t.Errorf("%d operations took longer than %v", late, limit)
	}
}
