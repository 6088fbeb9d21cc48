package lifecycle

import (
	"cmp"
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

func TestDecideCancel(t *testing.T) {
	orphan := Known(record.Parent{})
	ofMother := Known(mother)
	signed := request(9, from(mother))
	for _, c := range []struct {
		name  string
		rules *Rules
		facts Cancellation
		want  CancelDecision
		lack  MissingFact
	}{
		{"a running execution needs no search for a creator", plain, Cancellation{}, "", LacksParent},
		{"a running execution", plain, Cancellation{Parent: orphan}, CancelExecution, Decided},
		{"one that was stored only to be suspended", plain, Cancellation{First: true, Parent: orphan}, CancelExecution, Decided},
		{"nothing is stored", plain, Cancellation{Stored: unstored(), First: true}, "", LacksCreator},
		{"nothing is stored, and nothing waits", plain, Cancellation{Stored: unstored(), First: true, Creator: none}, CancelNothing, Decided},
		{"nothing is stored, and its first event waits", plain,
			Cancellation{Stored: unstored(), First: true, Creator: Known(start(1)), Parent: orphan}, CancelExecution, Decided},
		{"a finished id", reused, Cancellation{Stored: stored(done), First: true}, "", LacksCreator},

		{"an operator's request for a child", job, Cancellation{Parent: ofMother}, CancelExecution, Decided},
		{"a parent's request for its child", plain, Cancellation{Request: signed, Parent: ofMother}, CancelExecution, Decided},
		{"the id is another's for good", plain, Cancellation{Request: signed, Parent: Known(father)}, CancelNothing, Decided},
		{"the id is another's before its first step", plain, Cancellation{Request: signed, First: true, Parent: orphan}, "", LacksStart},
		{"the id is another's for now", reused, Cancellation{Request: signed, Parent: orphan}, "", LacksStart},
		{"and the child waits", reused, Cancellation{Request: signed, Parent: orphan, Start: Known(start(1))}, CancelWaitingChild, Decided},
		{"and the child is gone", reused, Cancellation{Request: signed, Parent: orphan, Start: none}, CancelNothing, Decided},
		{"and the child awaits OnFailure", reused, Cancellation{Request: signed, Parent: orphan, Start: Known(start(1, exhausted))}, CancelNothing, Decided},

		{"a parent's request for its job", job, Cancellation{Request: signed, Parent: ofMother}, "", LacksStart},
		{"whose start waits", job, Cancellation{Request: signed, Parent: ofMother, Start: Known(start(1))}, CancelChildJob, Decided},
		{"whose start is gone", job, Cancellation{Request: signed, Parent: ofMother, Start: none}, CancelChildJob, Decided},
		{"whose start awaits OnFailure", job, Cancellation{Request: signed, Parent: ofMother, Start: Known(start(1, exhausted))}, CancelNothing, Decided},
		{"whose OnFailure is parked", job, Cancellation{Request: signed, Parent: ofMother, Start: Known(start(1, exhausted, parked))}, CancelChildJob, Decided},

		{"OnFailure of another sort of definition", plain, Cancellation{HasOnFailure: true, Parent: orphan}, CancelExecution, Decided},
		{"a job with OnFailure", job, Cancellation{HasOnFailure: true, Parent: orphan}, "", LacksFailedJob},
		{"that has not failed", job, Cancellation{HasOnFailure: true, Parent: orphan, FailedJob: none}, CancelExecution, Decided},
		{"that has failed", job, Cancellation{HasOnFailure: true, Parent: orphan, FailedJob: Known(start(1))}, CancelOtherJobs, Decided},
		{"that has failed and is suspended", job,
			Cancellation{Stored: stored(record.Suspend), HasOnFailure: true, Parent: orphan, FailedJob: Known(start(1))}, CancelExecution, Decided},
	} {
		c.facts.Request = cmp.Or(c.facts.Request, request(9))
		c.facts.Stored = cmp.Or(c.facts.Stored, stored())
		c.facts.Execution = c.facts.Stored
		if c.facts.Stored.Status.Finished() {
			c.facts.Execution = record.Restarted(c.facts.Stored)
		}
		got, lack := c.rules.DecideCancel(&c.facts)
		if got != c.want || lack != c.lack {
			t.Errorf("%s: %q lacking %q, want %q lacking %q", c.name, got, lack, c.want, c.lack)
		}
	}
}

func TestAfterCleanup(t *testing.T) {
	goesOn, ended := stored(), stored(done)
	for _, c := range []struct {
		name  string
		rules *Rules
		facts Cancellation
		want  CancelEnding
		lack  MissingFact
	}{
		{"it has ended", plain, Cancellation{Execution: ended}, CancelEnding{}, Decided},
		{"it has ended, and may have callers", plain, Cancellation{Execution: ended, MayHaveCallers: true}, CancelEnding{Wake: true}, Decided},
		{"it has ended, and its id is reused", reused, Cancellation{Execution: ended}, CancelEnding{CancelEvents: true, Wake: true}, Decided},
		{"OnCancel lets it go on", reused, Cancellation{Execution: goesOn, MayHaveCallers: true}, CancelEnding{}, Decided},
		{"a run compensates", workflow, Cancellation{Execution: goesOn}, CancelEnding{}, Decided},
		{"a run at a reused id compensates", reusedWorkflow, Cancellation{Execution: goesOn}, CancelEnding{CancelEvents: true}, Decided},

		{"it has ended before its first event", plain, Cancellation{Execution: ended, First: true}, CancelEnding{}, LacksParkedCreator},
		{"which is not parked", plain, Cancellation{Execution: ended, First: true, ParkedCreator: none}, CancelEnding{}, Decided},
		{"which is parked", plain, Cancellation{Execution: ended, First: true, ParkedCreator: Known(start(1))}, CancelEnding{CancelEvents: true}, Decided},

		{"it goes on, and its first event is due", plain, Cancellation{Execution: goesOn, First: true, Creator: Known(start(1))}, CancelEnding{Repeat: true}, Decided},
		{"the request has waited its turn", reused,
			Cancellation{Request: request(9, inTurn), Execution: goesOn, First: true, Creator: Known(start(1))}, CancelEnding{End: true, CancelEvents: true, Wake: true}, Decided},
		{"the first event is due later", plain,
			Cancellation{Execution: goesOn, First: true, Creator: Known(start(1, delayed)), ParkedCreator: none}, CancelEnding{End: true}, Decided},
		{"the first event is parked", plain,
			Cancellation{Execution: goesOn, First: true, Creator: Known(start(1, parked)), ParkedCreator: Known(start(1, parked))}, CancelEnding{End: true, CancelEvents: true}, Decided},
		{"it was stored only to be suspended", plain, Cancellation{Execution: goesOn, First: true, ParkedCreator: none}, CancelEnding{End: true}, Decided},
	} {
		c.facts.Request = cmp.Or(c.facts.Request, request(9))
		got, lack := c.rules.AfterCleanup(&c.facts, now)
		if got != c.want || lack != c.lack {
			t.Errorf("%s: %+v lacking %q, want %+v lacking %q", c.name, got, lack, c.want, c.lack)
		}
	}
}

func TestWhatACancellationCovers(t *testing.T) {
	fresh := &Cancellation{Request: request(5), Stored: unstored(), Execution: unstored()}
	cancelled := stored(cancelledUpTo(2))
	next := &Cancellation{Request: request(5), Stored: cancelled, Execution: record.Restarted(cancelled)}
	check(t, []row[bool]{
		{"an earlier creator", plain.IsCoveredCreator(fresh, "", event("open", 4)), true},
		{"a later one", plain.IsCoveredCreator(fresh, "", event("open", 6)), false},
		{"a replayed one", plain.IsCoveredCreator(fresh, "", event("open", 6, replayed)), true},
		{"a kind that does not create", plain.IsCoveredCreator(fresh, "", event("pay", 4)), false},
		{"a creator of the next run", reused.IsCoveredCreator(next, "", event("open", 3)), true},
		{"one that was cancelled before", reused.IsCoveredCreator(next, "", event("open", 2)), false},
		{"the start of a child that has ended", reused.IsCoveredCreator(next, "", start(3, from(spawner))), false},

		{"an earlier parked event is named", MayEscapeByReplay(start(4, parked), 5), true},
		{"a later parked one is not", MayEscapeByReplay(start(6, parked), 5), false},
		{"a replayed one is", MayEscapeByReplay(start(6, replayed), 5), true},
		{"a parked timer is not", MayEscapeByReplay(event("timer:due", 4, named, parked), 5), false},

		{"a delayed call", plain.IsCancelledCall(cancelled, start(3, call, delayed), now), true},
		{"a call that is due", plain.IsCancelledCall(cancelled, start(1, call), now), false},
		{"a delayed call for the next run", reused.IsCancelledCall(cancelled, start(3, call, delayed), now), false},

		{"a job that was sent before", InterruptsJob(request(5), start(4)), true},
		{"a job that was sent after", InterruptsJob(request(5), start(6)), false},
		{"a job whose handler has not begun", InterruptsJob(request(5), nil), true},
		{"another parent's job", InterruptsJob(request(5, from(mother)), start(4, from(father))), false},
		{"a request that waits its turn", InterruptsJob(request(5, inTurn), start(4)), false},

		{"the turn of an earlier event", InterruptsTurn(request(5), start(4), mother), true},
		{"the request's own turn", InterruptsTurn(request(5), request(5), mother), false},
		{"the turn of another parent's run", InterruptsTurn(request(5, from(father)), start(4), mother), false},

		{"the retries of a failed run", CancelsRetries(stored(failed), request(5)), true},
		{"those of another parent's", CancelsRetries(stored(failed), request(5, from(mother))), false},
		{"those of a run that has not failed", CancelsRetries(stored(done), request(5)), false},
		{"an earlier retry", IsOvertakenRetry(event(record.RetryKind, 4), request(5)), true},
		{"a later retry", IsOvertakenRetry(event(record.RetryKind, 6), request(5)), false},
	})
}

func TestDecideRunCleanup(t *testing.T) {
	decide := func(h runlog.Header, children int, changes ...func(*store.Execution)) RunCleanup {
		x := stored(changes...)
		runWith(h)(x)
		return DecideRunCleanup(x, h, request(9), children)
	}
	healthy := runlog.Header{}
	failing := runlog.Header{Failure: &runlog.Error{Text: "no"}}
	cancelled := runlog.Header{Cancelled: true}
	check(t, []row[RunCleanup]{
		{"it has not begun", DecideRunCleanup(unstored(), healthy, request(9), 0), EndAtOnce},
		{"it runs", decide(healthy, 0), TakeTurn},
		{"it has children", decide(healthy, 1), ReplayEndsFirst},
		{"it is suspended", decide(healthy, 0, record.Suspend), ReplayEndsFirst},
		{"it is parked while it compensates a failure", decide(failing, 0, haltedBy(start(1))), KeepCompensating},
		{"the request itself has parked it", decide(failing, 0, haltedBy(request(9))), TakeTurn},
		{"it was cancelled, and then suspended", decide(cancelled, 0, record.Suspend), KeepCompensating},
		{"it was cancelled, and then parked", decide(cancelled, 0, haltedBy(start(1))), ReplayEndsFirst},
	})
}
