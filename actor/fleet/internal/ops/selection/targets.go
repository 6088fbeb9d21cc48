package selection

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/mending"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Targets are the executions that an action would change.
type Targets struct {
	Found []store.Summary
	// More tells that there are others beyond the limit.
	More bool
	// Spared counts those that were left out, since their id has work that waits in another state.
	Spared int
	// FailedJobs counts the jobs that a mend leaves out, since they have ended and the filter does not name failed.
	FailedJobs int
	// Obsolete counts the jobs that a mend leaves out, because their runs have given them up, or a newer job has succeeded.
	Obsolete int
	// Records counts the typed records that were left out, since the action needs a worker.
	Records int
	// CancelledRuns counts the runs that a send leaves out, since they receive no further message.
	CancelledRuns int
	// OtherJobs counts those that a deletion removes beyond one for each execution.
	OtherJobs int
	// NoRuns counts those that [Executions.OnlyRuns] has left out.
	NoRuns store.Count
	// Troubles counts them by how they stand and why, for the actions that go by that.
	Troubles Texts
}

// Receivers returns up to limit of those that q selects and that have not ended. It leaves out the records that no
// worker handles, unless q is [Executions.WithRecords].
func (q Executions) Receivers(ctx context.Context, f *fleet.Fleet, limit int) (*Targets, error) {
	q.withJobs = q.Status == nil
	t, err := q.Targets(ctx, f, fleet.ActionCancel, limit)
	if err != nil {
		return nil, err
	}
	isCancelled, err := cancelledRunsAmong(ctx, f, t.Found)
	t.CancelledRuns = len(isCancelled)
	t.Found = slices.DeleteFunc(t.Found, func(it store.Summary) bool { return isCancelled[it.ID] })
	return t, err
}

// Targets returns up to limit of those that q selects and that the action can change.
func (q Executions) Targets(ctx context.Context, f *fleet.Fleet, a fleet.Action, limit int) (*Targets, error) {
	t := &Targets{Troubles: make(Texts)}
	seen := make(map[[2]string]bool) // in a list by time, one that moves can come again
	add := func(list []store.Summary) error {
		list = slices.DeleteFunc(list, func(it store.Summary) bool {
			key := [2]string{it.DefinitionID, it.ID}
			defer func() { seen[key] = true }()
			return seen[key]
		})
		kept, err := q.spareOtherWork(ctx, f, a, list)
		if err != nil {
			return err
		}
		t.Spared += len(list) - len(kept)
		served, err := q.withoutRecords(ctx, f, a, kept)
		if err != nil {
			return err
		}
		t.Records += len(kept) - len(served)
		return q.addTargets(ctx, f, a, t, served, limit)
	}
	listed := q.For(a)
	if a == fleet.ActionMend {
		stuck, more, err := q.withFailedEvents(ctx, f)
		for part := range slices.Chunk(stuck, 1000) {
			if err == nil && !t.More {
				err = add(part)
			}
		}
		t.More = t.More || more
		if err != nil {
			return nil, err
		}
		listed.onlyHeldUp = true
		listed.Status = slices.DeleteFunc(listed.Status, func(s store.Status) bool { return s == fleet.StatusQueued }) // only their events can fail
	}
	for listed.Cursor, listed.Limit = "", min(listed.PageSize(), max(limit, 999)+1); len(t.Found) < limit || !t.More; {
		page, err := listed.page(ctx, f)
		if err == nil {
			err = add(page.Items)
		}
		if err != nil {
			return nil, err
		}
		if listed.Cursor = page.Next; listed.Cursor == "" {
			break
		}
	}
	if a == fleet.ActionCancel || a == fleet.ActionTerminate {
		sortAncestorsFirst(t.Found)
	}
	var err error
	if a == fleet.ActionDelete {
		if t.OtherJobs, err = CountOtherJobs(ctx, f, t.Found, !q.selectsFailed()); err != nil {
			return nil, err
		}
	}
	t.NoRuns, err = q.countNoRuns(ctx, f, a, t.Found)
	return t, err
}

