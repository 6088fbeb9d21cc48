package actor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// ticketCounter and newerTicketCounter are two versions of a type, which share a record. Life tells apart the records
// that have had one id.
type ticketCounter struct {
	Life string
	Last int
}

type newerTicketCounter struct {
	Life               string
	Last, DrawnByNewer int
	Paid               map[string]int `json:",omitempty"` // how often each event has taken effect
}

// begin gives a new counter its life, and announces that in the outbox.
func (v *ticketCounter) begin(c *store.Commit) {
	v.Life = store.NewID()
	c.Emits = []store.Emit{{Event: store.Event{ID: v.Life, Kind: "born"}}}
}

// drawFunc increments the counter with the given id. It returns the number that its caller gets, or would get if an
// unknown outcome were a success.
type drawFunc func(ctx context.Context, s *Store, id, event string) (ticketCounter, error)

var waysToDraw = []struct {
	name string
	draw drawFunc
}{
	{"Upsert", func(ctx context.Context, s *Store, id, _ string) (tried ticketCounter, _ error) {
		v, err := RecordsOf[ticketCounter](s, "counter").Upsert(ctx, id, func(v *ticketCounter, c *store.Commit) error {
			if c.Execution.Version == 0 {
				v.begin(c)
			}
			v.Last++
			tried = *v
			return nil
		}).Await(ctx)
		return cmp.Or(v, tried), err
	}},
	{"newer Update", func(ctx context.Context, s *Store, id, event string) (tried ticketCounter, _ error) {
		_, err := RecordsOf[newerTicketCounter](s, "counter").Update(ctx, id, func(v *newerTicketCounter, c *store.Commit) error {
			v.Last++
			v.DrawnByNewer++
			if v.Paid == nil {
				v.Paid = make(map[string]int)
			}
			v.Paid[event]++
			c.ProcessedEvent = event
			tried = ticketCounter{v.Life, v.Last}
			return nil
		}).Await(ctx)
		return tried, err
	}},
	{"Save", func(ctx context.Context, s *Store, id, _ string) (ticketCounter, error) {
		counters := RecordsOf[ticketCounter](s, "counter")
		var birth store.Commit
		record, err := counters.Load(ctx, id).Await(ctx)
		if errors.Is(err, store.ErrNotFound) {
			record.ID = id
			record.Value.begin(&birth)
		} else if err != nil {
			return ticketCounter{}, err
		}
		record.Value.Last++
		commit, err := counters.NewCommit(record)
		if err != nil {
			return ticketCounter{}, err
		}
		commit.Emits = birth.Emits
		return record.Value, errOf(s.Commit(ctx, commit).Await(ctx))
	}},
	{"untyped Update", func(ctx context.Context, s *Store, id, _ string) (tried ticketCounter, _ error) {
		done, err := s.Update(ctx, id, func(c *store.Commit) (err error) {
			tried, err = incrementLast(c.Execution)
			return err
		}).Await(ctx)
		if err != nil {
			return tried, err
		}
		var own ticketCounter
		err = done.Execution().Context.Decode(&own)
		return own, err
	}},
	{"untyped Save", func(ctx context.Context, s *Store, id, _ string) (ticketCounter, error) {
		e, err := s.Load(ctx, id).Await(ctx)
		if err != nil {
			return ticketCounter{}, err
		}
		v, err := incrementLast(e)
		if err != nil {
			return ticketCounter{}, err
		}
		return v, errOf(s.Save(ctx, e).Await(ctx))
	}},
}

func incrementLast(e *store.Execution) (v ticketCounter, err error) {
	if err := e.Context.Decode(&v); err != nil {
		return v, err
	}
	v.Last++
	return v, e.Context.Set("Last", v.Last)
}

// deleteCounter deletes a counter as it is now, and returns that state.
func deleteCounter(ctx context.Context, s *Store, id string, isTyped bool) (newerTicketCounter, error) {
	counters := RecordsOf[newerTicketCounter](s, "counter")
	record, err := counters.Load(ctx, id).Await(ctx)
	switch {
	case err != nil:
		return record.Value, err
	case isTyped:
		return record.Value, counters.Delete(ctx, record)
	}
	return record.Value, s.Sync().Delete(ctx, &store.Execution{ID: id, Version: record.Version})
}

// lifeLog holds what the callers were told about one record.
type lifeLog struct {
	wayOfNumber    map[int]string
	given, unknown map[string]int       // by way
	ends           []newerTicketCounter // its state at each successful deletion, or at the end of the test
	mayBeDeleted   bool
}

// drawLog holds the log of each life.
type drawLog struct {
	t      *testing.T
	mu     sync.Mutex
	byLife map[string]*lifeLog
}

// note records the result of a call on a life. way is empty for a deletion. ifApplied is called if the call has succeeded.
func (l *drawLog) note(life, way string, err error, ifApplied func(*lifeLog)) {
	l.mu.Lock()
	defer l.mu.Unlock()
	log := l.byLife[life]
	if log == nil {
		log = &lifeLog{wayOfNumber: make(map[int]string), given: make(map[string]int), unknown: make(map[string]int)}
		l.byLife[life] = log
	}
	switch {
	case err == nil:
		ifApplied(log)
	case errors.Is(err, store.ErrOutcomeUnknown) && way == "":
		log.mayBeDeleted = true
	case errors.Is(err, store.ErrOutcomeUnknown):
		log.unknown[way]++
	case !errors.Is(err, store.ErrConflict) && !errors.Is(err, store.ErrNotFound):
		l.t.Errorf("%s on %s: %v", way, life, err)
	}
}

