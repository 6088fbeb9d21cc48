package meter

import (
	"context"
	"sync/atomic"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

// Counts is what has passed through Exec and Query of some engines.
type Counts struct {
	Requests atomic.Uint64
	Writes   atomic.Uint64 // requests that write
	Rows     atomic.Uint64 // that queries returned
	Events   atomic.Uint64 // rows that hold an event
	Bytes    atomic.Uint64 // of the parameters of writes
}

// Wrap returns the engine with its requests counted. For Quorate's three engines the result keeps
// every method, so the store finds the same optional interfaces, including any added later.
func (c *Counts) Wrap(eng engine.Engine) engine.Engine {
	// The engine is embedded one level deeper than counting, whose methods therefore win.
	counted := counting{eng, c}
	switch e := eng.(type) {
	case *sqlite.Engine:
		type rest struct{ *sqlite.Engine }
		return &struct {
			counting
			rest
		}{counted, rest{e}}
	case *postgres.Engine:
		type rest struct{ *postgres.Engine }
		return &struct {
			counting
			rest
		}{counted, rest{e}}
	case *client.Engine:
		type rest struct{ *client.Engine }
		return &struct {
			counting
			rest
		}{counted, rest{e}}
	}
	type rest struct{ engine.Engine }
	return &struct {
		counting
		rest
	}{counted, rest{eng}}
}

type counting struct {
	eng    engine.Engine
	counts *Counts
}

func (c counting) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	size := 0
	for i := range stmts {
		for _, v := range stmts[i].Args {
			size += v.Size()
		}
	}
	c.counts.Requests.Add(1)
	c.counts.Writes.Add(1)
	c.counts.Bytes.Add(uint64(size))
	return c.eng.Exec(ctx, stmts)
}

func (c counting) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	c.counts.Requests.Add(1)
	results, err := c.eng.Query(ctx, level, stmts)
	for i := range results {
		rows := uint64(results[i].Len())
		c.counts.Rows.Add(rows)
		if results[i].Column("event") >= 0 {
			c.counts.Events.Add(rows)
		}
	}
	return results, err
}
