package replies

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

// This file brings replies to the runs of workflows, which get them as events, and tells them of calls that get none.

// EventID returns the id of the event that replies to a call.
func EventID(callID string) string { return callID + "-reply" }

// ToRun returns the event that brings a run its reply.
func ToRun(run record.CallingRun, r store.Reply) store.Send {
	e := store.Event{ID: EventID(r.CallID), Data: r.Data, CreatedTime: time.Now().UTC()}
	record.MarkReply(&e, r.CallID)
	record.SetPriority(&e, run.Priority)
	return store.Send{DefinitionID: run.Definition, ExecutionID: run.ID, Event: e}
}

// Add lets a commit reply to a call.
func Add(c *store.Commit, call *store.Event, r store.Reply) {
	if run, ok := record.CallingRunOf(call); ok {
		c.Sends = append(c.Sends, ToRun(run, r))
	} else {
		c.Replies = append(c.Replies, r)
	}
}

// Forward turns the replies of a commit into events, where they answer runs' calls among the events that it takes.
func Forward(c *store.Commit, taken []*store.InboxEntry) {
	for _, e := range taken {
		if run, ok := record.CallingRunOf(&e.Event); ok {
			if i := slices.IndexFunc(c.Replies, func(r store.Reply) bool { return r.CallID == record.CallID(&e.Event) }); i >= 0 {
				c.Sends = append(c.Sends, ToRun(run, c.Replies[i]))
				c.Replies = slices.Delete(c.Replies, i, i+1)
			}
		}
	}
}

// Find reads how calls stand, without a [Hub]. Only an audit tells that one is lost.
func Find(ctx context.Context, s *store.Store, calls []*Call, audit bool) (all []Result, err error) {
	for part := range slices.Chunk(calls, page) {
		results, err := read(ctx, s, part, audit)
		if err != nil {
			return nil, err
		}
		all = append(all, results...)
	}
	return all, nil
}

// callLost is only sent to runs, and never stored. Other callers find out by an audit.
const callLost Verdict = "lost"

func lose(run record.CallingRun, callID string) store.Send {
	data, _ := callLost.With(true) // which always fits
	return ToRun(run, store.Reply{CallID: callID, Data: data})
}

// LoseCall returns the event that tells a run that its call is deleted, if that is a run's.
func LoseCall(call *store.Event) []store.Send {
	if run, ok := record.CallingRunOf(call); ok {
		return []store.Send{lose(run, record.CallID(call))}
	}
	return nil
}

// LoseCallers is [LoseCall] for the calls that wait for the end of an execution.
func LoseCallers(x *store.Execution) (sends []store.Send) {
	for callID, run := range record.CallingRuns(x) {
		sends = append(sends, lose(run, callID))
	}
	return sends
}

// Sent returns what an event from [ToRun] says.
func Sent(reply *store.Event) Result {
	if reply.Data.Has(string(callLost)) {
		return Result{State: Lost}
	}
	return Result{State: Answered, Text: reply.Data.Raw()}
}

// DescribeParked returns a sentence behind a space if an open call of an unfinished run is parked. It looks at one page of them.
func DescribeParked(ctx context.Context, s *store.Store, x *store.Execution, journal []*runlog.Entry) string {
	var calls []*Call
	var names []string
	for _, e := range journal {
		isOpenCall := e.Kind == runlog.Call && e.Open() && e.Event != ""
		if isOpenCall && !x.Status.Finished() && len(calls) < page {
			calls, names = append(calls, &Call{Execution: e.Child, ID: e.Event}), append(names, e.Name)
		}
	}
	results, err := Find(ctx, s, calls, false)
	if err != nil {
		return fmt.Sprintf(" How its calls stand is not known: %v.", err)
	}
	for i, r := range results {
		if r.State == Parked {
			why, _, _ := strings.Cut(r.Text, "\n")
			return fmt.Sprintf(" Its call %q of %s is parked: %s.", names[i], calls[i].Execution, strings.TrimSuffix(why, "."))
		}
	}
	return ""
}
