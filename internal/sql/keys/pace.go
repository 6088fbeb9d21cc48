package keys

import (
	"context"
	"time"

	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// In a large index, each key lands on another page of the file, so a page of records adds megabytes to SQLite's WAL.
// rqlite empties that only with a snapshot, every 10 to 20 s, and applies no write while it reads and syncs the WAL.
// The rate of the pages therefore decides how long other writers wait.

const (
	// unpacedPages lets a small definition finish at once.
	unpacedPages = 40
	pageInterval = 500 * time.Millisecond
)

// pace limits the rate of one series of pages.
type pace struct {
	pages int
	// last is when the latest page was sent. It stays zero until a page changes a row, so that a call that was
	// interrupted soon gets back to where it was.
	last time.Time
	// isProductive tells that the latest page has changed a row.
	isProductive bool
}

// writePage waits until a page is due, and then writes it. The first statement changes the page's keys.
func (p *pace) writePage(ctx context.Context, eng engine.Engine, stmts ...engine.Statement) error {
	p.pages++
	isPaced := nature.IsReplicated(eng.Traits()) && p.pages > unpacedPages
	if isPaced && !retry.Sleep(ctx, pageInterval-time.Since(p.last)) {
		return retry.Ended(ctx)
	}
	sent := time.Now()
	results, err := write(ctx, eng, stmts...)
	p.isProductive = err == nil && results[0].RowsAffected > 0
	if p.isProductive || !p.last.IsZero() {
		p.last = sent
	}
	return err
}
