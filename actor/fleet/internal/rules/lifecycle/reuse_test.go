package lifecycle

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

func TestToWhichRunAnEventBelongs(t *testing.T) {
	finished := stored(done)
	cancelled := stored(cancelledUpTo(5))
	run := stored(runWith(runlog.Header{Start: start(9).Event.ID, JoinedUpTo: 5}), done)
	withdrawal := request(6)
	record.MarkWithdrawal(&withdrawal.Event, record.CallingRun{Definition: "p", ID: "caller"}, "call")
	for _, c := range []struct {
		name       string
		x          *store.Execution
		e          *store.InboxEntry
		restarts   bool
		mayRestart bool // without the definition
	}{
		{"a start", finished, start(1), true, true},
		{"a kind that only the definition knows not to create", finished, event("pay", 1), false, true},
		{"a timer", finished, event("timer:due", 1, named), false, false},
		{"a request to cancel, which may be for the next run", finished, request(1), true, false},
		{"a withdrawal", finished, withdrawal, false, false},
		{"another definition's id", stored(done, foreign), start(1), false, false},
		{"a start that was cancelled", cancelled, start(5), false, false},
		{"a start after the cancellation", cancelled, start(6), true, true},
		{"the start of the child that has ended", finished, start(1, from(spawner)), false, false},
		{"the start of another child", finished, start(1, from(mother)), true, true},
		{"one that was cancelled", cancelled, start(5, from(mother)), false, false},
		{"the start that began the run", run, start(9), false, false},
		{"one that has joined it", run, start(5), false, false},
		{"one that came after its end", run, start(6), true, true},
	} {
		if got := reused.Restarts(c.x, c.e); got != c.restarts {
			t.Errorf("%s: it restarts the id: %t", c.name, got)
		}
		if got := MayRestart(c.x, c.e); got != c.mayRestart {
			t.Errorf("%s: it may restart the id: %t", c.name, got)
		}
		if plain.Restarts(c.x, c.e) {
			t.Errorf("%s: it restarts an id that is not reused", c.name)
		}
	}
}

func TestWhatReuseAsksOfACommit(t *testing.T) {
	check(t, []row[bool]{
		{"a commit marks the execution", reused.NeedsReuseMark(stored(), true), true},
		{"but not twice", reused.NeedsReuseMark(stored(record.MarkReusable), true), false},
		{"nor another definition's", reused.NeedsReuseMark(stored(foreign), true), false},
		{"nor without WithReuse", plain.NeedsReuseMark(stored(), true), false},
		{"a running one can wait for its next commit", reused.NeedsReuseMark(stored(), false), false},
		{"a finished one cannot", reused.NeedsReuseMark(stored(done), false), true},

		{"an earlier run may have left timers", reused.MayHaveLeftovers(stored(done)), true},
		{"the first run finds none", reused.MayHaveLeftovers(unstored()), false},
		{"a job sets none", job.MayHaveLeftovers(stored(done)), false},

		{"starts join a run that ends", reusedWorkflow.LetsStartsJoin(runlog.Header{}), true},
		{"unless it was cancelled", reusedWorkflow.LetsStartsJoin(runlog.Header{Cancelled: true}), false},

		{"Terminate before the first step withdraws", TerminationCancelsEvents(unstored()), true},
		{"and so it does at a reused id", TerminationCancelsEvents(stored(record.MarkReusable)), true},
		{"but not at another", TerminationCancelsEvents(stored()), false},
	})
}

