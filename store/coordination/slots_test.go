package coordination

import (
	"context"
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// owners notes who works in which slot, and that it is never two.
type owners struct {
	*testing.T
	mu     sync.Mutex
	of     map[int]string
	tokens map[int]int64
	moves  int
}

func newOwners(t *testing.T) *owners {
	return &owners{T: t, of: make(map[int]string), tokens: make(map[int]int64)}
}

func (o *owners) begin(who string, s *Slot) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if other := o.of[s.Number]; other != "" {
		o.Errorf("slot %d: %s began while %s worked", s.Number, who, other)
	}
	if s.Token <= o.tokens[s.Number] || !s.Valid() {
		o.Errorf("slot %d: token %d after %d, valid %v", s.Number, s.Token, o.tokens[s.Number], s.Valid())
	}
	o.of[s.Number], o.tokens[s.Number] = who, s.Token
	o.moves++
}

func (o *owners) end(s *Slot) {
	o.mu.Lock()
	defer o.mu.Unlock()
	delete(o.of, s.Number)
}

// has fails unless the processes have as many slots as given, in the order of their names.
func (o *owners) has(want ...int) {
	o.Helper()
	o.mu.Lock()
	defer o.mu.Unlock()
	n := make(map[string]int)
	for _, who := range o.of {
		n[who]++
	}
	low, high := 1<<30, 0
	for _, w := range want {
		low, high = min(low, w), max(high, w)
	}
	total := 0
	for who, k := range n {
		if total += k; k < low || k > high {
			o.Errorf("%s has %d slots, want %v", who, k, want)
		}
	}
	sum := 0
	for _, w := range want {
		sum += w
	}
	if len(n) != len(want) || total != sum {
		o.Errorf("slots are shared as %v, want %v", n, want)
	}
}

// take runs slots in a process of that name, which needs a while to finish its work.
func (f *fixture) take(o *owners, who string, p *Provider, n int) (stop func() error) {
	f.Helper()
	s, err := p.Slots("orders", n, SlotsOptions{})
	if err != nil {
		f.Fatal(err)
	}
	ctx, cancel := context.WithCancel(f.ctx)
	ended := make(chan error, 1)
	go func() {
		ended <- s.Run(ctx, func(ctx context.Context, slot *Slot) {
			o.begin(who, slot)
			<-ctx.Done()
			if !errors.Is(context.Cause(ctx), ErrLost) {
				after(300 * time.Millisecond)
			}
			o.end(slot)
		})
	}()
	return func() error { cancel(); return <-ended }
}

func TestSlotsAreSharedEvenlyAsProcessesComeAndGo(t *testing.T) {
	testkit.Slow(t)
	inBubble(t, func(f *fixture) {
		o := newOwners(t)
		same := func(o *options) { o.noSharedClock = f.p.noSharedClock }
		stopA := f.take(o, "a", f.provider(same), 10)
		after(100 * time.Millisecond)
		o.has(10)
		stopB := f.take(o, "b", f.provider(same), 10)
		after(4 * time.Second)
		o.has(5, 5)
		stopC := f.take(o, "c", f.provider(same), 10)
		after(4 * time.Second)
		o.has(4, 3, 3)
		after(10 * time.Minute)
		if o.moves > 10+5+5 {
			t.Errorf("slots were taken %d times, want few more than 18", o.moves)
		}
		f.is(stopA(), context.Canceled)
		after(1500 * time.Millisecond)
		o.has(5, 5)
		f.is(stopB(), context.Canceled)
		f.is(stopC(), context.Canceled)
		o.has()
	})
}

// A process that is cut off stops working before its slots go to others.
func TestSlotsOfAProcessThatIsCutOffAreTakenAfterTheLease(t *testing.T) {
	bubble(t, func(f *fixture) {
		o := newOwners(t)
		cut := &tap{Engine: f.tap.Engine}
		stopA, stopB := f.take(o, "a", f.providerOn(cut), 4), f.take(o, "b", f.p, 4)
		after(5 * time.Second)
		o.has(2, 2)
		cut.spoil(down)
		cut.blind(errDown)
		after(9 * time.Second) // the renewals are up to 5 s old
		o.has(2, 2)
		after(8 * time.Second)
		o.has(4)
		cut.spoil(nil)
		cut.blind(nil)
		after(5 * time.Second)
		o.has(2, 2)
		f.is(stopA(), context.Canceled)
		f.is(stopB(), context.Canceled)
	})
}

func TestSlotWhoseWorkReturnsIsTakenAgainAfterAPause(t *testing.T) {
	bubble(t, func(f *fixture) {
		s, err := f.p.Slots("orders", 1, SlotsOptions{Interval: time.Second})
		f.ok(err)
		ctx, cancel := context.WithTimeout(f.ctx, 10*time.Second)
		defer cancel()
		n := 0
		f.is(s.Run(ctx, func(context.Context, *Slot) { n++ }), context.DeadlineExceeded)
		if n < 9 || n > 12 {
			t.Errorf("taken %d times in 10 s, want once a second", n)
		}
	})
}

func TestIdleSlotsCostOneReadAnInterval(t *testing.T) {
	bubble(t, func(f *fixture) {
		o := newOwners(t)
		stop := f.take(o, "a", f.p, 64)
		after(time.Minute)
		before := f.p.Stats()
		f.tap.spoil(nil)
		after(100 * time.Second)
		s := f.p.Stats()
		if reads, writes := s.ReadRequests-before.ReadRequests, f.tap.writes(); reads > 110 || writes > 21 || s.Leases != 66 {
			t.Errorf("%d reads and %d writes in 100 s, %d leases", reads, writes, s.Leases)
		}
		f.is(stop(), context.Canceled)
	})
}

func TestSlotsEndWithTheirProviderAndRefuseBadInput(t *testing.T) {
	bubble(t, func(f *fixture) {
		for _, n := range []int{-1, 0, 1025} {
			_, err := f.p.Slots("orders", n, SlotsOptions{})
			f.is(err, ErrInvalid)
		}
		_, err := f.p.Slots("~", 1, SlotsOptions{})
		f.is(err, ErrInvalidName)
		s, err := f.p.Slots("orders", 1, SlotsOptions{})
		f.ok(err)
		f.is(s.Run(f.ctx, nil), ErrInvalid)
		ended := make(chan error)
		go func() { ended <- s.Run(f.ctx, func(ctx context.Context, _ *Slot) { <-ctx.Done() }) }()
		synctest.Wait()
		f.is(s.Run(f.ctx, func(context.Context, *Slot) {}), ErrReentrant)
		f.ok(f.p.Close(f.ctx))
		f.is(<-ended, ErrClosed)
	})
}
