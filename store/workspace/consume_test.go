package workspace_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

type handler = func(ctx context.Context, tx *workspace.Tx, events []workspace.Envelope) error

// startConsumer consumes until the test ends. It fails the test if the consumer ends earlier.
func startConsumer(t *testing.T, s *workspace.Store, consumer string, handle handler) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	var wg sync.WaitGroup
	wg.Go(func() {
		if err := s.Consume(ctx, ref, consumer, handle); !errors.Is(err, context.Canceled) {
			t.Errorf("consumer %s has ended: %v", consumer, err)
		}
	})
	stop = func() { cancel(); wg.Wait() }
	t.Cleanup(stop)
	return stop
}

// listing returns a handler that adds the ids of events to the document of a consumer.
func listing(consumer string) handler {
	return func(ctx context.Context, tx *workspace.Tx, events []workspace.Envelope) error {
		list, _, err := workspace.Load[[]string](ctx, tx, "list", consumer)
		if err != nil {
			return err
		}
		return workspace.Save(tx, "list", consumer, append(list, idsOf(events)...))
	}
}

func idsOf(events []workspace.Envelope) (ids []string) {
	for _, e := range events {
		ids = append(ids, e.ID)
	}
	return ids
}

// wantListed fails unless a consumer has listed the whole log, once and in order.
func wantListed(t *testing.T, s *workspace.Store, consumer string) {
	t.Helper()
	want := `["` + strings.Join(idsOf(denseLog(t, s, ref)), `","`) + `"]`
	docs, err := s.Get(t.Context(), ref, "list", consumer)
	must(t, err)
	if len(docs) != 1 || string(docs[0].Value) != want {
		t.Errorf("%s has listed\n%s, want\n%s", consumer, docs, want)
	}
}

func position(t *testing.T, s *workspace.Store, consumer string) (seq int) {
	t.Helper()
	docs, err := s.Get(t.Context(), ref, "position", consumer)
	must(t, err)
	for _, d := range docs {
		_, err = fmt.Sscan(string(d.Value), &seq)
		must(t, err)
	}
	return seq
}

func ignore(context.Context, *workspace.Tx, []workspace.Envelope) error { return nil }

func TestConsumerTakesFewRequestsAndRestartsWithOneRead(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := &counting{Engine: openEngine(t, "")}
		s := openStore(t, eng, workspace.WithPollInterval(time.Hour))
		appendTo(t, s, ref, names("e", 2000)...)
		time.Sleep(time.Minute) // for the statistics
		requests := func() int64 { return eng.queries.Swap(0) + eng.execs.Swap(0) }
		requests()
		stop := startConsumer(t, s, "c", ignore)
		time.Sleep(time.Second)
		stop()
		if n := requests(); n > 20 || position(t, s, "c") != 2000 {
			t.Errorf("%d requests led to position %d", n, position(t, s, "c"))
		}
		requests()
		startConsumer(t, s, "c", func(context.Context, *workspace.Tx, []workspace.Envelope) error { return errors.New("again") })
		time.Sleep(time.Second)
		if n := requests(); n != 1 {
			t.Errorf("%d requests after a restart", n)
		}
	})
}

func TestConsumerContinuesAfterLostCommits(t *testing.T) {
	for what, duringHandler := range map[string]bool{"while it waits": false, "while it handles the lost events": true} {
		t.Run(what, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				eng := openEngine(t, "")
				s, producer := openStore(t, eng), openStore(t, eng)
				backup, restore := backups(t, eng)
				lose := func() {
					restore()
					appendTo(t, producer, ref, names("new", 10)...)
				}
				appendTo(t, producer, ref, names("kept", 50)...)
				var once sync.Once
				startConsumer(t, s, "c", func(ctx context.Context, tx *workspace.Tx, events []workspace.Envelope) error {
					if duringHandler && strings.HasPrefix(events[0].ID, "lost") {
						once.Do(lose)
					}
					return listing("c")(ctx, tx, events)
				})
				time.Sleep(time.Second)
				backup()
				appendTo(t, producer, ref, names("lost", 10)...)
				time.Sleep(time.Second)
				once.Do(lose)
				time.Sleep(time.Second)
				wantListed(t, s, "c")
			})
		})
	}
}

