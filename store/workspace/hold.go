package workspace

import (
	"context"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// A transaction that does not lock the workspace's row loses to other transactions, and to
// appends if it depends on the end of the log. One that has lost twice puts a hold on the row.
// While it is there, other transactions do not begin and appends do not land. The holder's
// commit removes it.
//
// Placing a hold is a commit without writes. It moves the revision on, so the transactions
// that have already begun lose to it.
//
// The holder may crash. So a hold says how long it may last, and a store that has seen
// the same one for that long, by its own clock, ignores it. No clocks are compared. While
// its function runs, the holder renews the hold by adding a microsecond, which makes it a new one.
const (
	sqlHold       = `UPDATE quorate_ws_workspaces SET hold=?3,hold_us=?4,revision=revision+1 WHERE ` + ofWorkspace + ` AND hold IN ('',?5)`
	sqlRecordHold = `INSERT INTO quorate_ws_commits(tenant_id,workspace_id,revision,token) SELECT tenant_id,workspace_id,revision,hold` +
		` FROM quorate_ws_workspaces WHERE ` + ofWorkspace + ` AND hold=?3 ON CONFLICT DO NOTHING`
	sqlForgetOldest = `DELETE FROM quorate_ws_commits WHERE ` + ofWorkspace + ` AND revision=(SELECT revision-?3 FROM quorate_ws_workspaces WHERE ` + ofWorkspace + `)`
	sqlRenew        = `UPDATE quorate_ws_workspaces SET hold_us=hold_us+1 WHERE ` + ofWorkspace + ` AND hold=?3`
	sqlRelease      = `UPDATE quorate_ws_workspaces SET hold='' WHERE ` + ofWorkspace + ` AND hold=?3`
)

const (
	// conflictsBeforeHold is how often a transaction loses before it places a hold.
	conflictsBeforeHold = 2
	// holdTime is how long a hold lasts unless it is renewed.
	holdTime      = 5 * time.Second
	renewInterval = holdTime / 3
	// sparingPrefix begins a hold that lets appends land.
	sparingPrefix = "~"
)

// holdPause is the pause between two looks at a hold: it mostly lasts for a few requests.
func holdPause() time.Duration { return time.Millisecond + rand.N(9*time.Millisecond) }

func (row snapshot) holdsAppends() bool {
	return row.hold != "" && !strings.HasPrefix(row.hold, sparingPrefix)
}

// sightings has the time at which the store first saw each recent hold. All calls share it, so a
// crashed process's hold also ends for callers who give up sooner.
type sightings struct{ since sync.Map }

// isHeld reports whether the row has a hold that has not lasted too long.
func (s *sightings) isHeld(row snapshot) bool {
	if row.hold == "" {
		return false
	}
	key := snapshot{hold: row.hold, holdFor: row.holdFor}
	since, isKnown := s.since.LoadOrStore(key, time.Now())
	if !isKnown {
		time.AfterFunc(time.Minute, func() { s.since.Delete(key) })
	}
	return time.Since(since.(time.Time)) < row.holdFor
}

// holder is what one transaction knows of the holds on its workspace.
type holder struct {
	own           string // the last hold that it has placed
	replaceable   string // the hold in the row, if that is its own or has lasted too long
	sparesAppends bool
}

// begin reads the workspace's row for a transaction that has lost so many times, once no other
// transaction holds it. It also returns the results of further statements on the same snapshot.
func (s *Store) begin(ctx context.Context, ref Ref, h *holder, conflicts int, further ...engine.Statement) (snapshot, []engine.Result, error) {
	stmts := append([]engine.Statement{{SQL: sqlRow, Args: args(ref)}}, further...)
	needsHold := conflicts >= conflictsBeforeHold
	for isFree := true; ; {
		if needsHold && isFree {
			// After a failure the run goes without: it meets that failure too, or loses once more.
			needsHold = s.hold(ctx, ref, h) == nil
		}
		results, err := s.query(ctx, engine.Linearizable, stmts...)
		if err != nil {
			return snapshot{}, nil, err
		}
		row, err := rowOf(results)
		if err != nil {
			return snapshot{}, nil, err
		}
		if row.isErasing() {
			return snapshot{}, nil, errErased
		}
		isOwn, isMissing := row.hold == h.own, row == snapshot{}
		isFree = isOwn || !s.holds.isHeld(row)
		if isFree {
			h.replaceable = row.hold
		}
		if isFree && (!needsHold || isOwn || isMissing) {
			return row, results[1:], nil
		}
		if !s.awaitRelease(ctx, map[Ref]string{ref: row.hold}) {
			return snapshot{}, nil, &engine.Error{Op: "transact", Outcome: engine.NotApplied, Err: retry.Ended(ctx)}
		}
	}
}

// awaitRelease pauses until one of some holds seems to have ended, and reports false if ctx ends first. Its reads are
// weak, so they add nothing to rqlite's log. The caller's next request checks the row, and meets any failure again.
func (s *Store) awaitRelease(ctx context.Context, holds map[Ref]string) bool {
	const longestPause = 250 * time.Millisecond
	refs := slices.Collect(maps.Keys(holds))
	var stmts []engine.Statement
	for _, ref := range refs {
		stmts = append(stmts, engine.Statement{SQL: sqlRow, Args: args(ref)})
	}
	for began := time.Now(); retry.Sleep(ctx, holdPause()+min(time.Since(began)/8, longestPause)); {
		results, err := s.query(ctx, engine.Weak, stmts...)
		if err != nil {
			return true
		}
		for i, ref := range refs {
			if row, err := rowOf(results[i:]); err != nil || row.hold != holds[ref] || !s.holds.isHeld(row) {
				return true
			}
		}
	}
	return false
}

// keep renews a transaction's hold, if it has one, until ctx ends or stop is called.
func (s *Store) keep(ctx context.Context, ref Ref, hold string) (stop func()) {
	if hold == "" {
		return func() {}
	}
	ctx, cancel := context.WithCancel(enginectx.ByIndex.Mark(ctx))
	var renewing sync.WaitGroup
	renewing.Go(func() {
		for retry.Sleep(ctx, renewInterval) {
			// If the hold expires after failures, the transaction can only lose once more.
			_, _ = s.eng.Exec(ctx, []engine.Statement{{SQL: sqlRenew, Args: args(ref, engine.Text(hold))}})
		}
	})
	return func() {
		cancel()
		renewing.Wait()
	}
}

// hold places a hold on a workspace, unless another transaction has one there.
func (s *Store) hold(ctx context.Context, ref Ref, h *holder) error {
	h.own = ids.Random()
	if h.sparesAppends {
		h.own = sparingPrefix + h.own
	}
	place := engine.Statement{SQL: sqlHold, Args: args(ref, engine.Text(h.own), engine.Int(holdTime.Microseconds()), engine.Text(h.replaceable))}
	_, err := s.write(ctx, ref, recorded(ref, h.own, place)...)
	return err
}

// recorded adds the record of the revision that a statement makes by placing a hold. From it, the
// transactions that the hold has overtaken learn that they lost.
func recorded(ref Ref, hold string, place engine.Statement) []engine.Statement {
	return []engine.Statement{
		place,
		{SQL: sqlRecordHold, Args: args(ref, engine.Text(hold))},
		{SQL: sqlForgetOldest, Args: args(ref, engine.Int(remembered))},
	}
}

// release removes the hold of a transaction that has not committed. If that fails, the hold expires.
func (s *Store) release(ctx context.Context, ref Ref, h *holder) {
	if h.own == "" {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
	defer cancel()
	_, _ = s.eng.Exec(enginectx.ByIndex.Mark(ctx), []engine.Statement{{SQL: sqlRelease, Args: args(ref, engine.Text(h.own))}})
	h.own = ""
}
