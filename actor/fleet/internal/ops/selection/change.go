package selection

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Change changes some executions or events, and returns how many have surely changed.
type Change[T any] func(context.Context, []T) (int, error)

// All changes a list at a rate, and tells progress how many have changed so far.
func (do Change[T]) All(ctx context.Context, list []T, r Rate, progress func(int)) (changed int, first error) {
	const most = 2000
	for part, err := range Parts(ctx, list, most, r) {
		if err == nil {
			var n int
			n, err = do(ctx, part)
			changed += n
			progress(changed)
		}
		// One broken execution must not hold up the others.
		first = cmp.Or(first, err)
		if err != nil && !errors.Is(err, store.ErrInvalidData) && !errors.Is(err, store.ErrInvalid) {
			if first != err {
				first = errors.Join(err, first)
			}
			break
		}
	}
	return changed, first
}

// Acting applies an action to what q has selected.
func (q Executions) Acting(f *fleet.Fleet, a fleet.Action) Change[store.Summary] {
	return func(ctx context.Context, part []store.Summary) (n int, err error) {
		isDue := q.isStillOpen
		if slices.ContainsFunc(a.Statuses(), store.Status.Finished) {
			isDue = q.isStillSelected
		}
		if part, err = q.recheck(ctx, f, part, isDue); err != nil {
			return 0, err
		}
		if part, err = q.spareOtherWork(ctx, f, a, part); err != nil {
			return 0, err
		}
		if q.sparesFailedJobs(a) { // also one that was parked when it was listed, and has failed since
			return hidden.Of(f).MendSparingFailedJobs(ctx, part)
		}
		if a == fleet.ActionDelete && !q.selectsFailed() {
			return hidden.Of(f).DeleteSparingFailedJobs(ctx, part)
		}
		n, err = f.DoAll(ctx, a, part)
		return n, cmp.Or(errors.Unwrap(err), err) // DoAll's own count is of the part
	}
}

// Replaying returns [fleet.Fleet.Replay] for events that an operator has named, by their numbers or their execution's id.
// For those that filters have selected, it returns a replay that accepts no refused value.
func Replaying(f *fleet.Fleet, areNamed bool) Change[int64] {
	operator := hidden.Of(f).Operator()
	operator.AcceptsValues = areNamed
	return inTransactions(operator.ReplayOrRefuse)
}

// Discarding returns [fleet.Fleet.Discard].
func Discarding(f *fleet.Fleet) Change[int64] {
	return inTransactions(func(ctx context.Context, seqs []int64) (int, error) {
		if err := f.Discard(ctx, seqs...); err != nil {
			return 0, err
		}
		return len(seqs), nil
	})
}

// inTransactions applies change to the events in batches. It stops at the first error, and earlier batches stay applied.
func inTransactions(change Change[int64]) Change[int64] {
	const batchSize = 500
	return func(ctx context.Context, seqs []int64) (total int, _ error) {
		for part := range slices.Chunk(seqs, batchSize) {
			n, err := change(ctx, part)
			total += n
			if err != nil {
				return total, err
			}
		}
		return total, nil
	}
}

// WhileFailed is for events that filters have selected. It leaves out those that are no longer parked, or with retrying no longer
// wait, since somebody else may have dealt with them during the confirmation.
func WhileFailed(f *fleet.Fleet, retrying bool, change Change[int64]) Change[int64] {
	return func(ctx context.Context, seqs []int64) (int, error) {
		var failed []int64
		for part := range slices.Chunk(seqs, 500) {
			events, err := tables.Inbox{Store: f.Store().Sync()}.Outlines(ctx, part, !retrying)
			if err != nil {
				return 0, err
			}
			isGone := func(seq int64) bool {
				return !slices.ContainsFunc(events, func(e store.InboxEntry) bool { return e.Seq == seq })
			}
			failed = append(failed, slices.DeleteFunc(slices.Clone(part), isGone)...)
		}
		return change(ctx, failed)
	}
}

// Sending sends an event to what q has selected.
func (q Executions) Sending(f *fleet.Fleet, kind string, data store.Object, opts ...fleet.SendOption) Change[store.Summary] {
	return func(ctx context.Context, part []store.Summary) (n int, first error) {
		part, first = q.recheck(ctx, f, part, func(listed *store.Summary, x *store.Execution) bool {
			return q.isStillOpen(listed, x) && (x == nil || !IsCancelledRun(x))
		})
		if len(part) == 0 {
			return 0, first
		}
		// The overtime keeps the count right after Ctrl-C. That matters, since a second command would send the events again.
		err := overtime.Change(ctx, func(ctx context.Context) error {
			return overtime.Write(ctx, func() (err error) {
				sends := make([]*actor.DoneFuture, len(part))
				for i, it := range part {
					sends[i] = f.Send(ctx, it.DefinitionID, it.ID, kind, data, opts...)
				}
				n, err = countSent(ctx, sends)
				return err
			})
		})
		return n, overtime.Graver(first, err)
	}
}

func countSent(ctx context.Context, sends []*actor.DoneFuture) (n int, failure error) {
	for _, sent := range sends {
		if _, err := overtime.Await(ctx, sent); err != nil {
			failure = overtime.Graver(failure, err)
		} else {
			n++
		}
	}
	return n, failure
}

// ParseData reads the data of an event, which is any JSON value. An object stays as it is, so one that is wrapped already
// is not wrapped again.
func ParseData(text string) (store.Object, error) {
	text = strings.TrimPrefix(text, "\uFEFF")
	object, err := store.ParseObject(text)
	isOtherValue := json.Valid([]byte(text)) && !strings.HasPrefix(strings.TrimSpace(text), "{")
	if isOtherValue {
		object, err = store.ParseObject(`{"` + inboxrow.Packed + `":` + strings.TrimSpace(text) + `}`)
	}
	switch {
	case err == nil:
		return object, nil
	case isBareText(text):
		return object, fmt.Errorf(`the event's data is not JSON: %v; a text needs its double quotes, as in "ann"`, err)
	}
	return object, fmt.Errorf("the event's data is not JSON: %v", err)
}

// isBareText reports whether data is not even an attempt at JSON: it has no object, array or string, and does not
// begin with another value that a comma or a comment follows.
func isBareText(data string) bool {
	value := data
	if end := strings.IndexAny(data, ",/#"); end >= 0 {
		value = data[:end]
	}
	return !strings.ContainsAny(data, `{["`) && !json.Valid([]byte(value))
}
