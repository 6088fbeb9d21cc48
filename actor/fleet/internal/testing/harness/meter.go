package harness

import (
	"context"
	"strings"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Meter counts requests, and delays those for permits.
type Meter struct {
	engine.Engine
	Latency                 time.Duration
	InboxRows, LedgerWrites atomic.Int64
}

func (m *Meter) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if stmts[0].Name == "permits" {
		time.Sleep(m.Latency)
	}
	results, err := m.Engine.Query(ctx, level, stmts)
	for i := range results {
		if strings.Contains(stmts[i].SQL, "FROM quorate_inbox WHERE parked=0") {
			m.InboxRows.Add(int64(results[i].Len()))
		}
	}
	return results, err
}

func (m *Meter) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if stmts[0].Name == "permits" {
		m.LedgerWrites.Add(int64(len(stmts)))
		time.Sleep(m.Latency)
	}
	return m.Engine.Exec(ctx, stmts)
}
