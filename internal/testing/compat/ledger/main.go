// Ledger is a process in the test of events across releases. It answers each line of its standard input with one line.
//
//	ledger ENGINE ADDRESS
//
// The commands are:
//
//	send KIND KEY   sends an event with a Once key
//	tx KIND KEY     does the same with SendStatements
//	fail KEY        works until the event with that key has run out of attempts
//	mend N          retries what is parked, works until the ledger has N entries, and prints those
package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

type (
	ledger struct{ Entries []string }
	entry  struct{ Key string }
)

const name, id = "ledger", "l"

var ctx = context.Background()

func main() {
	source := map[string]engine.Source{
		"sqlite": sqlite.File(os.Args[2]), "rqlite": client.Cluster([]string{os.Args[2]}), "postgres": postgres.Server(os.Args[2]),
	}[os.Args[1]]
	f := must(fleet.Open(ctx, source))
	fmt.Println("open")
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		fmt.Println(perform(f, source, strings.Fields(lines.Text())))
	}
}

func perform(f *fleet.Fleet, source engine.Source, command []string) any {
	switch command[0] {
	case "send":
		must(f.Send(ctx, name, id, command[1], entry{command[2]}, fleet.Once(command[2])).Await(ctx))
	case "tx":
		stmts := must(f.SendStatements(ctx, name, id, command[1], entry{command[2]}, fleet.Once(command[2])))
		must(f.Store().Sync().Engine().Exec(ctx, stmts))
	case "fail":
		_, stop := work(source, command[1])
		defer stop()
		for len(must(f.Parked(ctx, 0, 1))) == 0 {
			time.Sleep(10 * time.Millisecond)
		}
	case "mend":
		for _, e := range must(f.Parked(ctx, 0, 100)) {
			check(f.Replay(ctx, e.Seq))
		}
		ledgers, stop := work(source, "")
		defer stop()
		n := must(strconv.Atoi(command[1]))
		l, _, err := ledgers.Wait(ctx, id, func(l ledger, _ *store.Execution) bool { return len(l.Entries) >= n })
		check(err)
		return strings.Join(l.Entries, ", ")
	}
	return "done"
}

// work starts a worker that fails the events with one key.
func work(source engine.Source, failing string) (_ *fleet.Definition[ledger], stop func()) {
	f := must(fleet.Open(ctx, source))
	ledgers := fleet.Define[ledger](f, name, fleet.WithMaxAttempts(1))
	for _, kind := range []string{"paid", "refunded"} {
		fleet.On(ledgers, kind, func(_ context.Context, s *fleet.Step[ledger], e entry) error {
			if e.Key == failing {
				return errors.New("the bank is down")
			}
			s.State.Entries = append(s.State.Entries, kind+" "+e.Key)
			return nil
		})
	}
	running, cancel := context.WithCancel(ctx)
	ended := make(chan error)
	go func() { ended <- f.Run(running) }()
	return ledgers, func() {
		cancel()
		if err := <-ended; !errors.Is(err, context.Canceled) {
			check(err)
		}
		check(f.Close(ctx))
	}
}

func must[T any](v T, err error) T {
	check(err)
	return v
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
