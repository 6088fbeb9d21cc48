// Failover commits as fast as it can to an rqlite cluster of its own, and kills the leader meanwhile.
//
//	go run ./examples/failover
//
// It shows the commits a second, and the futures that are in flight. Those wait during the election, and then
// resolve as if nothing had happened. The nodes are real if there is an rqlited on PATH or in RQLITED, and simulated otherwise.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"os"
	"os/signal"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := run(ctx, os.Stdout, 500*time.Millisecond); err != nil {
		log.Fatal(err)
	}
}

// window is how many futures may be unresolved.
const window = 1000

// run prints a line for each tick. It kills the leader after some, and ends after as many more in which commits were stored.
func run(ctx context.Context, out io.Writer, tick time.Duration) error {
	c, err := startCluster(ctx)
	if err != nil {
		return err
	}
	defer c.close()
	fmt.Fprintln(out, c.about)
	s, err := actor.Open(ctx, client.Cluster(c.urls))
	if err != nil {
		return err
	}
	defer s.Close(ctx)

	var sent, stored atomic.Int64
	futures := make(chan *actor.CommitFuture, window-2) // and one in the hands of each goroutine
	group, running := errgroup.WithContext(ctx)
	sending, stop := context.WithCancel(running)
	defer stop()
	group.Go(func() error {
		defer close(futures)
		for sending.Err() == nil {
			sent.Add(1)
			select {
			case futures <- s.Save(running, store.NewExecution("order")):
			case <-running.Done():
			}
		}
		return nil
	})
	group.Go(func() error {
		for future := range futures {
			if _, err := future.Await(running); err != nil {
				return err
			}
			stored.Add(1)
		}
		return nil
	})
	show := func() {
		for busyTicks := 0; busyTicks < 5 && running.Err() == nil; {
			before, began := stored.Load(), time.Now()
			time.Sleep(tick)
			now := stored.Load()
			fmt.Fprintf(out, "%7.0f commits a second, %4d futures in flight\n", float64(now-before)/time.Since(began).Seconds(), sent.Load()-now)
			if now > before {
				busyTicks++
			}
		}
	}
	group.Go(func() error {
		defer stop()
		show()
		fmt.Fprintln(out, "killing the leader")
		if err := c.killLeader(running); err != nil {
			return err
		}
		show()
		return nil
	})
	if err := group.Wait(); err != nil {
		return err
	}
	return verify(ctx, s, stored.Load(), out)
}

// verify counts the rows by plain SQL. A commit that was applied twice would show in its version.
func verify(ctx context.Context, s *actor.Store, acknowledged int64, out io.Writer) error {
	results, err := s.Sync().Engine().Query(ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT count(*) FROM executions WHERE version=1"}})
	if err != nil {
		return err
	}
	if rows, _ := results[0].Fields(0, 1)[0].Int(); rows != acknowledged {
		return fmt.Errorf("%d commits were acknowledged, but %d are stored", acknowledged, rows)
	}
	fmt.Fprintf(out, "all %d commits are stored, each once, and no future has failed\n", acknowledged)
	return nil
}
