package fleet_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// Messages outlive the execution that has published them.
func TestMessagesOutliveTheirExecution(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[item]
		mails.Fail(errors.New("no answer"))
		f.Publisher("mail", mails.Publish)
		handling(func(_ context.Context, s *fleet.Step[order]) error {
			s.Publish("mail", item{1})
			s.Finish("done")
			return nil
		})(f.Fleet)
		f.Send("order", "a", "go", nil)
		remove(t, f, f.Execution("a"))
		mails.Fail(nil)
		f.Advance(time.Minute)
		if n := len(mails.Messages()); n != 1 {
			t.Errorf("%d messages", n)
		}
	})
}

// Options that are about the state of executions are refused for publishers, which have none.
func TestPublisherCannotHalt(t *testing.T) {
	f := open(t, sqlite.File(":memory:"))
	defer func() {
		if v := recover(); !strings.Contains(fmt.Sprint(v), "WithHalt") {
			t.Errorf("got %v", v)
		}
	}()
	f.Publisher("mail", func(context.Context, []fleet.Message) error { return nil }, fleet.WithHalt())
}

// A call of a publisher has all the time that it may take, also for messages that waited for the call before.
func TestTimeoutOfAPublisher(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var longest atomic.Int64
		handling(func(_ context.Context, s *fleet.Step[order]) error { s.Publish("mail", nil); return nil })(f)
		f.Publisher("mail", func(ctx context.Context, _ []fleet.Message) error {
			began := time.Now()
			defer func() { longest.Store(max(longest.Load(), int64(time.Since(began)))) }()
			select {
			case <-time.After(300 * time.Millisecond):
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		}, fleet.WithTimeout(500*time.Millisecond), fleet.WithMaxAttempts(1))
		run(t, f)
		time.Sleep(5 * time.Second)
		for n := range 50 {
			send(t, f, fmt.Sprint(n), "go", nil)
			time.Sleep(20 * time.Millisecond)
		}
		time.Sleep(time.Minute)
		parked, err := f.Parked(t.Context(), 0, 0)
		must(t, err)
		if len(parked) != 0 {
			t.Errorf("%d of 50 messages are parked (%s), though no call took longer than %s", len(parked), parked[0].Error, time.Duration(longest.Load()))
		}
	})
}

// A publisher gets what was published, and nothing that the fleet sends itself.
func TestPublisherGetsOnlyMessages(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		s := storeOn(t, eng)
		var mended atomic.Bool
		var got notes
		define := func(f *fleet.Fleet) {
			handling(func(_ context.Context, s *fleet.Step[order]) error {
				s.Publish("mail", item{1})
				s.Publish("mail", item{2})
				return nil
			})(f)
			f.Publisher("mail", func(_ context.Context, messages []fleet.Message) error {
				if !mended.Load() {
					if messages[0].Data.Raw() == `{"N":2}` {
						return fleet.Again(time.Hour)
					}
					return errors.New("no")
				}
				for _, m := range messages {
					got.add(m.Data.Raw())
				}
				return nil
			}, fleet.WithMaxAttempts(1))
		}
		stop := process(t, s, define)
		f, err := fleet.New(s)
		must(t, err)
		send(t, f, "a", "go", nil)
		time.Sleep(time.Minute)
		stop()
		parked, err := f.Parked(t.Context(), 0, 0)
		must(t, err)
		waiting, err := s.Sync().Inbox(t.Context(), store.InboxQuery{})
		must(t, err)
		if len(parked) != 1 || len(waiting) != 1 {
			t.Fatal(parked, waiting)
		}
		mended.Store(true)
		must(t, f.Replay(t.Context(), parked[0].Seq))
		must(t, f.Discard(t.Context(), waiting[0].Seq))
		defer process(t, s, define)()
		time.Sleep(time.Minute)
		if all := got.read(); len(all) != 1 {
			t.Errorf("published are %q, want only the first message", all)
		}
	})
}

// One message is bad among good ones: those are delivered, in calls that take less than they may.
func TestBadMessageAmongSlowOnes(t *testing.T) {
	onSQLite(t, func(t *testing.T, eng engine.Engine) {
		f := fleetOn(t, eng)
		var longest atomic.Int64
		handling(func(_ context.Context, s *fleet.Step[order]) error { s.Publish("mail", item{len(s.ID)}); return nil })(f)
		f.Publisher("mail", func(ctx context.Context, messages []fleet.Message) error {
			began := time.Now()
			defer func() { longest.Store(max(longest.Load(), int64(time.Since(began)))) }()
			select {
			case <-time.After(20 * time.Second):
			case <-ctx.Done():
				return ctx.Err()
			}
			for _, m := range messages {
				if m.Execution == "bad" {
					return errors.New("no such address")
				}
			}
			return nil
		}, fleet.WithTimeout(30*time.Second), fleet.WithMaxAttempts(1))
		run(t, f)
		time.Sleep(5 * time.Second)
		send(t, f, "first", "go", nil)
		time.Sleep(100 * time.Millisecond)
		for _, id := range []string{"good", "bad", "fine"} {
			send(t, f, id, "go", nil)
		}
		time.Sleep(10 * time.Minute)
		parked, err := f.Parked(t.Context(), 0, 0)
		must(t, err)
		if len(parked) != 1 {
			t.Errorf("%d messages are parked, though only one is bad, and no call took longer than %s", len(parked), time.Duration(longest.Load()))
		}
	})
}

// Messages that were delivered do not come again while all is well, and a publisher that
// panics has failed.
func TestPublishOnce(t *testing.T) {
	on(t, func(t *testing.T, source engine.Source) {
		f := open(t, source)
		fleet.On(fleet.Define[order](f, "order"), "item", func(_ context.Context, s *fleet.Step[order], e item) error { s.Publish("log", e); return nil })
		var calls, got atomic.Int64
		f.Publisher("log", func(_ context.Context, messages []fleet.Message) error {
			if calls.Add(1) == 1 {
				panic("boom")
			}
			got.Add(int64(len(messages)))
			return nil
		})
		run(t, f)
		const messages = 200
		for n := range messages {
			send(t, f, fmt.Sprint(n%7), "item", item{n})
		}
		until(t, "all messages are delivered", func() bool {
			left, err := f.Store().PendingOutbox(t.Context(), store.OutboxQuery{}).Await(t.Context())
			inbox, inboxErr := f.Store().Inbox(t.Context(), store.InboxQuery{}).Await(t.Context())
			return errors.Join(err, inboxErr) == nil && len(left)+len(inbox) == 0
		})
		if n := got.Load(); n != messages {
			t.Errorf("%d messages were delivered %d times", messages, n)
		}
	})
}
