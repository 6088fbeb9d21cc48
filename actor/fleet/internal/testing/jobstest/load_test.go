package jobstest

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/engine"
)

type (
	none = struct{}
	step = fleet.Step[none]
)

// meter counts requests, and delays those for permits.
type meter struct {
	engine.Engine
	latency                 time.Duration
	inboxRows, ledgerWrites atomic.Int64
}

func (m *meter) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if stmts[0].Name == "permits" {
		time.Sleep(m.latency)
	}
	results, err := m.Engine.Query(ctx, level, stmts)
	for i := range results {
		if strings.Contains(stmts[i].SQL, "FROM quorate_inbox WHERE parked=0") {
			m.inboxRows.Add(int64(results[i].Len()))
		}
	}
	return results, err
}

func (m *meter) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if stmts[0].Name == "permits" {
		m.ledgerWrites.Add(int64(len(stmts)))
		time.Sleep(m.latency)
	}
	return m.Engine.Exec(ctx, stmts)
}

// taking returns a handler that counts its calls and takes a while.
func taking(d time.Duration, calls *atomic.Int64) func(context.Context, *step, none) error {
	return func(ctx context.Context, _ *step, _ none) error {
		calls.Add(1)
		select {
		case <-time.After(d):
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// flood sends an event to each of n executions, whose ids come from a format.
func flood(t *testing.T, f *fleet.Fleet, definition, ids, kind string, n int, data any) {
	t.Helper()
	var sent []*actor.DoneFuture
	for i := range n {
		sent = append(sent, f.Send(t.Context(), definition, fmt.Sprintf(ids, i), kind, data))
	}
	for _, s := range sent {
		_, err := s.Await(t.Context())
		must(t, err)
	}
}
