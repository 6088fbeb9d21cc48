package control

import (
	"context"
	"encoding/json"
	"errors"
	"regexp"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/store"
)

var parentField = regexp.MustCompile(`"parent_id"\s*:\s*("(?:[^"\\]|\\.)+")`)

// salvage returns an empty execution to replace one that cannot be read, and the stored text. broken is the error of
// the failed load.
func (o Operator) salvage(ctx context.Context, id string, broken error) (*store.Execution, string, error) {
	row, err := lookup.Execution(ctx, o.Store.Sync(), id)
	if err != nil {
		return nil, "", err
	}
	if row.Version < 1 {
		return nil, "", broken
	}
	var stored store.Execution
	if stored.UnmarshalJSON([]byte(row.Data)) == nil && stored.ID == id { // it was repaired meanwhile
		return nil, "", &store.ConflictError{ID: id, Found: row.Version}
	}
	x := record.New(row.Definition, id)
	x.Version = row.Version
	for _, match := range parentField.FindAllStringSubmatch(row.Data, -1) {
		var parentID string
		if json.Unmarshal([]byte(match[1]), &parentID) != nil {
			continue
		}
		p, err := o.Store.Load(ctx, parentID).Await(ctx)
		waits := false // the text may be anything, so the parent must confirm the child
		if err == nil && record.RunningChildren.In(p) {
			_, waits, err = effects.New(ctx, o.Store.Sync(), p).Family.FindRunning(id)
		}
		if waits {
			record.SetParent(x, record.Parent{Definition: p.DefinitionID, ID: p.ID})
			break
		}
		isNoParent := errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrInvalid) || errors.Is(err, store.ErrInvalidData)
		if err != nil && !isNoParent {
			return nil, "", err
		}
	}
	return x, row.Data, nil
}

// EndUnreadable cancels an execution that cannot be read, and its started children.
// Events up to lastSeq do not restart it.
func (o Operator) EndUnreadable(ctx context.Context, id, outcome string, lastSeq int64, broken error) error {
	x, text, err := o.salvage(ctx, id, broken)
	if err != nil {
		return err
	}
	children, err := o.children(ctx, id)
	if err != nil {
		return err
	}
	s := effects.New(ctx, o.Store.Sync(), x)
	s.End(store.StatusCancelled, outcome, fault.Text(broken))
	s.Check(o.cancelEventsUpTo(ctx, x, lastSeq))
	s.TellParent()
	for _, c := range children {
		s.SendUrgent(c.DefinitionID, c.ID, record.CancelKind)
	}
	s.Check(o.addWake(ctx, s))
	for keep := 3 * len(text); ; keep /= 2 { // a byte that is not UTF-8 becomes three
		s.Check(record.KeepUnreadable(x, errortext.Storable(text, keep)))
		if err := o.commitStep(ctx, s); !errors.Is(err, store.ErrTooLarge) || keep == 0 {
			return err
		}
	}
}

// children returns the children of an execution that have started and not finished.
func (o Operator) children(ctx context.Context, id string) (found []store.Summary, err error) {
	q := store.ListQuery{ParentID: id, Limit: 1000, Status: []store.Status{store.StatusPending, store.StatusRunning, store.StatusSuspended, store.StatusCancelling}}
	for {
		page, err := o.Store.List(ctx, q).Await(ctx)
		found = append(found, page.Items...)
		q.Cursor = page.Next
		if err != nil || q.Cursor == "" {
			return found, err
		}
	}
}
