//go:build extra

package workertest_test

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// line is three processes with one worker each, whose job takes as long as its input says. Without a time it puts
// itself off.
type line struct {
	*fleet.Fleet
	t   *testing.T
	job *fleet.Method[task, none]

	mu        sync.Mutex
	begun     []string
	cancelled atomic.Int64
}

type task struct {
	Name  string
	Takes time.Duration
}

// newLine returns one whose processes have all seen that jobs are slow.
func newLine(t *testing.T, eng engine.Engine) *line {
	l := &line{t: t}
	for range 3 {
		l.Fleet = open(t, eng, fleet.WithConcurrency(1), fleet.WithTimeout(time.Hour))
		l.job = fleet.Job(l.Fleet, "d", l.work)
		run(t, l.Fleet)
	}
	time.Sleep(4 * time.Second)
	for i := range 12 {
		l.send(fmt.Sprint("first/", i), 3*time.Second)
	}
	l.drain()
	return l
}

func (l *line) work(ctx context.Context, in task) (none, error) {
	l.mu.Lock()
	l.begun = append(l.begun, in.Name)
	l.mu.Unlock()
	if in.Takes == 0 {
		return none{}, fleet.Again(time.Hour)
	}
	select {
	case <-time.After(in.Takes):
	case <-ctx.Done():
		l.cancelled.Add(1)
	}
	return none{}, ctx.Err()
}

func (l *line) send(id string, takes time.Duration, opts ...fleet.SendOption) {
	_, err := l.job.Send(l.t.Context(), id, task{id, takes}, opts...).Await(l.t.Context())
	must(l.t, err)
	time.Sleep(10 * time.Millisecond)
}

// drain waits for all jobs, and returns the ids of those that have begun since the last time.
func (l *line) drain() []string {
	until(l.t, "all is handled", func() bool { return count(l.t, l.Fleet, "quorate_inbox") == 0 })
	l.mu.Lock()
	defer l.mu.Unlock()
	begun := l.begun
	l.begun = nil
	return begun
}

// occupy keeps all workers busy, and lets them come free a second apart.
func (l *line) occupy() {
	for i := range 3 {
		l.send(fmt.Sprint("busy/", i), 4*time.Second)
		time.Sleep(time.Second)
	}
}

func TestAllProcessesServeOneLine(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		l := newLine(t, eng)
		l.occupy()
		ids := ofOneSlot("d", 6)
		for i := range 6 {
			ids = append(ids, fmt.Sprint("anywhere/", i))
		}
		for _, id := range ids {
			l.send(id, 3*time.Second)
		}
		if begun := l.drain()[3:]; !slices.Equal(begun, ids) {
			t.Errorf("the jobs have begun as %v, and were sent as %v", begun, ids)
		}
		if n := count(t, l.Fleet, "quorate_locks WHERE name LIKE 'fleet/turn/%'"); n > 0 {
			t.Errorf("%d rows of locks are left", n)
		}
	})
}

func TestUniqueJobOfTheLineMergesItsDuplicates(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		l := newLine(t, eng)
		l.occupy()
		ids := ofOneSlot("d", 3)
		for range 3 {
			for _, id := range ids {
				l.send(id, 3*time.Second, fleet.Unique())
			}
		}
		if n := count(t, l.Fleet, "quorate_inbox WHERE due=2 AND crashes=0"); n != len(ids) {
			t.Errorf("%d jobs are on offer", n)
		}
		if begun := l.drain()[3:]; !slices.Equal(begun, ids) {
			t.Errorf("these have run: %v", begun)
		}
	})
}

func TestJobOfTheLineThatIsPutOffHasNotFailed(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		l := newLine(t, eng)
		l.occupy()
		l.send("polls", 0)
		until(t, "it is put off", func() bool { return count(t, l.Fleet, "quorate_inbox WHERE due=2 AND retry_at>0") == 1 })
		status, err := l.Status(t.Context())
		must(t, err)
		failed, _, err := tables.Inbox{Store: l.Store().Sync()}.FailedEvents(t.Context(), tables.FailedQuery{})
		must(t, err)
		if s := status[0]; s.Retrying.N != 0 || s.Delayed.N != 1 || len(failed) > 0 {
			t.Errorf("%d are retrying, %d are delayed, and these have failed: %v", s.Retrying.N, s.Delayed.N, failed)
		}
	})
}

func TestIdsOfTheLineTakeTurns(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		l := newLine(t, eng)
		for range 5 {
			for i := range 6 {
				l.send(fmt.Sprint("deep/", i), 2*time.Second)
			}
		}
		l.send("late", 2*time.Second)
		if at := slices.Index(l.drain(), "late"); at < 0 || at > 9 {
			t.Errorf("behind six ids with five jobs each, a job is number %d", at)
		}
	})
}

func TestJobsOfTheLineCanBeStopped(t *testing.T) {
	testkit.Slow(t)
	for name, stop := range map[string]func(*line, string) error{
		"cancel": func(l *line, id string) error {
			_, err := l.Cancel(l.t.Context(), "d", id).Await(l.t.Context())
			return err
		},
		"terminate": func(l *line, id string) error { return l.Terminate(l.t.Context(), id) },
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				l := newLine(t, eng)
				ids := ofOneSlot("d", 5) // two run outside their owner, and two are on offer
				for _, id := range ids {
					l.send(id, time.Minute)
				}
				time.Sleep(10 * time.Second)
				for _, id := range slices.Backward(ids) {
					must(t, stop(l, id))
				}
				time.Sleep(2 * time.Second)
				if n := l.cancelled.Load(); n != 3 {
					t.Errorf("%d handlers were cancelled", n)
				}
				if begun := l.drain(); len(begun) != 3 {
					t.Errorf("these have begun: %v", begun)
				}
				for _, id := range ids {
					if x, err := l.Store().Load(t.Context(), id).Await(t.Context()); err != nil || x.Status != store.StatusCancelled {
						t.Errorf("%s is not cancelled: %v", id, err)
					}
				}
			})
		})
	}
}
