//go:build extra

package jobstest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// subjects is a worker with one job or workflow, and a method that enqueues it.
type subjects struct {
	*fleet.Fleet
	t    *testing.T
	name string
	m    mailer
	ran  harness.Lines
	log  harness.Logbook
}

// withEachSender runs a test on each engine: once the worker enqueues, and once a process that has no definitions.
func withEachSender(t *testing.T, test func(t *testing.T, s *subjects)) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		for _, name := range []string{"known", "unknown"} {
			s := newSubjects(t, eng, name)
			if name == "unknown" {
				s.m = fleet.NewMethod[string, string](open(t, eng), name, fleet.Start)
			}
			test(t, s)
			must(t, s.Close(t.Context()))
		}
	})
}

func newSubjects(t *testing.T, eng engine.Engine, name string) *subjects {
	s := &subjects{t: t, name: name}
	s.Fleet = open(t, eng, s.log.Option())
	s.m = fleet.NewMethod[string, string](s.Fleet, name, fleet.Start)
	return s
}

func (s *subjects) id(subject string) string { return s.m.IDFor("", subject) }

// starts enqueues, and expects new work.
func (s *subjects) starts(subject, in string, opts ...fleet.SendOption) {
	s.t.Helper()
	if got := enqueued(s.t, s.m, in, append(opts, fleet.For(subject))...); got != (fleet.Receipt{ID: s.id(subject)}) {
		s.t.Fatalf("%q got %+v, want new work at %s", in, got, s.id(subject))
	}
}

// isHeld enqueues, and expects a duplicate.
func (s *subjects) isHeld(subject string) {
	s.t.Helper()
	wantDuplicate(s.t, subject, enqueued(s.t, s.m, "duplicate", fleet.For(subject)), fleet.Receipt{ID: s.id(subject)})
}

func (s *subjects) cancel(subject string) {
	s.t.Helper()
	_, err := s.Cancel(s.t.Context(), s.name, s.id(subject)).Await(s.t.Context())
	must(s.t, err)
}

func (s *subjects) yields(subject, result string) {
	s.t.Helper()
	until(s.t, s.id(subject)+" returns "+result, func() bool {
		got, _, err := s.m.Load(s.t.Context(), s.id(subject))
		return err == nil && got == result
	})
}

// settle gives the worker time to notice the sends of another process.
func (*subjects) settle() { time.Sleep(3 * time.Second) }

// defineJob defines a job that does what its input says.
func (s *subjects) defineJob(opts ...fleet.Option) {
	fleet.Job(s.Fleet, s.name, func(ctx context.Context, in string) (string, error) {
		s.ran.Add(in)
		switch in {
		case "running":
			<-ctx.Done()
			return "", ctx.Err()
		case "slow":
			time.Sleep(5 * time.Second)
			s.ran.Add("slow has ended")
		case "retrying":
			return "", errors.New("try again")
		case "snoozed":
			return "", fleet.Again(time.Hour)
		case "broken":
			return "", fleet.Permanent(errors.New("broken"))
		}
		return in, nil
	}, append(opts, fleet.WithRetryPause(time.Hour))...)
}

func TestForIsHeldByAnUnfinishedJobUntilThatIsEnded(t *testing.T) {
	states := []string{"scheduled", "suspended", "running", "retrying", "snoozed"}
	for name, end := range map[string]func(s *subjects, subject string){
		"cancel":    (*subjects).cancel,
		"terminate": func(s *subjects, subject string) { must(s.t, s.Terminate(s.t.Context(), s.id(subject))) },
		"erase": func(s *subjects, subject string) {
			_, err := s.Erase(s.t.Context(), s.id(subject))
			must(s.t, err)
		},
	} {
		t.Run(name, func(t *testing.T) {
			withEachSender(t, func(t *testing.T, s *subjects) {
				s.defineJob()
				s.starts("queued", "replaced")
				s.isHeld("queued")
				end(s, "queued")
				s.starts("queued", "next")
				s.isHeld("queued")

				s.starts("scheduled", "replaced", fleet.At(time.Now().Add(time.Hour)))
				s.starts("suspended", "replaced")
				must(t, s.Suspend(t.Context(), s.id("suspended")))
				for _, state := range states[2:] {
					s.starts(state, state)
				}
				defer run(t, s.Fleet)()
				s.yields("queued", "next")
				s.settle()
				for _, state := range states {
					s.isHeld(state)
					end(s, state)
					s.starts(state, "next")
					s.yields(state, "next")
				}
				if ran := s.ran.All(); len(ran) != 3+6 {
					t.Errorf("%q have run, want three first jobs and six replacements", ran)
				}
			})
		})
	}
}

