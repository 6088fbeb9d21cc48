package shape

import (
	"cmp"
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// quickClock is one by which the keys of Once last only a few periods of this length.
type quickClock struct {
	began  time.Time
	period time.Duration
}

func (c quickClock) TimeOfDay() time.Time {
	return c.began.Add(time.Duration(float64(time.Since(c.began)) / float64(c.period) * float64(plan.OncePeriod)))
}

// notifies is what an [engine.Notifier] adds to an engine.
type notifies interface {
	Notification(channel string) engine.Statement
	Listen(ctx context.Context, channel string, wake func()) error
}

// steady runs jobs under new ids and with keys, all of which expire meanwhile. The last column compares
// the last tenth of the time with the fourth.
func steady(ctx context.Context, t *trial) error {
	quick := clock.Engine{Own: quickClock{time.Now(), max(t.Duration/20, 100*time.Millisecond)}}
	sender, err := fleet.Open(ctx, func(ctx context.Context) (_ engine.Engine, err error) {
		quick.Engine, err = t.db.Open(ctx, 0)
		if n, ok := quick.Engine.(notifies); ok { // or the worker would have to poll
			return struct {
				clock.Engine
				notifies
			}{quick, n}, err
		}
		return quick, err
	})
	if err != nil {
		return err
	}
	t.cleanups = append(t.cleanups, func() error { return sender.Close(context.WithoutCancel(ctx)) })
	t.background(ctx, func(ctx context.Context) (err error) { // as a worker with that clock would
		var sweeper cleanup.Sweeper
		for err == nil && retry.Sleep(ctx, t.scaledTime(cleanup.Interval)) {
			err = sweeper.Sweep(ctx, cleanup.Over(quick, time.Minute, func(bool, time.Duration, error) {}))
		}
		return err
	})
	var handled atomic.Int64
	fleet.Job(t.fleet, jobs, func(context.Context, string) (int, error) { handled.Add(1); return 1, nil }, fleet.WithRetention(t.Keep, t.Keep))
	method := fleet.NewMethod[string, int](sender, jobs, fleet.Start)
	return t.tenths(ctx, &handled, func(int) *actor.DoneFuture { return method.Send(ctx, fleet.NewID(), pad[:100], fleet.Once("key")) })
}

// retained has two events for each new execution, the second of which finishes it.
func retained(ctx context.Context, t *trial) error {
	var handled atomic.Int64
	fleet.On(fleet.Define[counter](t.fleet, jobs, fleet.WithRetention(t.Keep, t.Keep)), jobKind, func(_ context.Context, s *fleet.Step[counter], _ job) error {
		if s.State.count(); s.State.N == 2 {
			s.Finish("done")
		}
		handled.Add(1)
		return nil
	})
	const apart = 1000 // so that the two seldom share a commit
	return t.tenths(ctx, &handled, func(i int) *actor.DoneFuture {
		return t.fleet.Send(ctx, jobs, id(i/(2*apart)*apart+i%apart), jobKind, job{})
	})
}

// tenths sends at the rate for the duration, and records each tenth of it. Without a rate, it sends as fast
// as events are handled.
func (t *trial) tenths(ctx context.Context, handled *atomic.Int64, send func(i int) *actor.DoneFuture) error {
	t.background(ctx, t.fleet.Run)
	began, sent, futures := time.Now(), 0, make([]*actor.DoneFuture, window)
	for tenth := 1; tenth <= 10; tenth++ {
		before := t.totalCost()
		from, first, end := time.Now(), handled.Load(), began.Add(t.Duration*time.Duration(tenth)/10)
		for ctx.Err() == nil && (time.Now().Before(end) || handled.Load() == first) {
			if sent-int(handled.Load()) >= 2*window || t.Rate > 0 && float64(sent) > time.Since(began).Seconds()*float64(t.Rate) {
				time.Sleep(time.Millisecond)
				continue
			}
			if oldest := futures[sent%window]; oldest != nil {
				if _, err := oldest.Await(ctx); err != nil {
					return err
				}
			}
			futures[sent%window] = send(sent)
			sent++
		}
		took, n := time.Since(from), float64(handled.Load()-first)
		after := t.totalCost()
		stored, err := database.Number(ctx, t.admin, "SELECT count(*) FROM executions")
		size, err2 := t.db.Size(ctx, t.admin)
		if err = cmp.Or(err, err2); err != nil {
			return err
		}
		record := t.column(fmt.Sprint(tenth))
		record("per_s", n/took.Seconds())
		record("cpu_us", (after[cpuTime]-before[cpuTime])/n)
		record("executions", float64(stored))
		record("disk_mb", float64(size)/1e6)
	}
	fourth, record := t.Cases[3].Medians(), t.column("10 to 4")
	for figure, last := range t.Cases[9].Medians() {
		record.quotient(figure, last, fourth[figure])
	}
	return t.drain(ctx)
}

// expiredKeys times sends while a worker removes the keys that an earlier release has left.
func expiredKeys(ctx context.Context, m *measurement) error {
	for range m.Rounds {
		for _, keys := range []int{0, m.Waiting} {
			if err := m.try(ctx, sendBeside(keys)); err != nil {
				return err
			}
		}
	}
	m.compare()
	return nil
}

// sendBeside returns the trial with so many expired keys.
func sendBeside(keys int) func(context.Context, *trial) error {
	return func(ctx context.Context, t *trial) error {
		filling := time.Now()
		if err := t.addExpiredKeys(ctx, keys); err != nil {
			return err
		}
		// After gigabytes in one go, a virtual disk stalls now and then for up to a minute, also when it is idle.
		retry.Sleep(ctx, min(time.Since(filling), time.Minute))
		method := fleet.Job(t.fleet, jobs, func(context.Context, string) (int, error) { return 1, nil })
		t.background(ctx, t.fleet.Run)
		rate := cmp.Or(t.Rate, 500)
		took := make([]float64, max(1, int(t.Duration.Seconds()*float64(rate))))
		var sends sync.WaitGroup
		began := time.Now()
		for i := 0; i < len(took) && retry.Sleep(ctx, time.Duration(i)*time.Second/time.Duration(rate)-time.Since(began)); i++ {
			sends.Go(func() { // whether or not the earlier ones have returned
				began := time.Now()
				if _, err := method.Send(ctx, fleet.NewID(), pad[:100], fleet.Once("key")).Await(ctx); err != nil {
					t.fail(err)
				}
				took[i] = millis(time.Since(began))
			})
		}
		sends.Wait()
		left, err := database.Number(ctx, t.admin, "SELECT count(*) FROM quorate_sent WHERE token>='~' AND token<'"+plan.ExpiredKeys(time.Now()).To+"'")
		record := t.column(fmt.Sprint("keys=", keys))
		record("send_p50_ms", meter.Quantile(took, 0.5))
		record("send_p99_ms", meter.Quantile(took, 0.99))
		record("keys_removed", float64(keys-left/3))
		return cmp.Or(err, t.drain(ctx))
	}
}

// addExpiredKeys adds three rows for each key. Keys are hashes, so on PostgreSQL the table does not have
// them in the order of its index, which is quicker to build afterwards.
func (t *trial) addExpiredKeys(ctx context.Context, keys int) error {
	if keys == 0 {
		return nil
	}
	prefix, _ := plan.OnceTokens(time.Now().Add(-3*plan.OncePeriod), "")
	if t.db.Engine == "postgres" {
		err := t.admin.Define(ctx, []string{
			"ALTER TABLE quorate_sent DROP CONSTRAINT quorate_sent_pkey",
			fmt.Sprintf("INSERT INTO quorate_sent(token) SELECT '%s'||md5(i::text) FROM generate_series(1,%d) i", prefix, 3*keys),
			"ALTER TABLE quorate_sent ADD PRIMARY KEY(token)",
		})
		if err != nil {
			return err
		}
		return t.db.Age(ctx, "quorate_sent")
	}
	const part = 100_000
	for from := 0; from < 3*keys; from += part {
		if _, err := t.admin.Exec(ctx, []engine.Statement{{SQL: fmt.Sprintf("WITH RECURSIVE g(i) AS (SELECT %d UNION ALL SELECT i+1 FROM g WHERE i<%d)"+
			" INSERT INTO quorate_sent(token) SELECT '%s'||printf('%%032x',i) FROM g", from+1, min(from+part, 3*keys), prefix)}}); err != nil {
			return err
		}
	}
	return nil
}
