package jobstest

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/bubble"
	"github.com/quorate/quorate/internal/testkit"
	"github.com/quorate/quorate/store/engine"
)

// mortal is the engine of a process that can die: after that, none of its writes arrives.
type mortal struct {
	engine.Engine
	dead atomic.Bool
}

func (m *mortal) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if m.dead.Load() {
		return nil, &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable}
	}
	return m.Engine.Exec(ctx, stmts)
}

// The scheduler's simulation has models for the database and for handlers, so it cannot judge what lives
// in a commit's SQL. Here the whole fleet runs calls, checkpoints, the application's SQL, schedules and a
// limit in fake time, while processes die and the database loses responses and repeats requests.
func TestJobsInAStorm(t *testing.T) {
	for seed := range testkit.Size[uint64](1, 6) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { synctest.Test(t, func(t *testing.T) { jobsInAStorm(t, seed) }) })
	}
}

func jobsInAStorm(t *testing.T, seed uint64) {
	const accounts, calls, ticks = 4, 8, 5
	type account struct{ Ticks int }
	eng, err := bubble.Troubled(t.Context())
	must(t, err)
	t.Cleanup(func() { must(t, eng.Close()) })
	surely(t, func() error {
		return eng.Define(t.Context(), []string{"CREATE TABLE IF NOT EXISTS booked(id TEXT,kind TEXT,n INTEGER)"})
	})
	var charges atomic.Int64
	var charged sync.Map // by event: what Memo has returned
	start := func() (*mortal, func()) {
		link := &mortal{Engine: eng}
		f := open(t, link, fleet.WithLease(2*time.Second), fleet.WithGrace(300*time.Millisecond))
		d := fleet.Define[account](f, "account", fleet.WithLimit(fleet.Limit{Running: 3}))
		fleet.OnCall(d, "pay", func(ctx context.Context, s *fleet.Step[account], n int) (int64, error) {
			_, stored := charged.Load(s.Key())
			charge, err := fleet.Memo(ctx, "charge", func(context.Context, string) (int64, error) {
				if stored && !link.dead.Load() {
					t.Errorf("the stored checkpoint of %s/%d runs again", s.ID, n)
				}
				return charges.Add(1), nil
			})
			if err != nil {
				return 0, err
			}
			charged.Store(s.Key(), charge)
			s.Exec("INSERT INTO booked VALUES($1,'pay',$2)", s.ID, charge)
			if n == 0 {
				s.Cron("interest", "@every 2s", "")
			}
			if time.Sleep(200 * time.Millisecond); s.Attempt == 1 && n%2 == 0 {
				return 0, errors.New("not now")
			}
			return charge, nil
		})
		fleet.OnTimer(d, "interest", func(_ context.Context, s *fleet.Step[account]) error {
			s.Exec("INSERT INTO booked VALUES($1,'tick',$2)", s.ID, s.Tick().Unix())
			if s.State.Ticks++; s.State.Ticks == ticks {
				s.Stop("interest")
			}
			return nil
		})
		return link, run(t, f)
	}
	f := open(t, eng)
	pay := fleet.NewMethod[int, int64](f, "account", "pay")
	var callers sync.WaitGroup
	for a := range accounts {
		callers.Go(func() {
			for n := range calls {
				call := func() (int64, error) {
					ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
					defer cancel()
					return pay.Call(ctx, fmt.Sprint(a), n, fleet.Once(fmt.Sprint(n))).Await(ctx)
				}
				first, err := call()
				if again, againErr := call(); err != nil || againErr != nil || again != first {
					t.Errorf("%d/%d: %d, %v; repeated: %d, %v", a, n, first, err, again, againErr)
				}
			}
		})
	}
	start()
	for r, life := rand.New(rand.NewPCG(seed, 0)), 0; life < 4; life++ {
		link, stop := start()
		time.Sleep(2*time.Second + time.Duration(r.Int64N(int64(2*time.Second))))
		link.dead.Store(life%2 == 0)
		stop()
	}
	callers.Wait()
	until(t, "all is handled", func() bool { return count(t, f, "quorate_inbox") == 0 })
	for kind, want := range map[string]int{"pay": accounts * calls, "tick": accounts * ticks} {
		rows := "booked WHERE kind='" + kind + "'"
		if all, distinct := count(t, f, rows), count(t, f, "(SELECT DISTINCT id,n FROM "+rows+")"); all != want || distinct != want {
			t.Errorf("%s: %d rows, %d distinct, want %d", kind, all, distinct, want)
		}
	}
}
