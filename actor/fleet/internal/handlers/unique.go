package handlers

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/actor/fleet/internal/lifecycle"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// Senders take no lock: each send is a row, which is due by its sender's clock. Merging costs the job one read and
// one checkpoint.
//
// A sender cannot drop a duplicate: the waiting job may begin before the sender's transaction commits, or be
// cancelled, or run in a release that records no start. So each send is stored, and a unique job stands for
// those that it finds before its first attempt, unless they ask for another time: see reach.
//
// It removes all of them but the last, which goes with its own commit. If that never comes, because the job is parked,
// discarded or cancelled, the last one runs; and a request to cancel that covers the last one covers the others too.
// A checkpoint names it, so later attempts, whose key and checkpoints are old, stand for nothing that came since.

const (
	duplicatesPage = 500
	// duplicatesPages keeps senders from putting the job off for ever.
	duplicatesPages = 200
)

// errSentAgain tells that an event has come before a job that had begun, and has a new row behind that one.
var errSentAgain = errors.New("the event was sent again")

// takeDuplicate lets the step of a unique job take the event that it stands for, if there is one. With
// errSentAgain, the event is done without a step.
func (t *Executor) takeDuplicate(s *effects.Step, e *store.InboxEntry) error {
	if !t.Def.Job || !record.IsUnique(&e.Event) || lifecycle.IsExhausted(e) {
		return nil
	}
	switch d, err := t.covered(e); {
	case errors.Is(err, errSentAgain), attempt.Refused(err):
		return err
	case errors.Is(err, store.ErrGone), err == nil && !t.Host.Entitled():
		return fault.Unreachable(store.ErrConflict) // the next task reads again
	case err != nil:
		return fault.Unreachable(err)
	case d != nil:
		s.Commit.Take(d)
		t.duplicate = d
	}
	return nil
}

// covered returns the event that e stands for, or nil.
func (t *Executor) covered(e *store.InboxEntry) (*store.InboxEntry, error) {
	last, err := t.dropAllButLast(e)
	if err != nil {
		return nil, err
	}
	var cover record.Cover
	if last != nil {
		cover.Seq = last.Seq
	}
	value, _ := json.Marshal(cover) // a number
	stored, err := t.Store.SaveCheckpoint(t.Ctx, *e, store.Checkpoint{Name: record.UniqueCheckpoint, Value: string(value)})
	if err != nil || stored.Value == string(value) {
		return last, err
	}
	var earlier record.Cover
	if json.Unmarshal([]byte(stored.Value), &earlier) != nil || earlier.Seq == 0 {
		return nil, nil
	}
	found, err := t.duplicatesAmong([]int64{earlier.Seq})
	if len(found) == 0 {
		return nil, err
	}
	return found[0], nil
}

// dropAllButLast removes the duplicates of an event that has not begun, and returns the one that stays, or nil.
func (t *Executor) dropAllButLast(e *store.InboxEntry) (last *store.InboxEntry, _ error) {
	reach := reachOf(e, time.Now())
	for page := 0; page < duplicatesPages && isUntried(e); page++ {
		seqs, begun, err := t.Events().MayDuplicate(t.Ctx, e.Seq, reach.end(), duplicatesPage)
		for seq, due := range begun {
			if !slices.Contains(t.Next.Takes, seq) {
				return nil, t.sendBehind(e, due)
			}
		}
		if err != nil || len(seqs) == 0 {
			return nil, err
		}
		found, err := t.duplicatesAmong(seqs)
		found = slices.DeleteFunc(found, reach.excludes)
		if len(found) == 0 {
			return nil, err
		}
		slices.SortFunc(found, func(a, b *store.InboxEntry) int { return cmp.Compare(record.SeqOf(b), record.SeqOf(a)) })
		if last, found = found[0], found[1:]; len(found) == 0 {
			break
		}
		if err := t.dropWaiting(found, nil); err != nil {
			return nil, err
		} else if len(seqs) < duplicatesPage {
			break
		}
	}
	return last, nil
}

// reach tells for which sends a unique job stands. Those are the ones that are due, and the ones with the job's own
// delay, by which senders ask for one run in that time. Any other send asks for a run at a time of its own.
type reach struct {
	now   time.Time
	delay time.Duration
	// slack allows for the time between a sender's look at the clock and its send.
	slack time.Duration
}

func reachOf(job *store.InboxEntry, now time.Time) reach {
	delay := delayOf(job)
	return reach{now: now, delay: delay, slack: min(delay/2, time.Second)}
}

// delayOf returns for how much later an event was sent.
func delayOf(e *store.InboxEntry) time.Duration { return max(0, e.At.Sub(e.Event.CreatedTime)) }

// end returns a time by which all sends within the reach are due. It allows for a sender's clock that is ahead.
func (r reach) end() time.Time { return r.now.Add(r.delay).Add(time.Minute) }

func (r reach) excludes(send *store.InboxEntry) bool {
	isDue := !send.At.After(r.now.Add(r.slack))
	hasSameDelay := (delayOf(send) - r.delay).Abs() <= r.slack
	return !isDue && !hasSameDelay
}

// sendBehind sends an event again, to be due after a time. A send that commits late is due before a job that has begun
// meanwhile, and after a crash it would go first. Then that job would end last, with what its checkpoints hold from before.
func (t *Executor) sendBehind(e *store.InboxEntry, due time.Time) error {
	again := *e
	record.KeepSeq(&again)
	again.At = time.UnixMilli(max(due.UnixMilli(), time.Now().UnixMilli()) + 2) // which were both rounded
	_, err := t.Store.Send(t.Ctx, again.Send).Await(t.Ctx)
	return cmp.Or(err, errSentAgain)
}

// duplicatesAmong reads events, and returns the execution's unique ones that wait for their first attempt.
func (t *Executor) duplicatesAmong(seqs []int64) (found []*store.InboxEntry, _ error) {
	entries, err := t.Entries(t.Ctx, seqs, false)
	for i := range entries {
		d := &entries[i]
		if d.ExecutionID == t.ID && d.DefinitionID == t.Def.Name && record.IsUnique(&d.Event) && isUntried(d) && !slices.Contains(t.Next.Takes, d.Seq) && err == nil {
			found = append(found, d)
		}
	}
	return found, err
}

// isUntried reports whether a row shows no attempt.
func isUntried(e *store.InboxEntry) bool {
	return e.Attempts == 0 && e.Crashes == 0 && e.RetryAt.IsZero() && !e.Replayed
}