func TestForKeepsTheFirstInputAndDueTime(t *testing.T) {
	withEachSender(t, func(t *testing.T, s *subjects) {
		s.defineJob()
		defer run(t, s.Fleet)()
		s.starts("17", "first", fleet.At(time.Now().Add(5*time.Second)))
		s.isHeld("17")
		s.settle()
		s.ran.Want(t)
		s.yields("17", "first")
		s.ran.Want(t, "first")
	})
}

func TestForIsFreeAfterAJobHasEnded(t *testing.T) {
	for name, opt := range map[string]fleet.Option{"parked": nil, "failed": fleet.WithoutParking(), "unrecorded": fleet.WithoutRecord()} {
		t.Run(name, func(t *testing.T) {
			withEachSender(t, func(t *testing.T, s *subjects) {
				s.defineJob(opt)
				defer run(t, s.Fleet)()
				inputs := []string{"broken", "v1", "v2", "broken", "v1"}
				for _, in := range inputs {
					s.starts("17", in)
					s.settle()
				}
				s.ran.Want(t, inputs...)
			})
		})
	}
}

func TestForLetsAJobEnqueueOneSuccessor(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		s := newSubjects(t, eng, "poll")
		fleet.Job(s.Fleet, "poll", func(ctx context.Context, in string) (_ string, err error) {
			if in == "successor" {
				s.ran.Add(in)
				return in, nil
			}
			for range 2 {
				if in == "commit" {
					_, err = fleet.EnqueueTo(ctx, s.m, "successor", fleet.For("17"))
				} else {
					_, err = s.m.Enqueue(ctx, "successor", fleet.For("17")).Await(ctx)
				}
			}
			if fleet.Current(ctx).Attempt == 1 {
				return "", errors.New("try again")
			}
			return in, err
		})
		defer run(t, s.Fleet)()
		for _, way := range []string{"commit", "direct"} {
			s.starts("17", way)
			harness.AwaitEmptyInbox(t, s.Fleet)
			s.ran.Take(t, "successor")

			// The send that a unique job has merged must not pass for its successor.
			soon := fleet.At(time.Now().Add(time.Second))
			s.starts("17", way, fleet.Unique(), soon)
			s.starts("17", way, fleet.Unique(), soon)
			harness.AwaitEmptyInbox(t, s.Fleet)
			s.ran.Take(t, "successor")
		}
	})
}

func TestForChainIsStoppedByTerminate(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		s := newSubjects(t, eng, "poll")
		fleet.Job(s.Fleet, "poll", func(ctx context.Context, in string) (string, error) {
			s.ran.Add(in)
			if in == "successor" {
				return in, nil
			}
			_, err := fleet.EnqueueTo(ctx, s.m, "successor", fleet.For("17"))
			<-ctx.Done() // The job succeeds although it is interrupted.
			return in, err
		})
		defer run(t, s.Fleet)()
		s.starts("17", "first")
		until(t, "the job runs", func() bool { return len(s.ran.All()) == 1 })
		must(t, s.Terminate(t.Context(), s.id("17")))
		s.settle()
		harness.AwaitEmptyInbox(t, s.Fleet)
		s.ran.Want(t, "first")
	})
}

func TestForWithUniqueRunsOnceMore(t *testing.T) {
	withEachSender(t, func(t *testing.T, s *subjects) {
		s.defineJob()
		defer run(t, s.Fleet)()
		s.starts("17", "slow", fleet.Unique())
		s.settle()
		for range 3 {
			s.starts("17", "again", fleet.Unique())
		}
		s.isHeld("17")
		harness.AwaitEmptyInbox(t, s.Fleet)
		s.ran.Want(t, "slow", "slow has ended", "again")
	})
}

func TestForRunsARetriedJobAfterTheNewerOne(t *testing.T) {
	withEachSender(t, func(t *testing.T, s *subjects) {
		s.defineJob()
		defer run(t, s.Fleet)()
		s.starts("17", "broken")
		s.settle()
		s.starts("17", "slow")
		s.settle()
		parked, err := s.Parked(t.Context(), 0, 10)
		must(t, err)
		must(t, s.Replay(t.Context(), parked[len(parked)-1].Seq))
		until(t, "the retry", func() bool { return len(s.ran.All()) == 4 })
		s.ran.Want(t, "broken", "slow", "slow has ended", "broken")
	})
}

