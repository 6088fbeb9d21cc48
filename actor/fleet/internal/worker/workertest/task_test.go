//go:build extra

package workertest_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"runtime/pprof"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// startFleet runs a fleet, and waits until it has its slots.
func startFleet(t *testing.T, f *fleet.Fleet) {
	run(t, f)
	time.Sleep(3 * time.Second)
}

// enqueueNumbers enqueues a job for each number below n.
func enqueueNumbers(t *testing.T, job *fleet.Method[int, int], n int) []fleet.Receipt {
	t.Helper()
	var sent []*actor.Future[fleet.Receipt]
	for i := range n {
		sent = append(sent, job.Enqueue(t.Context(), i))
	}
	receipts, err := actor.AwaitAll(t.Context(), sent...)
	must(t, err)
	return receipts
}

func TestQuickJobsDoNotNoticeTheirNeighbours(t *testing.T) {
	const jobs = 100
	for name, misbehave := range map[string]func(allStarted <-chan struct{}){
		"block":           func(<-chan struct{}) { time.Sleep(5 * time.Second) },
		"wait for others": func(allStarted <-chan struct{}) { <-allStarted },
		"panic":           func(<-chan struct{}) { panic("on purpose") },
		"exit":            func(<-chan struct{}) { runtime.Goexit() },
		"lock the thread": func(<-chan struct{}) { runtime.LockOSThread() },
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				f := open(t, eng)
				var started, repeated atomic.Int32
				allStarted := make(chan struct{})
				job := fleet.Job(f, "square", func(ctx context.Context, n int) (int, error) {
					isFirstAttempt, misbehaves := fleet.Current(ctx).Attempt == 1, n%20 == 19
					if isFirstAttempt && started.Add(1) == jobs {
						close(allStarted)
					}
					if isFirstAttempt && misbehaves {
						misbehave(allStarted)
					}
					if !isFirstAttempt && !misbehaves {
						repeated.Add(1)
					}
					return n * n, nil
				})
				startFleet(t, f)
				receipts := enqueueNumbers(t, job, jobs)
				time.Sleep(5 * time.Millisecond)
				if n := started.Load(); n != jobs {
					t.Errorf("%d of %d jobs have started within 5 ms", n, jobs)
				}
				harness.AwaitEmptyInbox(t, f)
				for n, r := range receipts {
					if got, _, err := job.Load(t.Context(), r.ID); got != n*n || err != nil {
						t.Errorf("the result of job %d is %d, %v", n, got, err)
					}
				}
				if started.Load() != jobs || repeated.Load() > 0 {
					t.Errorf("%d first attempts, and %d repetitions of sound jobs", started.Load(), repeated.Load())
				}
			})
		})
	}
}

// heldCommits is an engine on which executions are created only once a channel is closed.
type heldCommits struct {
	engine.Engine
	release chan struct{}
}

func (e heldCommits) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if slices.ContainsFunc(stmts, func(st engine.Statement) bool { return st.Name == "create" }) {
		<-e.release
	}
	return e.Engine.Exec(ctx, stmts)
}

func TestJobsHoldNoGoroutineWhileTheyCommit(t *testing.T) {
	const jobs = 500
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		held := heldCommits{eng, make(chan struct{})}
		f := open(t, held, fleet.WithConcurrency(4))
		var ran atomic.Int32
		job := fleet.Job(f, "counted", func(context.Context, int) (int, error) { return int(ran.Add(1)), nil })
		enqueueNumbers(t, job, jobs)
		startFleet(t, f)
		if ran.Load() != jobs {
			t.Errorf("%d of %d jobs have run", ran.Load(), jobs)
		}
		// Idle goroutines of the pool keep the label. Their number depends on how they were scheduled.
		if labelled, inTask := goroutinesOf(t, "counted"); labelled == 0 || inTask != 0 {
			t.Errorf("%d of %d goroutines are held by jobs that wait for their commits", inTask, labelled)
		}
		close(held.release)
		harness.AwaitEmptyInbox(t, f)
		if n := count(t, f, "executions"); n != jobs || ran.Load() != jobs {
			t.Errorf("%d jobs are stored after %d runs", n, ran.Load())
		}
	})
}

// goroutinesOf counts the goroutines that a profile shows with the label of a definition, and those of them that run a
// task.
func goroutinesOf(t *testing.T, definition string) (labelled, inTask int) {
	var profile strings.Builder
	must(t, pprof.Lookup("goroutine").WriteTo(&profile, 1))
	_, stacks, _ := strings.Cut(profile.String(), "\n")
	for stack := range strings.SplitSeq(stacks, "\n\n") {
		if !strings.Contains(stack, `"definition":"`+definition+`"`) {
			continue
		}
		var n int
		_, err := fmt.Sscan(stack, &n)
		must(t, err)
		labelled += n
		if strings.Contains(stack, "worker.(*task).") {
			inTask += n
		}
	}
	return labelled, inTask
}

// Later jobs reuse the memory of earlier ones.
func TestTheContextOfAnEndedJobReachesNoLaterOne(t *testing.T) {
	const jobs = 20
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		other := fleet.NewMethod[int, int](f, "other", fleet.Start)
		var ended []context.Context
		job := fleet.Job(f, "keeper", func(ctx context.Context, n int) (int, error) {
			for i, earlier := range ended {
				if _, err := fleet.EnqueueTo(earlier, other, n); !errors.Is(err, store.ErrInvalid) {
					t.Errorf("EnqueueTo with the context of job %d: %v", i, err)
				}
				if id := fleet.Current(earlier).ID; id != fmt.Sprint(i) {
					t.Errorf("the context of job %d has the id %q", i, id)
				}
			}
			ended = append(ended, ctx)
			return n, nil
		})
		run(t, f)
		for n := range jobs {
			harness.WantReply(t, job.Call(t.Context(), fmt.Sprint(n), n), n)
		}
		if n := count(t, f, "quorate_inbox"); n != 0 {
			t.Errorf("%d events were sent", n)
		}
	})
}
