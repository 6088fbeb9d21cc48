//go:build extra

package workertest_test

import (
	"context"
	"fmt"
	"regexp"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// costMeter counts what an engine is sent.
type costMeter struct {
	engine.Engine
	requests, statements, writtenBytes atomic.Int64
}

func (m *costMeter) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	m.requests.Add(1)
	m.statements.Add(int64(len(stmts)))
	return m.Engine.Query(ctx, level, stmts)
}

func (m *costMeter) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	m.requests.Add(1)
	m.statements.Add(int64(len(stmts)))
	for _, stmt := range stmts {
		m.writtenBytes.Add(int64(len(stmt.SQL)))
		for _, arg := range stmt.Args {
			m.writtenBytes.Add(int64(arg.Size()))
		}
	}
	return m.Engine.Exec(ctx, stmts)
}

// workerCosts runs a worker whose jobs have no work, and returns its costs by name.
func workerCosts(t *testing.T, eng engine.Engine, definitions int) map[string]int64 {
	m := &costMeter{Engine: eng}
	f := open(t, m)
	for i := range definitions {
		harness.PlainJob(f, fmt.Sprint("job", i), func(context.Context, string) error { return nil }, fleet.WithRetention(time.Hour, time.Hour))
	}
	m.statements.Store(0)
	goroutines := goroutinesInBubble()
	stop := run(t, f)
	time.Sleep(8 * time.Second)
	if n := count(t, f, "quorate_locks WHERE name LIKE '~fleet/job%' AND token<>''"); n != 64*definitions {
		t.Fatalf("%d definitions hold %d slots", definitions, n)
	}
	atStart := m.statements.Swap(0)
	m.requests.Store(0)
	m.writtenBytes.Store(0)
	time.Sleep(time.Minute)
	costs := map[string]int64{
		"goroutines":               goroutinesInBubble() - goroutines,
		"requests per minute":      m.requests.Load(),
		"statements per minute":    m.statements.Swap(0),
		"bytes written per minute": m.writtenBytes.Load(),
	}
	stop()
	costs["statements to start and stop"] = atStart + m.statements.Load()
	return costs
}

// goroutinesInBubble leaves out the goroutines of other tests, which run in parallel. It also leaves out those of HTTP
// connections, whose number depends on how many requests have happened to overlap.
func goroutinesInBubble() (n int64) {
	synctest.Wait()
	stacks := make([]byte, 32<<20)
	all := string(stacks[:runtime.Stack(stacks, true)])
	ours := bubbleOfGoroutine.FindString(all) // The caller's stack comes first.
	for stack := range strings.SplitSeq(all, "\n\n") {
		if bubbleOfGoroutine.FindString(stack) == ours && !strings.Contains(stack, "created by net/http.") {
			n++
		}
	}
	return n
}

var bubbleOfGoroutine = regexp.MustCompile(`synctest bubble \d+`)

// docs/sizing.md quotes these costs. To print all of them except the memory, run:
//
//	go test -tags extra ./actor/fleet/internal/worker/workertest -run CostOfAnIdleDefinition -v
func TestCostOfAnIdleDefinition(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		const added = 20
		one, many := workerCosts(t, eng, 1), workerCosts(t, eng, 1+added)
		for name, limit := range map[string]float64{
			"goroutines":                   7,
			"requests per minute":          5,
			"statements per minute":        25,
			"bytes written per minute":     1500,
			"statements to start and stop": 35,
		} {
			each := float64(many[name]-one[name]) / added
			t.Logf("%s: %d with one definition, and %.1f for each further one", name, one[name], each)
			if each > limit || one[name] <= 0 {
				t.Errorf("%s: want at most %v for each definition", name, limit)
			}
		}
	})
}
