package conformance

import (
	"context"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/local"
	"github.com/quorate/quorate/internal/base/topic"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"github.com/quorate/quorate/store/sqlite"
)

func TestSQLiteEventsWakeTheirOwner(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("notifications have topics only on Linux")
	}
	dir := t.TempDir()
	eventsWakeTheirOwner(t, sqlite.File(filepath.Join(dir, "db")))
	if files, err := os.ReadDir(dir); err != nil || len(files) != 1 {
		t.Errorf("left behind: %v, %v", files, err)
	}
}

func TestPostgresEventsWakeTheirOwner(t *testing.T) {
	eventsWakeTheirOwner(t, postgres.Server(postgrestest.Database(t))) // schemas share their channels
}

func eventsWakeTheirOwner(t *testing.T, source engine.Source) {
	open := func() *store.Store {
		s, err := store.Open(t.Context(), source)
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	sender, workers := open(), open()
	defer sender.Close()
	defer workers.Close()
	var listeners sync.WaitGroup
	defer listeners.Wait()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	await := func(woken chan struct{}, who string) {
		t.Helper()
		select {
		case <-woken:
		case <-ctx.Done():
			t.Fatalf("%s was not woken", who)
		}
	}
	listen := func(topics ...topic.Topic) chan struct{} {
		woken := make(chan struct{}, 1000)
		listeners.Go(func() {
			_ = workers.Engine().(engine.Notifier).Listen(enginectx.WithTopics(ctx, topics), store.InboxChannel, func() { woken <- struct{}{} })
		})
		await(woken, "a new listener")
		return woken
	}
	send := func() {
		event, _ := store.NewEvent("go", nil)
		w, err := sender.PrepareSend(store.Send{DefinitionID: "order", ExecutionID: "a", Event: event})
		if err != nil {
			t.Fatal(err)
		}
		sender.Apply(ctx, []*store.Write{w}, func(_ int, err error) {
			if err != nil {
				t.Error(err)
			}
		})
	}
	owner, other := listen(topic.Of(store.Slot("order", "a"))), listen(topic.Of(store.Slot("order", "b")))

	const events = 30
	began := time.Now()
	for range events {
		send()
		await(owner, "the owner")
	}
	// Broadcasts go by the clock: in each 250 ms at most one with a commit, and one by itself.
	if n := len(other); n > 2*(1+int(time.Since(began)/(250*time.Millisecond))) {
		t.Errorf("%d events woke the owner of another slot %d times", events, n)
	}

	old := listen()
	for range 2 {
		send()
		await(old, "a listener without topics")
	}
	send()
	sender.Close()
	await(old, "a listener without topics, when the sender closed,")

	last := listen(topic.Of(store.Slot("order", "c")))
	eng := workers.Engine().(engine.Notifier)
	if _, err := eng.Exec(ctx, []engine.Statement{eng.Notification(store.InboxChannel)}); err != nil {
		t.Fatal(err)
	}
	await(last, "a listener with topics, by a sender without,")
}

// ownerOfAll stands for a worker in the sender's process.
type ownerOfAll struct{}

func (ownerOfAll) Owns(_, _ string) bool { return true }
func (ownerOfAll) Poll()                 {}

func TestPostgresLocalEventsWakeOnlyListenersWithoutTopics(t *testing.T) {
	s, err := store.Open(t.Context(), postgres.Server(postgrestest.Database(t)))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	var listeners sync.WaitGroup
	defer listeners.Wait()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	await := func(woken chan struct{}) {
		t.Helper()
		select {
		case <-woken:
		case <-ctx.Done():
			t.Fatal("the listener was not woken")
		}
	}
	listen := func(topics ...topic.Topic) chan struct{} {
		woken := make(chan struct{}, 100)
		listeners.Go(func() {
			_ = s.Engine().(engine.Notifier).Listen(enginectx.WithTopics(ctx, topics), store.InboxChannel, func() { woken <- struct{}{} })
		})
		await(woken)
		return woken
	}
	owner, application := listen(topic.Of(store.Slot("order", "a"))), listen()
	var receivers local.Receivers
	defer receivers.Add(ownerOfAll{})()

	// The first send carries its broadcast. The second follows too closely, so its broadcast is sent later.
	for range 2 {
		event, _ := store.NewEvent("go", nil)
		w, err := s.PrepareSend(store.Send{DefinitionID: "order", ExecutionID: "a", Event: event})
		if err != nil {
			t.Fatal(err)
		}
		s.Apply(local.With(ctx, &receivers), []*store.Write{w}, func(_ int, err error) {
			if err != nil {
				t.Error(err)
			}
		})
		await(application)
	}
	if len(owner) > 0 {
		t.Error("the owner was notified of its own event")
	}
	if resent := s.Stats().Resent; resent > 0 {
		t.Errorf("%d requests were repeated", resent)
	}
}
