//go:build extra

package roundtriptest

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/sqlite"
)

// BenchmarkPublisher measures how fast a publisher delivers a backlog of b.N messages, each of another execution. The database is
// a round trip away. Run it with -benchtime 20000x.
func BenchmarkPublisher(b *testing.B) {
	modes := []struct {
		name   string
		option fleet.Option
	}{
		{"default", nil},
		{"mixed", fleet.WithMixedBatches()},
	}
	for _, perCall := range []time.Duration{time.Millisecond, 20 * time.Millisecond} {
		for _, mode := range modes {
			b.Run(fmt.Sprintf("%v per call/%s", perCall, mode.name), func(b *testing.B) { benchmarkPublisher(b, perCall, mode.option) })
		}
	}
}

func benchmarkPublisher(b *testing.B, perCall time.Duration, option fleet.Option) {
	check := func(err error) {
		if err != nil {
			b.Fatal(err)
		}
	}
	ctx, quiet := b.Context(), fleet.WithLogger(slog.New(slog.DiscardHandler))
	eng, err := sqlite.File(":memory:")(ctx)
	check(err)
	defer eng.Close()
	// runUntil runs a fleet while wait blocks, and closes it.
	runUntil := func(f *fleet.Fleet, wait func()) {
		running, stop := context.WithCancel(ctx)
		var worker sync.WaitGroup
		worker.Go(func() { _ = f.Run(running) })
		wait()
		stop()
		worker.Wait()
		check(f.Close(ctx))
	}

	near, err := fleet.Open(ctx, harness.Borrowed(eng), quiet)
	check(err)
	var ordered sync.WaitGroup
	ordered.Add(b.N)
	order := harness.PlainJob(near, "order", func(ctx context.Context, _ struct{}) error {
		defer ordered.Done()
		return fleet.Publish(ctx, "mail", nil)
	})
	sent := make([]*actor.DoneFuture, b.N)
	for i := range sent {
		sent[i] = order.Send(ctx, fmt.Sprint("order/", i), struct{}{})
	}
	for _, s := range sent {
		_, err := s.Await(ctx)
		check(err)
	}
	runUntil(near, ordered.Wait)

	far, err := fleet.Open(ctx, harness.Borrowed(farAway(eng)), quiet)
	check(err)
	firstCall := sync.OnceValue(time.Now)
	var delivered atomic.Int64
	took := make(chan time.Duration, 1)
	far.Publisher("mail", func(_ context.Context, messages []fleet.Message) error {
		began := firstCall()
		time.Sleep(perCall)
		if delivered.Add(int64(len(messages))) == int64(b.N) {
			took <- time.Since(began)
		}
		return nil
	}, option)
	runUntil(far, func() { b.ReportMetric(float64(b.N)/(<-took).Seconds(), "messages/s") })
	b.ReportMetric(0, "ns/op")
}
