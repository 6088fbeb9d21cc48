package effects

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"maps"
	"math"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/store"
)

// maxInline is how many bytes of children stay in their parent's JSON, where they cost no read. Beyond that they move
// permanently to rows of their own.
const maxInline = 16 << 10

// Family is the children of an execution during one commit, wherever they are stored. It reads them only on demand.
type Family struct {
	ctx    context.Context
	store  *store.Store
	parent *store.Execution // the execution before the commit

	stored  int64                     // the number of rows in the table; any beyond it are left from an earlier parent with this id
	count   int64                     // the number of all children
	inline  map[string]store.ChildRow // the children in the JSON, and the changed ones; nil before open
	earlier []store.ChildRow          // children that left inline because a later child got their id
	other   store.Object              // entries of the JSON that are no children
	running map[string]store.ChildRow // rows that were looked up; zero if there is no such running child
	rows    []store.ChildRow          // all rows, if they were read
	changed bool
}

// NewFamily returns the children of a parent.
func NewFamily(ctx context.Context, s *store.Store, parent *store.Execution) Family {
	return Family{ctx: ctx, store: s, parent: parent}
}

// open decodes the children in the parent's JSON, once.
func (f *Family) open() {
	if f.inline != nil {
		return
	}
	f.inline, f.running = make(map[string]store.ChildRow), make(map[string]store.ChildRow)
	f.stored = record.ChildRows.Of(f.parent)
	f.count = f.stored
	var texts map[string]json.RawMessage
	_ = f.parent.Children.Decode(&texts) // any object fits
	for _, id := range f.parent.Children.Keys() {
		var c store.Child
		if c.UnmarshalJSON(texts[id]) != nil {
			_ = f.other.Set(id, texts[id]) // it came from such an object
			continue
		}
		f.count++
		f.inline[id] = store.ChildRow{Position: f.count, ID: id, Child: c}
	}
}

// size returns how many children the parent has had.
func (f *Family) size() int64 {
	f.open()
	return f.count
}

// Apply merges the changes of a successful step into f.
func (f *Family) Apply(changes []store.ChildRow) {
	for _, row := range changes {
		f.count = max(f.size(), row.Position)
		if before, found := f.inline[row.ID]; found && before.Position != row.Position {
			f.earlier = append(f.earlier, before)
		}
		f.inline[row.ID], f.changed = row, true
	}
}

// read returns the rows of the table that q selects. It reads a page at a time, until it has at least enough rows.
func (f *Family) read(q store.ChildQuery, enough int) (all []store.ChildRow, _ error) {
	for q.ParentID = f.parent.ID; q.After < f.stored && len(all) < enough; {
		rows, err := f.store.Children(f.ctx, q)
		if errors.Is(err, store.ErrInvalidData) || errors.Is(err, store.ErrInvalid) {
			return nil, err
		} else if err != nil {
			return nil, fault.Unreachable(err)
		} else if len(rows) == 0 {
			break
		}
		q.After = rows[len(rows)-1].Position
		all = append(all, slices.DeleteFunc(rows, func(row store.ChildRow) bool { return row.Position > f.stored })...)
	}
	return all, nil
}

// Prefetch looks up running children with one read.
func (f *Family) Prefetch(ids ...string) error {
	f.open()
	rows, err := f.read(store.ChildQuery{IDs: ids, Running: true}, len(ids))
	if err != nil {
		return err
	}
	for _, id := range ids {
		f.running[id] = store.ChildRow{}
	}
	for _, row := range rows {
		f.running[row.ID] = row
	}
	return nil
}

// FindRunning returns the child with that id, if there is one that has not finished.
func (f *Family) FindRunning(id string) (row store.ChildRow, found bool, err error) {
	f.open()
	if row, found = f.inline[id]; found {
		return row, !row.Child.Finished, nil
	}
	if _, fetched := f.running[id]; !fetched {
		err = f.Prefetch(id)
	}
	row = f.running[id]
	return row, row.ID != "", err
}

// All returns the children by position, with the changes of a step.
func (f *Family) All(changes []store.ChildRow) (_ []store.ChildRow, err error) {
	f.open()
	if f.rows == nil {
		if f.rows, err = f.read(store.ChildQuery{}, math.MaxInt); err != nil {
			return nil, err
		}
	}
	return f.overlay(f.rows, changes), nil
}

// FirstRunning returns up to limit children after a position that have not finished, with the changes
// of a step.
func (f *Family) FirstRunning(after int64, limit int, changes []store.ChildRow) ([]store.ChildRow, error) {
	f.open()
	rows, err := f.read(store.ChildQuery{Running: true, After: after}, limit+len(f.inline)+len(f.earlier)+len(changes)) // that many rows may have ended since
	if err != nil {
		return nil, err
	}
	rows = slices.DeleteFunc(f.overlay(rows, changes), func(row store.ChildRow) bool { return row.Child.Finished || row.Position <= after })
	return rows[:min(len(rows), limit)], nil
}

// overlay returns rows of the table, overridden and extended by the children in memory and by changes, sorted by
// position.
func (f *Family) overlay(rows, changes []store.ChildRow) []store.ChildRow {
	byPosition := func(a, b store.ChildRow) int { return cmp.Compare(a.Position, b.Position) }
	rows = slices.Clone(rows)
	for _, row := range slices.Concat(f.earlier, slices.SortedFunc(maps.Values(f.inline), byPosition), changes) {
		if i, found := slices.BinarySearchFunc(rows, row, byPosition); found {
			rows[i] = row
		} else {
			rows = slices.Insert(rows, i, row)
		}
	}
	return rows
}

// Save adds the changes to a commit. mayMove lets children move to rows when they are too many for their parent.
func (f *Family) Save(c *store.Commit, mayMove bool) {
	if !f.changed {
		return
	}
	x, rows := c.Execution, f.overlay(nil, nil)
	if f.stored == 0 && len(f.earlier) == 0 { // an object holds an id only once
		if object, err := f.object(rows); err == nil && (len(object.Raw()) <= maxInline || !mayMove) {
			x.Children = object
			return
		}
	}
	x.Children, c.Children = f.other, rows
	record.ChildRows.Set(x, f.count)
}

// object returns the children as the JSON object that their parent stores. SetChild would take quadratic time.
func (f *Family) object(rows []store.ChildRow) (store.Object, error) {
	b := []byte(f.other.Raw())
	b = b[:len(b)-1]
	for _, row := range rows {
		text, err := row.Child.MarshalJSON()
		if err != nil {
			return store.Object{}, err
		}
		if len(b) > 1 {
			b = append(b, ',')
		}
		b = append(append(jsontext.AppendQuoted(b, row.ID), ':'), text...)
	}
	return store.ParseObject(string(append(b, '}')))
}
