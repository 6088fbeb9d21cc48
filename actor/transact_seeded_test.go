package actor

import (
	"context"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Callers read and write a few cells, and each write has a number of its own. The history is strictly serializable if the
// calls can be put in an order that respects real time, and in which each has read what the earlier ones left.

const (
	cellCount = 4
	absent    = -1
)

// longAgo is the only expiry in a history, so a cell that has one is absent.
var longAgo = time.Unix(1000, 0)

// cells holds a number for each cell. In the reads and writes of a call, 0 stands for none.
type cells [cellCount]int

// access is what one call has read and written.
type access struct {
	reads, writes cells
	mayBeLost     bool // a Save that may not have been applied
}

var cellsModel = porcupine.Model{
	Init: func() any { return cells{absent, absent, absent, absent} },
	Step: func(state, input, _ any) (bool, any) {
		now, a := state.(cells), input.(access)
		for i, read := range a.reads {
			if read != 0 && read != now[i] {
				return a.mayBeLost, now
			}
		}
		for i, written := range a.writes {
			if written != 0 {
				now[i] = written
			}
		}
		return true, now
	},
}

// history is the calls of one seed.
type history struct {
	ctx     context.Context
	ids     []string
	clock   atomic.Int64
	numbers atomic.Int64

	mu       sync.Mutex
	calls    []porcupine.Operation
	emitted  []string // the message of each transaction that has succeeded
	problems []error
}

func (h *history) newNumber() int { return int(h.numbers.Add(1)) }

// record makes a call, and adds it to the history.
func (h *history) record(call func() (access, error)) {
	began := h.clock.Add(1)
	a, err := call()
	ended := h.clock.Add(1)
	if a.mayBeLost && errors.Is(err, store.ErrOutcomeUnknown) {
		ended, err = math.MaxInt64, nil
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if err != nil {
		h.problems = append(h.problems, fmt.Errorf("%+v: %w", a, err))
		return
	}
	h.calls = append(h.calls, porcupine.Operation{Input: a, Call: began, Return: ended})
}

func numberOf(record Record[invoice], err error) (int, error) {
	if errors.Is(err, store.ErrNotFound) {
		return absent, nil
	}
	return record.Value.Number, err
}

// transact reads some cells, and writes or removes some of those. One in six then fails.
func (h *history) transact(s *Store, random *rand.Rand) (a access, _ error) {
	order, message := random.Perm(cellCount)[:2+random.IntN(cellCount-1)], fmt.Sprint(h.ids[0], " ", h.newNumber())
	var actions cells
	var prefetch []string
	for _, i := range order {
		actions[i] = random.IntN(5)
		if random.IntN(4) > 0 {
			prefetch = append(prefetch, h.ids[i])
		}
	}
	isRefused, hasEmitted := random.IntN(6) == 0, false
	_, err := s.Transact(h.ctx, func(tx *Tx) error {
		a, hasEmitted = access{}, false
		in := RecordsOf[invoice](s, "cell").In(tx)
		for _, i := range order {
			var err error
			if a.reads[i], err = numberOf(in.Load(h.ids[i])); err != nil {
				return err
			}
			switch {
			case actions[i] < 2:
				a.writes[i] = h.newNumber()
				err = in.Upsert(h.ids[i], func(v *invoice, c *store.Commit) error {
					v.Number = a.writes[i]
					if !hasEmitted {
						c.Emits, c.ProcessedEvent, hasEmitted = []store.Emit{{Event: store.Event{ID: message}}}, message, true
					}
					return nil
				})
			case actions[i] == 2 && a.reads[i] != absent:
				a.writes[i], err = absent, in.Remove(h.ids[i])
			}
			if err != nil {
				return err
			}
		}
		if isRefused {
			return errFunds
		}
		return nil
	}, prefetch...).Await(h.ctx)
	if errors.Is(err, errFunds) {
		return access{reads: a.reads}, nil
	}
	if err == nil && hasEmitted {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.emitted = append(h.emitted, message)
	}
	return a, err
}

func (h *history) update(records *Records[invoice], i int) (a access, _ error) {
	_, err := records.Update(h.ctx, h.ids[i], func(v *invoice, c *store.Commit) error {
		a.reads[i], a.writes[i] = v.Number, h.newNumber()
		v.Number = a.writes[i]
		if v.Number%4 == 0 {
			a.writes[i], c.Execution.ExpiresAt = absent, longAgo
		}
		return nil
	}).Await(h.ctx)
	return orAbsent(a, i, err)
}

func (h *history) remove(records *Records[invoice], i int) (a access, _ error) {
	_, err := records.Remove(h.ctx, h.ids[i]).Await(h.ctx)
	a.writes[i] = absent
	return orAbsent(a, i, err)
}

func (h *history) create(records *Records[invoice], i int) (a access, _ error) {
	a.reads[i], a.writes[i] = absent, h.newNumber()
	_, err := records.Save(h.ctx, Record[invoice]{ID: h.ids[i], Value: invoice{Number: a.writes[i]}}).Await(h.ctx)
	// A creation is not applied if the deletion of the expired cell fails.
	if errors.Is(err, store.ErrConflict) || errors.Is(err, engine.ErrNotApplied) {
		return access{}, nil
	}
	a.mayBeLost = err != nil
	return a, err
}

// orAbsent returns a, unless the call has found its cell absent.
func orAbsent(a access, i int, err error) (access, error) {
	if !errors.Is(err, store.ErrNotFound) {
		return a, err
	}
	a = access{}
	a.reads[i] = absent
	return a, nil
}

// loadAndSave records two calls.
func (h *history) loadAndSave(records *Records[invoice], i int) {
	var loaded Record[invoice]
	h.record(func() (a access, err error) {
		loaded, err = records.Load(h.ctx, h.ids[i]).Await(h.ctx)
		a.reads[i], err = numberOf(loaded, err)
		return a, err
	})
	if loaded.Version == 0 {
		return
	}
	h.record(func() (a access, _ error) {
		a.reads[i], a.writes[i] = loaded.Value.Number, h.newNumber()
		loaded.Value.Number = a.writes[i]
		if a.writes[i]%2 == 0 { // The row stays until a later write or a sweep deletes it.
			a.writes[i], loaded.ExpiresAt = absent, longAgo
		}
		_, err := records.Save(h.ctx, loaded).Await(h.ctx)
		a.mayBeLost = err != nil
		// A Save has no receipt, so a duplicated request can look like a conflict once further commits have followed.
		if errors.Is(err, store.ErrConflict) {
			return a, nil
		}
		return a, err
	})
}

func (h *history) snapshot(s *Store) (a access, _ error) {
	all, err := s.Sync().LoadMany(h.ctx, h.ids...)
	for i, e := range all {
		a.reads[i] = absent
		if e != nil && e.ExpiresAt.IsZero() {
			_, decodeErr := e.Context.Get("Number", &a.reads[i])
			err = errors.Join(err, decodeErr)
		}
	}
	return a, err
}

// playHistory lets callers on all stores make random calls, and returns what is wrong with their history. No call but a
// Save may fail, or end with an unknown outcome. calm ends the faults.
func playHistory(t *testing.T, seed uint64, stores []*Store, maxPause time.Duration, calm func()) error {
	const callers, calls = 9, 30
	h := &history{ctx: t.Context(), ids: ids(fmt.Sprint("cell of seed ", seed), cellCount)}
	inParallel(callers, func(caller int) {
		random := rand.New(rand.NewPCG(seed, uint64(caller)))
		s := stores[caller%len(stores)]
		records := RecordsOf[invoice](s, "cell")
		for range calls {
			switch i := random.IntN(cellCount); random.IntN(14) {
			case 0:
				h.record(func() (access, error) { return h.update(records, i) })
			case 1, 2:
				h.record(func() (access, error) { return h.remove(records, i) })
			case 3, 4, 5:
				h.record(func() (access, error) { return h.create(records, i) })
			case 6:
				h.loadAndSave(records, i)
			case 7:
				h.record(func() (access, error) { return h.snapshot(s) })
			default:
				h.record(func() (access, error) { return h.transact(s, random) })
			}
			pass(time.Duration(random.Int64N(int64(maxPause))))
		}
	})
	calm()
	h.record(func() (access, error) { return h.snapshot(stores[0]) })
	var stored []string
	for _, entry := range await(t, stores[0].PendingOutbox(h.ctx, store.OutboxQuery{Limit: 10_000})) {
		if strings.HasPrefix(entry.Event.ID, h.ids[0]) {
			stored = append(stored, entry.Event.ID)
		}
	}
	slices.Sort(stored)
	slices.Sort(h.emitted)
	if len(stored) < callers*calls/10 || !slices.Equal(stored, h.emitted) {
		h.problems = append(h.problems, fmt.Errorf("the outbox has %d messages, and %d transactions have emitted one", len(stored), len(h.emitted)))
	}
	if !porcupine.CheckOperations(cellsModel, h.calls) {
		h.problems = append(h.problems, errNotSerializable)
	}
	return errors.Join(h.problems...)
}

var errNotSerializable = errors.New("the history is not strictly serializable")

// disturbWrites makes a wire lose some requests and some responses, and deliver some requests late. edit sees each request
// before it is sent. The returned function ends the faults, and waits for the late requests.
func disturbWrites(w *wire.Wire, seed uint64, maxDelay time.Duration, edit func([]engine.Statement)) (calm func()) {
	var mu sync.Mutex
	var late sync.WaitGroup
	random := rand.New(rand.NewPCG(seed, 99))
	w.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		edit(stmts)
		mu.Lock()
		fault, delay := random.IntN(30), time.Duration(random.Int64N(int64(maxDelay)))
		mu.Unlock()
		switch {
		case fault > 2 || wire.Has(stmts, "request turns"):
			return send()
		case fault == 0:
			_, _ = send()
		case fault == 1:
			late.Go(func() {
				pass(delay)
				_, _ = send()
			})
		}
		return nil, wire.ErrLost
	})
	return func() {
		w.OnWrite(nil)
		late.Wait()
	}
}

