//go:build extra

package jobstest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

type engineTest = func(t *testing.T, eng engine.Engine)

func onSimulatedRqlite(t *testing.T, release string, test engineTest) {
	faketime.Test(t, func(t *testing.T) {
		c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.Emulate(release), rqlitetest.Latency(time.Millisecond, 0))
		test(t, harness.OpenEngine(t, client.Cluster(c.URLs(), client.WithDialContext(c.DialContext))))
	})
}

func onRealRqlite(t *testing.T, nodes rqlited.Options, test engineTest) {
	c, err := rqlited.Start(t.Context(), nodes)
	must(t, err)
	t.Cleanup(func() { must(t, c.Close()) })
	test(t, harness.OpenEngine(t, client.Cluster(c.URLs())))
}

// onRqlite8 runs a test on a simulated rqlite 8, and on real nodes of whichever release is installed.
func onRqlite8(t *testing.T, test engineTest) {
	t.Run("rqlitetest", func(t *testing.T) { onSimulatedRqlite(t, "v8.43.4", test) })
	t.Run("rqlited", func(t *testing.T) { onRealRqlite(t, rqlited.Options{Binary: testkit.Rqlited(t)}, test) })
}

// onRqlite7 runs a test on servers that return no rows for RETURNING.
func onRqlite7(t *testing.T, test engineTest) {
	t.Run("rqlitetest", func(t *testing.T) { onSimulatedRqlite(t, "v7.21.4", test) })
	t.Run("rqlited", func(t *testing.T) {
		binary := os.Getenv("RQLITED7")
		if binary == "" {
			t.Skip("set RQLITED7 to the rqlited of release 7.21.4 to run this on a real node")
		}
		onRealRqlite(t, rqlited.Options{Binary: binary, Nodes: 1}, test) // Its flags for joining differ.
	})
}

// loseFirstResponses loses the response to every second request that sends events, starting with the first.
func loseFirstResponses(w *wire.Wire) (lost *atomic.Int64) {
	var requests atomic.Int64
	lost = new(atomic.Int64)
	w.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		results, err := send()
		storesEvents := wire.Has(stmts, "send") || wire.Has(stmts, "claim")
		if storesEvents && requests.Add(1)%2 == 1 {
			lost.Add(1)
			return nil, wire.ErrLost
		}
		return results, err
	})
	return lost
}

func TestRqlite8RunsEachJobOnceAfterLostResponses(t *testing.T) {
	onRqlite8(t, func(t *testing.T, eng engine.Engine) {
		ctx, w := t.Context(), &wire.Wire{Engine: eng}
		must(t, eng.Define(ctx, []string{`CREATE TABLE charges(customer TEXT)`}))
		worker, sender := open(t, eng), open(t, w)
		fleet.Job(worker, "charge", func(ctx context.Context, customer string) (string, error) {
			return "", fleet.Exec(ctx, `INSERT INTO charges VALUES(?)`, customer)
		})
		charge := fleet.NewMethod[string, string](sender, "charge", fleet.Start)
		lost := loseFirstResponses(w)

		enqueued(t, charge, "plain")
		_, err := charge.Send(ctx, "chosen", "sent").Await(ctx)
		must(t, err)
		for name, opt := range map[string]fleet.SendOption{"keyed": fleet.Once("key"), "subject": fleet.For("17")} {
			first := enqueued(t, charge, name, opt)
			if first.Duplicate {
				t.Errorf("%s: the first enqueue is a duplicate of its own request", name)
			}
			wantDuplicate(t, name, enqueued(t, charge, name, opt), first)
		}
		if n := count(t, sender, "quorate_inbox"); n != 4 || lost.Load() != 6 {
			t.Errorf("%d events are stored after %d lost responses, want 4 after 6", n, lost.Load())
		}
		run(t, worker)
		harness.AwaitEmptyInbox(t, worker)
		if n := count(t, worker, "charges"); n != 4 {
			t.Errorf("%d charges, want 4", n)
		}
	})
}

