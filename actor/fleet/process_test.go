package fleet_test

import (
	"context"
	"fmt"
	"os"
	"slices"
	"sync"
	"testing"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/childprocess"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

// childEnv holds the database on which this process is to run a fleet, if it is a child.
const childEnv = "QUORATE_FLEET_CHILD"

// child runs a fleet until it is killed. It says when it has handled something.
func child(at string) error {
	f, err := fleet.Open(context.Background(), database(at))
	if err != nil {
		return err
	}
	defineCounted(f, sync.OnceFunc(func() { fmt.Println("handling") }))
	return f.Run(context.Background())
}

// defineCounted defines orders that note their items and tell a total of each.
func defineCounted(f *fleet.Fleet, handled func()) {
	add := func(_ context.Context, s *fleet.Step[order], e item) error {
		s.State.Items = append(s.State.Items, e.N)
		return nil
	}
	fleet.On(fleet.Define[order](f, "order"), "item", func(ctx context.Context, s *fleet.Step[order], e item) error {
		handled()
		s.Send("total", "total of "+s.ID, "item", e)
		return add(ctx, s, e)
	})
	fleet.On(fleet.Define[order](f, "total"), "item", add)
}

// Processes that handle events are killed in the midst of it. What they had begun goes on in
// others, and each event takes effect once and in order.
func TestKilledProcesses(t *testing.T) {
	testkit.SlowConcurrent(t)
	live(t, func(t *testing.T, at string) {
		const executions, kills = 10, 2
		f := open(t, database(at))
		defineCounted(f, func() {})
		start := func() *childprocess.Process {
			c := childprocess.Start(t, childEnv+"="+at)
			if answer := c.Receive(); answer != "handling" {
				t.Fatal(answer)
			}
			return c
		}

		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		sent := make([]int, executions)
		var senders sync.WaitGroup
		for x := range executions {
			senders.Go(func() {
				for ; ctx.Err() == nil; sent[x]++ {
					send(t, f, fmt.Sprint("o", x), "item", item{sent[x]})
				}
			})
		}
		older := start()
		for range kills {
			newer := start()
			if err := older.Cmd.Process.Kill(); err != nil {
				t.Fatal(err)
			}
			older = newer
		}
		stop()
		senders.Wait()
		if err := older.Cmd.Process.Kill(); err != nil {
			t.Fatal(err)
		}

		run(t, f)
		until(t, "all events are handled", func() bool {
			left, err := f.Store().Inbox(t.Context(), store.InboxQuery{Limit: 1}).Await(t.Context())
			return err == nil && len(left) == 0
		})
		for x, n := range sent {
			want := make([]int, n)
			for i := range want {
				want[i] = i
			}
			for _, id := range []string{fmt.Sprint("o", x), fmt.Sprint("total of o", x)} {
				if _, o := load(t, f, id); !slices.Equal(o.Items, want) {
					t.Errorf("%s handled %v, sent were %d", id, o.Items, n)
				}
			}
		}
	})
}

func TestMain(m *testing.M) {
	if at := os.Getenv(childEnv); at != "" {
		fmt.Fprintln(os.Stderr, child(at))
		os.Exit(1)
	}
	goleak.VerifyTestMain(tests{m})
}

// tests are those of this package, after which what they shared is closed.
type tests struct{ *testing.M }

func (t tests) Run() int {
	code := t.M.Run()
	if shared.Cluster != nil {
		_ = shared.Close()
	}
	return code
}
