package coordination

import (
	"context"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func (f *fixture) number(sql string) int64 {
	f.Helper()
	res, err := f.tap.Engine.Query(f.ctx, engine.Linearizable, []engine.Statement{{SQL: sql}})
	if err != nil {
		f.Fatal(err)
	}
	n, _ := res[0].Row(0)[0].Int()
	return n
}

func (f *fixture) areTied(want int64) {
	f.Helper()
	if got := f.number("SELECT count(*) FROM quorate_locks WHERE lease_us=" + lease.TiedLease + " AND " + lease.IsTied); got != want {
		f.Errorf("%d slots are tied, want %d", got, want)
	}
}

func (f *fixture) sameClock(o *options) { o.noSharedClock = f.p.noSharedClock }

func TestRenewalsLeaveTheRowsOfSlotsAlone(t *testing.T) {
	inBubble(t, func(f *fixture) {
		for _, slots := range []int{rangeFrom - 1, rangeFrom} {
			workers := f.workers(f.tap.Engine, 1, 3, slots, f.sameClock)
			after(7 * time.Second)
			workers[0].link.spoil(nil)
			const ofSlots, ofHolders = "SELECT sum(version) FROM quorate_locks", "SELECT sum(version) FROM quorate_rwlock_holders"
			slotWrites, holderWrites := f.number(ofSlots), f.number(ofHolders)
			after(100 * time.Second)
			f.eachHolds(workers, int64(3*slots))
			if s, h := f.number(ofSlots)-slotWrites, f.number(ofHolders)-holderWrites; s != 0 || h != 20*4 {
				f.Errorf("20 renewals wrote %d slots and %d other rows, want only three members and the anchor", s, h)
			}
			if n := workers[0].link.writes(); n != 20 {
				f.Errorf("20 renewals took %d requests", n)
			}
			workers[0].stop()
			f.areTied(0)
			if n := f.number("SELECT count(*) FROM quorate_rwlock_holders WHERE " + lease.IsAnchor); n != 0 {
				f.Errorf("%d anchors are left", n)
			}
		}
	})
}

func TestTiedSlotsOfADeadProcessAreNotCounted(t *testing.T) {
	bubble(t, func(f *fixture) {
		workers := f.workers(f.tap.Engine, 1, 1, 4)
		for _, want := range []string{"map[name0:{name0 4 1}]", "map[]"} {
			after(21 * time.Second)
			f.areTied(4)
			if shares, err := LookAtSlots(f.ctx, f.tap.Engine, ""); err != nil || fmt.Sprint(shares) != want {
				f.Errorf("got %v, %v; want %s", shares, err, want)
			}
			workers[0].cutOff()
		}
		s, err := f.p.Slots("name0", 4, SlotsOptions{})
		f.ok(err)
		abandoned := make(chan bool, 4)
		ctx, cancel := context.WithTimeout(f.ctx, 100*time.Millisecond)
		defer cancel()
		_ = s.Run(ctx, func(ctx context.Context, slot *Slot) { abandoned <- slot.Abandoned; <-ctx.Done() })
		if len(abandoned) != 4 || !<-abandoned {
			f.Error("the slots were not taken at once, as abandoned")
		}
	})
}

func TestTiedSlotThatNobodyHoldsIsFreed(t *testing.T) {
	for name, strand := range map[string]func(f *fixture, w *worker, join func()){
		"release fails": func(f *fixture, w *worker, join func()) {
			w.link.spoil(func(n int) (error, bool) {
				w.link.mu.Lock()
				defer w.link.mu.Unlock()
				if strings.HasPrefix(w.link.execs[n][0].SQL, vacateRows) {
					return errDown, false
				}
				return nil, true
			})
			join()
		},
		"release is rolled back": func(f *fixture, _ *worker, join func()) {
			token, _, _, _ := f.row("~name0/1")
			join()
			after(12 * time.Second)
			f.foreign("UPDATE quorate_locks SET token='" + token + "' WHERE name='~name0/1'")
		},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(f *fixture) {
				workers := f.workers(f.tap.Engine, 1, 1, 2)
				after(6 * time.Second)
				strand(f, workers[0], func() { workers = append(workers, f.workers(f.tap.Engine, 1, 1, 2)...) })
				after(time.Minute)
				f.eachHolds(workers, 1)
				if _, fence, _, _ := f.row("~name0/0"); fence > firstSecond {
					f.Errorf("the slot beside it was taken again, with the fence %d", fence)
				}
			})
		})
	}
}

// The previous release takes a slot whose row it has seen unchanged for the lease in that row.
func TestLateAcquisitionLeavesASlotTied(t *testing.T) {
	bubble(t, func(f *fixture) {
		f.workers(f.tap.Engine, 1, 1, 1)
		after(6 * time.Second)
		token, _, _, _ := f.row("~name0/0")
		_, err := f.tap.Exec(f.ctx, []engine.Statement{f.p.lockAcquire("~name0/0", token, 15*time.Second, noRevision)})
		f.ok(err)
		f.areTied(1)
	})
}

