package actor

import (
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

// BenchmarkRelay reports how fast a backlog drains through a database that is 20 ms away. The messages that always fail
// are absent, come first, or are spread evenly. With QUORATE_LONG=1, the backlog has 10,000 others.
func BenchmarkRelay(b *testing.B) {
	benchEachEngine(b, func(b *testing.B, open func() engine.Engine) {
		for _, c := range []struct {
			name        string
			bad, series int
		}{{"alone", 0, 1}, {"behind 100 bad", 100, 1}, {"among 100 bad", 100, 100}} {
			b.Run(c.name, func(b *testing.B) {
				for b.Loop() {
					b.ReportMetric(distantRelayRate(b, open(), testkit.Size(1000, 10_000), c.bad, c.series), "messages/s")
				}
			})
		}
	})
}

// distantRelayRate fills an outbox with series of bad and good messages, and returns how many good ones arrive a second.
func distantRelayRate(t testing.TB, eng engine.Engine, good, bad, series int) float64 {
	w := &wire.Wire{Engine: eng}
	s := newStore(t, w)
	defer mustClose(t, s)
	emitSeries(t, s, good, bad, series)
	delay := func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
		pass(20 * time.Millisecond)
		return send()
	}
	w.OnRead(delay)
	w.OnWrite(delay)
	return relayRate(t, s, good)
}

// emitSeries fills the outbox with series of bad messages, each followed by its share of the good ones.
func emitSeries(t testing.TB, s *Store, good, bad, series int) {
	invoices := RecordsOf[invoice](s, "invoice")
	for i := range series {
		emitAll(t, invoices, "", 1, ids(fmt.Sprint("bad", i, "-"), bad/series)...)
		emitAll(t, invoices, "", 10, ids(fmt.Sprint("a", i, "-"), good/10/series)...)
	}
}

// relayRate relays until the good messages have arrived, and returns how many that were a second.
func relayRate(t testing.TB, s *Store, good int) float64 {
	var r recipient
	began := time.Now()
	stop := runRelay(t, s, "", r.refusing(rejectBad))
	defer stop()
	waitUntil(t, "the good messages are delivered", func() bool { return len(r.all()) >= good })
	rate := float64(good) / time.Since(began).Seconds()
	r.wantOnceInOrder(t, good)
	return rate
}
