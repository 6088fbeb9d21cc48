package store

import (
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// This file ends the requests with a receipt whose responses were lost, before any of their tracked writes is sent again or
// is reported as not applied: see joint_receipts.go in package plan.

// canWinAgain reports whether a commit's condition may hold again after the commit has won or lost, because its execution
// has been removed. A token, a random version or an event that must be in the inbox rules that out.
func (c *Commit) canWinAgain() bool {
	e := c.Execution
	isBaseReusable := e.Version == 0 || e.base.token == "" && plan.CountsChanges(e.Version)
	return isBaseReusable && len(c.Takes)+len(hidden.Of(c).requiredEvents) == 0
}

// attempts tracks the requests that have carried a joint write, or a commit that can win again. The copies that
// [Store.Settle] sends share it, because each must know whether another has won.
type attempts struct {
	mu     sync.Mutex
	open   []attempt // the requests whose outcome is not known yet
	hasWon bool
	hasGap bool // the outcome of a request cannot be learned from its receipt
}

type attempt struct {
	receipt plan.Receipt
	sent    time.Time
}

func (all *attempts) begin(r plan.Receipt) {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.open = append(all.open, attempt{r, time.Now()})
}

func (all *attempts) end(r plan.Receipt, hasWon bool) {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.open = slices.DeleteFunc(all.open, func(a attempt) bool { return a.receipt == r })
	all.hasWon = all.hasWon || hasWon
}

// endUnclear ends an attempt that may have won. Only a joint leaves a mark if it loses.
func (all *attempts) endUnclear(r plan.Receipt) {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.open = slices.DeleteFunc(all.open, func(a attempt) bool { return a.receipt == r })
	all.hasGap = true
}

// closeGap records that the execution's row has shown that none of the ended attempts has won.
func (all *attempts) closeGap() {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.hasGap = false
}

// toLookUp returns the receipts of the open requests. It gives up on a request that has none, or whose tokens may have expired.
func (all *attempts) toLookUp() (receipts []plan.Receipt) {
	all.mu.Lock()
	defer all.mu.Unlock()
	all.open = slices.DeleteFunc(all.open, func(a attempt) bool {
		isLost := a.receipt.Token == "" || time.Since(a.sent) > plan.ResendLife
		all.hasGap = all.hasGap || isLost
		return isLost
	})
	for _, a := range all.open {
		receipts = append(receipts, a.receipt)
	}
	return receipts
}

func (all *attempts) isApplied() bool {
	all.mu.Lock()
	defer all.mu.Unlock()
	return all.hasWon
}

func (all *attempts) areAllKnown() bool {
	all.mu.Lock()
	defer all.mu.Unlock()
	return !all.hasGap
}

// needsSettling reports whether an earlier request has applied a tracked write, or is still open.
func needsSettling(w *Write) bool {
	if !isTracked(w) {
		return false
	}
	all := w.attempts
	all.mu.Lock()
	defer all.mu.Unlock()
	return all.hasWon || len(all.open) > 0
}

// mayHaveWonUnmarked reports whether a plain commit was part of a request that may have been applied. Only its row can show
// whether it has won.
func mayHaveWonUnmarked(w *Write) bool {
	return isTracked(w) && !isJoint(w) && !w.attempts.areAllKnown()
}

// settleAttempts finds out what the earlier requests did to the tracked writes of a batch. It reports those that were
// applied, and returns the other writes. It keeps trying until the time is up, and only then reports unknown outcomes.
func (a *applier) settleAttempts(batch []*Write) (rest []*Write) {
	if !slices.ContainsFunc(batch, needsSettling) {
		return batch
	}
	unsettled, _ := partition(batch, needsSettling)
	err := a.closeAttempts(unsettled)
	for err != nil && !errors.Is(err, ErrClosed) && a.pause() {
		err = a.closeAttempts(unsettled)
	}
	for _, w := range batch {
		switch {
		case !slices.Contains(unsettled, w):
			rest = append(rest, w)
		case w.attempts.isApplied():
			a.s.counters.recovered.Add(1)
			a.reportApplied(w)
		case err != nil:
			w.encoded.Uncertain = true
			a.reportUnknown(w, UnknownError{}, err)
		default:
			// A copy that Store.Settle has sent stays uncertain, because another caller may yet send a further copy.
			w.encoded.Uncertain = w.isSettleCopy || !w.attempts.areAllKnown()
			rest = append(rest, w)
		}
	}
	return rest
}

// closeAttempts ends the open attempts of some writes. It voids the requests that have not been applied.
func (a *applier) closeAttempts(writes []*Write) error {
	receipts := make([][]plan.Receipt, len(writes))
	var requests []string
	for i, w := range writes {
		receipts[i] = w.attempts.toLookUp()
		for _, r := range receipts[i] {
			requests = append(requests, r.Token)
		}
	}
	slices.Sort(requests)
	requests = slices.Compact(requests)
	stored, err := a.readReceipts(requests)
	if err != nil {
		return err
	}
	if missing := slices.DeleteFunc(slices.Clone(requests), func(token string) bool { return stored[token] }); len(missing) > 0 {
		void := plan.Rows{Text: plan.VoidRequests, Args: query.Args(engine.Text, missing...)}
		if _, err := a.s.eng.Exec(enginectx.ByIndex.Mark(a.ctx), void.Emit(nil, &a.s.traits)); err != nil {
			return err
		}
		if stored, err = a.readReceipts(requests); err != nil {
			return err
		}
	}
	for i, w := range writes {
		for _, r := range receipts[i] {
			if isApplied := stored[r.Applied()]; isApplied && !isJoint(w) {
				w.attempts.endUnclear(r)
			} else {
				w.attempts.end(r, isApplied && !stored[r.Mark()])
			}
		}
	}
	return nil
}

// readReceipts returns the tokens that some requests have left. Like a read-back, it waits for a synchronous standby.
func (a *applier) readReceipts(requests []string) (map[string]bool, error) {
	if len(requests) == 0 {
		return nil, nil
	}
	ranges := plan.Rows{Text: plan.ReadReceipts}
	for _, token := range requests {
		ranges.Args = append(ranges.Args, plan.TokenRange(token)...)
	}
	results, err := a.s.query(enginectx.Replicated.Mark(a.ctx), Linearizable, ranges.Emit(nil, &a.s.traits))
	stored := make(map[string]bool)
	for _, row := range query.RowsOf(results...) {
		stored[row.Text(0)] = true
	}
	return stored, err
}
