package workspace

import (
	"context"
	"math/rand/v2"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// On an engine without interactive transactions, a transaction that depends on the end of
// the log loses to every append, and any transaction loses to others. One that has lost
// twice puts a hold on the workspace's row. While it is there, appends do not land and
// other transactions do not begin. The next write that lands removes it.
//
// The holder may crash. So a hold says how long it may last, and a writer that has seen
// the same one for that long, by its own clock, ignores it. No clocks are compared.
const (
	sqlHold    = `UPDATE quorate_ws_workspaces SET hold=?3,hold_us=?4 WHERE ` + ofWorkspace + ` AND hold IN ('',?5,?6)`
	sqlRelease = `UPDATE quorate_ws_workspaces SET hold='' WHERE ` + ofWorkspace + ` AND hold=?3`
)

// A hold may last four times as long as the run that lost, within bounds.
const (
	minHold = 100 * time.Millisecond
	maxHold = 5 * time.Second
)

// holdPause is the pause between two looks at a hold: it mostly lasts for a few requests.
func holdPause() time.Duration { return time.Millisecond + rand.N(9*time.Millisecond) }

// holdWatch is what a writer knows of the holds on a workspace.
type holdWatch struct {
	own   string // the hold that this writer has put there itself
	seen  string // the last one of another writer
	since time.Time
	over  string // one that has lasted too long
}

// respects reports whether the writer must wait because of the hold in the row.
func (h *holdWatch) respects(row snapshot) bool {
	if row.hold == "" || row.hold == h.own || row.hold == h.over {
		return false
	}
	if row.hold != h.seen {
		h.seen, h.since = row.hold, time.Now()
	}
	if time.Since(h.since) < row.holdFor {
		return true
	}
	h.over = row.hold
	return false
}

// hold puts a hold on a workspace for a transaction whose last run took so long, in place of
// the one it may have there already. Failures do not matter: the next run meets them too, or
// loses once more.
func (s *Store) hold(ctx context.Context, ref Ref, h *holdWatch, took time.Duration) {
	last := h.own
	h.own = ids.Random()
	length := min(max(4*took, minHold), maxHold)
	_, _ = s.eng.Exec(enginectx.ByIndex.Mark(ctx), []engine.Statement{{SQL: sqlHold, Args: args(ref, engine.Text(h.own), engine.Int(length.Microseconds()), engine.Text(h.over), engine.Text(last))}})
}

// release removes the hold of a transaction that ended without a commit.
func (s *Store) release(ctx context.Context, ref Ref, h *holdWatch) {
	if h.own == "" {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), minHold)
	defer cancel()
	_, _ = s.eng.Exec(enginectx.ByIndex.Mark(ctx), []engine.Statement{{SQL: sqlRelease, Args: args(ref, engine.Text(h.own))}})
}

// awaitRow reads a workspace's row, and again until no other transaction holds it.
func (s *Store) awaitRow(ctx context.Context, ref Ref, h *holdWatch) (snapshot, error) {
	for {
		results, err := s.query(ctx, engine.Linearizable, engine.Statement{SQL: sqlRow, Args: args(ref)})
		if err != nil {
			return snapshot{}, err
		}
		row, err := rowOf(results)
		if err != nil || !h.respects(row) {
			return row, err
		}
		if !retry.Sleep(ctx, holdPause()) {
			return snapshot{}, &engine.Error{Op: "transact", Outcome: engine.NotApplied, Err: retry.Ended(ctx)}
		}
	}
}