// The database loses the whole workspace. That is no erasure.
func TestConsumerContinuesAfterItsLogWasLost(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := openEngine(t, "")
		s := openStore(t, eng)
		backup, restore := backups(t, eng)
		backup()
		appendTo(t, s, ref, "a", "b", "c")
		startConsumer(t, s, "c", listing("c"))
		time.Sleep(time.Second)
		restore()
		time.Sleep(time.Second)
		appendTo(t, openStore(t, eng), ref, "d")
		time.Sleep(time.Second)
		wantListed(t, s, "c")
	})
}

func TestPageOfAnErasedLogIsNotCommitted(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := openEngine(t, "")
		s, other := openStore(t, eng), openStore(t, eng)
		appendTo(t, s, ref, "old")
		err := s.Consume(t.Context(), ref, "c", func(ctx context.Context, tx *workspace.Tx, events []workspace.Envelope) error {
			must(t, other.Erase(t.Context(), ref))
			appendTo(t, other, ref, "new")
			return listing("c")(ctx, tx, events)
		})
		testkit.WantErr(t, err, workspace.ErrErased)
		if got := position(t, s, "c"); got != 0 {
			t.Errorf("the new log has a consumer at %d", got)
		}
	})
}

func TestConsumerWaitsOutAnOutage(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := &counting{Engine: openEngine(t, "")}
		s, producer := openStore(t, eng, workspace.WithPollInterval(time.Second)), openStore(t, eng.Engine)
		var outage error = &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable}
		var once sync.Once
		appendTo(t, producer, ref, "a", "b")
		ended := make(chan error, 1)
		go func() {
			ended <- s.Consume(t.Context(), ref, "c", func(ctx context.Context, tx *workspace.Tx, events []workspace.Envelope) error {
				if events[0].ID == "b" {
					once.Do(func() { eng.fail.Store(&outage) })
				}
				if err := listing("c")(ctx, tx, events); err != nil {
					return errors.New("the handler hides the cause")
				}
				return nil
			})
		}()
		time.Sleep(time.Minute)
		if n := eng.queries.Load(); n > 75 {
			t.Errorf("%d queries in a minute of outage", n)
		}
		eng.fail.Store(nil)
		time.Sleep(5 * time.Second)
		wantListed(t, producer, "c")
		final := errors.New("for good")
		eng.fail.Store(&final)
		testkit.WantErr(t, <-ended, final)
	})
}

func TestPagesOfAConsumerFitTheHandlersTime(t *testing.T) {
	for what, c := range map[string]struct {
		perPage, perEvent time.Duration
		largest           int
	}{
		"quick":                {largest: 1000},
		"10 ms for each event": {perEvent: 10 * time.Millisecond, largest: 102},
		"3 s for each event":   {perEvent: 3 * time.Second, largest: 2},
		"1 s for any page":     {perPage: time.Second, largest: 1000},
		"3 s for any page":     {perPage: 3 * time.Second, largest: 1000},
	} {
		t.Run(what, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				s := openStore(t, openEngine(t, ""), workspace.WithPollInterval(time.Hour))
				appendTo(t, s, ref, names("e", 2*c.largest+100)...)
				var sizes []int
				stop := startConsumer(t, s, "c", func(_ context.Context, _ *workspace.Tx, events []workspace.Envelope) error {
					sizes = append(sizes, len(events))
					time.Sleep(c.perPage + c.perEvent*time.Duration(len(events)))
					return nil
				})
				time.Sleep(40 * time.Second)
				stop()
				if slices.Max(sizes) != c.largest {
					t.Errorf("pages of %v events, want up to %d", sizes, c.largest)
				}
			})
		})
	}
}