// sortAncestorsFirst keeps a run ahead of its children when a list is ended in parts. Queued executions have no children,
// and their parents are not known, so they come last.
func sortAncestorsFirst(list []store.Summary) {
	parents := make(map[string]string)
	for _, it := range list {
		if it.ParentID != "" {
			parents[it.ID] = it.ParentID
		}
	}
	depths := make(map[string]int)
	var depthOf func(id string) int
	depthOf = func(id string) int {
		if parent, isUnvisited := parents[id]; isUnvisited {
			delete(parents, id)
			depths[id] = depthOf(parent) + 1
		}
		return depths[id]
	}
	rank := func(it store.Summary) int {
		if it.Status == fleet.StatusQueued {
			return len(list) + 1
		}
		return depthOf(it.ID)
	}
	slices.SortStableFunc(list, func(a, b store.Summary) int { return rank(a) - rank(b) })
}

func (q Executions) addTargets(ctx context.Context, f *fleet.Fleet, a fleet.Action, t *Targets, list []store.Summary, limit int) error {
	plans, err := hidden.Of(f).PlansOfFilter(ctx, a, list, q.sparesFailedJobs(a))
	if err != nil {
		return err
	}
	var replays []int64
	if a == fleet.ActionMend && q.ParentID == "" {
		for _, p := range plans {
			replays = append(replays, p.Replays()...)
		}
	}
	obsolete, err := obsoleteAmong(ctx, f, replays)
	if err != nil {
		return err
	}
	// If a wanted job follows the obsolete ones of its id, its input is still applied last.
	isObsolete := func(p mending.Plan) bool {
		isWanted := func(seq int64) bool { return !obsolete[seq] }
		return p.IsAbandoned || !p.HasFailedJob && len(p.Replays()) > 0 && !slices.ContainsFunc(p.Replays(), isWanted)
	}
	for i, it := range list {
		if q.sparesFailedJobs(a) && plans[i].HasFailedJob {
			t.FailedJobs++
		}
		if plans != nil && isObsolete(plans[i]) && q.ParentID == "" {
			t.Obsolete++
			continue
		}
		refused := plans != nil && plans[i].Err != nil
		alreadySuspended := a == fleet.ActionSuspend && it.Status == store.StatusSuspended && !record.IsHalted(&it)
		if refused || alreadySuspended {
			continue
		}
		if len(t.Found) == limit {
			t.More = true
			break
		}
		if plans != nil {
			it.CreatedAt = cmp.Or(plans[i].CreatedAt, it.CreatedAt)
			t.Troubles.add(it.DefinitionID+", "+plans[i].Condition+": "+plans[i].Cause, 1)
		}
		t.Found = append(t.Found, it)
	}
	return nil
}

// withFailedEvents returns the executions that q selects and that have a parked, retrying or hung event. A filter by
// error is for that event. more tells that not all events were searched.
func (q Executions) withFailedEvents(ctx context.Context, f *fleet.Fleet) (found []store.Summary, more bool, _ error) {
	for _, retrying := range []bool{false, true} {
		groups, cut, err := tables.Inbox{Store: f.Store().Sync()}.StuckEvents(ctx, tables.FailedQuery{Retrying: retrying, DefinitionID: q.DefinitionID,
			IDPrefix: q.IDPrefix, Error: q.errorFilter(), Exact: q.Exact, Contains: q.contains, Limit: 1_000_000})
		more = more || cut
		if err != nil {
			return nil, false, err
		}
		for part := range slices.Chunk(Seqs(groups), 250) {
			entries, err := f.Store().Inbox(ctx, store.InboxQuery{Parked: !retrying, Seqs: part, Limit: len(part)}).Await(ctx)
			if err != nil {
				return nil, false, err
			}
			for _, e := range entries {
				found = append(found, store.Summary{ID: e.ExecutionID, DefinitionID: e.DefinitionID, CreatedAt: e.Event.CreatedTime})
			}
		}
	}
	found, err := q.among(ctx, f, found)
	return found, more, err
}

const everything = 1 << 30

