package store

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// ChildRow is a [Child] that is stored in its own row instead of in [Execution.Children], so that a
// commit writes only the children that it changes. Write rows with [Commit.Children], and read them
// with [Store.Children]. They are deleted with their parent.
type ChildRow struct {
	// Position identifies and orders the rows of one parent. It starts at 1.
	Position int64
	// ID is the child's id.
	ID string
	// Child is the parent's record of the child.
	Child Child
}

// ChildQuery selects rows for [Store.Children].
type ChildQuery struct {
	// ParentID is the parent's id. It is required.
	ParentID string
	// IDs selects up to 500 children by id. Nil selects all children.
	IDs []string
	// Running selects only children that have not finished.
	Running bool
	// After selects only rows with a greater position.
	After int64
}

// A page of children ends after childPageRows rows, or with the row that passes childPageBytes.
const (
	childPageRows  = 500
	childPageBytes = 4 << 20
)

// Children returns one page of a parent's records of its child executions, as written by
// [Commit.Children], ordered by [ChildRow.Position]. Pages are limited in both rows and bytes, so
// set q.After to the last position and repeat until a page is empty. It returns the same errors as
// [Store.Load], except that a missing parent yields an empty page.
func (s *Store) Children(ctx context.Context, q ChildQuery) ([]ChildRow, error) {
	if err := s.limits.name("ParentID", q.ParentID); err != nil {
		return nil, err
	}
	if len(q.IDs) > childPageRows {
		return nil, tooLarge("number of IDs", len(q.IDs), childPageRows)
	}
	if q.IDs != nil && len(q.IDs) == 0 {
		return nil, nil
	}
	args := []engine.Value{engine.Text(q.ParentID), engine.Int(q.After)}
	filter := "parent_id=?1 AND place>?2"
	if q.IDs != nil {
		params := make([]string, len(q.IDs))
		for i, id := range q.IDs {
			if err := s.limits.name("ID", id); err != nil {
				return nil, inList("IDs", i, err)
			}
			args = append(args, engine.Text(id))
			params[i] = fmt.Sprintf("?%d", len(args))
		}
		// A planner must not go through all rows of the parent, as it might with old statistics.
		filter = "parent_id||''=?1 AND place+0>?2 AND child_id IN (" + strings.Join(params, ",") + ")"
	}
	if q.Running {
		filter += " AND finished=0"
	}
	sql := fmt.Sprintf(`SELECT p.place AS place,p.child_id AS id,(SELECT c.data FROM quorate_children c WHERE c.parent_id=?1 AND c.place=p.place) AS data`+
		` FROM (SELECT place,child_id,sum(bytes) OVER (ORDER BY place)-bytes AS earlier`+
		` FROM (SELECT place,child_id,bytes FROM quorate_children WHERE %s ORDER BY place LIMIT %d) q) p`+
		` WHERE p.earlier<%d ORDER BY p.place`, filter, childPageRows, childPageBytes)
	results, err := s.query(enginectx.Lookup.Mark(ctx), Linearizable, []engine.Statement{{Name: "children", SQL: sql, Args: args}})
	if err != nil {
		return nil, fmt.Errorf("children of execution %q: %w", q.ParentID, err)
	}
	rows, err := checkedRows(results[0], "place", "id", "data")
	if err != nil {
		return nil, err
	}
	children := make([]ChildRow, len(rows))
	for i, row := range rows {
		child, invalid := parseChild(row.Text(2))
		if invalid != nil {
			return nil, &InvalidDataError{ID: q.ParentID, Reason: fmt.Sprintf("child %q: %s", row.Text(1), invalid.Reason)}
		}
		children[i] = ChildRow{Position: row.Int(0), ID: row.Text(1), Child: child}
	}
	return children, nil
}

// encodeChildren validates the rows of a commit, keeps the last one for each position, and returns
// them with their size.
func (l *Limits) encodeChildren(c *Commit) (rows []plan.Child, size int, err error) {
	seen := make(map[int64]bool, len(c.Children))
	for i, row := range slices.Backward(c.Children) {
		if seen[row.Position] {
			continue
		}
		seen[row.Position] = true
		encoded, err := row.encode(l)
		if err != nil {
			return nil, 0, inList("Children", i, err)
		}
		rows = append(rows, encoded)
		size += len(c.Execution.ID) + len(row.ID) + len(encoded.Data) + 16
	}
	slices.Reverse(rows)
	return rows, size, nil
}

func (r ChildRow) encode(l *Limits) (plan.Child, error) {
	if r.Position < 1 {
		return plan.Child{}, &InvalidError{Field: "Position", Reason: "is less than 1"}
	}
	if err := l.name("ID", r.ID); err != nil {
		return plan.Child{}, err
	}
	data, err := r.Child.MarshalJSON()
	if err != nil {
		return plan.Child{}, &InvalidError{Field: "Child", Reason: "cannot be encoded: " + err.Error()}
	}
	row := plan.Child{Position: r.Position, ID: r.ID, Finished: r.Child.Finished, Data: string(data)}
	return row, checkDocument("Child", row.Data, l.MaxState)
}