// unruly is the link of a process with a clock of its own. While it is stormy, it loses requests and
// answers, and delivers writes again much later.
type unruly struct {
	engine.Engine
	late *sync.WaitGroup

	mu     sync.Mutex
	random *rand.Rand
	stormy bool
	back   time.Time // the end of an outage
}

func (e *unruly) Traits() engine.Traits {
	traits := e.Engine.Traits()
	traits.OwnClock = true
	return traits
}

// fate returns a number below 100: 0 in an outage, and 99 in calm.
func (e *unruly) fate() (fate int, delay time.Duration) {
	e.mu.Lock()
	defer e.mu.Unlock()
	delay = time.Duration(e.random.Int64N(int64(30 * time.Second)))
	if !e.stormy {
		return 99, 0
	}
	if time.Now().Before(e.back) {
		return 0, delay
	}
	if e.random.IntN(100) == 0 {
		e.back = time.Now().Add(delay)
	}
	return e.random.IntN(100), delay
}

func (e *unruly) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if fate, _ := e.fate(); fate == 0 {
		return nil, errDown
	}
	return e.Engine.Query(ctx, level, stmts)
}

func (e *unruly) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	fate, delay := e.fate()
	switch {
	case fate < 8:
		return nil, errDown
	case fate < 25:
		e.late.Go(func() { after(delay); _, _ = e.Engine.Exec(context.Background(), stmts) })
		if fate < 15 {
			return nil, errLost
		}
	}
	return e.Engine.Exec(ctx, stmts)
}

func TestSlotsStayExclusiveInAStorm(t *testing.T) {
	testkit.SlowConcurrent(t)
	for seed := range testkit.Size[uint64](2, 40) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { bubble(t, func(f *fixture) { f.storm(seed) }) })
	}
}

// storm runs processes that come and go. With an odd seed their clocks are wrong, and they know it.
func (f *fixture) storm(seed uint64) {
	const processes = 4
	slots := 3 + 17*int((seed+1)/2%2) // fewer than processes, or enough for ranges
	var mu sync.Mutex
	held := make(map[*Slot]bool)
	work := func(ctx context.Context, slot *Slot) {
		mu.Lock()
		for other := range held {
			if other.part.overlaps(slot.part) && other.Valid() && slot.Valid() {
				f.Errorf("%v was taken while %v was held", slot.part, other.part)
			}
		}
		held[slot] = true
		mu.Unlock()
		<-ctx.Done()
		after(2 * time.Second)
		mu.Lock()
		delete(held, slot)
		mu.Unlock()
	}
	var runs, late sync.WaitGroup
	ctx, stop := context.WithCancel(f.ctx)
	calm := time.Now().Add(3 * time.Minute)
	for i := range uint64(processes) {
		link := &unruly{Engine: f.tap.Engine, late: &late, random: rand.New(rand.NewPCG(seed, i))}
		skew := time.Duration(seed%2*i) * time.Hour
		p := f.providerOn(link, WithLogger(slog.New(slog.DiscardHandler)), func(o *options) {
			o.noSharedClock, o.clock = seed%2 == 1, func() int64 { return time.Now().Add(skew).UnixMicro() }
		})
		link.stormy = true
		time.AfterFunc(time.Until(calm), func() { link.mu.Lock(); link.stormy = false; link.mu.Unlock() })
		s, err := p.Slots("orders", slots, SlotsOptions{Split: true})
		f.ok(err)
		runs.Go(func() {
			for time.Now().Before(calm) {
				life, end := context.WithTimeout(ctx, time.Duration(40+25*i)*time.Second)
				_ = s.Run(life, work)
				end()
			}
			_ = s.Run(ctx, work)
		})
	}
	after(6 * time.Minute)
	mu.Lock()
	if len(held) != max(slots, processes) {
		f.Errorf("%d slots or parts are held after the storm", len(held))
	}
	mu.Unlock()
	f.areTied(int64(max(slots, processes)))
	stop()
	runs.Wait()
	late.Wait()
}

// With thousands of slots, the anchor's list may be read before some of the requests that tie them.
func TestTiedSlotsAreNotRenewedWhileTheirListIsOutstanding(t *testing.T) {
	bubble(t, func(f *fixture) {
		workers := f.workers(f.tap.Engine, 1, 1, rangeFrom)
		after(time.Second)
		// A stray makes the anchor read its list, which fails.
		f.foreign(fmt.Sprintf("INSERT INTO quorate_locks(name,token,released,fence,version,lease_us,deadline_us) "+
			"SELECT name||'x','%s/'||%s,'',1,1,1,%s FROM quorate_locks WHERE name='~name0/1'", serial(0).id(), lease.AnchorToken, lease.TiedDeadline))
		workers[0].link.blind(errDown)
		after(10 * time.Second)
		if n := workers[0].link.sent("UPDATE quorate_locks"); n != 1 {
			f.Errorf("%d statements have renewed slots, want the one that ties them", n)
		}
		workers[0].link.blind(nil)
		after(time.Minute)
		f.eachHolds(workers, rangeFrom)
		if fence := f.number("SELECT max(fence) FROM quorate_locks"); fence > firstSecond {
			f.Errorf("a slot was taken again, with the fence %d", fence)
		}
	})
}
