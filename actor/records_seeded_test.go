package actor

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// ticketCounter and newerTicketCounter are two versions of a type, which share a record.
type ticketCounter struct{ Last int }

type newerTicketCounter struct{ Last, DrawnByNewer int }

// drawFunc increments the counter with the given id, and returns the number that its caller gets.
type drawFunc func(ctx context.Context, s *Store, id string) (int, error)

var waysToDraw = []struct {
	name string
	draw drawFunc
}{
	{"Upsert", func(ctx context.Context, s *Store, id string) (int, error) {
		v, err := RecordsOf[ticketCounter](s, "counter").Upsert(ctx, id, func(v *ticketCounter, _ *store.Commit) error {
			v.Last++
			return nil
		}).Await(ctx)
		return v.Last, err
	}},
	{"newer Update", func(ctx context.Context, s *Store, id string) (int, error) {
		v, err := RecordsOf[newerTicketCounter](s, "counter").Update(ctx, id, func(v *newerTicketCounter, _ *store.Commit) error {
			v.Last++
			v.DrawnByNewer++
			return nil
		}).Await(ctx)
		return v.Last, err
	}},
	{"Save", func(ctx context.Context, s *Store, id string) (int, error) {
		counters := RecordsOf[ticketCounter](s, "counter")
		record, err := counters.Load(ctx, id).Await(ctx)
		if errors.Is(err, store.ErrNotFound) {
			record.ID = id
		} else if err != nil {
			return 0, err
		}
		record.Value.Last++
		return record.Value.Last, errOf(counters.Save(ctx, record).Await(ctx))
	}},
	{"untyped Update", func(ctx context.Context, s *Store, id string) (int, error) {
		var last int // from the latest call of the function
		_, err := s.Update(ctx, id, func(c *store.Commit) (err error) {
			last, err = incrementLast(c.Execution)
			return err
		}).Await(ctx)
		return last, err
	}},
	{"untyped Save", func(ctx context.Context, s *Store, id string) (int, error) {
		e, err := s.Load(ctx, id).Await(ctx)
		if err != nil {
			return 0, err
		}
		last, err := incrementLast(e)
		if err != nil {
			return 0, err
		}
		return last, errOf(s.Save(ctx, e).Await(ctx))
	}},
}

func incrementLast(e *store.Execution) (last int, err error) {
	if _, err := e.Context.Get("Last", &last); err != nil {
		return 0, err
	}
	return last + 1, e.Context.Set("Last", last+1)
}

// drawLog holds the outcomes of the draws from one counter.
type drawLog struct {
	wayOfNumber    map[int]string
	given, unknown map[string]int // by way
}

