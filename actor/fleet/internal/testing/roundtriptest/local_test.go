//go:build extra

package roundtriptest

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/bubble"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// notifyingWire is a wire that keeps the notifications of its engine.
type notifyingWire struct {
	wire.Wire
}

func (w *notifyingWire) Notification(channel string) engine.Statement {
	return w.Engine.(engine.Notifier).Notification(channel)
}

func (w *notifyingWire) Listen(ctx context.Context, channel string, wake func()) error {
	return w.Engine.(engine.Notifier).Listen(ctx, channel, wake)
}

// selfSender is a process on PostgreSQL that owns all slots of the jobs that it sends. Requests take no time.
type selfSender struct {
	notifyingWire
	fleet   *fleet.Fleet
	job     *fleet.Method[int, int]
	stop    func()
	started chan time.Time
}

func (s *selfSender) define(f *fleet.Fleet) *fleet.Method[int, int] {
	return fleet.Job(f, "job", func(context.Context, int) (int, error) {
		s.started <- time.Now()
		return 0, nil
	})
}

func withSelfSender(t *testing.T, test func(*testing.T, *selfSender)) {
	postgrestest.Require(t)
	source := bubble.Outside(t, postgres.Server(postgrestest.Schema(t)))
	faketime.Test(t, func(t *testing.T) {
		eng, err := source(t.Context())
		must(t, err)
		s := &selfSender{started: make(chan time.Time, 10)}
		s.Engine = eng
		s.fleet = harness.Open(t, s)
		s.job = s.define(s.fleet)
		s.stop = harness.Run(t, s.fleet)
		settle()
		time.Sleep(700 * time.Millisecond) // between two regular polls
		test(t, s)
	})
}

// onSend sets a hook for the requests that send events.
func (s *selfSender) onSend(hook func(wire.Request) ([]engine.Result, error)) {
	s.OnWrite(func(stmts []engine.Statement, send wire.Request) ([]engine.Result, error) {
		if wire.Has(stmts, "sent") {
			return hook(send)
		}
		return send()
	})
}

// wantOneStart checks that a job starts within a time from now, and does not start again.
func (s *selfSender) wantOneStart(t *testing.T, within time.Duration) {
	t.Helper()
	began := time.Now()
	settle()
	if starts := len(s.started); starts != 1 {
		t.Fatalf("the job has started %d times", starts)
	}
	if waited := (<-s.started).Sub(began); waited > within {
		t.Errorf("the job has waited %v, want at most %v", waited, within)
	}
}

// afterNotification is the pause between a notification and its poll.
const afterNotification = time.Millisecond

func TestASingleJobTakesTwoRequests(t *testing.T) {
	withSelfSender(t, func(t *testing.T, s *selfSender) {
		var requests atomic.Int64
		count := func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			requests.Add(1)
			time.Sleep(roundTrip)
			return send()
		}
		s.OnRead(count)
		s.OnWrite(count)
		counts := make([]int64, 31)
		for i := range counts {
			s.job.Enqueue(t.Context(), 0)
			<-s.started
			time.Sleep(2 * roundTrip)
			counts[i] = requests.Swap(0)
		}
		// Some jobs coincide with the fleet's regular requests.
		if median := slices.Sorted(slices.Values(counts))[len(counts)/2]; median != 2 {
			t.Errorf("the jobs have taken %v requests", counts)
		}
	})
}

func TestAJobStartsAtOnceIfItsResponseIsLost(t *testing.T) {
	withSelfSender(t, func(t *testing.T, s *selfSender) {
		s.onSend(func(send wire.Request) ([]engine.Result, error) {
			s.onSend(func(again wire.Request) ([]engine.Result, error) {
				time.Sleep(3 * time.Second)
				return again()
			})
			_, _ = send()
			return nil, wire.ErrLost
		})
		s.job.Enqueue(t.Context(), 0)
		s.wantOneStart(t, afterNotification)
	})
}

func TestAJobDoesNotWaitForAResponseThatHangs(t *testing.T) {
	withSelfSender(t, func(t *testing.T, s *selfSender) {
		for _, untilCommit := range []time.Duration{0, 0, 100 * time.Millisecond, 350 * time.Millisecond, 700 * time.Millisecond} {
			s.onSend(func(send wire.Request) ([]engine.Result, error) {
				time.Sleep(untilCommit)
				defer time.Sleep(3 * time.Second)
				return send()
			})
			s.job.Enqueue(t.Context(), 0)
			const untilNextPoll = 2*time.Second + 10*time.Millisecond
			s.wantOneStart(t, untilCommit+untilNextPoll)
		}
	})
}

func TestAJobStartsAtOnceIfItsSlotMovesWhileItIsSent(t *testing.T) {
	for name, loss := range map[string]error{"answered": nil, "lost": wire.ErrLost} {
		t.Run(name, func(t *testing.T) {
			withSelfSender(t, func(t *testing.T, s *selfSender) {
				underWay, moved := make(chan struct{}), make(chan struct{})
				s.onSend(func(send wire.Request) ([]engine.Result, error) {
					s.OnWrite(nil)
					close(underWay)
					<-moved
					results, err := send()
					if loss != nil {
						return nil, loss
					}
					return results, err
				})
				s.job.Enqueue(t.Context(), 0)
				<-underWay
				s.stop()
				successor := harness.Open(t, s.Engine)
				s.define(successor)
				harness.Run(t, successor)
				time.Sleep(3300 * time.Millisecond) // It has read the inbox by then.
				close(moved)
				s.wantOneStart(t, afterNotification)
			})
		})
	}
}

// The worker has to read the inbox first, since the missing number may be an earlier event of the same execution.
func TestAJobStartsAtOnceBehindAGapInTheNumbers(t *testing.T) {
	withSelfSender(t, func(t *testing.T, s *selfSender) {
		harness.ByHand(t, s.fleet, "SELECT nextval(pg_get_serial_sequence('quorate_inbox','seq')) AS skipped")
		s.job.Enqueue(t.Context(), 0)
		s.wantOneStart(t, afterNotification)
	})
}

// The worker does not get the responses of another asynchronous store, even if the synchronous store is the same.
func TestASendThroughAnotherStoreNotifies(t *testing.T) {
	withSelfSender(t, func(t *testing.T, s *selfSender) {
		other, err := actor.New(s.fleet.Store().Sync())
		must(t, err)
		sender, err := fleet.New(other)
		must(t, err)
		fleet.NewMethod[int, int](sender, "job", fleet.Start).Enqueue(t.Context(), 0)
		s.wantOneStart(t, afterNotification)
		must(t, sender.Close(t.Context()))
		must(t, other.Close(t.Context()))
	})
}