func (l *drawLog) noteDraw(way string, v ticketCounter, err error) {
	l.note(v.Life, way, err, func(log *lifeLog) {
		if other := log.wayOfNumber[v.Last]; other != "" {
			l.t.Errorf("%s gave %d to %s and to %s", v.Life, v.Last, other, way)
		}
		log.wayOfNumber[v.Last] = way
		log.given[way]++
	})
}

func (l *drawLog) noteEnd(v newerTicketCounter, err error) {
	l.note(v.Life, "", err, func(log *lifeLog) { log.ends = append(log.ends, v) })
}

// check compares the last state of a life with what its callers were told.
func (log *lifeLog) check(t *testing.T, life string) {
	given, unknown := len(log.wayOfNumber), 0
	for _, n := range log.unknown {
		unknown += n
	}
	if len(log.ends) != 1 {
		if len(log.ends) > 1 || given > 0 && !log.mayBeDeleted {
			t.Errorf("%s has ended %d times", life, len(log.ends))
		}
		return
	}
	stored := log.ends[0]
	if stored.Last < given || stored.Last > given+unknown {
		t.Errorf("%s is at %d after %d draws and %d unknown outcomes", life, stored.Last, given, unknown)
	}
	if extra := stored.DrawnByNewer - log.given["newer Update"]; extra < 0 || extra > log.unknown["newer Update"] {
		t.Errorf("%s has the newer field at %d after the draws %v and the unknown outcomes %v", life, stored.DrawnByNewer, log.given, log.unknown)
	}
	for number, way := range log.wayOfNumber {
		if number < 1 || number > stored.Last {
			t.Errorf("%s is at %d, but %s got %d", life, stored.Last, way, number)
		}
	}
	for event, times := range stored.Paid {
		if times != 1 {
			t.Errorf("%s has applied %s %d times", life, event, times)
		}
	}
}

// drawConcurrently lets callers on all stores draw from a few counters that do not exist yet, repeat events, and delete
// the counters. It checks that no record gives a number twice, applies an event twice, or is created or deleted twice,
// and that each agrees with what its callers were told. calm ends the faults.
func drawConcurrently(t *testing.T, seed uint64, stores []*Store, maxPause time.Duration, calm func()) {
	const callers, calls = 12, 30
	ctx := t.Context()
	counters := ids(fmt.Sprint("counter of seed ", seed), 3)
	log := &drawLog{t: t, byLife: make(map[string]*lifeLog)}
	var wg sync.WaitGroup
	for caller := range callers {
		wg.Go(func() {
			random := rand.New(rand.NewPCG(seed, uint64(caller)))
			for range calls {
				s, id := stores[caller%len(stores)], counters[random.IntN(len(counters))]
				if random.IntN(5) == 0 {
					log.noteEnd(deleteCounter(ctx, s, id, random.IntN(2) == 0))
				} else {
					way := waysToDraw[random.IntN(len(waysToDraw))]
					v, err := way.draw(ctx, s, id, fmt.Sprint("event ", random.IntN(2)))
					log.noteDraw(way.name, v, err)
				}
				pass(time.Duration(random.Int64N(int64(maxPause))))
			}
		})
	}
	wg.Wait()
	calm()

	for _, id := range counters {
		record, err := RecordsOf[newerTicketCounter](stores[0], "counter").Load(ctx, id).Await(ctx)
		log.noteEnd(record.Value, err)
	}
	total, lives := 0, 0
	for life, log := range log.byLife {
		log.check(t, life)
		total += len(log.wayOfNumber)
		lives += len(log.ends)
	}
	if total < callers*calls/10 || lives <= len(counters) {
		t.Errorf("only %d numbers were drawn, from %d records", total, lives)
	}
	isBorn := make(map[string]bool)
	for _, entry := range await(t, stores[0].PendingOutbox(ctx, store.OutboxQuery{Limit: 10_000})) {
		if isBorn[entry.Event.ID] {
			t.Errorf("%s was created twice", entry.Event.ID)
		}
		isBorn[entry.Event.ID] = true
	}
}

// slightlyAhead is the clock of a second process. In fake time, both would create records in the same microsecond, and
// only the time of creation tells a record from an earlier one with its id.
type slightlyAhead struct{}

func (slightlyAhead) TimeOfDay() time.Time { return time.Now().Add(137 * time.Microsecond) }

func TestNumbersStayUniqueThroughElections(t *testing.T) {
	testkit.SlowConcurrent(t)
	for seed := range uint64(testkit.Size(5, 100)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				c, open := newCluster(t, rqlitetest.Seed(seed), rqlitetest.Latency(10*time.Millisecond, 5*time.Millisecond))
				stores := []*Store{open(), newStore(t, clock.Engine{Engine: connectTo(t, c), Own: slightlyAhead{}})}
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
