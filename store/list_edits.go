package store

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// The quorate_moved of a finished execution is the time of its end, which retention relies on. The time index
// therefore cannot find a later edit. Such a commit sets a label instead, whose index serves as a second time index.
//
// A query with MovedSince has two parts that never overlap. The time index gives the executions whose quorate_moved is
// later than movedStep before that time. The labels give the earlier ones, which sort first, in the order of their edits.

// labelEdited is followed by the definition. The label's value is the list key and the time of the last edit. It stays
// when the definition or the status changes, so a query compares both with the execution.
const labelEdited = ".edited:"

// editTimeDigits is enough for the microseconds of the year 9999.
const editTimeDigits = 18

// editTimeShift makes the sort times of edits negative, so that a cursor needs nothing else to tell the parts apart.
const editTimeShift = 1 << 62

// editTimeSuffix returns what follows the list key in the value of the label. Its byte order is that of the times.
func editTimeSuffix(micros int64) string { return fmt.Sprintf(":%0*d", editTimeDigits, micros) }

// withEditLabel adds the label to those of a commit, if the time index cannot find that commit.
func withEditLabel(labels []plan.Label, c *plan.Commit, now int64) []plan.Label {
	if now-c.Moved < movedStep {
		return labels
	}
	return append(labels, plan.Label{Name: labelEdited + c.Definition, Value: c.List + editTimeSuffix(now)})
}

// parts returns a builder for each statement of the query, in the order of their results unless they are the ranges of a
// key. It leaves out a part that the cursor has passed.
func (l *listBuilder) parts() []*listBuilder {
	if l.matchesNothing {
		return nil
	}
	if l.scansSortedKey() {
		return l.rangeParts()
	}
	// A query by label reads all executions with that label, whatever their times.
	if l.query.MovedSince.IsZero() || len(l.labels) > 0 || l.movedSince() <= movedStep {
		return []*listBuilder{l}
	}
	edits := *l
	edits.readsEdits = true
	edits.listKeys = slices.DeleteFunc(slices.Clone(l.listKeys), func(key string) bool { return !statusOfKey(key).Finished() })
	parts := []*listBuilder{&edits, l}
	if l.query.NewestFirst {
		slices.Reverse(parts)
	}
	if l.query.Cursor != "" && !parts[0].holdsCursor() {
		parts = parts[1:]
	}
	return slices.DeleteFunc(parts, func(part *listBuilder) bool { return len(part.listKeys) == 0 })
}

// holdsCursor reports whether the query has a cursor, and it stands in this part.
func (l *listBuilder) holdsCursor() bool {
	return l.query.Cursor != "" && l.readsEdits == (l.cursorTime < 0)
}

// listParts reads a page from several parts. Each gets its own request, and only if the page has room left, because
// the search for edits passes over those that the other part returns.
func (s *Store) listParts(ctx context.Context, level Consistency, l *listBuilder, parts []*listBuilder) (listedPage, error) {
	var rows []listedRow
	for _, part := range parts {
		if len(rows) > l.limit {
			break
		}
		results, err := s.query(ctx, level, []engine.Statement{part.pageStatement(l.limit - len(rows))})
		if err != nil {
			return listedPage{}, fmt.Errorf("list: %w", err)
		}
		found, err := part.decodeRows(results[0])
		if err != nil {
			return listedPage{}, err
		}
		rows = append(rows, found...)
	}
	return l.pageOf(rows), nil
}

// editTimeOf returns the SQL for the time of an execution's last edit.
func (l *listBuilder) editTimeOf(table string) string {
	return fmt.Sprintf(`(SELECT CAST(substr(t.value,length(t.value)-%d) AS BIGINT) FROM quorate_labels t WHERE t.execution_id=%s AND t.name||''='%s'||%s.definition_id)`,
		editTimeDigits-1, l.inByteOrder(table+".id"), labelEdited, table)
}

// fromEdits appends a FROM clause that yields, as e, the first page of edited executions of each definition and status.
func (l *listBuilder) fromEdits(limit engine.Value) {
	order := " ORDER BY g.value,g.execution_id"
	if l.query.NewestFirst {
		order = " ORDER BY g.value DESC,g.execution_id DESC"
	}
	if l.dialect == engine.PostgreSQL {
		l.add(" FROM d CROSS JOIN k CROSS JOIN LATERAL (SELECT p.id,p.definition_id FROM (SELECT g.value,g.execution_id FROM quorate_labels g" + query.NoSort)
		l.addEditRange()
		l.add(order + ") g CROSS JOIN LATERAL (SELECT * FROM executions x WHERE " + l.inByteOrder("x.id") + "=g.execution_id OFFSET 0) p WHERE true")
	} else {
		l.add(" FROM d CROSS JOIN k CROSS JOIN executions e WHERE e.id IN (SELECT p.id FROM quorate_labels g CROSS JOIN executions p")
		l.addEditRange()
		l.add(" AND p.id=g.execution_id")
	}
	// The concatenation keeps SQLite from searching the executions by definition.
	l.add(" AND p.definition_id||''=d.x AND p.quorate_list=k.y AND p.quorate_moved<=?", engine.Int(l.movedSince()-movedStep))
	if t := l.query.FinishedBefore; !t.IsZero() {
		l.add(" AND p.quorate_moved>0 AND p.quorate_moved<?", engine.Int(bounded(t).UnixMicro()))
	}
	l.addPrefixConditions("p")
	l.addUnexpired("p")
	l.add(order+" LIMIT ?)", limit)
	if l.dialect == engine.PostgreSQL {
		l.add(" e")
	}
}

// addEditRange appends the WHERE clause for the labels g of the definition d.x and the list key k.y. The cursor replaces
// one end of their range, since SQLite's index search uses only one bound for each.
func (l *listBuilder) addEditRange() {
	l.add(" WHERE g.name='" + labelEdited + "'||d.x")
	beyondCursor := func(operator string) {
		l.add(" AND (g.value,g.execution_id)"+operator+"(k.y||?", engine.Text(editTimeSuffix(l.cursorTime+editTimeShift)))
		l.addID(",", l.cursorID)
		l.add(")")
	}
	if l.holdsCursor() && !l.query.NewestFirst {
		beyondCursor(">")
	} else {
		l.add(" AND g.value>=k.y||?", engine.Text(editTimeSuffix(l.movedSince())))
	}
	if l.holdsCursor() && l.query.NewestFirst {
		beyondCursor("<")
	} else {
		l.add(" AND g.value<k.y||';'") // The semicolon follows the colon.
	}
}

// statusOfKey returns the status in a value of quorate_list.
func statusOfKey(key string) Status { return Status(strings.TrimSuffix(key, childMark)) }