func TestPagesOfAConsumerShrinkToWhatTheLinkCarries(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := behindLink(t, &link{maxBytes: 200_000}, 20, 10)
		startConsumer(t, s, "c", listing("c"))
		time.Sleep(time.Second)
		if got := position(t, s, "c"); got != 30 {
			t.Errorf("the position is %d", got)
		}
	})
}

// Consumers with different names conflict with each other, so they need holds. Those must not stop the producer.
func TestBusyConsumersDoNotDelayAppends(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := remote{openEngine(t, "")}
		consumers := names("c", 3)
		for _, consumer := range consumers {
			startConsumer(t, openStore(t, eng), consumer, func(context.Context, *workspace.Tx, []workspace.Envelope) error {
				time.Sleep(50 * time.Millisecond)
				return nil
			})
		}
		producer := openStore(t, eng)
		for _, id := range names("e", 200) {
			began := time.Now()
			appendTo(t, producer, ref, id)
			if took := time.Since(began); took > 5*time.Millisecond {
				t.Fatalf("an append took %v", took)
			}
		}
		for _, consumer := range consumers {
			if position(t, producer, consumer) == 0 {
				t.Errorf("%s has starved", consumer)
			}
		}
	})
}

// A consumer takes no lock, so it loses to every transaction that does, unless those respect its hold.
func TestConsumerGetsOnBesideTransactionsThatLock(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := openEngine(t, "")
		s, busy := openStore(t, eng), openStore(t, eng)
		appendTo(t, s, ref, "a", "b", "c")
		startConsumer(t, s, "c", func(context.Context, *workspace.Tx, []workspace.Envelope) error {
			time.Sleep(100 * time.Millisecond)
			return nil
		})
		for began := time.Now(); time.Since(began) < time.Second; time.Sleep(20 * time.Millisecond) {
			must(t, busy.Transact(t.Context(), ref, func(_ context.Context, tx *workspace.Tx) error { return workspace.Save(tx, "kind", "name", 1) }))
		}
		if got := position(t, s, "c"); got != 3 {
			t.Errorf("the position is %d", got)
		}
	})
}

func TestConsumersThatKeepUpCommitSeldom(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := openStore(t, openEngine(t, ""), workspace.WithPollInterval(time.Second))
		var pages atomic.Int64
		consumers := names("c", 20)
		for _, consumer := range consumers {
			startConsumer(t, s, consumer, func(context.Context, *workspace.Tx, []workspace.Envelope) error { pages.Add(1); return nil })
		}
		for _, id := range names("e", 200) {
			time.Sleep(5 * time.Millisecond)
			appendTo(t, s, ref, id)
		}
		time.Sleep(time.Second)
		for _, consumer := range consumers {
			if got := position(t, s, consumer); got != 200 {
				t.Errorf("%s is at %d", consumer, got)
			}
		}
		if n := pages.Load(); n > 200 {
			t.Errorf("%d commits for 200 appends in a second", n)
		}
	})
}

// marking notes whether the application's query came with the mark of Quorate's own statements.
type marking struct {
	engine.Engine
	wasMarked bool
}

const applicationQuery = "SELECT 'application' AS owner"

func (e *marking) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if stmts[len(stmts)-1].SQL == applicationQuery {
		e.wasMarked = enginectx.ByIndex.In(ctx)
	}
	return e.Engine.Query(ctx, level, stmts)
}

// With the mark, PostgreSQL would plan the query without scans, and rqlite would return blobs as text.
func TestQueryOfAHandlerRunsAsTheApplications(t *testing.T) {
	eng := &marking{Engine: openEngine(t, ""), wasMarked: true}
	s := openStore(t, eng)
	appendTo(t, s, ref, "a")
	enough := errors.New("enough")
	err := s.Consume(t.Context(), ref, "c", func(ctx context.Context, tx *workspace.Tx, _ []workspace.Envelope) error {
		_, err := tx.Query(ctx, engine.Statement{SQL: applicationQuery})
		return cmp.Or(err, enough)
	})
	if err != enough || eng.wasMarked {
		t.Errorf("marked: %t, %v", eng.wasMarked, err)
	}
}
