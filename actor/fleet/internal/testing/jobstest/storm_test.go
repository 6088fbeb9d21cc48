//go:build extra

package jobstest

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

var (
	firstSeed = flag.Uint64("from", 1, "the first seed of TestJobsInAStorm")
	seeds     = flag.Uint64("seeds", 0, "how many seeds it runs, if not the usual few")
)

// The scheduler's simulation has models for the database and for handlers, so it cannot judge what lives
// in a commit's SQL. Here whole fleets run calls, checkpoints, the application's SQL, schedules and a
// limit in fake time, while processes die, responses are lost and requests arrive twice. A seed does not
// fix the order of goroutines, so repeat one that has failed with -count.
func TestJobsInAStorm(t *testing.T) {
	testkit.SlowConcurrent(t)
	for n := range cmp.Or(*seeds, testkit.Size[uint64](1, 2)) {
		seed := *firstSeed + n
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			everywhere(t, func(t *testing.T, eng engine.Engine) {
				link := &lossy{Engine: eng, remote: !nature.IsEmbedded(eng.Traits()), rand: rand.New(rand.NewPCG(seed, 0))}
				s := &storm{t: t, seed: seed, link: link, client: open(t, link)}
				s.run()
			})
		})
	}
}

const (
	stormAccounts, stormCalls = 10, 4 // enough accounts for commits to share batches
	// The ticks of this account get parked. The others replace their schedules, which removes parked ticks.
	parkingAccount = "0"
	rejectedCall   = 3
)

// storm is one run of TestJobsInAStorm.
type storm struct {
	t      *testing.T
	seed   uint64
	link   *lossy
	client *fleet.Fleet

	charges atomic.Int64
	charged sync.Map // by event: what Memo has returned
	ticks   sync.Map // the times, in Unix seconds, of the ticks of parkingAccount that have failed
	calm    atomic.Bool
	replies [stormAccounts][stormCalls]string
}

type stormAccount struct{ Paid, Ticks int }

func (s *storm) errorf(format string, args ...any) {
	s.t.Helper()
	s.t.Errorf("seed %d: %s", s.seed, fmt.Sprintf(format, args...))
}

func (s *storm) run() {
	t := s.t
	surely(t, func() error {
		return s.link.Define(t.Context(), []string{"CREATE TABLE IF NOT EXISTS booked(id TEXT,kind TEXT,n BIGINT)"})
	})
	var callers sync.WaitGroup
	for a := range stormAccounts {
		callers.Go(func() {
			for n := range stormCalls {
				var repeated sync.WaitGroup
				var again string
				repeated.Go(func() { // before, during or after the handler
					time.Sleep(time.Duration(s.link.intN(1000)) * time.Millisecond)
					s.meddle(a)
					again = s.call(s.client, a, n)
				})
				s.replies[a][n] = s.call(s.client, a, n)
				if repeated.Wait(); again != s.replies[a][n] {
					s.errorf("the call %d/%d gets %s and %s", a, n, s.replies[a][n], again)
				}
			}
		})
	}
	processes := [2]func(killed bool){s.start(), s.start()}
	for r, life := rand.New(rand.NewPCG(s.seed, 1)), 0; life < 4; life++ {
		time.Sleep(2*time.Second + time.Duration(r.Int64N(int64(2*time.Second))))
		i := r.IntN(2)
		end := processes[i]
		processes[i] = s.start()
		end(life%2 == 0)
	}
	callers.Wait()
	s.endSchedules()
	for _, end := range processes {
		end(false)
	}
	time.Sleep(15 * time.Minute) // a reply without a key would have expired
	s.check()
}

// start starts a process.
func (s *storm) start() (end func(killed bool)) {
	link := &wire.Wire{Engine: s.link}
	f := open(s.t, link, fleet.WithLease(2*time.Second), fleet.WithGrace(300*time.Millisecond))
	d := fleet.Define[stormAccount](f, "account", fleet.WithLimit(fleet.Limit{Running: 8}))
	fleet.OnCall(d, "pay", s.pay)
	fleet.OnTimer(d, "interest", s.tick)
	fleet.On(d, "close", func(_ context.Context, step *fleet.Step[stormAccount], _ struct{}) error {
		step.Stop("interest")
		return nil
	})
	stop := run(s.t, f)
	return func(killed bool) {
		if killed {
			// None of its writes arrives from now on.
			link.OnWrite(func([]engine.Statement, wire.Request) ([]engine.Result, error) { return nil, wire.ErrNotTaken })
		}
		stop()
	}
}

func (s *storm) pay(ctx context.Context, step *fleet.Step[stormAccount], n int) (int64, error) {
	_, stored := s.charged.Load(step.Key())
	charge, err := fleet.Memo(ctx, "charge", func(context.Context, string) (int64, error) {
		if stored {
			s.errorf("the stored checkpoint of %s/%d runs again", step.ID, n)
		}
		return s.charges.Add(1), nil
	})
	if err != nil {
		return 0, err
	}
	if first, _ := s.charged.LoadOrStore(step.Key(), charge); first != charge {
		s.errorf("the checkpoint of %s/%d was %d and is %d", step.ID, n, first, charge)
	}
	step.State.Paid++
	step.Exec("INSERT INTO booked VALUES($1,'pay',$2)", step.ID, charge)
	if step.ID == parkingAccount || n%2 == 0 {
		step.Cron("interest", "*/2 * * * * *", "")
	} else {
		step.Cron("interest", "*/4 * * * * *", "")
	}
	const beat = 400 * time.Millisecond // handlers that end together commit together
	switch time.Sleep(time.Until(time.Now().Add(beat).Truncate(beat))); {
	case step.Attempt == 1 && n%2 == 0:
		return 0, errors.New("not now")
	case n == rejectedCall:
		return 0, fleet.Reject("declined", fmt.Sprint(s.charges.Add(1))) // another text in each attempt
	}
	return charge, nil
}