// drawConcurrently lets callers on all stores draw from a few counters that do not exist yet. It checks that no number is
// given twice, and that each counter agrees with what its callers were told. calm ends the faults.
func drawConcurrently(t *testing.T, seed uint64, stores []*Store, maxPause time.Duration, calm func()) {
	const callers, draws = 12, 20
	ctx := t.Context()
	counters := ids(fmt.Sprint("counter of seed ", seed), 3)
	logs := make(map[string]*drawLog)
	for _, id := range counters {
		logs[id] = &drawLog{make(map[int]string), make(map[string]int), make(map[string]int)}
	}
	var mu sync.Mutex
	note := func(id, way string, number int, err error) {
		mu.Lock()
		defer mu.Unlock()
		switch log := logs[id]; {
		case err == nil && log.wayOfNumber[number] != "":
			t.Errorf("%s gave %d to %s and to %s", id, number, log.wayOfNumber[number], way)
		case err == nil:
			log.wayOfNumber[number] = way
			log.given[way]++
		case errors.Is(err, store.ErrOutcomeUnknown):
			log.unknown[way]++
		case !errors.Is(err, store.ErrConflict) && !errors.Is(err, store.ErrNotFound):
			t.Errorf("%s on %s: %v", way, id, err)
		}
	}
	var wg sync.WaitGroup
	for caller := range callers {
		wg.Go(func() {
			random := rand.New(rand.NewPCG(seed, uint64(caller)))
			for range draws {
				id, way := counters[random.IntN(len(counters))], waysToDraw[random.IntN(len(waysToDraw))]
				number, err := way.draw(ctx, stores[caller%len(stores)], id)
				note(id, way.name, number, err)
				pass(time.Duration(random.Int64N(int64(maxPause))))
			}
		})
	}
	wg.Wait()
	calm()

	total := 0
	for id, log := range logs {
		stored := await(t, RecordsOf[newerTicketCounter](stores[0], "counter").Load(ctx, id)).Value
		given, unknown := len(log.wayOfNumber), 0
		for _, n := range log.unknown {
			unknown += n
		}
		if stored.Last < given || stored.Last > given+unknown {
			t.Errorf("%s is at %d after %d draws and %d unknown outcomes", id, stored.Last, given, unknown)
		}
		if extra := stored.DrawnByNewer - log.given["newer Update"]; extra < 0 || extra > log.unknown["newer Update"] {
			t.Errorf("%s has the newer field at %d after the draws %v and the unknown outcomes %v", id, stored.DrawnByNewer, log.given, log.unknown)
		}
		for number, way := range log.wayOfNumber {
			if number < 1 || number > stored.Last {
				t.Errorf("%s is at %d, but %s got %d", id, stored.Last, way, number)
			}
		}
		total += given
	}
	if total < callers*draws/4 {
		t.Errorf("only %d numbers were drawn", total)
	}
}

func TestNumbersStayUniqueThroughElections(t *testing.T) {
	testkit.Slow(t)
	for seed := range uint64(testkit.Size(5, 100)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				c, open := newCluster(t, rqlitetest.Seed(seed), rqlitetest.Latency(10*time.Millisecond, 5*time.Millisecond))
				stores := []*Store{open(), open()}
				defer mustClose(t, stores[0])
				defer mustClose(t, stores[1])
				writes := rqlitetest.Match{Kind: rqlitetest.KindExecute, Probability: 0.1}
				lost := []*rqlitetest.Fault{
					c.Inject(writes, rqlitetest.ResetApplied()),
					c.Inject(writes, rqlitetest.ErrorApplied(rqlitetest.TextLeadershipLost)),
				}
				c.Inject(writes, rqlitetest.Reset())

				ctx, stopElections := context.WithCancel(t.Context())
				var elector sync.WaitGroup
				elections := 0
				elector.Go(func() {
					random := rand.New(rand.NewPCG(seed, seed))
					for {
						pass(time.Duration(100+random.IntN(400)) * time.Millisecond)
						if ctx.Err() != nil {
							return
						}
						gap := time.Duration(1+random.IntN(500)) * time.Millisecond
						c.LoseLeader(gap)
						elections++
						pass(gap + time.Second)
					}
				})
				drawConcurrently(t, seed, stores, 100*time.Millisecond, func() {
					stopElections()
					elector.Wait()
					c.ClearFaults()
				})
				if hits := lost[0].Hits() + lost[1].Hits(); elections == 0 || hits == 0 {
					t.Errorf("there were %d elections and %d lost responses", elections, hits)
				}
			})
		})
	}
}

func TestNumbersStayUniqueOnEachEngine(t *testing.T) {
	testkit.Slow(t)
	for name, source := range chainEngines {
		t.Run(name, func(t *testing.T) {
			eng, err := source(t)(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			defer eng.Close()
			w := &wire.Wire{Engine: eng}
			stores := []*Store{newStore(t, w), newStore(t, w)}
			defer mustClose(t, stores[0])
			defer mustClose(t, stores[1])
			for seed := range uint64(testkit.Size(1, 10)) {
				var writes atomic.Uint64
				w.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
					results, err := send()
					if isLost := (writes.Add(1)+seed)%7 == 0; isLost {
						return nil, wire.ErrLost
					}
					return results, err
				})
				drawConcurrently(t, seed, stores, time.Millisecond, func() { w.OnWrite(nil) })
				if writes.Load() < 7 {
					t.Error("no response was lost")
				}
			}
		})
	}
}
