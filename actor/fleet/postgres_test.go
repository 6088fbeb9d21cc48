package fleet_test

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// deployment is a worker and a process that only sends, on real servers and in real time.
type deployment struct {
	*testing.T
	worker, sender *fleet.Fleet
	log            testkit.Buffer // the worker's
}

// deploy starts both processes. The worker's handler calls before, and then keeps the item.
func deploy(t *testing.T, url string, before func(item), opts ...postgres.Option) *deployment {
	d := &deployment{T: t}
	source := postgres.Server(url, append(opts, postgres.WithLogger(slog.New(slog.DiscardHandler)))...)
	d.worker = runInRealTime(t, source, func(f *fleet.Fleet) {
		fleet.On(fleet.Define[order](f, "order"), "add", func(_ context.Context, s *fleet.Step[order], e item) error {
			before(e)
			s.State.Items = append(s.State.Items, e.N)
			return nil
		})
	}, fleet.WithLogger(slog.New(slog.NewTextHandler(&d.log, nil))))
	var err error
	d.sender, err = fleet.Open(t.Context(), source)
	d.must(err)
	t.Cleanup(func() { _ = d.sender.Close(context.Background()) })
	return d
}

func (d *deployment) must(err error) {
	d.Helper()
	if err != nil {
		d.Fatal(err)
	}
}

// send sends count items, numbered from first on, and returns their numbers.
func (d *deployment) send(from *fleet.Fleet, id string, first, count int) (numbers []int) {
	d.Helper()
	var sent []*actor.DoneFuture
	for n := first; n < first+count; n++ {
		numbers, sent = append(numbers, n), append(sent, from.Send(d.Context(), "order", id, "add", item{n}))
	}
	_, err := actor.AwaitAll(d.Context(), sent...)
	d.must(err)
	return numbers
}

func (d *deployment) value(sql string, args ...any) engine.Value {
	d.Helper()
	res, err := d.sender.Store().Sync().Engine().Query(d.Context(), engine.Linearizable, []engine.Statement{testkit.Statement(sql, args...)})
	d.must(err)
	return res[0].Row(0)[0]
}

// drain waits until the inbox is empty. It gives up long before the worker's look at the whole
// inbox, once a minute, would hide a fault.
func (d *deployment) drain() {
	d.Helper()
	began := time.Now()
	until(d.T, "the inbox is empty", func() bool {
		if time.Since(began) > 30*time.Second {
			d.Fatalf("events still wait; the log:\n%s", &d.log)
		}
		return d.value("SELECT count(*) FROM quorate_inbox") == engine.Int(0)
	})
}

func TestFailoverToAnAsynchronousStandby(t *testing.T) {
	const lost, fresh = 1000, 2000 // the first numbers of the items before and after the failover
	for name, c := range map[string]struct {
		running bool // the lost events are still in the worker
		local   bool // the worker itself sends the new ones
		count   int  // of the new ones
	}{
		"numbers stay below those that were read": {count: 5},
		"numbers pass those that were read":       {count: 300},
		"its own sends pass them":                 {count: 300, local: true},
		"lost events still wait for a handler":    {count: 150, running: true},
	} {
		t.Run(name, func(t *testing.T) {
			if !c.running { // each case sets up two servers
				testkit.LongOnly(t)
			}
			t.Parallel()
			primary := pgcluster.NewPrimary(t)
			standby := pgcluster.NewStandby(t, primary, pgcluster.Asynchronous)
			var blocked atomic.Bool
			gate := make(chan struct{})
			release := sync.OnceFunc(func() { close(gate) })
			defer release()
			d := deploy(t, primary.URL(standby), func(e item) {
				if c.running && e.N == lost+100 {
					blocked.Store(true)
					<-gate
				}
			})
			want := d.send(d.sender, "o", 0, 3)
			d.drain()
			d.must(standby.CatchUp(t.Context(), primary))
			standby.Replication.Cut()

			// A promoted standby skips some numbers. These go beyond them, and leave "o" as the standby has it.
			d.send(d.sender, "other", lost, 100)
			d.drain()
			if c.running {
				d.send(d.sender, "o", lost+100, 50)
				until(t, "the handler runs", blocked.Load)
			}
			time.Sleep(700 * time.Millisecond) // the worker comes to rest, so only the failover can make it look back
			const lastNumber = "SELECT pg_sequence_last_value(pg_get_serial_sequence('quorate_inbox','seq'))"
			before, _ := d.value(lastNumber).Int()
			primary.Crash()
			d.must(standby.Promote(t.Context()))
			if after, _ := d.value(lastNumber).Int(); after >= before {
				t.Fatalf("the last number went from %d to %d, so none comes again", before, after)
			}

			from := d.sender
			if c.local {
				from = d.worker
			}
			want = append(want, d.send(from, "o", fresh, c.count)...)
			release()
			d.drain()
			x, err := d.sender.Store().Sync().Load(t.Context(), "o")
			d.must(err)
			var got order
			d.must(x.Context.Decode(&got))
			if !slices.Equal(got.Items, want) {
				t.Errorf("in effect are %v\nwant %v", got.Items, want)
			}
			// If the new numbers pass the lost ones before the worker looks, it sees only that the server is another.
			told := "rolled back"
			if numbersPass := c.count >= 100; numbersPass {
				told = "the inbox is read again"
			}
			if !strings.Contains(d.log.String(), told) {
				t.Errorf("the log does not tell of it:\n%s", &d.log)
			}
		})
	}
}

func TestAnIdleFleetBehindPgBouncerIsQuiet(t *testing.T) {
	bouncer := pgcluster.NewBouncer(t, postgrestest.Schema(t))
	var handled atomic.Int32
	d := deploy(t, bouncer.URL, func(item) { handled.Add(1) }, postgres.WithMaxConns(1)) // so no pool grows
	d.send(d.sender, "o", 0, 1)
	d.drain()
	time.Sleep(2500 * time.Millisecond) // a failed listener tries again each second
	d.send(d.sender, "o", 1, 1)
	d.drain()
	if n := bouncer.Logins(); n != 2 || handled.Load() != 2 {
		t.Errorf("%d logins and %d events handled, want 2 of each", n, handled.Load())
	}
	if log := d.log.String(); strings.Count(log, "notifications\"") != 1 || strings.Contains(log, "level=WARN") {
		t.Errorf("want one notice and no warning:\n%s", log)
	}
}
