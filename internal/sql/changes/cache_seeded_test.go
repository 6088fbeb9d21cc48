package changes_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// One writer after another gives the records a and b the next number, in one transaction. Since the numbers only rise, reads
// are linearizable exactly if each returns at least what any call had returned before it began, and at most the number
// that is being written.

var (
	errStale   = errors.New("a read is stale")
	errUnbuilt = errors.New("a read has returned what was never stored together")
)

// cacheRun is one seeded run.
type cacheRun struct {
	t           *testing.T
	db          database
	random      *rand.Rand // the writer's
	own, other  process
	target      atomic.Pointer[process] // whose database the caches read, after a restore
	isPlanted   bool                    // Some probes wrongly find no change.
	written     atomic.Int64            // the number of the latest write that has begun
	ownAcked    atomic.Int64
	mu          sync.Mutex
	known       []knownNumber
	failure     error
	reads, lost atomic.Int64
}

// knownNumber is one that a write or a linearizable read has returned.
type knownNumber struct {
	at time.Time
	n  int
}

func (r *cacheRun) know(n int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.known) == 0 || n > r.known[len(r.known)-1].n {
		r.known = append(r.known, knownNumber{time.Now(), n})
	}
}

// floor returns the lowest number that a read which begins now may return.
func (r *cacheRun) floor(maxAge time.Duration) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	floor := int(r.ownAcked.Load())
	for _, k := range r.known {
		if time.Since(k.at) >= maxAge {
			floor = max(floor, k.n)
		}
	}
	return floor
}

func (r *cacheRun) fail(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.failure == nil {
		r.failure = err
	}
}

// unreliable delays the requests of the caches, and loses some responses.
func (r *cacheRun) unreliable(seed uint64) func(engine.Engine) engine.Engine {
	var mu sync.Mutex
	random := rand.New(rand.NewPCG(seed, 1))
	draw := func(n int) int {
		mu.Lock()
		defer mu.Unlock()
		return random.IntN(n)
	}
	send := func(own engine.Engine, request func(engine.Engine) ([]engine.Result, error)) ([]engine.Result, error) {
		time.Sleep(time.Duration(draw(3)) * time.Millisecond)
		defer time.Sleep(time.Duration(draw(3)) * time.Millisecond)
		if p := r.target.Load(); p != nil {
			own = p.eng
		}
		results, err := request(own)
		if draw(30) == 0 {
			r.lost.Add(1)
			return nil, &engine.Error{Op: "test", Outcome: engine.Unknown, Reason: engine.ErrUnavailable}
		}
		return results, err
	}
	return spy{
		query: func(ctx context.Context, own engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
			if r.isPlanted && stmts[0].Name == "watch probe" && draw(10) == 0 {
				return make([]engine.Result, 1), nil
			}
			return send(own, func(eng engine.Engine) ([]engine.Result, error) { return eng.Query(ctx, engine.Linearizable, stmts) })
		},
		exec: func(ctx context.Context, own engine.Engine, stmts []engine.Statement) ([]engine.Result, error) {
			return send(own, func(eng engine.Engine) ([]engine.Result, error) { return eng.Exec(ctx, stmts) })
		},
	}.wrap
}

const tokenLife = 100 * time.Millisecond

// transact writes the next number, and a token that soon expires.
func (r *cacheRun) transact(p process) (int, error) {
	ctx, n := r.t.Context(), int(r.written.Add(1))
	set := func(a *account, _ *store.Commit) error {
		a.Balance = n
		return nil
	}
	expire := func(token *account, c *store.Commit) error {
		token.Note, c.Execution.ExpiresAt = fmt.Sprint("token/", n), time.Now().Add(tokenLife)
		return nil
	}
	_, err := p.store.Transact(ctx, func(tx *actor.Tx) error {
		return errors.Join(p.In(tx).Upsert("a", set), p.In(tx).Upsert("b", set), p.In(tx).Upsert(fmt.Sprint("token/", n), expire))
	}).Await(ctx)
	return n, err
}

func (r *cacheRun) writeInSQL() (int, error) {
	ctx := r.t.Context()
	before, err := r.other.Load(ctx, "a").Await(ctx)
	if err != nil {
		return 0, err
	}
	n := int(r.written.Add(1))
	_, err = r.other.eng.Exec(ctx, []engine.Statement{testkit.Statement(`UPDATE executions SET version=version+1,data=replace(data,?,?) WHERE id IN ('a','b')`,
		fmt.Sprintf(`"Balance":%d}`, before.Value.Balance), fmt.Sprintf(`"Balance":%d}`, n))})
	return n, err
}

// restore loses the last write, whose numbers in the log of changes the next write then gets.
func (r *cacheRun) restore() (int, error) {
	restored := backUp(r.other).start(r.t)
	if _, err := r.transact(r.other); err != nil {
		return 0, err
	}
	time.Sleep(time.Duration(r.random.IntN(12)) * time.Millisecond) // often in the middle of a refresh
	n, err := r.transact(restored)
	r.other = restored
	r.target.Store(&restored)
	return n, err
}

