package permit

import (
	"encoding/json"
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

// memory is a Table for one process. A write to the row lost fails as if another had come first.
type memory struct {
	now     time.Time
	ledgers map[Key]Ledger
	lost    Key
}

func newMemory() *memory { return &memory{now: time.Unix(2e9, 0), ledgers: make(map[Key]Ledger)} }

func (*memory) Alive(Holder) bool { return true }

func (m *memory) Read(keys []Key) (rows []Row, now time.Time, err error) {
	for _, key := range keys {
		rows = append(rows, Row{Key: key, Ledger: m.ledgers[key]})
	}
	return rows, m.now, nil
}

func (m *memory) Swap(rows []Row) (won []bool, err error) {
	for _, row := range rows {
		won = append(won, row.Key != m.lost)
		if row.Key != m.lost {
			m.ledgers[row.Key] = row.Ledger
		}
	}
	return won, nil
}

func (m *memory) exchange(t *testing.T, ask Ask) Grant {
	t.Helper()
	grants, err := Exchange(m, Holder{}, []Ask{ask})
	if err != nil {
		t.Fatal(err)
	}
	return grants[0]
}

func every(interval time.Duration) Key { return Key{Limit: &Limit{Interval: interval, Burst: 1}} }

func askFor(starts int, rates ...Key) Ask {
	ask := Ask{Key: rates[0], Need: starts}
	for _, key := range rates {
		ask.Rates = append(ask.Rates, RateAsk{Key: key})
	}
	return ask
}

func TestAStartThatWaitsForItsTenantLeavesTheTotalToOthers(t *testing.T) {
	m, tenant, total := newMemory(), every(2*time.Second), every(10*time.Millisecond)
	m.exchange(t, askFor(1, tenant, total))
	if g := m.exchange(t, askFor(1, tenant, total)); g.Permits != 1 || g.Wait != 2*time.Second-tolerance {
		t.Fatalf("the tenant's second start: %+v", g)
	}
	if l := m.ledgers[total]; !l.HasStart(m.now) {
		t.Errorf("the total counts as reached: %+v", l)
	}
	if g := m.exchange(t, askFor(1, total)); g.Permits != 1 || g.Wait > 0 {
		t.Errorf("a start of other work: %+v", g)
	}
}

func TestAPunctualAskComesBackShortlyBeforeItsStart(t *testing.T) {
	m, ask := newMemory(), askFor(1, every(2*time.Second), every(block))
	ask.Rates[0].Punctual = true
	m.exchange(t, ask)
	g := m.exchange(t, ask)
	if g.Permits > 0 {
		t.Fatalf("it has reserved %v ahead", g.Wait)
	}
	m.now = m.now.Add(g.Rates[0].Wait + block)
	if g := m.exchange(t, ask); g.Permits != 1 || g.Wait.Abs() > block {
		t.Errorf("after the wait: %+v", g)
	}
}

func TestUnusedStartsOfABurstAreNotLost(t *testing.T) {
	m, quota := newMemory(), every(time.Hour)
	quota.Burst = 10
	m.exchange(t, askFor(1, quota))
	first := m.exchange(t, askFor(4, quota))
	m.exchange(t, askFor(5, quota))
	m.now = m.now.Add(time.Second)
	again := askFor(10, quota)
	again.Unused, again.Rates[0].Receipt = 3, first.Rates[0].Receipt
	if g := m.exchange(t, again); g.Permits != 3 {
		t.Errorf("%d starts are left, want 3", g.Permits)
	}
}

func TestAStartThatOnlyOneRateHasStoredIsGivenBack(t *testing.T) {
	rates := []Key{every(time.Hour), every(time.Minute)}
	for _, lost := range rates {
		m := newMemory()
		m.lost = lost
		if g := m.exchange(t, askFor(1, rates...)); g.Status != Raced || g.Permits != 0 {
			t.Fatalf("the ask that lost a row: %+v", g)
		}
		m.lost = Key{}
		if g := m.exchange(t, askFor(1, rates...)); g.Permits != 1 || g.Wait > 0 {
			t.Errorf("the next ask: %+v", g)
		}
	}
}

// Work under random sets of rates takes blocks and gives parts of them back, beside a release that drops gaps.
func TestNoRateIsExceeded(t *testing.T) {
	for seed := range uint64(100) {
		random, m := rand.New(rand.NewPCG(seed, 0)), newMemory()
		var rates []Key
		for range 4 {
			key := every(time.Duration(1+random.IntN(1<<random.IntN(12))) * time.Millisecond)
			key.Burst += random.IntN(2) * random.IntN(20)
			rates = append(rates, key)
		}
		starts := make(map[Key][]time.Time)
		var returns []Ask
		for range 300 {
			m.now = m.now.Add(time.Duration(random.Int64N(int64(block))))
			from := random.IntN(len(rates))
			needed := rates[from:][:1+random.IntN(len(rates)-from)]
			g := m.exchange(t, askFor(1+random.IntN(30), needed...))
			back := askFor(0, needed...)
			back.Unused = random.IntN(2) * random.IntN(g.Permits+1)
			for i, key := range needed {
				back.Rates[i].Receipt = g.Rates[i].Receipt
				for n := range g.Permits - back.Unused {
					starts[key] = append(starts[key], m.now.Add(max(0, g.Wait+time.Duration(n)*g.Interval)))
				}
			}
			returns = append(returns, back)
			if len(returns) > random.IntN(5) {
				m.exchange(t, returns[0])
				returns = returns[1:]
			}
			if l := m.ledgers[needed[0]]; random.IntN(50) == 0 {
				m.ledgers[needed[0]] = Ledger{Next: l.Next, Interval: l.Interval}
			}
		}
		for _, key := range rates {
			if len(starts[key]) < 3 {
				t.Fatalf("seed %d: only %d starts at %+v", seed, len(starts[key]), key.Limit)
			}
			slices.SortFunc(starts[key], time.Time.Compare)
			var due time.Time
			for _, at := range starts[key] {
				early := max(0, due.Sub(at))
				if early > key.savable()+tolerance+block {
					t.Fatalf("seed %d: a start at %+v is %v early", seed, key.Limit, early)
				}
				due = at.Add(early + key.Interval)
			}
		}
	}
}

func FuzzLedger(f *testing.F) {
	f.Add(`{"next":2000000001000000000,"interval":100000000}`)
	f.Add(`{"next":2000000002000000000,"gaps":[{"from":2000000000000000000,"to":2000000001000000000}]}`)
	f.Add(`{"gaps":[{"from":9000000000000000000,"to":-9000000000000000000}]}`)
	f.Fuzz(func(t *testing.T, text string) {
		var l Ledger
		if json.Unmarshal([]byte(text), &l) != nil {
			return
		}
		m, total := newMemory(), every(block)
		m.ledgers[total] = l
		g := m.exchange(t, askFor(2, every(time.Second), total))
		if g.Permits < 0 || g.Permits > 1 || g.Wait > 2*maxSkew {
			t.Errorf("the grant is %+v", g)
		}
	})
}