// The parser of these releases knows no table-valued functions, and large batches are sent as JSON.
func TestEarlyRqlite8ReturnsTheReceiptsOfALargeBatch(t *testing.T) {
	for _, release := range []string{"v8.23.0", "v8.34.1"} {
		onSimulatedRqlite(t, release, func(t *testing.T, eng engine.Engine) {
			f := open(t, eng)
			mail := echoJob(f, "mail")
			for _, option := range []func(string) fleet.SendOption{fleet.Once, fleet.For} {
				var enqueues []*actor.Future[fleet.Receipt]
				for i := range 100 {
					enqueues = append(enqueues, mail.Enqueue(t.Context(), "", option(fmt.Sprint(i))))
				}
				if _, err := actor.AwaitAll(t.Context(), enqueues...); err != nil {
					t.Errorf("%s: %.300v", release, err)
				}
			}
			if n := count(t, f, "quorate_inbox"); n != 200 {
				t.Errorf("%s: %d jobs are stored, want 200", release, n)
			}
		})
	}
}

// commitsWithALoser returns commits that each set a timer. The one at the returned index conflicts.
func commitsWithALoser(t *testing.T, s *actor.Store, n int) (commits []*store.Commit, loser int) {
	for range n {
		timer := store.Schedule("timer", time.Now().Add(time.Hour))
		commits = append(commits, &store.Commit{Execution: store.NewExecution("record"), Timers: []store.TimerOp{timer}})
	}
	loser = n / 2
	_, err := s.Save(t.Context(), commits[loser].Execution).Await(t.Context())
	must(t, err)
	return commits, loser
}

func TestRqlite8FailsOnlyTheCommitThatIsToBlame(t *testing.T) {
	testkit.Slow(t)
	onRqlite8(t, func(t *testing.T, eng engine.Engine) {
		const n, refused = 200, 150
		ctx, f := t.Context(), open(t, eng)
		mail := echoJob(f, "mail")
		commits, loser := commitsWithALoser(t, f.Store(), n)
		commits[refused].Exec(`INSERT INTO nowhere VALUES(1)`)
		var saves []*actor.CommitFuture
		var enqueues []*actor.Future[fleet.Receipt]
		for i, c := range commits {
			saves = append(saves, f.Store().Commit(ctx, c))
			enqueues = append(enqueues, mail.Enqueue(ctx, "", fleet.Once(fmt.Sprint(i))))
		}
		for i, save := range saves {
			_, err := save.Await(ctx)
			want := map[int]error{loser: store.ErrConflict, refused: engine.ErrNotApplied}[i]
			if !errors.Is(err, want) {
				t.Errorf("commit %d: %v, want %v", i, err, want)
			}
		}
		_, err := actor.AwaitAll(ctx, enqueues...)
		must(t, err)
		if timers, jobs := count(t, f, "timers"), count(t, f, "quorate_inbox"); timers != n-2 || jobs != n {
			t.Errorf("%d timers and %d jobs, want %d and %d", timers, jobs, n-2, n)
		}
	})
}

// An old server continues after a statement with RETURNING has failed, so no such statement may guard a loser.
func TestRqlite8StoresNothingOfALoserWhicheverStatementFails(t *testing.T) {
	for _, failing := range []string{"lose", "lost"} {
		onSimulatedRqlite(t, "v8.43.4", func(t *testing.T, eng engine.Engine) {
			ctx, w := t.Context(), &wire.Wire{Engine: eng}
			f := open(t, w)
			commits, loser := commitsWithALoser(t, f.Store(), 3)
			failures := 0
			w.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
				for i, st := range stmts {
					if st.Name == failing {
						failures++
						stmts[i].SQL = strings.Replace(st.SQL, "quorate_lost", "nowhere", 1)
					}
				}
				return send()
			})
			var writes []*store.Write
			for _, c := range commits {
				write, err := f.Store().Sync().PrepareCommit(c)
				must(t, err)
				writes = append(writes, write)
			}
			f.Store().Sync().Apply(ctx, writes, func(i int, err error) {
				if i == loser && err == nil {
					t.Errorf("%s: the loser was acknowledged", failing)
				}
			})
			if n := count(t, f, "timers WHERE execution_id='"+commits[loser].Execution.ID+"'"); n != 0 || failures == 0 {
				t.Errorf("%s: the loser has %d timers after %d failures", failing, n, failures)
			}
		})
	}
}