// playOnCluster plays a history of three stores on a simulated cluster, with duplicated requests, elections and stale tentative loads too.
func playOnCluster(t *testing.T, seed uint64, edit func([]engine.Statement)) (err error) {
	faketime.Test(t, func(t *testing.T) {
		c, open := newCluster(t, rqlitetest.Seed(seed), rqlitetest.Latency(10*time.Millisecond, 5*time.Millisecond))
		var stores []*Store
		var calms []func()
		for i := range uint64(3) {
			direct := open()
			mustClose(t, direct)
			w := &wire.Wire{Engine: direct.Sync().Engine()}
			var eng engine.Engine = w
			if i == 0 {
				eng = &replacedLeader{Engine: w}
			}
			stores = append(stores, newStore(t, eng))
			defer mustClose(t, stores[i])
			calms = append(calms, disturbWrites(w, 3*seed+i, 500*time.Millisecond, edit))
		}
		writes := rqlitetest.Match{Kind: rqlitetest.KindExecute, Probability: 0.04}
		duplicated := c.Inject(writes, rqlitetest.Repeat(func() { pass(100 * time.Millisecond) }))
		c.Inject(writes, rqlitetest.ApplyTwice())
		c.Inject(writes, rqlitetest.ErrorApplied(rqlitetest.TextLeadershipLost))
		elections := rand.New(rand.NewPCG(seed, seed))
		stopElections := startEvery(2*time.Second, func(int) {
			pass(time.Duration(elections.IntN(1000)) * time.Millisecond)
			c.LoseLeader(300 * time.Millisecond)
		})
		err = playHistory(t, seed, stores, 100*time.Millisecond, func() {
			stopElections()
			for _, calm := range calms {
				calm()
			}
			c.ClearFaults()
		})
		if duplicated.Hits() == 0 {
			t.Error("no request was duplicated")
		}
	})
	return err
}

