// Branches is a program for a test, which builds it with this tree and with earlier releases. Its workflow takes one of two
// branches, in a way that the run's id chooses. It takes the name of an engine, which it ignores, and the path of a SQLite
// file. It answers each line of its input with the steps that it has executed meanwhile:
//
//	run marked    begins to handle events, with the version of the workflow that has markers
//	run unmarked  the same with the version before it
//	start ID      starts a run, and waits until that stands still
//	note ID       sends it a message, and waits likewise
//	await ID      waits until it has finished
//	stop now      stops handling events
package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log"
	"os"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

const note = flow.Message[int]("note")

type declined struct{ Code int }

func (declined) Error() string { return "declined" }

var executed struct {
	sync.Mutex
	steps []string
}

func step(r *flow.Run, name string) {
	_, _ = flow.Do(r, name, func(context.Context, string) (int, error) {
		executed.Lock()
		defer executed.Unlock()
		executed.steps = append(executed.steps, name)
		return 0, nil
	})
}

func fail(r *flow.Run, why error) error {
	_, err := flow.Do(r, "pay", func(context.Context, string) (int, error) { return 0, fleet.Permanent(why) })
	return err
}

// order waits for two messages.
func order(r *flow.Run, marked bool) error {
	step(r, "reserve")
	var invoice bool
	switch r.ID() {
	case "type":
		invoice = errors.As(fail(r, declined{51}), new(declined))
	case "method":
		invoice = errors.Is(fail(r, syscall.ENOENT), fs.ErrNotExist)
	case "sentinel":
		invoice = errors.Is(fail(r, fs.ErrClosed), fs.ErrClosed)
	case "added":
		if marked {
			step(r, "screen")
		}
		fallthrough
	default:
		invoice = marked && r.Changed("invoices")
	}
	if r.ID() == "missed" {
		_, _ = flow.Expect(r, note).Await()
	}
	step(r, map[bool]string{false: "card", true: "invoice"}[invoice])
	if r.ID() != "missed" {
		_, _ = flow.Expect(r, note).Await()
	}
	_, err := flow.Expect(r, note).Await()
	step(r, "ship")
	return err
}

func main() {
	ctx := context.Background()
	f := must(fleet.Open(ctx, sqlite.File(os.Args[2]), fleet.WithLease(4*time.Second)))
	marked := false
	orders := flow.Define(f, "order", func(r *flow.Run, _ int) (int, error) { return 0, order(r, marked) })
	running, stop := context.WithCancel(ctx)
	defer stop()
	stopped := make(chan error)
	fmt.Println("open")
	for {
		var command, word string
		if n, _ := fmt.Scanln(&command, &word); n == 0 {
			return
		}
		switch command {
		case "run":
			marked = word == "marked"
			go func() { stopped <- f.Run(running) }()
		case "start":
			must(orders.Send(ctx, word, 0).Await(ctx))
			awaitStandstill(ctx, f, word)
		case "note":
			must(flow.Send(ctx, orders, word, note, 0).Await(ctx))
			awaitStandstill(ctx, f, word)
		case "await":
			must(flow.Result(ctx, orders, word))
		case "stop":
			stop()
			<-stopped
			must(0, f.Close(ctx))
		}
		executed.Lock()
		fmt.Println(executed.steps)
		executed.steps = nil
		executed.Unlock()
	}
}

// awaitStandstill returns when a run has no event, or one that is left to another program.
func awaitStandstill(ctx context.Context, f *fleet.Fleet, id string) {
	for {
		waiting := must(f.Inspect(ctx, id)).Waiting
		if len(waiting) == 0 || slices.ContainsFunc(waiting, func(e store.InboxEntry) bool { return e.Error != "" }) {
			return
		}
		time.Sleep(20 * time.Millisecond)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return v
}