// newerAtOpen has the traits that an engine gets if all nodes that it meets in Open return rows for RETURNING.
type newerAtOpen struct{ engine.Engine }

func (e newerAtOpen) Traits() engine.Traits {
	traits := e.Engine.Traits()
	traits.RowsPerStatement = 1024
	return traits
}

func TestRqlite7ServesThePlainStore(t *testing.T) {
	test := func(t *testing.T, eng engine.Engine) {
		ctx, w := t.Context(), &wire.Wire{Engine: eng}
		f := open(t, w)
		s := f.Store().Sync()
		send := store.Send{DefinitionID: "record", ExecutionID: "a", Event: store.Event{ID: "event", Kind: "touch"}}
		commits, loser := commitsWithALoser(t, f.Store(), 5)
		sendWrite, err := s.PrepareSend(send)
		must(t, err)
		writes := append(make([]*store.Write, len(commits)), sendWrite)
		for i, c := range commits {
			writes[i], err = s.PrepareCommit(c)
			must(t, err)
		}
		s.Apply(ctx, writes, func(i int, err error) {
			if want := map[int]error{loser: store.ErrConflict}[i]; !errors.Is(err, want) {
				t.Errorf("write %d: %v, want %v", i, err, want)
			}
		})
		lost := loseFirstResponses(w)
		_, err = f.Store().Send(ctx, send).Await(ctx)
		must(t, err)
		if timers, events := count(t, f, "timers"), count(t, f, "quorate_inbox"); timers != 4 || events != 2 || lost.Load() != 1 {
			t.Errorf("%d timers and %d events after %d lost responses, want 4 and 2 after 1", timers, events, lost.Load())
		}
	}
	onRqlite7(t, test)
	t.Run("during an upgrade", func(t *testing.T) {
		onRqlite7(t, func(t *testing.T, eng engine.Engine) { test(t, newerAtOpen{eng}) })
	})
}

func TestRqlite7FailsAtOnceWhereRowsAreNeeded(t *testing.T) {
	onRqlite7(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		mail := echoJob(f, "mail")
		enqueued(t, mail, "plain")
		p, err := coordination.New(t.Context(), eng)
		must(t, err)
		defer func() { must(t, p.Close(context.Background())) }()
		lock, lockErr := p.Lock("lock", coordination.LockOptions{})
		election, electionErr := p.Election("election", coordination.ElectionOptions{})
		limiter, limiterErr := p.Limiter("limiter", coordination.Rate{Limit: 1, Window: time.Second})
		logs, logsErr := workspace.New(t.Context(), eng)
		entry, entryErr := workspace.NewEntry("note", none{})
		must(t, errors.Join(lockErr, electionErr, limiterErr, logsErr, entryErr))

		for name, call := range map[string]func(context.Context) error{
			"Run":      f.Run,
			"Campaign": election.Campaign,
			"Once":     func(ctx context.Context) error { return errorOf(mail.Enqueue(ctx, "", fleet.Once("key")).Await(ctx)) },
			"For":      func(ctx context.Context) error { return errorOf(mail.Enqueue(ctx, "", fleet.For("17")).Await(ctx)) },
			"Acquire":  func(ctx context.Context) error { return errorOf(lock.Acquire(ctx)) },
			"Allow":    func(ctx context.Context) error { return errorOf(limiter.Allow(ctx, "key", 1)) },
			"Append": func(ctx context.Context) error {
				return errorOf(logs.Append(ctx, workspace.Ref{Tenant: "t", Workspace: "w"}, entry))
			},
		} {
			// A call that retries would still be doing so at this deadline, which is half of the store's time limit.
			ctx, cancel := context.WithTimeout(t.Context(), 15*time.Second)
			err := call(ctx)
			if message := fmt.Sprint(err); ctx.Err() != nil || !strings.Contains(message, "7.21.4") || !strings.Contains(message, "8.23.0") {
				t.Errorf("%s: %v, want an error that names both versions", name, err)
			}
			cancel()
		}
		if n := count(t, f, "quorate_inbox"); n != 3 {
			t.Errorf("%d jobs are stored, want each of the 3 once", n)
		}
	})
}

func errorOf[T any](_ T, err error) error { return err }