func (r *cacheRun) write(step, steps int) {
	var n int
	var err error
	// The process of the caches cannot write to a restored database, so restores come last.
	mayRestore := r.db.isFile && step > steps/2
	switch kind := r.random.IntN(10); {
	case kind == 0 && r.db.cluster != nil:
		r.db.cluster.Elect(step % 3)
		return
	case kind == 0 && mayRestore:
		n, err = r.restore()
	case kind < 3:
		n, err = r.writeInSQL()
	case kind < 6 && !mayRestore:
		if n, err = r.transact(r.own); err == nil {
			r.ownAcked.Store(int64(n))
		}
	default:
		n, err = r.transact(r.other)
	}
	if err == nil {
		r.know(n)
	}
}

// read checks one load or snapshot.
func (r *cacheRun) read(c *cache, maxAge time.Duration, takesSnapshot bool) error {
	floor, began := r.floor(maxAge), time.Now()
	var b actor.Record[account]
	var err error
	if takesSnapshot {
		b, err = checkSnapshot(r.t.Context(), c, began)
	} else {
		b, err = c.Load(r.t.Context(), "b")
	}
	switch n := b.Value.Balance; {
	case err != nil:
		return err
	case n < floor:
		return fmt.Errorf("%w: with a MaxAge of %v it has returned %d after %d", errStale, maxAge, n, floor)
	case int64(n) > r.written.Load():
		return errUnbuilt
	case maxAge == 0:
		r.know(n)
	}
	r.reads.Add(1)
	return nil
}

// checkSnapshot returns the record b of a new snapshot.
func checkSnapshot(ctx context.Context, c *cache, began time.Time) (b actor.Record[account], _ error) {
	snapshot, err := c.Snapshot(ctx)
	if err != nil {
		return b, err
	}
	for token, err := range snapshot.All("token/") {
		// A real server's clock is known only to within a round trip.
		if late := began.Sub(token.ExpiresAt); err != nil || late > tokenLife {
			return b, fmt.Errorf("%w: %s has been expired for %v: %v", errStale, token.ID, late, err)
		}
		if byKey, err := snapshot.LoadBy("Note", token.ID); byKey.ID != token.ID && time.Until(token.ExpiresAt) > tokenLife/2 {
			return b, fmt.Errorf("%w: the key of %s finds %q: %v", errUnbuilt, token.ID, byKey.ID, err)
		}
	}
	a, aErr := snapshot.Load("a")
	b, bErr := snapshot.Load("b")
	if a.Value != b.Value {
		return b, fmt.Errorf("%w: %v and %v", errUnbuilt, a.Value, b.Value)
	}
	return b, errors.Join(aErr, bErr)
}

func runCaches(t *testing.T, db database, seed uint64, steps int, isPlanted bool) error {
	r := &cacheRun{t: t, db: db, random: rand.New(rand.NewPCG(seed, 0)), isPlanted: isPlanted}
	r.own, r.other = db.start(t, r.unreliable(seed)), db.start(t)
	must(t, r.other.EnsureUnique(t.Context(), "Note"))
	_, err := r.transact(r.other)
	must(t, err)
	ctx, stop := context.WithCancel(t.Context())
	var readers sync.WaitGroup
	for _, maxAge := range []time.Duration{0, 0, 60 * time.Millisecond} {
		c := r.own.cache(actor.CacheConfig{MaxAge: maxAge})
		for range 3 {
			random := rand.New(rand.NewPCG(seed, r.random.Uint64()))
			readers.Go(func() {
				for retry.Sleep(ctx, time.Duration(1+random.IntN(40))*time.Millisecond) {
					if err := r.read(c, maxAge, random.IntN(2) == 0); err != nil {
						r.fail(err)
					}
				}
			})
		}
	}
	for step := range steps {
		r.write(step, steps)
		time.Sleep(time.Duration(r.random.IntN(80)) * time.Millisecond)
	}
	stop()
	readers.Wait()
	t.Logf("seed %d: %d reads, %d numbers, %d lost responses", seed, r.reads.Load(), len(r.known), r.lost.Load())
	if len(r.known) < steps/2 || r.reads.Load() == 0 {
		r.fail(errors.New("too little has happened"))
	}
	return r.failure
}

// newSimulatedInMemory works in fake time.
func newSimulatedInMemory(t *testing.T) database {
	cluster := rqlitetest.Start(t, rqlitetest.Nodes(3), rqlitetest.LogLimit(0), rqlitetest.InMemoryNetwork())
	return database{source: client.Cluster(cluster.URLs(), client.WithDialContext(cluster.DialContext)), cluster: cluster}
}

func TestNoReadOfACacheIsStaleOrTorn(t *testing.T) {
	testkit.SlowConcurrent(t)
	inRealTime := func(t *testing.T, test func(*testing.T)) { test(t) }
	engines := []struct {
		name string
		open func(*testing.T) database
		in   func(*testing.T, func(*testing.T))
	}{
		{"sqlite", newSQLite, faketime.Test}, {"rqlitetest", newSimulatedInMemory, faketime.Test},
		{"postgres", newPostgres, inRealTime}, {"rqlite", newRqlite, inRealTime},
	}
	for _, e := range engines {
		t.Run(e.name, func(t *testing.T) {
			for seed := range uint64(testkit.Size(1, 10)) {
				e.in(t, func(t *testing.T) {
					if err := runCaches(t, e.open(t), seed, testkit.Size(80, 300), false /* isPlanted */); err != nil {
						t.Errorf("seed %d: %v", seed, err)
					}
				})
			}
		})
	}
}

func TestAPlantedStaleAnswerFailsTheSeededTestOfCaches(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		testkit.WantErr(t, runCaches(t, newSQLite(t), 0, 160, true /* isPlanted */), errStale)
	})
}
