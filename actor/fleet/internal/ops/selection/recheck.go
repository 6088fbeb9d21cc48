package selection

import (
	"cmp"
	"context"
	"errors"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// An execution may have moved since it was listed, which at a low rate was long ago: a run may have recovered, or have got
// its message from somebody else. So a change looks at each one again when its turn comes.

// test reports whether a change is still for what was listed. x is what is stored now, or nil.
type test func(listed *store.Summary, x *store.Execution) bool

// recheck keeps those of a list that pass a test and still have the labels of q.
func (q Executions) recheck(ctx context.Context, f *fleet.Fleet, list []store.Summary, passes test) ([]store.Summary, error) {
	keep := make([]bool, len(list))
	var labels errgroup.Group
	labels.SetLimit(8)
	var unread error
	for i, load := range loadAll(ctx, f, list) {
		x, err := load.Await(ctx)
		switch {
		case errors.Is(err, store.ErrInvalidData), errors.Is(err, store.ErrInvalid):
			keep[i] = true // the action decides
		case errors.Is(err, store.ErrNotFound):
			keep[i] = passes(&list[i], nil)
		case err != nil:
			unread = err
		case !passes(&list[i], x):
		case x.Version == list[i].Version || len(q.Labels) == 0: // only a commit changes labels
			keep[i] = true
		default:
			labels.Go(func() (err error) {
				keep[i], err = q.hasLabels(ctx, f, x)
				return err
			})
		}
	}
	if err := cmp.Or(labels.Wait(), unread); err != nil {
		return nil, err
	}
	var kept []store.Summary
	for i, it := range list {
		if keep[i] {
			kept = append(kept, it)
		}
	}
	return kept, nil
}

func loadAll(ctx context.Context, f *fleet.Fleet, list []store.Summary) []*actor.Future[*store.Execution] {
	loads := make([]*actor.Future[*store.Execution], len(list))
	for i, it := range list {
		loads[i] = f.Store().Load(ctx, it.ID)
	}
	return loads
}

func (q Executions) hasLabels(ctx context.Context, f *fleet.Fleet, x *store.Execution) (bool, error) {
	selections, err := keys.SelectAll(q.DefinitionID, q.Labels, q.From, q.Before)
	if err != nil {
		return false, err
	}
	labels, err := oncall.Labels(ctx, f.Store().Sync(), x.ID)
	if err != nil {
		return false, err
	}
	for i, wanted := range q.Labels {
		has := labels[wanted.Name] == wanted.Value
		if key := selections[i]; key != nil {
			has = x.DefinitionID == key.Field.Definition && key.Matches(x.Context.Raw())
		}
		if !has {
			return false, nil
		}
	}
	return true, nil
}

// isStillOpen is the test for a change that needs an unfinished execution. The id of one that has ended may belong
// to another run by now, and an event might begin one.
func (q Executions) isStillOpen(listed *store.Summary, x *store.Execution) bool {
	wasQueued := listed.Status == fleet.StatusQueued
	switch {
	case x == nil:
		return wasQueued && listed.Version == 0
	case x.Status.Finished():
		return wasQueued && x.Version == listed.Version
	case wasQueued:
		return !record.HasStarted(x) || q.stillSelects(listed, x)
	}
	isSameRun := listed.CreatedAt.IsZero() || x.CreatedAt.Sub(listed.CreatedAt) < time.Millisecond
	return isSameRun && (x.Version == listed.Version || q.stillSelects(listed, x))
}

// isStillSelected is the test for a change that also applies to finished executions. The action itself judges those
// that were listed by their events, which have no version.
func (q Executions) isStillSelected(listed *store.Summary, x *store.Execution) bool {
	byEvents := listed.Version == 0 || listed.Status == fleet.StatusQueued
	if x == nil || byEvents {
		return true
	}
	return x.Version == listed.Version || q.stillSelects(listed, x)
}
