package handlers

import (
	"cmp"
	"encoding/json"
	"errors"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
)

// This file merges the duplicates of a unique job. Package lifecycle has the rule and its reasons, in its file of the same name.

const (
	duplicatesPerPage = 500
	// duplicatesPages keeps senders from putting the job off for ever.
	maxDuplicatePages = 200
)

// errSentAgain tells that an event has come before a job that had begun, and has a new row behind that one.
var errSentAgain = errors.New("the event was sent again")

// takeDuplicate lets the step of a unique job take the event that it stands for, if there is one. With
// errSentAgain, the event is done without a step.
func (ex *Executor) takeDuplicate(s *effects.Step, job *store.InboxEntry) error {
	if !ex.def.Job || !lifecycle.MayStandForOthers(job) {
		return nil
	}
	duplicate, err := ex.mergeDuplicates(job)
	isOutdated := errors.Is(err, store.ErrGone) || err == nil && !ex.host.Entitled()
	switch {
	case errors.Is(err, errSentAgain), attempt.Refused(err):
		return err
	case isOutdated:
		return fault.Unreachable(store.ErrConflict) // the next task reads again
	case err != nil:
		return fault.Unreachable(err)
	case duplicate != nil:
		s.Commit.Take(duplicate)
		ex.batch.duplicate = duplicate
	}
	return nil
}

// covered returns the event that a job stands for, or nil. The job's first attempt names it in a checkpoint.
func (ex *Executor) mergeDuplicates(job *store.InboxEntry) (*store.InboxEntry, error) {
	last, err := ex.dropDuplicatesExceptLast(job)
	if err != nil {
		return nil, err
	}
	var cover record.Cover
	if last != nil {
		cover.Seq = last.Seq
	}
	value, _ := json.Marshal(cover) // a number cannot fail
	stored, err := ex.store.SaveCheckpoint(ex.ctx, *job, store.Checkpoint{Name: record.UniqueCheckpoint, Value: string(value)})
	if err != nil || stored.Value == string(value) {
		return last, err
	}
	return ex.duplicateFromCheckpoint(job, stored)
}

// coveredEarlier returns the event that an earlier attempt has named in its checkpoint, if that event still waits.
func (ex *Executor) duplicateFromCheckpoint(job *store.InboxEntry, checkpoint store.Checkpoint) (*store.InboxEntry, error) {
	var cover record.Cover
	if json.Unmarshal([]byte(checkpoint.Value), &cover) != nil || cover.Seq == 0 {
		return nil, nil
	}
	sends, err := ex.process.Entries(ex.ctx, []int64{cover.Seq}, false)
	if err != nil {
		return nil, err
	}
	if len(sends) == 0 || !lifecycle.IsDuplicate(job, &sends[0], ex.batch.commit.Takes) {
		return nil, nil
	}
	return &sends[0], nil
}

// dropAllButLast removes the duplicates of a job that has not begun, and returns the one that stays, or nil.
func (ex *Executor) dropDuplicatesExceptLast(job *store.InboxEntry) (last *store.InboxEntry, _ error) {
	reach := lifecycle.ReachOf(job, time.Now())
	for range maxDuplicatePages {
		m := lifecycle.Merge{Job: job, Reach: reach, Taken: ex.batch.commit.Takes}
		decision, err := ex.decideMerge(&m)
		switch {
		case err != nil:
			return nil, err
		case decision.Yields:
			return nil, ex.resendAfter(job, decision.Behind)
		case len(decision.Others) == 0:
			return decision.Last, nil
		}
		if err := ex.dropWaiting(decision.Others, nil); err != nil {
			return nil, err
		}
		last = decision.Last
		if len(m.Page.Value.Unbegun) < duplicatesPerPage {
			break
		}
	}
	return last, nil
}

// decideMerge reads what the rule lacks, until that decides.
func (ex *Executor) decideMerge(m *lifecycle.Merge) (lifecycle.MergeDecision, error) {
	for {
		decision, lack := lifecycle.DecideMerge(m)
		switch lack {
		case lifecycle.Decided:
			return decision, nil
		case lifecycle.LacksPage:
			unbegun, begun, err := ex.inbox.MayDuplicate(ex.ctx, m.Job.Seq, m.Reach.End(), duplicatesPerPage)
			if err != nil {
				return decision, err
			}
			m.Page = lifecycle.Known(lifecycle.SendsPage{Unbegun: unbegun, Begun: begun})
		case lifecycle.LacksSends:
			sends, err := ex.process.Entries(ex.ctx, m.Page.Value.Unbegun, false)
			if err != nil {
				return decision, err
			}
			m.Sends = lifecycle.Known(sends)
		default:
			return decision, lack.Unexpected()
		}
	}
}

// sendBehind sends an event again, to be due after a time. It returns errSentAgain if that has worked.
func (ex *Executor) resendAfter(e *store.InboxEntry, due time.Time) error {
	again := *e
	record.KeepSeq(&again)
	// Both times were rounded to milliseconds, so one more might not be later.
	again.At = time.UnixMilli(max(due.UnixMilli(), time.Now().UnixMilli()) + 2)
	_, err := ex.store.Send(ex.ctx, again.Send).Await(ex.ctx)
	return cmp.Or(err, errSentAgain)
}
