package conformance

import (
	"context"
	"encoding/json"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

// renewalHook calls a function ahead of each renewal.
type renewalHook struct {
	engine.Engine
	before func([]engine.Statement)
}

func (e renewalHook) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	if strings.Contains(stmts[0].SQL, "lease_us+") {
		e.before(stmts)
	}
	return e.Engine.Exec(ctx, stmts)
}

// BenchmarkRowsOfARenewal repeats the renewal of one process with 64 slots on PostgreSQL, and reports what the
// last one has cost. With -benchtime 720x that is the renewal after an hour.
func BenchmarkRowsOfARenewal(b *testing.B) {
	for _, beside := range []string{"nothing", "snapshot"} {
		b.Run(beside, func(b *testing.B) {
			ok := func(err error) {
				if err != nil {
					b.Fatal(err)
				}
			}
			db := compat.NewDatabase(b, compat.Postgres)
			eng := db.Open(b)
			var renewals atomic.Int64
			steady := make(chan []engine.Statement, 1)
			ctx, stop := context.WithCancel(b.Context())
			defer stop()
			p, err := coordination.New(ctx, renewalHook{eng, func(stmts []engine.Statement) {
				if renewals.Add(1) == 3 {
					steady <- stmts
				}
			}}, coordination.WithLogger(slog.New(slog.DiscardHandler)))
			ok(err)
			slots, err := p.Slots("orders", 64, coordination.SlotsOptions{Lease: 6 * time.Second})
			ok(err)
			go func() { _ = slots.Run(ctx, func(ctx context.Context, _ *coordination.Slot) { <-ctx.Done() }) }()
			stmts := <-steady
			ok(p.Close(ctx)) // the rows stay held
			if beside == "snapshot" {
				conn, err := pgconn.Connect(ctx, db.Address)
				ok(err)
				defer conn.Close(ctx)
				ok(conn.Exec(ctx, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1").Close())
			}
			var results []engine.Result
			for b.Loop() {
				results, err = eng.Exec(ctx, stmts)
				ok(err)
			}
			var rows, buffers float64
			for i, stmt := range stmts {
				rows += float64(results[i].RowsAffected)
				stmt.SQL, stmt.Returning = "EXPLAIN (ANALYZE,BUFFERS,FORMAT JSON) "+stmt.SQL, true
				res, err := eng.Exec(ctx, []engine.Statement{stmt})
				ok(err)
				var plans []struct {
					Plan struct {
						Hit  float64 `json:"Shared Hit Blocks"`
						Read float64 `json:"Shared Read Blocks"`
					}
				}
				text, _ := res[0].Row(0)[0].Text()
				ok(json.Unmarshal([]byte(text), &plans))
				buffers += plans[0].Plan.Hit + plans[0].Plan.Read
			}
			b.ReportMetric(rows, "rows")
			b.ReportMetric(buffers, "buffers")
		})
	}
}
