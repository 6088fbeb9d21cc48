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

func (m *memory) exchange(t *testing.T, ask Request) Grant {
	t.Helper()
	grants, err := Exchange(m, Holder{}, []Request{ask})
	if err != nil {
		t.Fatal(err)
	}
	return grants[0]
}

func every(interval time.Duration) Key { return Key{Limit: &Limit{Interval: interval, Burst: 1}} }

func askFor(starts int, key Key) Request {
	return Request{Key: key, Need: starts, Lookahead: 2 * time.Second}
}

// returning asks for nothing, and gives back the last tokens of a block.
func returning(starts int, key Key, g Grant) Request {
	return Request{Key: key, Unused: time.Duration(starts) * g.Interval, UnusedInterval: g.Interval, End: g.End}
}

func TestAStartIsReservedOnlyAsFarAheadAsAsked(t *testing.T) {
	m, ask := newMemory(), askFor(1, every(time.Second))
	m.exchange(t, ask)
	ask.Lookahead = BlockDuration
	g := m.exchange(t, ask)
	if g.Permits > 0 || g.Wait != time.Second-minCatchUp {
		t.Fatalf("the early ask: %+v", g)
	}
	m.now = m.now.Add(g.Wait - BlockDuration)
	if g := m.exchange(t, ask); g.Permits != 1 || g.Wait != BlockDuration {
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
	m.exchange(t, returning(3, quota, first))
	if g := m.exchange(t, askFor(10, quota)); g.Permits != 3 {
		t.Errorf("%d starts are left, want 3", g.Permits)
	}
}

func TestALostRaceLeavesTheOtherGrantsValid(t *testing.T) {
	m := newMemory()
	m.lost = every(time.Minute)
	grants, err := Exchange(m, Holder{}, []Request{askFor(1, every(time.Hour)), askFor(1, m.lost)})
	if err != nil || grants[0].Permits != 1 || grants[1] != (Grant{Status: Raced}) {
		t.Errorf("the grants are %+v, %v", grants, err)
	}
}

// Processes take blocks of random rates, hold some of them, and give parts of them back.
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
		var returns []Request
		for range 300 {
			m.now = m.now.Add(time.Duration(random.Int64N(int64(BlockDuration))))
			key := rates[random.IntN(len(rates))]
			ask := askFor(1+random.IntN(30), key)
			if key.Burst == 1 && random.IntN(10) == 0 {
				ask.ExtraValidity = time.Second
			}
			g := m.exchange(t, ask)
			unused := random.IntN(2) * random.IntN(g.Permits+1)
			for n := range g.Permits - unused {
				starts[key] = append(starts[key], m.now.Add(ask.ExtraValidity+max(0, g.Wait+time.Duration(n)*g.Interval)))
			}
			returns = append(returns, returning(unused, key, g))
			if len(returns) > random.IntN(5) {
				m.exchange(t, returns[0])
				returns = returns[1:]
			}
		}
		for _, key := range rates {
			if len(starts[key]) < 3 {
				t.Fatalf("seed %d: only %d starts at %+v", seed, len(starts[key]), key.Limit)
			}
			savable := max(time.Duration(key.Burst-1)*key.Interval, minCatchUp)
			slices.SortFunc(starts[key], time.Time.Compare)
			var due time.Time
			for _, at := range starts[key] {
				early := max(0, due.Sub(at))
				if early > savable+minCatchUp+BlockDuration {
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
		m, total := newMemory(), every(time.Second)
		m.ledgers[total] = l
		g := m.exchange(t, askFor(2, total))
		if g.Permits < 0 || g.Permits > 1 || g.Wait > 2*maxSkew {
			t.Errorf("the grant is %+v", g)
		}
	})
}
