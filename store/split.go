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

// One write that is refused, locked or slow must not fail or delay the rest of its batch. The error rarely identifies
// that write for certain, so the batch is split and resent until the write is alone. Package heldup describes how the
// engines treat the parts.

// part is a subset of a split batch, and the stage at which to resend it.
type part struct {
	writes []*Write
	stage  heldup.Stage
}

// dispatchDeferred splits the deferred writes into parts, and empties a.deferred. It hands off or fails the parts that
// this call must not wait for, and returns the others.
func (a *applier) dispatchDeferred() (toSend []part) {
	for _, p := range a.splitDeferred() {
		// The stages from splitDeferred are for a request that was held up. A refused request needs only its parts.
		if !engine.HeldUp(a.deferReason) {
			p.stage = a.stage.AfterRefusal(refusalGroup(p.writes[0]))
		}
		p.stage.MustWait = p.writes[0].encoded.Kind == plan.KindSend
		// A synchronous call sends its parts in series, so a write that is still blocked would delay the others.
		delaysOthers := a.hasSeveralWrites && a.stage.IsBlocked()
		switch {
		case a.handoff != nil:
			isHandedOff := !a.s.isPreempted(p) && a.handoff(indexesOf(p.writes), p.stage)
			if !isHandedOff {
				a.failDeferred(p.writes, p.stage.Cause)
			}
		case delaysOthers && !p.stage.MustWait:
			a.failDeferred(p.writes, p.stage.Cause)
		default:
			toSend = append(toSend, p)
		}
	}
	a.deferred = nil
	return toSend
}

// refusalGroup returns the [heldup.Stage.Group] of a part that begins with w.
func refusalGroup(w *Write) string {
	switch {
	case hasStatements(w):
		return w.encoded.Statements[0].SQL
	case w.IsCommit():
		return w.encoded.Definition
	}
	return ""
}

func indexesOf(writes []*Write) []int {
	indexes := make([]int, len(writes))
	for i, w := range writes {
		indexes[i] = int(w.index)
	}
	return indexes
}

// splitDeferred splits the deferred writes by how likely they are to have caused the failure, so that most of them
// succeed with their next request.
func (a *applier) splitDeferred() []part {
	if len(a.deferred) == 0 {
		return nil
	}
	slices.SortFunc(a.deferred, func(v, w *Write) int { return cmp.Compare(v.index, w.index) })
	groups := groupWrites(a.deferred)
	isIndivisible := len(a.deferred) == 1 || len(groups.orderedSends) == len(a.deferred)
	// A statement on a contended row waits twice: for its place in the row's queue, and then for the row. Unless it has
	// its own transaction, its first try can time out meanwhile and look slow instead of locked. It gets another short
	// try, because a slow write keeps its execution's row locked for as long as it waits.
	isFirstTryOfSQL := a.stage.Tries == 0 && len(groups.statements) > 0 && !a.deferred[0].needsOwnTransaction
	mayHaveQueued := isFirstTryOfSQL && !errors.Is(a.deferReason, engine.ErrLocked)
	if isIndivisible && !mayHaveQueued && engine.HeldUp(a.deferReason) {
		return []part{{a.deferred, a.stage.AfterIsolation(a.deferReason)}}
	}
	// Each AfterSplit counts as a try, and the engine admits requests with fewer tries first. So the more likely a part
	// is to be the cause, the lower is its priority.
	unlikely := a.stage.AfterSplit(a.deferReason)
	possible := unlikely.AfterSplit(a.deferReason)
	likely := possible.AfterSplit(a.deferReason)
	parts := []part{{groups.orderedSends, unlikely}, {groups.others, unlikely}, {groups.independentSends, unlikely}}
	blocked, _ := errors.AsType[*heldup.StatementError](a.deferReason)
	for _, statements := range heldup.Split(groups.statements) {
		p := part{stage: possible}
		for _, sql := range statements {
			p.writes = append(p.writes, groups.byStatement[sql]...)
			if blocked != nil && blocked.SQL == sql {
				p.stage = likely
			}
		}
		parts = append(parts, p)
	}
	parts = slices.DeleteFunc(parts, func(p part) bool { return len(p.writes) == 0 })
	if len(parts) > 1 || len(groups.orderedSends) > 0 {
		return parts
	}
	// All writes are in the same group, so grouping has not narrowed the search.
	parts = nil
	for _, writes := range a.splitSimilar(a.deferred) {
		parts = append(parts, part{writes, likely})
	}
	return parts
}

// writeGroups holds writes in groups whose members tend to succeed or fail together.
type writeGroups struct {
	// orderedSends are never split, because they share a token or must keep their order.
	orderedSends []*Write
	// independentSends each have their own token, and are the only event for their execution.
	independentSends []*Write
	// byStatement holds the commits with statements of the application, by the SQL of their first statement.
	byStatement map[string][]*Write
	statements  []string // the keys of byStatement, in order of appearance
	others      []*Write
}

func groupWrites(writes []*Write) writeGroups {
	eventsByID := make(map[string]int)
	for _, w := range writes {
		if w.encoded.Kind == plan.KindSend {
			for _, e := range w.encoded.Plain.Sends {
				eventsByID[e.ID]++
			}
		}
	}
	groups := writeGroups{byStatement: make(map[string][]*Write)}
	for _, w := range writes {
		switch r := &w.encoded; {
		case r.Kind == plan.KindSend && r.HasOwnToken() && eventsByID[r.Plain.Sends[0].ID] == 1:
			groups.independentSends = append(groups.independentSends, w)
		case r.Kind == plan.KindSend:
			groups.orderedSends = append(groups.orderedSends, w)
		case r.HasStatements():
			sql := r.Statements[0].SQL
			if groups.byStatement[sql] == nil {
				groups.statements = append(groups.statements, sql)
			}
			groups.byStatement[sql] = append(groups.byStatement[sql], w)
		default:
			groups.others = append(groups.others, w)
		}
	}
	return groups
}