func TestIsObsolete(t *testing.T) {
	over := stored(record.MarkReusable, cancelledUpTo(5))
	runs := stored(record.MarkReusable)
	timer := event("timer:due", 7, named)
	for _, c := range []struct {
		name  string
		facts Leftover
		want  bool
		lack  MissingFact
	}{
		{"a timer of a run that is over", Leftover{Event: timer, Stored: over}, true, Decided},
		{"of one that was deleted", Leftover{Event: timer, Stored: unstored()}, true, Decided},
		{"of one that runs", Leftover{Event: timer, Stored: runs}, false, Decided},
		{"at an id that is not reused", Leftover{Event: timer, Stored: stored(done)}, false, Decided},
		{"at another definition's id", Leftover{Event: timer, Stored: stored(record.MarkReusable, done, foreign)}, false, Decided},
		{"an event that was cancelled", Leftover{Event: start(5), Stored: over}, true, Decided},
		{"a child that was, whose parent has to hear of it", Leftover{Event: start(5, from(mother)), Stored: over}, false, Decided},
		{"a later event", Leftover{Event: start(6), Stored: over}, false, Decided},
		{"a request to cancel the run that goes on", Leftover{Event: request(7), Stored: runs}, false, Decided},
		{"one that a later request has covered", Leftover{Event: request(4), Stored: over}, true, Decided},
		{"one that may be for the next run", Leftover{Event: request(7), Stored: over}, false, LacksCovered},
		{"and is", Leftover{Event: request(7), Stored: over, Covered: Known(start(6))}, false, Decided},
		{"and is not", Leftover{Event: request(7), Stored: over, Covered: none}, true, Decided},
	} {
		got, lack := IsObsolete(&c.facts)
		if got != c.want || lack != c.lack {
			t.Errorf("%s: %t lacking %q, want %t lacking %q", c.name, got, lack, c.want, c.lack)
		}
	}
	parkedRequest := Leftover{Event: request(7), Stored: over}
	check(t, []row[bool]{
		{"the request covers an earlier event", parkedRequest.Covers(start(6)), true},
		{"and a replayed one", parkedRequest.Covers(start(8, replayed)), true},
		{"but no later one", parkedRequest.Covers(start(8)), false},
		{"none that was cancelled already", parkedRequest.Covers(start(5)), false},
		{"and no timer", parkedRequest.Covers(event("timer:due", 6, named)), false},
	})
}

func TestDecideActionAndIsOver(t *testing.T) {
	marked := stored(record.MarkReusable, done)
	unmarked := stored(cancelledUpTo(5)) // as Terminate leaves it before the first step
	waits := Known(start(6))
	for _, c := range []struct {
		name   string
		in     Input
		target Target
		want   ActionDecision
		lack   MissingFact
	}{
		{"a running execution", Terminate, Target{Stored: stored(), Rules: reused}, ChangeStored, Decided},
		{"a finished one", Terminate, Target{Stored: stored(done), Rules: plain}, ChangeNothing, Decided},
		{"a reusable one", Suspend, Target{Stored: marked}, "", LacksNextRun},
		{"for which nothing waits", Suspend, Target{Stored: marked, NextRun: none}, ChangeNothing, Decided},
		{"whose next run waits", Suspend, Target{Stored: marked, NextRun: waits}, ChangeNextRun, Decided},
		{"whose next run is resumed", Resume, Target{Stored: marked, NextRun: waits}, ChangeNextRun, Decided},
		{"one that only the definition knows to be reusable", Terminate, Target{Stored: unmarked, Rules: reused, NextRun: waits}, ChangeNextRun, Decided},
		{"one that it knows not to be", Terminate, Target{Stored: unmarked, Rules: plain}, ChangeNothing, Decided},
		{"one that nobody here knows", Terminate, Target{Stored: unmarked}, "", LacksNextRun},
		{"and for which an event waits", Terminate, Target{Stored: unmarked, NextRun: waits}, TerminateAgain, Decided},
		{"which Suspend must not take back", Suspend, Target{Stored: unmarked, NextRun: waits}, ChangeNothing, Decided},
	} {
		got, lack := DecideAction(c.in, &c.target)
		if got != c.want || lack != c.lack {
			t.Errorf("%s: %q lacking %q, want %q lacking %q", c.name, got, lack, c.want, c.lack)
		}
	}
	for _, c := range []struct {
		name   string
		target Target
		want   bool
		lack   MissingFact
	}{
		{"a running execution", Target{Stored: stored()}, false, Decided},
		{"a finished one", Target{Stored: stored(done)}, true, Decided},
		{"a reusable one", Target{Stored: marked}, false, LacksNextRun},
		{"for which nothing waits", Target{Stored: marked, NextRun: none}, true, Decided},
		{"whose next run waits", Target{Stored: marked, NextRun: waits}, false, Decided},
		{"one that may be reusable", Target{Stored: unmarked}, false, LacksNextRun},
		{"one that the definition knows not to be", Target{Stored: unmarked, Rules: plain}, true, Decided},
	} {
		got, lack := IsOver(&c.target)
		if got != c.want || lack != c.lack {
			t.Errorf("%s: it is over: %t lacking %q, want %t lacking %q", c.name, got, lack, c.want, c.lack)
		}
	}
}
