package replies

import (
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// This file brings replies to the runs of workflows, which get them as events.

// ToRun returns the event that brings a run its reply.
func ToRun(run record.CallingRun, r store.Reply) store.Send {
	e := store.Event{ID: r.CallID + "-reply", Data: r.Data, CreatedTime: time.Now().UTC()}
	record.MarkReply(&e, r.CallID)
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
