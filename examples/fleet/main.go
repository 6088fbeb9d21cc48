// Fleet drives some thousand orders through three worker processes, kills one of them on the
// way, and proves with plain SQL that everything happened, and happened once.
//
//	go run ./examples/fleet                 # on a temporary SQLite file
//	go run ./examples/fleet -db fleet.db    # on one that stays: a second run changes nothing
//	go run ./examples/fleet -db http://localhost:4001,http://localhost:4003
//	go run ./examples/fleet -db postgres://user:password@localhost/db
//
// What an order does is in orders.go. The program starts itself as the workers, which do
// nothing but call Run.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

// workerEnv holds the database of a worker. Without it the program starts them.
const workerEnv = "QUORATE_EXAMPLE_WORKER"

// lease is how long the work of a killed worker waits, unless the other workers notice its death, as they do on Linux.
// The default of 15 s is too long to watch.
const lease = 3 * time.Second

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	var err error
	if db := os.Getenv(workerEnv); db != "" {
		err = work(ctx, db)
	} else {
		db := flag.String("db", "", "SQLite `file` or URL to use; the default is a temporary file")
		orders := flag.Int("orders", 3000, "`number` of orders")
		flag.Parse()
		err = stage(ctx, *db, *orders, os.Stdout)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "fleet:", err)
		os.Exit(1)
	}
}

func source(db string) engine.Source {
	switch {
	case strings.HasPrefix(db, "http"):
		return client.Cluster(strings.Split(db, ","))
	case strings.HasPrefix(db, "postgres"):
		return postgres.Server(db)
	}
	return sqlite.File(db)
}

// work is a worker: it handles events until its standard input ends.
func work(ctx context.Context, db string) error {
	f, err := fleet.Open(ctx, source(db), fleet.WithLease(lease))
	if err != nil {
		return err
	}
	defer f.Close(context.Background())
	define(f)
	ctx, stop := context.WithCancel(ctx)
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		stop()
	}()
	err = f.Run(ctx)
	if ctx.Err() == nil {
		return err
	}
	return nil
}

// stage starts the workers, sends what customers do, and verifies what became of it.
func stage(ctx context.Context, db string, orders int, out io.Writer) error {
	if db == "" {
		dir, err := os.MkdirTemp("", "fleet")
		if err != nil {
			return err
		}
		defer os.RemoveAll(dir)
		db = filepath.Join(dir, "fleet.db")
	}
	f, err := fleet.Open(ctx, source(db))
	if err != nil {
		return err
	}
	defer f.Close(context.Background())
	begin := time.Now()
	say := func(format string, args ...any) {
		fmt.Fprintf(out, "%5.1f s  %s\n", time.Since(begin).Seconds(), fmt.Sprintf(format, args...))
	}

	workers := make([]*worker, 3)
	for i := range workers {
		if workers[i], err = start(db); err != nil {
			return err
		}
		defer workers[i].end()
	}
	say("%d workers share the orders", len(workers))
	if err := send(ctx, f, 0, orders/2); err != nil {
		return err
	}
	say("%d orders are placed", orders/2)
	if err := workers[0].cmd.Process.Kill(); err != nil {
		return err
	}
	say("a worker is killed in the midst of its work")
	if err := send(ctx, f, orders/2, orders); err != nil {
		return err
	}
	say("%d orders are placed", orders)
	say("waiting for the orders; those of the killed worker may have to wait until its lease of %v ends", lease)
	for waiting := true; waiting; {
		time.Sleep(50 * time.Millisecond)
		if waiting, err = events(ctx, f); err != nil {
			return err
		}
	}
	say("all is done")
	return verify(ctx, f.Store().Sync().Engine(), orders, out)
}

// customer says what an order is, and what its customer does next: "paid", "cancelled", or
// nothing.
func customer(i int) (o Order, then string) {
	o = Order{Merchant: fmt.Sprint("merchant ", i%20), Cents: int64(500 + i*7%1000), Patience: time.Hour}
	switch i % 10 {
	case 0:
		o.Patience = time.Second
		return o, ""
	case 1:
		return o, "cancelled"
	}
	return o, "paid"
}

// send sends the events of some orders, all at the same time.
func send(ctx context.Context, f *fleet.Fleet, from, to int) error {
	var g errgroup.Group
	for i := from; i < to; i++ {
		g.Go(func() error {
			id := fmt.Sprint("order ", i)
			order, then := customer(i)
			_, err := f.Send(ctx, "order", id, "placed", order).Await(ctx)
			if then != "" && err == nil {
				_, err = f.Send(ctx, "order", id, then, nil).Await(ctx)
			}
			return err
		})
	}
	return g.Wait()
}

// events reports whether any event waits to be handled, now or later.
func events(ctx context.Context, f *fleet.Fleet) (bool, error) {
	now, err := f.Store().Inbox(ctx, store.InboxQuery{Limit: 1}).Await(ctx)
	later, err2 := f.Store().Inbox(ctx, store.InboxQuery{Limit: 1, Until: time.Now().Add(24 * time.Hour)}).Await(ctx)
	return len(now)+len(later) > 0, errors.Join(err, err2)
}

// worker is a process that handles events.
type worker struct {
	cmd   *exec.Cmd
	stdin io.Closer
}

func start(db string) (*worker, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, err
	}
	cmd := exec.Command(program)
	cmd.Env = append(os.Environ(), workerEnv+"="+db)
	cmd.Stderr = os.Stderr
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	return &worker{cmd, stdin}, cmd.Start()
}

// end lets the worker finish what it has begun.
func (w *worker) end() {
	_ = w.stdin.Close()
	_ = w.cmd.Wait()
}