func TestForInEnqueueToIsDecidedAtTheCommit(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		s := newSubjects(t, eng, "sync")
		later, acme := fleet.At(time.Now().Add(time.Hour)), fleet.Under("acme/")
		fan := fleet.Job(s.Fleet, "fan", func(ctx context.Context, _ string) (string, error) {
			// The checkpoint has to keep the claims for the second attempt.
			_, err := fleet.Memo(ctx, "enqueue", func(ctx context.Context, _ string) (none, error) {
				for _, subject := range []string{"free", "taken", "free"} {
					got, err := fleet.EnqueueTo(ctx, s.m, "of the commit", fleet.For(subject), later)
					if got != (fleet.Receipt{ID: "acme/sync:" + subject}) {
						t.Errorf("%s: %+v, %v", subject, got, err)
					}
				}
				return none{}, nil
			})
			if fleet.Current(ctx).Attempt == 1 {
				return "", errors.New("try again")
			}
			time.Sleep(5 * time.Second)
			return "done", err
		})
		run(t, s.Fleet)
		fans := []fleet.Receipt{enqueued(t, fan, "", acme), enqueued(t, fan, "", acme), enqueued(t, fan, "", acme)}
		s.settle()
		enqueued(t, s.m, "before the commit", acme, fleet.For("taken"), later)
		for _, receipt := range fans {
			awaitResult(t, fan, receipt.ID, "done")
		}
		for condition, want := range map[string]int{
			"true": 2,
			"execution_id='acme/sync:free' AND event LIKE '%of the commit%'":      1,
			"execution_id='acme/sync:taken' AND event LIKE '%before the commit%'": 1,
			"event LIKE '%" + plan.ClaimKey + "%'":                                0,
		} {
			if n := count(t, s.Fleet, "quorate_inbox WHERE "+condition); n != want {
				t.Errorf("%d events with %s, want %d", n, condition, want)
			}
		}
	})
}

func TestForIgnoresTheClaimOfACommitThatLoses(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		st := f.Store().Sync()
		var writes []*store.Write
		for _, name := range []string{"loser", "winner", "latecomer"} {
			start, err := store.NewEvent(fleet.Start, map[string]string{"from": name})
			must(t, err)
			must(t, start.Meta.Set(plan.ClaimKey, plan.Claim{}))
			x := store.NewExecution("parent")
			if name == "loser" {
				x.Version = 5
			}
			w, err := st.PrepareCommit(&store.Commit{Execution: x, Sends: []store.Send{{DefinitionID: "sync", ExecutionID: "sync:17", Event: start}}})
			must(t, err)
			writes = append(writes, w)
		}
		st.Apply(t.Context(), writes, func(i int, err error) {
			if (err != nil) != (i == 0) {
				t.Errorf("commit %d: %v", i, err)
			}
		})
		if all, won := count(t, f, "quorate_inbox"), count(t, f, "quorate_inbox WHERE event LIKE '%winner%'"); all != 1 || won != 1 {
			t.Errorf("%d starts, of which %d are the winner's", all, won)
		}
	})
}

func TestForInATransaction(t *testing.T) {
	withEachDriver(t, func(t *testing.T, source engine.Source, begin beginTx) {
		ctx, s := t.Context(), newSubjects(t, harness.OpenEngine(t, source), "sync")
		within := func(tx engine.Execer, subject string, isDuplicate bool) {
			t.Helper()
			got, err := s.m.EnqueueTx(ctx, tx, "within", fleet.For(subject))
			must(t, err)
			if want := (fleet.Receipt{ID: s.id(subject), Duplicate: isDuplicate}); got != want {
				t.Errorf("got %+v, want %+v", got, want)
			}
		}
		s.starts("outside", "outside")
		for subject, commits := range map[string]bool{"committed": true, "undone": false} {
			tx, commit, rollback := begin()
			within(tx, subject, false)
			within(tx, subject, true)
			within(tx, "outside", true)
			beside := s.m.Enqueue(ctx, "beside", fleet.For(subject))
			if commits {
				must(t, commit())
			} else {
				must(t, rollback())
			}
			if got, err := beside.Await(ctx); err != nil || got.Duplicate != commits {
				t.Errorf("%s: %+v, %v", subject, got, err)
			}
		}
		s.defineJob()
		run(t, s.Fleet)
		s.yields("committed", "within")
		s.yields("undone", "beside")
		s.yields("outside", "outside")
	})
}

func TestForStatementsKeepTheirReceiptAfterTheJobHasEnded(t *testing.T) {
	withEachSender(t, func(t *testing.T, s *subjects) {
		s.defineJob()
		var requests []func()
		for i, in := range []string{"first", "second"} {
			stmts, receipt, err := s.m.EnqueueStatements(t.Context(), in, fleet.For("17"))
			must(t, err)
			_, err = receipt(nil)
			testkit.WantErr(t, err, store.ErrInvalid)
			requests = append(requests, func() {
				results, err := s.Store().Sync().Engine().Exec(t.Context(), stmts)
				must(t, err)
				if got, err := receipt(results); got != (fleet.Receipt{ID: s.id("17"), Duplicate: i > 0}) {
					t.Errorf("%s: %+v, %v", in, got, err)
				}
			})
			requests[i]()
		}
		defer run(t, s.Fleet)()
		s.yields("17", "first")
		for _, repeat := range requests {
			repeat()
		}
		s.settle()
		s.ran.Want(t, "first")
	})
}

