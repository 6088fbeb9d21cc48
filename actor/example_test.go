package actor_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// open returns a store on a database in memory, and what closes it.
func open(ctx context.Context) (*actor.Store, func()) {
	s, err := actor.Open(ctx, sqlite.File(":memory:"), actor.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		panic(err)
	}
	return s, func() {
		if err := s.Close(ctx); err != nil {
			panic(err)
		}
	}
}

// Commit returns immediately, and its future reports whether the commit succeeded.
func ExampleStore_Commit() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	e := store.NewExecution("checkout")
	e.ID = "order-1"
	future := s.Commit(ctx, &store.Commit{
		Execution: e,
		Timers:    []store.TimerOp{store.Schedule("payment", time.Unix(1_700_000_000, 0))},
	})
	// ... do something else ...
	done, err := future.Await(ctx)
	fmt.Println(done.ID, done.Version, err)

	// Another one on the same version loses.
	_, err = s.Save(ctx, e).Await(ctx)
	fmt.Println(errors.Is(err, store.ErrConflict))
	fmt.Println(err)
	// Output:
	// order-1 1 <nil>
	// true
	// execution "order-1": conflict: expected none, found version 1
}

// A worker that selects between sending and being told to stop.
func ExampleStore_Mailbox() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()
	stop := make(chan struct{})

	e := store.NewExecution("checkout")
	e.ID = "order-1"
	request, future, err := s.PrepareCommit(ctx, &store.Commit{Execution: e})
	if err != nil {
		fmt.Println(err)
		return
	}
	select {
	case s.Mailbox() <- request:
		done, err := future.Await(ctx)
		fmt.Println(done.ID, done.Version, err)
	case <-s.Done():
		fmt.Println("the store is closing")
	case <-stop:
		fmt.Println("told to stop")
	}
	// Output:
	// order-1 1 <nil>
}

// Each commit builds on the previous one without waiting for it. If one fails, all later commits fail too.
func ExampleCommitFuture_Next() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	e := store.NewExecution("checkout")
	e.ID = "order-1"
	var futures []*actor.CommitFuture
	for _, status := range []store.Status{store.StatusPending, store.StatusRunning, store.StatusDone} {
		e.Status = status
		future := s.Save(ctx, e)
		futures = append(futures, future)
		e = future.Next()
	}
	done, err := futures[2].Await(ctx)
	fmt.Println(done.Version, done.Execution().Status, err)
	// Output:
	// 3 DONE <nil>
}

// AwaitAll returns the values of the futures that succeeded, and one error that joins all failures.
func ExampleAwaitAll() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	var futures []*actor.CommitFuture
	for _, id := range []string{"order-1", "order-2", "order-1"} {
		e := store.NewExecution("checkout")
		e.ID = id
		futures = append(futures, s.Save(ctx, e))
	}
	all, err := actor.AwaitAll(ctx, futures...)
	for _, done := range all {
		fmt.Printf("%q at version %d\n", done.ID, done.Version)
	}
	fmt.Println(err)
	// Output:
	// "order-1" at version 1
	// "order-2" at version 1
	// "" at version 0
	// future 2: execution "order-1": conflict: expected none, found version 1
}

// A caller that would rather shed load than wait.
func ExampleStore_Try() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()
	try := s.Try()

	e := store.NewExecution("checkout")
	e.ID = "order-1"
	future := try.Save(ctx, e)
	if _, _, err := future.Poll(); errors.Is(err, store.ErrOverloaded) {
		fmt.Println("busy, try later") // known at once
		return
	}
	done, err := future.Await(ctx)
	fmt.Println(done.Version, err)
	// Output:
	// 1 <nil>
}

// Close waits for accepted operations until its context ends, and reports how many it abandoned.
func ExampleStore_Close() {
	ctx := context.Background()
	s, closeStore := open(ctx)
	defer closeStore()

	e := store.NewExecution("checkout")
	e.ID = "order-1"
	future := s.Save(ctx, e)

	window, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	err := s.Close(window)
	if left, ok := errors.AsType[*actor.CloseError](err); ok {
		fmt.Println(left.Unsent, "never sent,", left.InFlight, "cut short")
	}

	done, resolved, err := future.Poll()
	fmt.Println(done.Version, resolved, err)

	_, err = s.Save(ctx, e).Await(ctx)
	fmt.Println(errors.Is(err, store.ErrClosed))
	// Output:
	// 1 true <nil>
	// true
}
