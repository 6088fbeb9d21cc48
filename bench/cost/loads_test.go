//go:build extra

package cost

import (
	"context"
	"flag"
	"fmt"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

const (
	roundSize = 500 // jobs, steps or commits at a time
	singles   = 10  // single jobs or workflows in a round, one after the other
	rounds    = 31
)

var (
	loadName = flag.String("load", "", "what TestLoad runs")
	address  = flag.String("db", "", "the empty database of TestLoad")
)

var loads = map[string]struct {
	// open returns a function that does one round, and fails unless all of it is stored.
	open  func(*testing.T, *network) (round func())
	units float64 // in a round
}{
	"job":             {jobs, roundSize},
	"step":            {steps, roundSize},
	"commit":          {commits, roundSize},
	"single-job":      {singleJobs, singles},
	"single-workflow": {singleWorkflows, singles},
}

// TestLoad is the process that TestCost measures. It prints the allocations of each round, and their bytes.
func TestLoad(t *testing.T) {
	if *loadName == "" {
		t.Skip("for TestCost")
	}
	source := sqlite.File(*address)
	if strings.HasPrefix(*address, "postgres") {
		source = postgres.Server(*address)
	}
	now := time.Now()
	faketime.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(now))
		round := loads[*loadName].open(t, &network{source: source, listeners: make(map[*steady]func())})
		before := takeReading()
		for range rounds {
			round()
			after := takeReading()
			fmt.Println(after.Mallocs-before.Mallocs, after.TotalAlloc-before.TotalAlloc)
			before = after
		}
	})
}

// takeReading is also where valgrind writes its count.
//
//go:noinline
func takeReading() *runtime.MemStats {
	stats := new(runtime.MemStats)
	runtime.ReadMemStats(stats)
	return stats
}

func openFleet(t *testing.T, n *network) *fleet.Fleet {
	f, err := fleet.Open(t.Context(), n.open)
	check(t, err)
	t.Cleanup(func() { check(t, f.Close(context.Background())) })
	return f
}

// jobs are empty, and come through a second store, as from another process.
func jobs(t *testing.T, n *network) (round func()) {
	type input struct{ N int }
	worker := openFleet(t, n)
	fleet.Job(worker, "job", func(context.Context, input) (struct{}, error) { return struct{}{}, nil })
	job := fleet.NewMethod[input, struct{}](openFleet(t, n), "job", fleet.Start)
	compat.Run(t, worker)
	return func() {
		sent := make([]*actor.Future[fleet.Receipt], roundSize)
		for i := range sent {
			sent[i] = job.Enqueue(t.Context(), input{i})
		}
		_, err := actor.AwaitAll(t.Context(), sent...)
		check(t, err)
		awaitEmptyInbox(t, worker)
	}
}

func awaitEmptyInbox(t *testing.T, f *fleet.Fleet) {
	compat.Await(t, "0", func() string {
		return compat.Texts(t, f.Store().Sync().Engine(), "SELECT CAST(count(*) AS TEXT) AS n FROM quorate_inbox")[0]
	})
}

// singleJobs are empty, and are sent by the worker's own process, each after the previous one has ended.
func singleJobs(t *testing.T, n *network) (round func()) {
	n.echoes = true
	worker := openFleet(t, n)
	job := fleet.Job(worker, "job", func(context.Context, int) (struct{}, error) { return struct{}{}, nil })
	compat.Run(t, worker)
	return func() {
		for i := range singles {
			_, err := job.Enqueue(t.Context(), i).Await(t.Context())
			check(t, err)
			time.Sleep(20 * time.Millisecond)
		}
		awaitEmptyInbox(t, worker)
	}
}

var stepNames = []string{"check", "reserve", "charge", "ship", "notify"}

// serveOrders runs a workflow of five steps that return 1 KiB each, and returns a function that starts a run.
func serveOrders(t *testing.T, n *network) (start func(in int) *fleet.CallFuture[int]) {
	result := strings.Repeat("x", 1024)
	worker := openFleet(t, n)
	order := flow.Define(worker, "order", func(r *flow.Run, in int) (int, error) {
		for _, name := range stepNames {
			if _, err := flow.Do(r, name, func(context.Context, string) (string, error) { return result, nil }); err != nil {
				return 0, err
			}
		}
		return in, nil
	})
	compat.Run(t, worker)
	return func(in int) *fleet.CallFuture[int] { return order.Call(t.Context(), fleet.NewID(), in) }
}

// singleWorkflows run one after the other.
func singleWorkflows(t *testing.T, n *network) (round func()) {
	n.echoes = true
	start := serveOrders(t, n)
	return func() {
		for i := range singles {
			_, err := start(i).Await(t.Context())
			check(t, err)
		}
	}
}

// steps belong to workflows that run at the same time.
func steps(t *testing.T, n *network) (round func()) {
	start := serveOrders(t, n)
	return func() {
		calls := make([]*fleet.CallFuture[int], roundSize/len(stepNames))
		for i := range calls {
			calls[i] = start(i)
		}
		for _, call := range calls {
			_, err := call.Await(t.Context())
			check(t, err)
		}
	}
}

// commits replace a state of about 500 bytes.
func commits(t *testing.T, n *network) (round func()) {
	s := openFleet(t, n).Store()
	state, err := store.NewObject(map[string]string{"pad": strings.Repeat("x", 500)})
	check(t, err)
	all := make([]*store.Execution, roundSize)
	for i := range all {
		all[i] = store.NewExecution("bare")
		all[i].Context = state
	}
	return func() {
		saved := make([]*actor.CommitFuture, len(all))
		for i, x := range all {
			saved[i] = s.Save(t.Context(), x)
		}
		for i, future := range saved {
			_, err := future.Await(t.Context())
			check(t, err)
			all[i] = future.Next()
		}
	}
}
