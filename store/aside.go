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

// finish sends a batch, and then the parts of what was held up or refused, unless the taker sends those.
func (a *applying) finish(batch []*Write) {
	if batch = a.handOver(batch, isOwn); len(batch) == 0 {
		return
	}
	var later []part
	for {
		a.run(batch)
		for _, p := range a.parts() {
			if !engine.HeldUp(a.cause) {
				p.stage = a.stage.AfterRefusal(groupOf(p.writes[0]))
			}
			switch p.stage.Patient = p.writes[0].rows.Kind == plan.KindSend; {
			case a.taker != nil && !a.s.givesWay(p) && a.taker(positions(p.writes), p.stage):
			case a.taker != nil, a.several && a.stage.Waits() && !p.stage.Patient:
				a.giveUp(p.writes, p.stage.Cause)
			default:
				later = append(later, p)
			}
		}
		if len(later) == 0 {
			return
		}
		batch, a.stage, a.held, later = later[0].writes, later[0].stage, nil, later[1:]
		a.request = heldup.With(a.ctx, a.stage, nil)
		retry.Sleep(a.ctx, a.stage.Pause())
	}
}

// handOver gives each commit that needs a transaction of its own to the taker, so that the flight does not wait for
// it. It returns the other writes, and all of them if they are in no flight.
func (a *applying) handOver(batch []*Write, needsOwn func(*Write) bool) []*Write {
	isInFlight := a.taker != nil && a.stage.State == heldup.First
	if !isInFlight || !slices.ContainsFunc(batch, needsOwn) {
		return batch
	}
	alone := heldup.Stage{State: heldup.Alone, Batch: a.stage.Batch}
	var rest []*Write
	for _, w := range batch {
		if !needsOwn(w) || !a.taker([]int{int(w.at)}, alone) {
			rest = append(rest, w)
		}
	}
	return rest
}

// groupOf returns the [heldup.Stage.Group] of a part that begins with w.
func groupOf(w *Write) string {
	switch {
	case hasStatements(w):
		return w.rows.Statements[0].SQL
	case w.IsCommit():
		return w.rows.Definition
	}
	return ""
}

func positions(writes []*Write) []int {
	at := make([]int, len(writes))
	for i, w := range writes {
		at[i] = int(w.at)
	}
	return at
}

// parts divides what was held up, so that writes which are unlikely to be the cause get through with
// the next request: events and writes without statements of the application first, and then the
// others by their first statement.
func (a *applying) parts() []part {
	if len(a.held) == 0 {
		return nil
	}
	slices.SortFunc(a.held, func(v, w *Write) int { return cmp.Compare(v.at, w.at) })
	events := make(map[string]int) // by execution
	for _, w := range a.held {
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
	for _, w := range a.held {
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
	cannotBeParted := len(a.held) == 1 || len(sends) == len(a.held)
	// Behind others, a statement waits twice: for its place at the row, and for the row. A first try has no time for both,
	// unless it is an own transaction. If it passed for slow, it would keep its execution's row for as long as it waits.
	isFirstTryOfSQL := a.stage.Tries == 0 && len(texts) > 0 && !a.held[0].isOwn
	mayHaveQueued := isFirstTryOfSQL && !errors.Is(a.cause, engine.ErrLocked)
	if cannotBeParted && !mayHaveQueued && engine.HeldUp(a.cause) {
		return []part{{a.held, a.stage.Again(a.cause)}}
	}
	// The more likely a part is the cause, the more parts of other batches go before it.
	unlikely := a.stage.Part(a.cause)
	possible := unlikely.Part(a.cause)
	likely := possible.Part(a.cause)
	all := []part{{sends, unlikely}, {plain, unlikely}, {once, unlikely}}
	blamed, _ := errors.AsType[*heldup.Statement](a.cause)
	for _, texts := range heldup.Parts(texts) {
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
	for _, writes := range a.cut(a.held) {
		all = append(all, part{writes, likely})
	}
	return all
}

// cut divides writes that look alike.
//
// After a refusal, small parts save round trips and large parts save requests, which matters when connections are
// scarce. The best size is about the distance between two refused writes, and the number of writes that passed before
// the culprit is an estimate of that.
func (a *applying) cut(writes []*Write) [][]*Write {
	at := slices.IndexFunc(writes, func(w *Write) bool { return &w.rows == a.culprit.Write })
	if at < 0 || engine.HeldUp(a.cause) {
		return heldup.Parts(writes)
	}
	others := slices.Concat(writes[:at], writes[at+1:])
	smallest, largest := heldup.PartSize(len(others)), (len(others)+1)/2
	size := max(smallest, min(a.culprit.Passed, largest))
	return append(slices.Collect(slices.Chunk(others, size)), []*Write{writes[at]})
}

// giveUp reports writes that are held up. An earlier send of them may have been applied.
func (a *applying) giveUp(writes []*Write, held error) {
	for _, w := range writes {
		mustBeJudged := w.rows.Undone && (w.IsCommit() || w.rows.IsBound())
		if w.rows.Uncertain || mustBeJudged {
			a.judge([]*Write{w}, held)
		} else {
			a.report(int(w.at), held)
		}
	}
}
