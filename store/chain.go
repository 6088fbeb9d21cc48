package store

import (
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// A chain is a sequence of commits to one execution, each built on [Write.Next] of its predecessor. Several chains
// share a request in rounds: the first commit of each chain, then the second, and so on. Each round is planned like a
// separate batch. A commit compares its predecessor's token, so it wins only if the predecessor has won.
//
// ApplyChains is only a fast path for commits that win. It leaves the others to Apply, which handles all failures. A
// row keeps just two tokens, so a chain overwrites the evidence that its early commits were applied. Each commit
// therefore remembers its successors' tokens, any of which proves that it won.

// canChain reports whether a write may be part of a chain. Statements of the application may not, because they need
// their own guard, and on PostgreSQL their own session. Nor may a joint write, or a commit whose earlier request
// Apply must settle first.
func (w *Write) canChain() bool {
	isPlain := w.IsCommit() && w.joint == nil && !w.isSettleCopy && !w.encoded.HasStatements() && !w.encoded.IsAhead()
	return isPlain && !needsSettling(w) && !mayHaveWonUnmarked(w)
}

// Follows reports whether next may be sent with earlier, as the next link of a chain.
func (bridge) Follows(next, earlier *Write) bool {
	return next.canChain() && earlier.canChain() && next.encoded.BaseKnown && next.encoded.BaseToken == earlier.encoded.Token
}

// MayBeApplied reports whether a request with the write has ended without a definite answer.
func (bridge) MayBeApplied(w *Write) bool { return w.encoded.Uncertain }

// hasAppliedSuccessor reports whether row has the token of a later commit in w's chain.
func (w *Write) hasAppliedSuccessor(row versionRow) bool {
	successors := w.successorTokens.Load()
	return successors != nil && (slices.Contains(*successors, row.token) || slices.Contains(*successors, row.previousToken))
}

// ApplyChains sends the commits in writes, where the commits of each execution must form a chain. It reports the
// commits that won. If the request fails and the time is up, it reports the others too. The caller must pass
// unreported writes to Apply, one per execution at a time.
func (b bridge) ApplyChains(ctx context.Context, writes []*Write, report func(i int, err error)) {
	s := b.s
	rounds := roundsOf(writes)
	if s.onRequest != nil {
		var done func()
		report, done = s.observeBatch(len(slices.Concat(rounds...)), report)
		defer done()
	}
	ctx, cancel := context.WithTimeoutCause(ctx, s.timeLimit, failure.ErrTimeout)
	defer cancel()
	a := &applier{s: s, ctx: ctx, report: report}
	for len(rounds) > 0 {
		rounds = a.applyRounds(rounds)
	}
}

// roundsOf sorts commits into rounds, and records the tokens of each commit's successors.
func roundsOf(writes []*Write) (rounds [][]*Write) {
	tokens := make(map[string][]string)
	for i, w := range writes {
		if !w.canChain() {
			continue
		}
		round := len(tokens[w.encoded.ID])
		if round == len(rounds) {
			rounds = append(rounds, nil)
		}
		w.index = int32(i)
		rounds[round] = append(rounds[round], w)
		tokens[w.encoded.ID] = append(tokens[w.encoded.ID], w.encoded.Token)
	}
	for i, round := range rounds {
		for _, w := range round {
			successors := tokens[w.encoded.ID][i+1:]
			recorded := w.successorTokens.Load()
			longerChainMayApply := w.encoded.Uncertain && recorded != nil && len(*recorded) > len(successors)
			if len(successors) > 0 && !longerChainMayApply {
				w.successorTokens.Store(&successors)
			}
		}
	}
	return rounds
}

// applyRounds sends rounds in one request, and reports the commits that won. It leaves the others unreported for Apply,
// unless the time is up. If a round aborts the transaction, applyRounds returns the rounds before it, which may succeed
// on their own.
func (a *applier) applyRounds(rounds [][]*Write) (toResend [][]*Write) {
	s, all := a.s, slices.Concat(rounds...)
	// Only a first commit can need a receipt, because the others compare a token.
	request, err := a.newTrackedRequest(rounds[0])
	if err != nil {
		a.failIfExpired(all, err)
		return nil
	}
	defer request.end()
	plans := make([]*plan.Plan, len(rounds))
	plans[0] = a.buildPlan(planWrites(rounds[0]), request.forPlan())
	for i, round := range rounds[1:] {
		plans[i+1] = a.buildPlan(planWrites(round), plan.Request{})
	}
	err = a.sendTracked(request, plans[0], func() error { return a.sendRounds(plans) })
	refused, isRefused := errors.AsType[*engine.StatementError](err)
	switch {
	case err == nil:
		var lost []*Write
		for _, w := range all {
			if w.encoded.Won {
				a.reportApplied(w)
			} else {
				lost = append(lost, w)
			}
		}
		a.recoverWinners(lost, nil)
	case engine.OutcomeOf(err) != engine.NotApplied:
		s.counters.unknown.Add(1)
		markUncertain(all)
		a.recoverWinners(all, err)
	case isRefused:
		// This may be the answer to a second copy of the request.
		if noneHasWon := a.recoverWinners(all, err); noneHasWon {
			return rounds[:roundOf(plans, refused.Index)]
		}
	default:
		a.failIfExpired(all, err)
	}
	return nil
}

// sendRounds sends plans in one transaction. On success, Won is set in each of their commits.
func (a *applier) sendRounds(plans []*plan.Plan) error {
	var stmts []engine.Statement
	for _, p := range plans {
		stmts = append(stmts, p.Statements...)
		a.s.statistics.Wrote(p.MostRows())
	}
	if n, ok := a.s.eng.(engine.Notifier); ok && slices.ContainsFunc(plans, (*plan.Plan).Sends) {
		stmts = append(stmts, n.Notification(InboxChannel))
	}
	results, err := a.s.eng.Exec(enginectx.ByIndex.Mark(a.ctx), stmts)
	if err != nil {
		return err
	}
	if len(results) != len(stmts) {
		return mismatchedResultsError()
	}
	for _, p := range plans {
		if !p.Read(results[:len(p.Statements)]) {
			return mismatchedResultsError()
		}
		results = results[len(p.Statements):]
	}
	return nil
}

// roundOf returns the index of the plan that contains the request's statement with the given index, or 0 if none
// does.
func roundOf(plans []*plan.Plan, statement int) int {
	for i, p := range plans {
		statement -= len(p.Statements)
		if statement < 0 {
			return i
		}
	}
	return 0
}

// recoverWinners reads back a batch, and reports the commits that turn out to be applied. cause is the error of the
// latest request. It returns true if the read succeeded and found no such commit.
func (a *applier) recoverWinners(batch []*Write, cause error) (noneHasWon bool) {
	if len(batch) == 0 {
		return true
	}
	ids := idsOf(batch)
	slices.Sort(ids)
	rows, err := a.s.readBack(a.readBackContext(batch), slices.Compact(ids))
	if err != nil {
		markUncertain(batch)
		a.failIfExpired(batch, errors.Join(cause, err))
		return false
	}
	noneHasWon = true
	for _, w := range batch {
		if w.verdict(rows.get(w.encoded.ID)) == verdictWon {
			a.s.counters.recovered.Add(1)
			a.reportApplied(w)
			noneHasWon = false
		}
	}
	return noneHasWon
}

// failIfExpired reports commits that have failed with err, if no time is left for another request.
func (a *applier) failIfExpired(batch []*Write, err error) {
	if !a.isExpired() {
		return
	}
	for _, w := range batch {
		if w.encoded.Uncertain {
			a.reportUnknown(w, UnknownError{}, err)
		} else {
			a.report(int(w.index), err)
		}
	}
}
