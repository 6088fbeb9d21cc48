//go:build extra

package model

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// TestOrders plays scripts in which a carrier has outages that outlast the default attempts, and deployments rename a field
// of the orders and take that back. The other scripts choose their attempts, and keep their types.
func TestOrders(t *testing.T) {
	testkit.Slow(t)
	seen := make(map[string]bool)
	for seed := range testkit.Size[uint64](5, 20) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
				s := &shop{t: t, eng: eng, book: orderBook{seen: seen}}
				s.play(seed)
			})
		})
	}
	for _, sign := range []string{metParked, metOtherCode, metContinued, metOutlasted, metRefunded} {
		if !seen[sign] && !t.Failed() {
			t.Errorf("too little was done: %q is not among %v", sign, slices.Sorted(maps.Keys(seen)))
		}
	}
}

// shop plays a script against an orderBook.
type shop struct {
	t    *testing.T
	eng  engine.Engine
	book orderBook

	worker  *fleet.Fleet
	stop    func()
	isDown  atomic.Bool
	effects harness.Lines
}

type (
	parcel struct {
		Way   shipping
		ID    string
		Cents int
	}
	renamedParcel struct {
		Way   shipping
		ID    string
		Total int
	}
)

func (s *shop) play(seed uint64) {
	r := rand.New(rand.NewPCG(seed, 122))
	s.deploy()
	for n := range 24 {
		switch verb := r.IntN(8); {
		case verb < 4:
			s.place(fmt.Sprint("order/", n), pick(r, asJob, asJob, inStep, inStep, byCall, byChild, withOwnAttempts, refused), r.IntN(3) == 0)
		case verb < 6:
			s.book.isDown = !s.book.isDown
			s.isDown.Store(s.book.isDown)
		case verb < 7:
			s.retry()
		default:
			s.stop()
			s.book.isRenamed = !s.book.isRenamed
			s.deploy()
			s.retry() // The manual lets a run that does not fit either wait or be parked.
		}
		time.Sleep(time.Minute)
		s.book.settle()
		if err := s.compare(); err != nil {
			s.t.Fatalf("seed %d: after step %d %v", seed, n, err)
		}
	}
}

func (s *shop) place(id string, way shipping, byOtherCode bool) {
	o := order{id: id, way: way, isRenamed: s.book.isRenamed != byOtherCode}
	var in any = parcel{way, id, price}
	if o.isRenamed {
		in = renamedParcel{way, id, price}
	}
	definition := "order"
	if way == asJob {
		definition = "ship"
	}
	_, err := s.worker.Send(s.t.Context(), definition, id, fleet.Start, in).Await(s.t.Context())
	must(s.t, err)
	s.book.open = append(s.book.open, o)
}

func (s *shop) retry() {
	_, err := s.worker.RetryJobs(s.t.Context(), fleet.JobQuery{States: []fleet.JobState{fleet.JobParked}})
	must(s.t, err)
	s.book.retry()
}

// backoffOfOrders uses up the default attempts at once. A step then goes on at its last pause, which ends before the next comparison.
func backoffOfOrders(attempt int, _ error) time.Duration {
	if attempt < 24 {
		return time.Millisecond
	}
	return 20 * time.Second
}

func (s *shop) deploy() {
	s.worker = harness.Open(s.t, s.eng, fleet.WithBackoff(backoffOfOrders))
	if s.book.isRenamed {
		defineOrders(s, func(p renamedParcel) parcel { return parcel{p.Way, p.ID, p.Total} })
	} else {
		defineOrders(s, func(p parcel) parcel { return p })
	}
	s.stop = harness.Run(s.t, s.worker)
}

func defineOrders[P any](s *shop, read func(P) parcel) {
	ship := func(_ context.Context, in P) (bool, error) {
		switch p := read(in); {
		case p.Way == refused:
			return false, fleet.Permanent(errBroken)
		case s.isDown.Load():
			return false, errBroken
		default:
			s.effects.Add(shipment(p.ID, p.Cents))
			return true, nil
		}
	}
	carrier := fleet.Job(s.worker, "ship", ship)
	flow.Define(s.worker, "order", func(r *flow.Run, in P) (bool, error) {
		p := read(in)
		r.Undo("charge", func(context.Context, string) error {
			s.effects.Add(refund(p.ID, p.Cents))
			return nil
		})
		var own fleet.Option
		switch p.Way {
		case byCall:
			return flow.Call(r, "ship", carrier, p.ID+"/ship", in).Await()
		case byChild:
			return flow.Spawn(r, "ship", carrier, in).Await()
		case withOwnAttempts:
			own = fleet.WithMaxAttempts(attempts)
		}
		return flow.Do(r, "ship", func(ctx context.Context, _ string) (bool, error) { return ship(ctx, in) }, own)
	})
}

// compare checks the effects, and that the status shows any order which is held up.
func (s *shop) compare() error {
	if got, want := slices.Sorted(slices.Values(s.effects.All())), slices.Sorted(slices.Values(s.book.effects)); !slices.Equal(got, want) {
		return fmt.Errorf("the effects are %q, want %q", got, want)
	}
	shown := 0
	for _, definition := range []string{"order", "ship"} {
		status := harness.StatusOf(s.t, s.worker, definition)
		shown += status.Parked.N + status.Stranded.Runs.N
		for _, step := range status.FailingSteps.All() {
			shown += step.Runs.N
		}
	}
	// A run and its job may both wait for other code.
	if open := len(s.book.open); shown < open || shown > 2*open {
		return fmt.Errorf("the status shows %d orders, want %+v", shown, s.book.open)
	}
	return nil
}