func TestHistoriesAreStrictlySerializable(t *testing.T) {
	testkit.SlowConcurrent(t)
	for seed := range uint64(testkit.Size(3, 60)) {
		t.Run(fmt.Sprint("cluster, seed ", seed), func(t *testing.T) {
			if err := playOnCluster(t, seed, func([]engine.Statement) {}); err != nil {
				t.Error(err)
			}
		})
	}
	for name, source := range chainEngines {
		t.Run(name, func(t *testing.T) {
			eng, err := source(t)(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			defer eng.Close()
			w := &wire.Wire{Engine: eng}
			stores := []*Store{newStore(t, w), newStore(t, w), newStore(t, w)}
			for _, s := range stores {
				defer mustClose(t, s)
			}
			for seed := range uint64(testkit.Size(1, 10)) {
				calm := func() {}
				if name != "sqlite" { // A file loses nothing.
					calm = disturbWrites(w, seed, 20*time.Millisecond, func([]engine.Statement) {})
				}
				if err := playHistory(t, seed, stores, time.Millisecond, calm); err != nil {
					t.Errorf("seed %d: %v", seed, err)
				}
			}
		})
	}
}

func TestPlantedFaultsAreNotSerializable(t *testing.T) {
	testkit.Slow(t)
	replacing := func(oldAndNew ...string) func([]engine.Statement) {
		replacer := strings.NewReplacer(oldAndNew...)
		return func(stmts []engine.Statement) {
			for i := range stmts {
				stmts[i].SQL = replacer.Replace(stmts[i].SQL)
			}
		}
	}
	for name, fault := range map[string]func([]engine.Statement){
		"late creation": func(stmts []engine.Statement) {
			if isPlain := wire.Has(stmts, "create") && !wire.Has(stmts, "emit"); isPlain {
				replacing("INSERT INTO quorate_sent", "INSERT OR IGNORE INTO quorate_sent")(stmts[:1])
			}
		},
		"write skew":         replacing("SELECT NULL FROM w WHERE CASE", "SELECT NULL FROM w WHERE 0 AND CASE", "w.head FROM w WHERE", "w.head FROM w WHERE 0 AND"),
		"half a transaction": replacing("changes()<>?1", "0 AND ?1", "l.id=w.other", "0"),
	} {
		t.Run(name, func(t *testing.T) {
			const seeds = 10
			for seed := range uint64(seeds) {
				if errors.Is(playOnCluster(t, seed, fault), errNotSerializable) {
					return
				}
			}
			t.Errorf("%d histories show no fault", seeds)
		})
	}
}
