package flow

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// In a lenient run, a call that has missed its Answer is rejected without waiting for a step's long backoff. For
// example:
//
//	Answer("change address"); Do("ship")
//
// If "ship" is retried in an hour, a call of "change address" is rejected now, because no path leads back to the
// Answer.

// shortBackoff is how long after it was sent a call always waits for the attempts of steps. Dry runs can miss the path
// to an Answer, so they decide only if the wait would be longer.
const shortBackoff = 3 * time.Second

// cannotBeAnsweredSoon reports whether a call would wait for a long backoff, although the function has passed its
// Answer and is not expected to reach it again.
func (m *machine) cannotBeAnsweredSoon(call turn.Event) bool {
	if m.run.awaited == nil || len(m.executing) > 0 {
		return false
	}
	waitLimit := max(record.FirstDue(call.InboxEntry).Add(shortBackoff).UnixMicro(), time.Now().UnixMicro())
	question := call.Event.Kind
	return m.nextAttempt() > waitLimit && m.hasAsked(question) && !m.mayAskAgain(question)
}

// mayAskAgain reports whether the waiting function may reach another [Answer] for a question that it has asked before.
func (m *machine) mayAskAgain(question string) bool {
	if m.repeatsStepAround(question) {
		return true
	}
	paths := m.predictPaths("")
	if !slices.ContainsFunc(paths, func(r *Run) bool { return !r.hasPanicked() }) {
		return true
	}
	name := runlog.Name(runlog.Answer, question, 1)
	asksAgain := func(r *Run) bool { return r.uses[name] > m.run.uses[name] || r.next != nil }
	return slices.ContainsFunc(paths, asksAgain) || asksAgain(m.predictPathAfterFailure())
}

// repeatsStepAround reports whether the function is waiting for a step whose name it also used before its last Answer
// for the question. That indicates a loop, whichever result keeps the loop running.
func (m *machine) repeatsStepAround(question string) bool {
	r := m.run
	last := r.declared[runlog.Name(runlog.Answer, question, r.uses[runlog.Name(runlog.Answer, question, 1)])]
	return last != nil && slices.ContainsFunc(r.awaited.choices(), func(o *operation) bool {
		first := r.declared[runlog.BaseName(o.Name)]
		return o.Kind == runlog.Step && first != nil && first != o && first.index < last.index
	})
}
