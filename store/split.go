package store

import (
	"cmp"
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// part is writes that are to be sent again at a stage.
type part struct {
	writes []*Write
	stage  heldup.Stage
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

// bisect parts a batch, but not the events of an earlier request. Statements of the application
// are the likely cause, so they go last. The second half is empty if there is nothing to part.
func (a *applier) bisect(batch []*Write) (first, second []*Write) {
	if slices.ContainsFunc(batch, hasStatements) {
		if first = slices.DeleteFunc(slices.Clone(batch), hasStatements); len(first) > 0 {
			return first, slices.DeleteFunc(slices.Clone(batch), func(w *Write) bool { return !hasStatements(w) })
		}
	}
	if plan.NeedsSendTokens(&a.s.traits) && slices.ContainsFunc(batch, func(w *Write) bool { return w.rows.IsRepeatedSend() }) {
		for _, w := range batch {
			if w.rows.IsRepeatedSend() {
				second = append(second, w)
			} else {
				first = append(first, w)
			}
		}
		if len(first) == 0 {
			return second, nil
		}
		return first, second
	}
	half := (len(batch) + 1) / 2
	return batch[:half], batch[half:]
}

// canSplitConcurrently reports whether a refused batch leaves its flight and continues in parts that are sent concurrently.
//
// Halving takes fewer requests, but sends them in series while the flight keeps its slot. With a distant server, a few
// refused commits would then stall all others. Halving remains for the cases in which nothing can be sent concurrently,
// and for engines that have no [heldup.RefusalLimit].
func (a *applier) canSplitConcurrently(batch []*Write) bool {
	isServer := a.s.traits.Dialect == engine.PostgreSQL || nature.IsReplicated(a.s.traits)
	canBeParted := len(batch) > 1 && slices.ContainsFunc(batch, (*Write).IsCommit)
	mayLeaveFlight := a.handoff != nil && !a.stage.Serial
	return isServer && canBeParted && mayLeaveFlight && a.ctx.Err() == nil
}

// deferRefused leaves a refused batch to [applying.finish], which divides it.
func (a *applier) deferRefused(batch []*Write, refusal error, culprit plan.Culprit) {
	a.s.counters.splits.Add(1)
	a.deferred, a.deferReason, a.culprit = slices.Clone(batch), refusal, culprit
}

// applyWithoutLosers goes on after a commit with statements has lost, and undone its batch. One read finds the commits
// whose executions have moved on. If there are none, as when an event is gone, the batch is divided like a refused one.
func (a *applier) applyWithoutLosers(batch []*Write, refusal error) {
	suspects := slices.DeleteFunc(slices.Clone(batch), func(w *Write) bool { return !hasStatements(w) })
	rows, _ := a.readBack(suspects) // Dividing the batch needs no rows.
	var decided []*Write
	rest := slices.DeleteFunc(slices.Clone(batch), func(w *Write) bool {
		row, there := rows[w.rows.ID]
		moved := there && w.IsCommit() && row.version > w.rows.Base
		if moved {
			decided = append(decided, w)
		}
		return moved
	})
	switch {
	case len(decided) > 0:
		a.resolveFromRows(rows, nil, decided, nil)
	case a.canSplitConcurrently(batch):
		a.deferRefused(batch, refusal, plan.Culprit{})
		return
	default:
		var first []*Write
		first, rest = a.bisect(batch)
		a.s.counters.splits.Add(1)
		a.applyBatch(first)
	}
	if len(rest) > 0 {
		a.applyBatch(rest)
	}
}