func (s *storm) tick(_ context.Context, step *fleet.Step[stormAccount]) error {
	step.State.Ticks++
	step.Exec("INSERT INTO booked VALUES($1,'tick',$2)", step.ID, step.Tick().Unix())
	if time.Sleep(50 * time.Millisecond); step.ID == parkingAccount && !s.calm.Load() {
		s.ticks.Store(step.Tick().Unix(), true)
		return fleet.Permanent(errors.New("not in this weather"))
	}
	return nil
}

// meddle changes an account as an operator does, so that the commit of a handler that runs loses.
func (s *storm) meddle(account int) {
	_ = s.client.Resume(s.t.Context(), fmt.Sprint(account)) // it may not be there yet
}

// call returns the reply or the rejection as text.
func (s *storm) call(f *fleet.Fleet, account, n int) string {
	ctx, cancel := context.WithTimeout(s.t.Context(), 2*time.Minute)
	defer cancel()
	charge, err := fleet.NewMethod[int, int64](f, "account", "pay").Call(ctx, fmt.Sprint(account), n, fleet.Once(fmt.Sprint(n))).Await(ctx)
	if rejected, ok := errors.AsType[*fleet.RejectedError](err); ok && n == rejectedCall {
		return rejected.Error()
	}
	if err != nil || n == rejectedCall {
		s.errorf("the call %d/%d gets %d, %v", account, n, charge, err)
	}
	return fmt.Sprint(charge)
}

// endSchedules replays the parked ticks, sees that each schedule goes on, and stops it.
func (s *storm) endSchedules() {
	t, f := s.t, s.client
	until(t, "ticks are parked", func() bool { return count(t, f, "quorate_inbox WHERE parked=1") >= 2 })
	s.calm.Store(true)
	goOn := func() {
		later := fmt.Sprintf("(SELECT DISTINCT id FROM booked WHERE kind='tick' AND n>%d) ids", time.Now().Unix())
		until(t, "each schedule goes on", func() bool { return count(t, f, later) == stormAccounts })
	}
	goOn()
	parked, err := f.Store().Inbox(t.Context(), store.InboxQuery{Parked: true, Limit: 1000}).Await(t.Context())
	must(t, err)
	for _, e := range parked {
		surely(t, func() error { return f.Replay(t.Context(), e.Seq) })
	}
	goOn()
	if n := count(t, f, "quorate_inbox WHERE name='interest'"); n != stormAccounts {
		s.errorf("%d schedules have %d pending ticks", stormAccounts, n)
	}
	for a := range stormAccounts {
		_, err := f.Send(t.Context(), "account", fmt.Sprint(a), "close", nil).Await(t.Context())
		must(t, err)
	}
	until(t, "all is handled", func() bool { return count(t, f, "quorate_inbox") == 0 })
}

// check compares the table with the replies and the states, in a process that has seen none of them.
func (s *storm) check() {
	f := open(s.t, s.link)
	accounts := fleet.Define[stormAccount](f, "account")
	booked := func(want int, where string, args ...any) {
		where = fmt.Sprintf(where, args...)
		all, distinct := count(s.t, f, "booked WHERE "+where), count(s.t, f, "(SELECT DISTINCT n FROM booked WHERE "+where+") numbers")
		if all != want || distinct != want {
			s.errorf("%s is booked %d times, %d distinct, want %d", where, all, distinct, want)
		}
	}
	for a, replies := range s.replies {
		for n, reply := range replies {
			if again := s.call(f, a, n); again != reply {
				s.errorf("the call %d/%d got %s, and later %s", a, n, reply, again)
			}
			if n != rejectedCall {
				booked(1, "id='%d' AND kind='pay' AND n=%s", a, reply)
			}
		}
		state, _, err := accounts.Load(s.t.Context(), fmt.Sprint(a))
		if must(s.t, err); state.Paid != stormCalls-1 {
			s.errorf("the account %d has %d payments", a, state.Paid)
		}
		booked(state.Paid, "id='%d' AND kind='pay'", a)
		booked(state.Ticks, "id='%d' AND kind='tick'", a)
	}
	for tick := range s.ticks.Range {
		booked(1, "id='%s' AND kind='tick' AND n=%d", parkingAccount, tick)
	}
	if n := count(s.t, f, "quorate_checkpoints"); n > 0 {
		s.errorf("%d checkpoints outlive their events", n)
	}
	if s.link.remote && (s.link.lost.Load() == 0 || s.link.repeated.Load() == 0) {
		s.errorf("no response was lost, or no request repeated")
	}
}