// among keeps those of a list that meet the filters which events do not have.
func (q Executions) among(ctx context.Context, f *fleet.Fleet, list []store.Summary) ([]store.Summary, error) {
	q.Error, q.contains = "", ""
	if q.impliedStatus {
		q.Status, q.onlyHeldUp = nil, false
	}
	q.withJobs = q.Status == nil
	byFamily := q.ParentID != "" || q.RootsOnly
	byTime := !q.MovedSince.IsZero() || !q.NotMovedSince.IsZero() || !q.FinishedBefore.IsZero()
	byState := q.Status != nil || len(q.Labels) > 0
	filtered := byFamily || byTime || byState
	if len(list) == 0 || !filtered {
		return list, nil
	}
	all, _, err := q.For(fleet.ActionMend).Find(ctx, f, everything)
	selected := make(map[[2]string]bool, len(all))
	for _, it := range all {
		selected[[2]string{it.DefinitionID, it.ID}] = true
	}
	return slices.DeleteFunc(list, func(it store.Summary) bool { return !selected[[2]string{it.DefinitionID, it.ID}] }), err
}

// Actions are those that operators are offered, in order. Mending includes retrying a step.
var Actions = []fleet.Action{fleet.ActionMend, fleet.ActionRestart, fleet.ActionCancel, fleet.ActionTerminate, fleet.ActionSuspend, fleet.ActionResume, fleet.ActionDelete}

// Offered returns the actions that may change some of what q selects.
func (q Executions) Offered() []fleet.Action {
	return slices.DeleteFunc(slices.Clone(Actions), func(a fleet.Action) bool { return len(a.Narrow(q.ListQuery).Status) == 0 })
}

// Refusal returns why an action does not apply, or nil.
func (n Named) Refusal(ctx context.Context, f *fleet.Fleet, a fleet.Action) (refusal, err error) {
	switch plans, err := hidden.Of(f).Plans(ctx, a, []store.Summary{n.Summary}); {
	case err != nil:
		return nil, err
	case plans != nil:
		return plans[0].Err, nil
	case n.hasNoWork:
		return fmt.Errorf("%q has no execution, and none of its events begins one: nothing to %s", n.ID, a), nil
	case n.Allows(a):
		return hidden.Of(f).Operator().RefuseRecord(ctx, n.stored)
	case a == fleet.ActionDelete && n.stored != nil && record.IsTypedRecord(n.stored):
		return fmt.Errorf(`%q is a record that has not finished, so delete leaves it; "quorate erase" removes it`, n.ID), nil
	}
	return cmp.Or(n.Unreadable, fmt.Errorf("execution %q is %s: nothing to %s", n.ID, strings.ToLower(string(n.Status)), a)), nil
}

// Offered returns the actions that would change an execution.
func Offered(ctx context.Context, f *fleet.Fleet, id string, in *fleet.Inspection) (offered []fleet.Action, _ error) {
	n := Named{Summary: store.Summary{ID: id, DefinitionID: in.Definition.DefinitionID, Status: statusOf(in)}}
	if in.Execution != nil {
		n.Version = in.Execution.Version
	}
	if n.Status != fleet.StatusQueued {
		n.stored = in.Execution
	}
	held := n.Status == store.StatusSuspended
	retries := slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool { return !e.RetryAt.IsZero() })
	for _, a := range Actions {
		switch {
		case !n.Allows(a), a == fleet.ActionSuspend && held, a == fleet.ActionResume && !held && !retries:
		case a == fleet.ActionMend && !held && !IsTroubled(in): // spares a healthy one the reads
		default:
			if refusal, err := n.Refusal(ctx, f, a); err != nil {
				return nil, err
			} else if refusal == nil {
				offered = append(offered, a)
			}
		}
	}
	return offered, nil
}

// MendedEvents returns the sequence numbers of those events of an execution that a mend would try again.
func MendedEvents(ctx context.Context, f *fleet.Fleet, definition, id string) ([]int64, error) {
	plans, err := hidden.Of(f).Plans(ctx, fleet.ActionMend, []store.Summary{{ID: id, DefinitionID: definition}})
	if err != nil {
		return nil, err
	}
	return plans[0].Replays(), nil
}

// IsTroubled reports whether an execution has failed, or one of its events or steps has.
func IsTroubled(in *fleet.Inspection) bool {
	if x := in.Execution; x != nil && (x.Status == store.StatusFailed || record.PositionIn(x).State.HoldsUp()) {
		return true
	}
	canBeRetried := in.Journal != nil && in.Journal.NoRetry == "" && !in.Restarts()
	return canBeRetried || slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool { return e.Parked || e.Error != "" })
}
