package store

import (
	"cmp"
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// part is writes that are to be sent again at a stage.
type part struct {
	writes []*Write
	stage  heldup.Stage
}

// applyAll sends a batch, and then the parts of what was held up or refused, unless the taker sends those.
func (a *applier) applyAll(batch []*Write) {
	if batch = a.handOffUnbatched(batch, needsOwnTransaction); len(batch) == 0 {
		return
	}
	var later []part
	for {
		a.applyBatch(batch)
		for _, p := range a.splitDeferred() {
			if !engine.HeldUp(a.deferReason) {
				p.stage = a.stage.AfterRefusal(refusalGroup(p.writes[0]))
			}
			switch p.stage.MustWait = p.writes[0].rows.Kind == plan.KindSend; {
			case a.handoff != nil && !a.s.isPreempted(p) && a.handoff(indexesOf(p.writes), p.stage):
			case a.handoff != nil, a.hasSeveralWrites && a.stage.IsBlocked() && !p.stage.MustWait:
				a.failDeferred(p.writes, p.stage.Cause)
			default:
				later = append(later, p)
			}
		}
		if len(later) == 0 {
			return
		}
		batch, a.stage, a.deferred, later = later[0].writes, later[0].stage, nil, later[1:]
		a.requestCtx = heldup.With(a.ctx, a.stage, nil)
		retry.Sleep(a.ctx, a.stage.Pause())
	}
}

// handOffUnbatched gives each commit that needs a transaction of its own to the taker, so that the flight does not wait for
// it. It returns the other writes, and all of them if they are in no flight.
func (a *applier) handOffUnbatched(batch []*Write, needsOwn func(*Write) bool) []*Write {
	isInFlight := a.handoff != nil && a.stage.State == heldup.First
	if !isInFlight || !slices.ContainsFunc(batch, needsOwn) {
		return batch
	}
	alone := heldup.Stage{State: heldup.Unbatched, Batch: a.stage.Batch}
	var rest []*Write
	for _, w := range batch {
		if !needsOwn(w) || !a.handoff([]int{int(w.index)}, alone) {
			rest = append(rest, w)
		}
	}
	return rest
}

// refusalGroup returns the [heldup.Stage.Group] of a part that begins with w.
func refusalGroup(w *Write) string {
	switch {
	case hasStatements(w):
		return w.rows.Statements[0].SQL
	case w.IsCommit():
		return w.rows.Definition
	}
	return ""
}

func indexesOf(writes []*Write) []int {
	at := make([]int, len(writes))
	for i, w := range writes {
		at[i] = int(w.index)
	}
	return at
}

// splitDeferred divides what was held up, so that writes which are unlikely to be the cause get through with
// the next request: events and writes without statements of the application first, and then the
// others by their first statement.
func (a *applier) splitDeferred() []part {
	if len(a.deferred) == 0 {
		return nil
	}
	slices.SortFunc(a.deferred, func(v, w *Write) int { return cmp.Compare(v.index, w.index) })
	events := make(map[string]int) // by execution
	for _, w := range a.deferred {
		if w.rows.Kind == plan.KindSend {
			for _, e := range w.rows.Plain.Sends {
				events[e.ID]++
			}
		}
	}
	// Events stay together, for their order and for the token that they share.
	var sends, plain, once []*Write
	var texts []string
	byText := make(map[string][]*Write)
	for _, w := range a.deferred {
		switch r := &w.rows; {
		case r.Kind == plan.KindSend && r.HasOwnToken() && events[r.Plain.Sends[0].ID] == 1:
			once = append(once, w)
		case r.Kind == plan.KindSend:
			sends = append(sends, w)
		case r.HasStatements():
			text := r.Statements[0].SQL
			if byText[text] == nil {
				texts = append(texts, text)
			}
			byText[text] = append(byText[text], w)
		default:
			plain = append(plain, w)
		}
	}
	cannotBeParted := len(a.deferred) == 1 || len(sends) == len(a.deferred)
	// Behind others, a statement waits twice: for its place at the row, and for the row. A first try has no time for both,
	// unless it is an own transaction. If it passed for slow, it would keep its execution's row for as long as it waits.
	isFirstTryOfSQL := a.stage.Tries == 0 && len(texts) > 0 && !a.deferred[0].needsOwnTransaction
	mayHaveQueued := isFirstTryOfSQL && !errors.Is(a.deferReason, engine.ErrLocked)
	if cannotBeParted && !mayHaveQueued && engine.HeldUp(a.deferReason) {
		return []part{{a.deferred, a.stage.AfterIsolation(a.deferReason)}}
	}
	// The more likely a part is the cause, the more parts of other batches go before it.
	unlikely := a.stage.AfterSplit(a.deferReason)
	possible := unlikely.AfterSplit(a.deferReason)
	likely := possible.AfterSplit(a.deferReason)
	all := []part{{sends, unlikely}, {plain, unlikely}, {once, unlikely}}
	blamed, _ := errors.AsType[*heldup.StatementError](a.deferReason)
	for _, texts := range heldup.Split(texts) {
		p := part{stage: possible}
		for _, text := range texts {
			p.writes = append(p.writes, byText[text]...)
			if blamed != nil && blamed.SQL == text {
				p.stage = likely
			}
		}
		all = append(all, p)
	}
	all = slices.DeleteFunc(all, func(p part) bool { return len(p.writes) == 0 })
	if len(all) > 1 || len(sends) > 0 {
		return all
	}
	all = nil
	for _, writes := range a.splitSimilar(a.deferred) {
		all = append(all, part{writes, likely})
	}
	return all
}

// splitSimilar divides writes that look alike.
//
// After a refusal, small parts save round trips and large parts save requests, which matters when connections are
// scarce. The best size is about the distance between two refused writes, and the number of writes that passed before
// the culprit is an estimate of that.
func (a *applier) splitSimilar(writes []*Write) [][]*Write {
	at := slices.IndexFunc(writes, func(w *Write) bool { return &w.rows == a.culprit.Write })
	if at < 0 || engine.HeldUp(a.deferReason) {
		return heldup.Split(writes)
	}
	others := slices.Concat(writes[:at], writes[at+1:])
	smallest, largest := heldup.PartSize(len(others)), (len(others)+1)/2
	size := max(smallest, min(a.culprit.Passed, largest))
	return append(slices.Collect(slices.Chunk(others, size)), []*Write{writes[at]})
}

// failDeferred reports writes that are held up. An earlier send of them may have been applied.
func (a *applier) failDeferred(writes []*Write, held error) {
	for _, w := range writes {
		mustBeJudged := w.rows.Aborted && (w.IsCommit() || w.rows.IsRepeatedSend())
		if w.rows.Uncertain || mustBeJudged {
			a.resolve([]*Write{w}, held)
		} else {
			a.report(int(w.index), held)
		}
	}
}
