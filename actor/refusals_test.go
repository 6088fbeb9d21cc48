package actor

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// farTrip is how long a request takes from beside a follower, if the nodes are 60 ms apart.
const farTrip = 120 * time.Millisecond

const insertCode = "INSERT INTO codes VALUES(?,?)"

// openFar returns a store on a distant cluster. Its table "codes" has the code "taken".
func openFar(t *testing.T, opts ...client.Option) *Store {
	c, _ := newCluster(t, rqlitetest.Latency(farTrip, farTrip), rqlitetest.ForeignKeys())
	eng, err := client.Open(t.Context(), c.URLs(), append(opts, client.WithDialContext(c.DialContext))...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = eng.Close() })
	s := newStore(t, eng)
	t.Cleanup(func() { mustClose(t, s) })
	err = s.Sync().Engine().Define(t.Context(), []string{
		"CREATE TABLE codes(code TEXT PRIMARY KEY,parent TEXT REFERENCES codes DEFERRABLE INITIALLY DEFERRED)",
		"INSERT INTO codes VALUES('taken',NULL)",
		"CREATE TRIGGER vetoes BEFORE INSERT ON executions WHEN new.id LIKE 'vetoed%' BEGIN SELECT RAISE(ABORT,'vetoed'); END",
	})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func commitWith(id, sql string, args ...any) *store.Commit {
	c := commitOf(execution(id))
	c.Exec(sql, args...)
	return c
}

func validCommit(id string) *store.Commit { return commitWith(id, insertCode, id, nil) }

// A refusal is one way for a commit to undo its batch.
type refusal struct {
	commit     func(id string) *store.Commit
	isOwnError func(id string, err error) bool
	cost       float64 // in round trips, relative to a refused statement
}

func isRefusedWith(err error, text string) bool {
	refused, ok := errors.AsType[*engine.StatementError](err)
	return ok && errors.Is(err, engine.ErrNotApplied) && strings.Contains(refused.Message, text)
}

func isConflictOf(id string, err error) bool {
	conflict, ok := errors.AsType[*store.ConflictError](err)
	return ok && conflict.ID == id
}

var refusals = map[string]refusal{
	"unique key": {
		func(id string) *store.Commit { return commitWith(id, insertCode, "taken", nil) },
		func(_ string, err error) bool { return isRefusedWith(err, "UNIQUE") },
		1,
	},
	"deferred key": {
		func(id string) *store.Commit { return commitWith(id, insertCode, id, "missing") },
		func(_ string, err error) bool { return isRefusedWith(err, "FOREIGN KEY") },
		1,
	},
	"missing table": {
		func(id string) *store.Commit { return commitWith(id, "DELETE FROM "+id+"_rows") },
		func(id string, err error) bool { return isRefusedWith(err, id+"_rows") },
		1,
	},
	"trigger": {
		func(id string) *store.Commit { return commitOf(execution("vetoed" + id)) },
		func(_ string, err error) bool { return isRefusedWith(err, "vetoed") },
		1.25,
	},
	"deleted execution": {
		func(id string) *store.Commit {
			c := validCommit(id)
			c.Execution.Version = 1
			return c
		},
		isConflictOf,
		3, // Each request that loses is followed by a read.
	},
}

func tripsSince(began time.Time) float64 { return float64(time.Since(began)) / float64(farTrip) }

func wantCodes(t *testing.T, s *Store, want int) {
	t.Helper()
	count := []engine.Statement{{SQL: "SELECT count(*) AS n FROM codes WHERE code<>'taken'"}}
	results, err := s.Sync().Engine().Query(t.Context(), engine.Linearizable, count)
	if err != nil {
		t.Fatal(err)
	}
	if got, _ := results[0].Row(0)[0].Int(); int(got) != want {
		t.Errorf("%d codes are stored, want %d", got, want)
	}
}

// commitSteadily makes 100 commits per second, of which one in oneIn is refused. It returns the round trips that each took, sorted.
func commitSteadily(t *testing.T, s *Store, kind refusal, oneIn int) []float64 {
	random := rand.New(rand.NewPCG(1, uint64(oneIn)))
	trips := make([]float64, max(oneIn, testkit.Size(300, 2000)))
	var callers sync.WaitGroup
	for i := range trips {
		time.Sleep(time.Duration(random.ExpFloat64() * float64(10*time.Millisecond)))
		id := fmt.Sprint("e", i)
		isValid := i%oneIn != oneIn/2
		commit := kind.commit
		if isValid {
			commit = validCommit
		}
		callers.Go(func() {
			began := time.Now()
			_, err := s.Commit(t.Context(), commit(id)).Await(t.Context())
			trips[i] = tripsSince(began)
			if isValid && err != nil || !isValid && !kind.isOwnError(id, err) {
				t.Errorf("%s (valid: %t): %v", id, isValid, err)
			}
		})
	}
	callers.Wait()
	wantCodes(t, s, len(trips)-len(trips)/oneIn)
	slices.Sort(trips)
	return trips
}

