package conformance

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
)

// Whatever ends the wait of a step's commit, it uses up no attempt. When the lock goes, the steps of
// each execution take effect once and in order, and so do the events that they send.
func TestPostgresBlockedStepsOutlastTheirWait(t *testing.T) {
	const each, shortLimit = 3, 3 * time.Second
	executions := testkit.Size(8, 200)
	// pg_locks, unlike pg_stat_activity, is read anew within a transaction.
	const waiters = " FROM pg_locks WHERE NOT granted AND pg_backend_pid()=ANY(pg_blocking_pids(pid))"
	for name, interrupt := range map[string]func(j *jam, restart func()){
		"time limit":  func(*jam, func()) { time.Sleep(shortLimit * 3 / 2) },
		"cancelled":   func(j *jam, _ func()) { j.hold("SELECT pg_cancel_backend(pid)" + waiters) },
		"session end": func(j *jam, _ func()) { j.hold("SELECT pg_terminate_backend(pid)" + waiters) },
		"shutdown":    func(_ *jam, restart func()) { restart() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			timeLimit := time.Minute
			if name == "time limit" {
				testkit.LongOnly(t)
				timeLimit = shortLimit
			}
			j := newJam(t, "")
			must(j.app.Exec(j.ctx, "CREATE TABLE applied(seq serial,who text,n int)"))(j)
			type step struct{ N int }
			// That limit is too short for making the tables on a loaded machine.
			must(0, store.Migrate(j.ctx, j.s.Sync().Engine()))(j)
			start := func() (stop func()) {
				quiet := slog.New(slog.DiscardHandler)
				source := postgres.Server(j.app.Config().ConnString(), postgres.WithLogger(quiet))
				f := must(fleet.Open(j.ctx, source, fleet.WithStore(actor.WithStore(store.WithTimeLimit(timeLimit))),
					fleet.WithMaxAttempts(1), fleet.WithGrace(100*time.Millisecond), fleet.WithLogger(quiet)))(j)
				steps := fleet.Define[struct{}](f, "d")
				fleet.On(steps, "credit", func(_ context.Context, s *fleet.Step[struct{}], e step) error {
					s.Exec("INSERT INTO applied(who,n) VALUES(?,?)", s.ID, e.N)
					s.Exec(credit, e.N) // only the first is locked
					s.Send("d", s.ID+"/copy", "note", e)
					return nil
				})
				fleet.On(steps, "note", func(_ context.Context, s *fleet.Step[struct{}], e step) error {
					s.Exec("INSERT INTO applied(who,n) VALUES(?,?)", s.ID, e.N)
					return nil
				})
				ctx, cancel := context.WithCancel(j.ctx)
				stopped := inBackground(func() error { return f.Run(ctx) })
				stop = sync.OnceFunc(func() { cancel(); _ = stopped() })
				t.Cleanup(func() { stop(); _ = testkit.Abandon(f.Close) })
				return stop
			}
			count := func(sql string) (n int) {
				must(0, j.app.QueryRow(j.ctx, "SELECT count(*)"+sql).Scan(&n))(j)
				return n
			}
			until := func(what string, done func() bool) {
				for end := time.Now().Add(6 * patience); !done(); time.Sleep(20 * time.Millisecond) {
					if time.Now().After(end) {
						t.Fatal("not in time:", what)
					}
				}
			}
			sender := must(fleet.New(j.s))(j)
			for n := range each {
				for i := range executions {
					must(sender.Send(j.ctx, "d", fmt.Sprint("x", i), "credit", step{n}).Await(j.ctx))(j)
				}
			}
			j.hold("SELECT FROM accounts WHERE id=0 FOR UPDATE")
			stop := start()
			until("a commit waits", func() bool { return count(waiters) > 0 })
			time.Sleep(500 * time.Millisecond) // until batches have fallen into single writes
			interrupt(j, func() { stop(); start() })
			if n := count(" FROM applied"); n > 0 {
				t.Errorf("%d steps have passed those that wait", n)
			}
			j.release()
			until("all events are handled or parked", func() bool { return count(" FROM quorate_inbox WHERE parked=0") == 0 })
			got, misplaced := count(" FROM applied"), count(" FROM (SELECT n,row_number() OVER (PARTITION BY who ORDER BY seq)-1 place FROM applied) a WHERE n<>place")
			if want := 2 * each * executions; got != want || misplaced > 0 {
				t.Errorf("%d steps took effect, %d of them out of order; want %d", got, misplaced, want)
			}
		})
	}
}
