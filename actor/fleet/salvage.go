package fleet

import (
	"context"
	"encoding/json"
	"errors"
	"math"
	"regexp"

	"github.com/quorate/quorate/actor/fleet/internal/lookup"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

var parentField = regexp.MustCompile(`"parent_id"\s*:\s*("(?:[^"\\]|\\.)+")`)

// salvage returns an empty execution to take the place of one that cannot be read, and the stored
// text. broken is the error of its load.
func (f *Fleet) salvage(ctx context.Context, id string, broken error) (*store.Execution, string, error) {
	row, err := lookup.Execution(ctx, f.store.Sync(), id)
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
		p, err := f.store.Load(ctx, parentID).Await(ctx)
		waits := false // the text may be anything, so the parent has to agree
		if err == nil && record.RunningChildren.In(p) {
			_, waits, err = f.newStep(ctx, p).family.findRunning(id)
		}
		if waits {
			record.SetParent(x, record.Parent{Definition: p.DefinitionID, ID: p.ID})
			break
		}
		if err != nil && !errors.Is(err, store.ErrNotFound) && !errors.Is(err, store.ErrInvalid) && !errors.Is(err, store.ErrInvalidData) {
			return nil, "", err
		}
	}
	return x, row.Data, nil
}

// endUnreadable cancels an execution that cannot be read, and those of its children that have started.
// Events up to lastSeq do not restart it.
func (f *Fleet) endUnreadable(ctx context.Context, id, outcome string, lastSeq int64, broken error) error {
	x, text, err := f.salvage(ctx, id, broken)
	if err != nil {
		return err
	}
	children, _, err := f.Find(ctx, ActionCancel.Narrow(store.ListQuery{ParentID: id}), math.MaxInt32-1)
	if err != nil {
		return err
	}
	s := f.newStep(ctx, x)
	s.end(store.StatusCancelled, outcome, textOf(broken))
	record.Withdraw(x, lastSeq)
	s.tellParent()
	for _, c := range children {
		s.send(atOnce, "", c.DefinitionID, c.ID, record.CancelKind, nil)
	}
	s.fail(f.addWake(ctx, s))
	for keep := 3 * len(text); ; keep /= 2 { // a byte that is not UTF-8 becomes three
		s.fail(record.KeepUnreadable(x, record.Storable(text, keep)))
		if err := f.commitStep(ctx, s); !errors.Is(err, store.ErrTooLarge) || keep == 0 {
			return err
		}
	}
}