func TestRefusedCommitsCostFewRoundTrips(t *testing.T) {
	testkit.Slow(t)
	for name, kind := range refusals {
		for oneIn, usual := range map[int]float64{1000: 1.5, 25: 1.75, 4: 3, 2: 3.5, 1: 3.5} {
			t.Run(fmt.Sprint(name, "/one in ", oneIn), func(t *testing.T) {
				faketime.Test(t, func(t *testing.T) {
					trips := commitSteadily(t, openFar(t), kind, oneIn)
					median, longest := trips[len(trips)/2], slices.Max(trips)
					if median > kind.cost*usual || longest > kind.cost*6 {
						t.Errorf("the median commit took %.1f round trips, and the slowest %.1f", median, longest)
					}
				})
			})
		}
	}
}

func TestABurstWithRefusedCommitsMeetsTheTimeLimit(t *testing.T) {
	testkit.Slow(t)
	for _, c := range []struct {
		name, kind     string
		option         client.Option
		commits, oneIn int
	}{
		{"two connections", "unique key", client.WithMaxConns(2), 500, 33},
		{"two connections and no culprit", "deferred key", client.WithMaxConns(2), 500, 33},
		{"a rate limit", "unique key", client.WithRateLimit(5, 1), 200, 20},
		{"a large burst", "unique key", client.WithMaxConns(0), testkit.Size(2000, 10000), 25},
	} {
		t.Run(c.name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				ctx, s, kind := t.Context(), openFar(t, c.option), refusals[c.kind]
				var valid, refused []*CommitFuture
				for i, id := range ids("e", c.commits) {
					if i%c.oneIn == c.oneIn/2 {
						refused = append(refused, s.Commit(ctx, kind.commit(id)))
					} else {
						valid = append(valid, s.Commit(ctx, validCommit(id)))
					}
				}
				for _, future := range valid {
					await(t, future)
				}
				for _, future := range refused {
					if _, err := future.Await(ctx); !kind.isOwnError("", err) {
						t.Fatal(err)
					}
				}
				wantCodes(t, s, len(valid))
			})
		})
	}
}

func TestRefusedCommitsCrowdOutNoOtherWork(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		ctx, s, kind := t.Context(), openFar(t), refusals["unique key"]
		create(t, s, "stored")
		var flood []*CommitFuture
		refuse := func(n int) {
			for range n {
				flood = append(flood, s.Commit(ctx, kind.commit(store.NewID())))
			}
		}
		refuse(2000)
		pass(5 * farTrip)
		for _, c := range []struct {
			name      string
			mostTrips float64
			do        func()
		}{
			{"a load", 2, func() { await(t, s.Load(ctx, "stored")) }},
			{"a commit without SQL", 5, func() { await(t, s.Save(ctx, execution("plain"))) }},
			{"a commit with other SQL", 5, func() { await(t, s.Commit(ctx, commitWith("other", "INSERT INTO codes(code) VALUES('other')"))) }},
		} {
			refuse(20) // Some of these share its batch.
			began := time.Now()
			c.do()
			if trips := tripsSince(began); trips > c.mostTrips {
				t.Errorf("%s took %.1f round trips, want at most %v", c.name, trips, c.mostTrips)
			}
		}
		began := time.Now()
		for _, future := range flood {
			if _, err := future.Await(ctx); !kind.isOwnError("", err) {
				t.Fatal(err)
			}
		}
		if tripsSince(began) < 10 {
			t.Error("the refused commits were settled too soon to be in anybody's way")
		}
	})
}

func TestCommitsOfOneExecutionKeepTheirOrderAmongRefusedOnes(t *testing.T) {
	testkit.Slow(t)
	faketime.Test(t, func(t *testing.T) {
		ctx, s := t.Context(), openFar(t)
		var valid []*CommitFuture
		for _, id := range ids("e", 20) {
			e := execution(id)
			parent := "taken"
			for step := range 5 {
				// The foreign key fails unless the previous commit was applied.
				c, code := commitOf(e), fmt.Sprint(id, "/", step)
				c.Exec(insertCode, code, parent)
				future := s.Commit(ctx, c)
				valid = append(valid, future)
				e, parent = future.Next(), code
			}
		}
		for range 200 {
			refused := s.Commit(ctx, refusals["unique key"].commit(store.NewID()))
			defer wantErr(t, refused, engine.ErrNotApplied)
			pass(farTrip / 20)
		}
		for _, future := range valid {
			await(t, future)
		}
		wantCodes(t, s, len(valid))
	})
}
