package selection

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// This file finds out, before an operator is asked, what an action would refuse, and what else it would reach.

// needsWorker reports whether an action refuses a record.
func needsWorker(a fleet.Action) bool {
	return a == fleet.ActionCancel || a == fleet.ActionTerminate || a == fleet.ActionSuspend || a == fleet.ActionResume
}

// recordsAmong returns the phases of the records in a list, by id.
func recordsAmong(ctx context.Context, f *fleet.Fleet, list []store.Summary) (map[string]string, error) {
	var loaded []*store.Execution
	if err := visitLoaded(ctx, f, list, func(x *store.Execution) { loaded = append(loaded, x) }); err != nil {
		return nil, err
	}
	records, phases := hidden.Of(f).Operator().Records(), make(map[string]string)
	for _, x := range loaded {
		phase, err := records.PhaseOf(ctx, x)
		if err != nil {
			return nil, err
		}
		if phase != "" {
			phases[x.ID] = phase
		}
	}
	return phases, nil
}

// withoutRecords leaves out the records that an action would refuse.
func (q Executions) withoutRecords(ctx context.Context, f *fleet.Fleet, a fleet.Action, list []store.Summary) ([]store.Summary, error) {
	if q.keepsRecords || !needsWorker(a) {
		return list, nil
	}
	stored := slices.DeleteFunc(slices.Clone(list), func(it store.Summary) bool { return it.Status == fleet.StatusQueued })
	phases, err := recordsAmong(ctx, f, stored)
	return slices.DeleteFunc(slices.Clone(list), func(it store.Summary) bool { return phases[it.ID] != "" }), err
}

// WithRecords keeps the records that no worker handles. Their handlers may only not be deployed yet.
func (q Executions) WithRecords() Executions {
	q.keepsRecords = true
	return q
}

// RefusalOfRecord returns a refusal if n is a record that no worker handles, or nil.
func (n Named) RefusalOfRecord(ctx context.Context, f *fleet.Fleet) (refusal, err error) {
	return hidden.Of(f).Operator().RefuseRecord(ctx, n.stored)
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

// describeParked names the parked events that a deletion of some executions would remove. It is nil if there are none.
func describeParked(ctx context.Context, f *fleet.Fleet, found []store.Summary) (remarks []string, _ error) {
	const mostNamed = 10
	var names []string
	for ids := range slices.Chunk(idsOf(found), tables.MostJobRows) {
		events, err := tables.Inbox{Store: f.Store().Sync()}.ParkedAt(ctx, ids)
		if err != nil {
			return nil, err
		}
		for _, e := range events {
			if lifecycle.IsParkedMessage(&e) && !strings.HasPrefix(e.DefinitionID, record.PublisherPrefix) {
				names = append(names, fmt.Sprintf("%q for %s (no. %d)", words.Kind(&e), e.ExecutionID, e.Seq))
			}
		}
	}
	if len(names) == 0 {
		return nil, nil
	}
	count := words.Number(store.Count{N: len(names)}, "parked event")
	if len(names) > mostNamed {
		names = append(names[:mostNamed], "and others")
	}
	return []string{"This also deletes " + count + ", never applied: " + strings.Join(names, ", ") + "."}, nil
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