// splitSimilar splits writes that belong to one group. A known culprit gets a part of its own.
//
// After a refusal, small parts save round trips and large parts save requests, which matters when connections are
// scarce. The best size is about the distance between two refused writes, and the number of writes that passed before
// the culprit is an estimate of that.
func (a *applier) splitSimilar(writes []*Write) [][]*Write {
	at := slices.IndexFunc(writes, func(w *Write) bool { return &w.encoded == a.culprit.Write })
	if at < 0 || engine.HeldUp(a.deferReason) {
		return heldup.Split(writes)
	}
	others := slices.Concat(writes[:at], writes[at+1:])
	smallest := heldup.PartSize(len(others))
	largest := (len(others) + 1) / 2
	size := max(smallest, min(a.culprit.Passed, largest))
	return append(slices.Collect(slices.Chunk(others, size)), []*Write{writes[at]})
}

// failDeferred fails writes that may not wait any longer. It first reads back any write that an earlier request may
// have applied.
func (a *applier) failDeferred(writes []*Write, reason error) {
	for _, w := range writes {
		mayHaveBeenDuplicated := w.encoded.Aborted && (w.IsCommit() || w.encoded.IsRepeatedSend())
		if w.encoded.Uncertain || mayHaveBeenDuplicated {
			a.decideByReadBack([]*Write{w}, reason)
		} else {
			a.report(int(w.index), reason)
		}
	}
}

// applyHalves splits a batch in two, and applies one half after the other.
func (a *applier) applyHalves(batch []*Write) {
	first, second := a.bisect(batch)
	a.s.counters.splits.Add(1)
	a.applyBatch(first)
	if len(second) > 0 {
		a.applyBatch(second)
	}
}

// bisect splits a batch in two. The second half is empty if the batch cannot be split.
func (a *applier) bisect(batch []*Write) (first, second []*Write) {
	// Statements of the application are the likely cause of a failure, so they go last.
	withStatements, others := partition(batch, hasStatements)
	if len(withStatements) > 0 && len(others) > 0 {
		return others, withStatements
	}
	// The sends of an earlier request share its token, so they must stay together.
	repeatedSends, others := partition(batch, func(w *Write) bool { return w.encoded.IsRepeatedSend() })
	if len(repeatedSends) > 0 && plan.NeedsSendTokens(&a.s.traits) {
		if len(others) == 0 {
			return repeatedSends, nil
		}
		return others, repeatedSends
	}
	half := (len(batch) + 1) / 2
	return batch[:half], batch[half:]
}

// partition returns the writes that match and those that do not, each in their original order.
func partition(writes []*Write, matches func(*Write) bool) (matching, others []*Write) {
	for _, w := range writes {
		if matches(w) {
			matching = append(matching, w)
		} else {
			others = append(others, w)
		}
	}
	return matching, others
}

// canSplitConcurrently reports whether a refused batch leaves its flight and continues in parts that are sent concurrently.
//
// Halving takes fewer requests, but sends them in series while the flight keeps its slot. With a distant server, a few
// refused commits would then stall all others. Halving remains for the cases in which nothing can be sent concurrently,
// and for engines that have no [heldup.RefusalLimit].
func (a *applier) canSplitConcurrently(batch []*Write) bool {
	isServer := a.s.traits.Dialect == engine.PostgreSQL || nature.IsReplicated(a.s.traits)
	isDivisible := len(batch) > 1 && slices.ContainsFunc(batch, (*Write).IsCommit)
	mayLeaveFlight := a.handoff != nil && !a.stage.Serial
	return isServer && isDivisible && mayLeaveFlight
}

// deferHeldUp leaves a batch that was held up for [applier.dispatchDeferred] to split.
func (a *applier) deferHeldUp(batch []*Write, err error) {
	a.deferred = slices.Clone(batch)
	a.deferReason = err
}

// deferRefused leaves a refused batch for [applier.dispatchDeferred] to split.
func (a *applier) deferRefused(batch []*Write, refusal error, culprit plan.Culprit) {
	a.s.counters.splits.Add(1)
	a.deferred = slices.Clone(batch)
	a.deferReason = refusal
	a.culprit = culprit
}

// applyWithoutLosers continues after a commit with statements of the application has lost and aborted its batch. One
// read finds the commits whose executions have a newer version, and the other writes are resent. If the read finds
// none, for example because the loser's event is gone, the batch is split like a refused one.
func (a *applier) applyWithoutLosers(batch []*Write, abortErr error) {
	suspects, _ := partition(batch, hasStatements)
	rows, _ := a.readBack(suspects) // If the read fails, splitting still finds the loser.
	outdated, others := partition(batch, func(w *Write) bool {
		for part := range w.parts {
			if hasStatements(w) && rows.get(part.ID).version > part.Base {
				return true
			}
		}
		return false
	})
	switch {
	case len(outdated) > 0:
		a.decideFromRows(outdated, nil, rows, nil)
		if len(others) > 0 {
			a.applyBatch(others)
		}
	case a.canSplitConcurrently(batch) && !a.isExpired():
		a.deferRefused(batch, abortErr, plan.Culprit{})
	default:
		a.applyHalves(batch)
	}
}