func TestForKeepsItsVerdictsAfterLostAnswers(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, s, w := t.Context(), newSubjects(t, eng, "sync"), &wire.Wire{Engine: eng}
		s.defineJob()
		run(t, s.Fleet)
		s.starts("0", "slow")
		sender := fleet.NewMethod[string, string](open(t, w), "sync", fleet.Start)
		var requests atomic.Int64
		w.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
			results, err := send()
			if wire.Has(stmts, "verdict") && requests.Add(1)%2 == 1 {
				time.Sleep(6 * time.Second) // All jobs end before the request is sent again.
				return nil, wire.ErrLost
			}
			return results, err
		})
		var futures []*actor.Future[fleet.Receipt]
		for i := range 4 {
			futures = append(futures, sender.Enqueue(ctx, "quick", fleet.For(fmt.Sprint(i))))
		}
		receipts, err := actor.AwaitAll(ctx, futures...)
		must(t, err)
		for i, got := range receipts {
			if got.Duplicate != (i == 0) {
				t.Errorf("subject %d: %+v", i, got)
			}
		}
		harness.AwaitEmptyInbox(t, s.Fleet)
		canLose := eng.Traits().Name != "sqlite"
		if ran := s.ran.All(); len(ran) != 2+3 || canLose != (requests.Load() > 1) {
			t.Errorf("%q have run after %d requests", ran, requests.Load())
		}
	})
}

func TestForRefuses(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		mail, subject := echoJob(f, "mail"), fleet.For("17")
		fleet.Define[none](f, "handler")
		_, empty := mail.Enqueue(ctx, "", fleet.For("")).Await(ctx)
		_, once := mail.Enqueue(ctx, "", subject, fleet.Once("k")).Await(ctx)
		_, uniqueOnce := mail.Enqueue(ctx, "", subject, fleet.Unique(), fleet.Once("k")).Await(ctx)
		_, send := mail.Send(ctx, "id", "", subject).Await(ctx)
		_, call := mail.Call(ctx, "id", "", subject).Await(ctx)
		_, untyped := f.Send(ctx, "mail", "id", fleet.Start, nil, subject).Await(ctx)
		_, statements := mail.SendStatements(ctx, "id", "", subject)
		_, handler := fleet.NewMethod[none, none](f, "handler", fleet.Start).Enqueue(ctx, none{}, subject).Await(ctx)
		_, under := mail.Send(ctx, "acme/1", "", fleet.Under("acme/")).Await(ctx)
		for i, err := range []error{empty, once, uniqueOnce, send, call, untyped, statements, handler, under} {
			if !errors.Is(err, store.ErrInvalid) || !strings.Contains(err.Error(), "For") {
				t.Errorf("case %d: %v", i, err)
			}
		}
		_, err := mail.EnqueueTx(ctx, nil, "", subject)
		testkit.WantErr(t, err, store.ErrInvalid)
		if n := count(t, f, "quorate_inbox"); n != 0 {
			t.Errorf("%d events", n)
		}
	})
}

func TestIDFor(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		long := strings.Repeat("x", 128)
		for _, c := range []struct{ prefix, name, subject, want string }{
			{"acme/", "sync", "17", "acme/sync:17"},
			{"zeta/", "sync", "17", "zeta/sync:17"},
			{"a/", "b:c/d", "e", "a/b%3Ac%2Fd:e"},
			{"a/", "b", "c/d:e", "a/b:c%2Fd:e"},
			{"a/", "b", "c%2Fd:e", "a/b:c%252Fd:e"},
			{"a/", "b", `é '"?{}\`, `a/b:é '"?{}\`},
			{"a/", "b", long, "a/b:" + long},
			{"a/", "b", long + "x", "a/b:%230ec9eb33e74510bcdd1f2ea55206e82f"},
			{"a/", "b", "\x00", "a/b:%236e340b9cffb37a989ca544e6bb780a2c"},
			{"a/", "b", "\xff", "a/b:%23a8100ae6aa1940d0b663bb31cd466142"},
		} {
			m := fleet.NewMethod[string, string](f, c.name, fleet.Start)
			if got := m.IDFor(c.prefix, c.subject); got != c.want {
				t.Errorf("IDFor returns %q, want %q", got, c.want)
			}
			for _, isDuplicate := range []bool{false, true} {
				want := fleet.Receipt{ID: c.want, Duplicate: isDuplicate}
				if got := enqueued(t, m, "", fleet.Under(c.prefix), fleet.For(c.subject)); got != want {
					t.Errorf("got %+v, want %+v", got, want)
				}
			}
		}
	})
}
