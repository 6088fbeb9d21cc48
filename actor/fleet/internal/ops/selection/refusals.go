package selection

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// This file finds out, before an operator is asked, what an action would refuse, and what else it would reach.

// needsWorker has the actions that have no effect on a typed record, with the word for what they do.
var needsWorker = map[fleet.Action]string{fleet.ActionCancel: "cancelled", fleet.ActionSuspend: "suspended", fleet.ActionResume: "resumed"}

// liftsSuspension reports whether an action changes the status of x, for which it needs no worker.
func liftsSuspension(a fleet.Action, x *store.Execution) bool {
	return a == fleet.ActionResume && x.Status == store.StatusSuspended
}

// refusalOfRecord returns why an action would have no effect on x, or nil. x may be nil.
func refusalOfRecord(ctx context.Context, f *fleet.Fleet, a fleet.Action, x *store.Execution) (refusal, err error) {
	if x == nil || needsWorker[a] == "" || liftsSuspension(a, x) {
		return nil, nil
	}
	refusal, err = hidden.Of(f).Operator().RefuseRecord(ctx, x, needsWorker[a])
	if refusal != nil && a == fleet.ActionResume {
		refusal = fmt.Errorf("%q is a record that is not suspended: nothing to resume", x.ID)
	}
	return refusal, err
}

// withoutRecords leaves out the typed records that an action would refuse.
func (q Executions) withoutRecords(ctx context.Context, f *fleet.Fleet, a fleet.Action, list []store.Summary) (kept []store.Summary, _ error) {
	if q.keepsRecords || needsWorker[a] == "" {
		return list, nil
	}
	refuses := make(map[string]bool) // whether the records of a definition are refused
	for i, load := range loadAll(ctx, f, list) {
		x, err := load.Await(ctx)
		isUnread := errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrInvalidData) || errors.Is(err, store.ErrInvalid)
		if err != nil && !isUnread {
			return nil, err
		}
		isRecord := err == nil && record.IsTypedRecord(x) && !x.Status.Finished() && x.DefinitionID == list[i].DefinitionID
		mayBeRefused := isRecord && !liftsSuspension(a, x)
		if _, isKnown := refuses[list[i].DefinitionID]; mayBeRefused && !isKnown {
			refusal, err := refusalOfRecord(ctx, f, a, x)
			if err != nil {
				return nil, err
			}
			refuses[x.DefinitionID] = refusal != nil
		}
		if !mayBeRefused || !refuses[x.DefinitionID] {
			kept = append(kept, list[i])
		}
	}
	return kept, nil
}

// HasOnlyRecords reports whether all that q selects are typed records that no worker handles. Beyond the first limit
// executions it goes by definitions, which are all that q may select. As for counts, the status pending marks a record.
func (q Executions) HasOnlyRecords(ctx context.Context, f *fleet.Fleet, limit int, definitions []string) (bool, error) {
	found, more, err := q.Find(ctx, f, limit)
	if err != nil || len(found) == 0 || slices.ContainsFunc(found, IsNoRecord) {
		return false, err
	}
	examples := make(map[string]store.Summary)
	for _, it := range found {
		examples[it.DefinitionID] = it
	}
	if more && slices.ContainsFunc(definitions, func(name string) bool { return examples[name].ID == "" }) {
		return false, nil
	}
	served, err := q.withoutRecords(ctx, f, fleet.ActionCancel, slices.Collect(maps.Values(examples)))
	return len(served) == 0, err
}

// HasRecords reports whether q selects a typed record that has not finished. As for counts, the status pending marks one.
func (q Executions) HasRecords(ctx context.Context, f *fleet.Fleet) (bool, error) {
	if !q.allows(store.StatusPending) {
		return false, nil
	}
	q.Status = []store.Status{store.StatusPending}
	found, _, err := q.Find(ctx, f, 1)
	return len(found) > 0, err
}

// IsNoRecord reports whether the status of a listed execution is not that of an unfinished typed record.
func IsNoRecord(it store.Summary) bool { return it.Status != store.StatusPending }

// RefusalOfReplay returns why one of some events cannot be retried, or nil.
func RefusalOfReplay(ctx context.Context, f *fleet.Fleet, seqs []int64) (refusal, err error) {
	refused, err := hidden.Of(f).Operator().RefusalsOfReplay(ctx, seqs)
	return refused.First(), err
}

// replayable leaves out the events that cannot be retried, or only by their numbers. It returns a remark for each of the two.
func replayable(ctx context.Context, f *fleet.Fleet, seqs []int64) (kept []int64, remarks []string, _ error) {
	operator := hidden.Of(f).Operator()
	refused, err := operator.RefusalsOfReplay(ctx, seqs)
	if err != nil {
		return nil, nil, err
	}
	if len(refused) > 0 {
		remarks = append(remarks, "Left out, since no handler would get them: "+words.Number(store.Count{N: len(refused)}, "event")+
			". For example, "+refused.First().Error()+".")
	}
	kept = slices.DeleteFunc(slices.Clone(seqs), func(seq int64) bool { return refused[seq] != nil })
	isLeft, err := operator.LeftBehind(ctx, kept)
	if err != nil {
		return nil, nil, err
	}
	if len(isLeft) > 0 {
		remarks = append(remarks, "Left out, since they were parked for an earlier execution or for none: "+words.Number(store.Count{N: len(isLeft)}, "event")+
			". To deliver one anyway, replay it by its number.")
	}
	return slices.DeleteFunc(kept, func(seq int64) bool { return isLeft[seq] }), remarks, nil
}

// CountOtherJobs returns how many jobs a deletion of some executions would remove, beyond one for each id.
func CountOtherJobs(ctx context.Context, f *fleet.Fleet, found []store.Summary, sparesFailedJobs bool) (n int, _ error) {
	goes := func(job *joblist.Row) bool {
		return !sparesFailedJobs || !job.IsEarlier() || job.State != jobrows.Failed
	}
	ids := slices.DeleteFunc(idsOf(found), func(id string) bool { return joblist.Query{IDs: []string{id}}.Check() != nil })
	for part := range slices.Chunk(ids, tables.MostJobRows) {
		q := joblist.Query{IDs: part, Only: goes}
		err := joblist.Groups(ctx, f.Store().Sync(), q, joblist.Grouping{MostIDs: len(part)}, func(groups []joblist.Group) error {
			for _, g := range groups {
				n += len(g.Selected) - 1
			}
			return nil
		})
		if err != nil {
			return 0, err
		}
	}
	return n, nil
}

// AndOtherJobs returns the words that follow the executions of a deletion, or "" if n is 0.
func AndOtherJobs(n int) string {
	if n == 0 {
		return ""
	}
	return ", and " + words.Number(store.Count{N: n}, "other job") + " with the same id"
}
