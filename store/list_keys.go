package store

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// A query selects a key of records by a label. A plain key is read like any label. A sorted key is one range of its index,
// in whose order the records come.

// listLabel is a label of a query. key is what it selects if it stands for a key.
type listLabel struct {
	Label
	key *keys.Selection
}

func (label listLabel) isSorted() bool {
	return label.key != nil && label.key.Field.Form() == keys.Sorted
}

// table returns the table in which to find the label.
func (label listLabel) table() string {
	if label.key != nil {
		return label.key.Field.Form().Table()
	}
	return "quorate_labels"
}

// takeLabels validates the labels of the query, and stores them in l. A key that orders the records becomes the first label,
// since that one is looked up in the index. A query by any key skips expired records.
func (l *listBuilder) takeLabels(limits *Limits) error {
	q := l.query
	selections, err := keys.SelectAll(q.DefinitionID, q.Labels, q.From, q.Before)
	if err != nil {
		return err
	}
	for i, label := range q.Labels {
		if label.Name == facts.LabelUnexpired {
			l.skipsExpired = true
			continue
		}
		if isKey := selections[i] != nil; isKey {
			l.skipsExpired = true
		} else if err := limits.label(label); err != nil {
			return inList("Labels", i, err)
		} else if label.Value == "" {
			return &InvalidError{Field: fmt.Sprintf("Labels[%d].Value", i), Reason: "is empty"}
		}
		l.labels = append(l.labels, listLabel{label, selections[i]})
	}
	at := slices.IndexFunc(l.labels, func(label listLabel) bool { return keys.Orders(label.key) })
	if at < 0 {
		return nil
	}
	if l.isOrderedByTime() {
		return &InvalidError{Field: "query", Reason: "is ordered by a key, so it cannot have NewestFirst or a filter by time; use Reverse, From and Before"}
	}
	l.labels[0], l.labels[at] = l.labels[at], l.labels[0]
	return nil
}

// scansSortedKey reports whether the query reads the index of a sorted key.
func (l *listBuilder) scansSortedKey() bool { return len(l.labels) > 0 && l.labels[0].isSorted() }

// isOrderedByKey reports whether the results are in the order of that index.
func (l *listBuilder) isOrderedByKey() bool { return l.scansSortedKey() && !l.isOrderedByTime() }

// rangeParts returns a builder for each range of the sorted key.
func (l *listBuilder) rangeParts() (parts []*listBuilder) {
	for _, r := range l.labels[0].key.Ranges {
		part := *l
		part.keyRange = r
		parts = append(parts, &part)
	}
	return parts
}

// addName appends sql, and the name that a label has in its table.
func (l *listBuilder) addName(sql string, label listLabel) {
	if label.key == nil {
		l.add(sql+"?", engine.Text(label.Name))
		return
	}
	f := label.key.Field
	l.add(sql+f.Form().NameOf("?", "?"), engine.Text(f.Definition), engine.Text(f.Name))
}

// fromSortedKey appends a FROM clause with the alias l for the rows of the key's range, and e for their executions. It ends in
// a WHERE clause, to which the caller can append conditions with AND.
//
// Both forms make the database walk the key's index, and look up each execution. SQLite keeps the order of a CROSS JOIN. On
// PostgreSQL, OFFSET 0 keeps the planner from turning the lookup into a join that it could reorder.
func (l *listBuilder) fromSortedKey() {
	if l.dialect == engine.SQLite {
		l.add(" FROM quorate_sorted_keys l INDEXED BY quorate_sorted_keys_value CROSS JOIN executions e WHERE e.id=l.execution_id")
		l.addName(" AND l.name=", l.labels[0])
		l.addKeyRange()
		return
	}
	l.addName(" FROM (SELECT l.value,l.execution_id FROM quorate_sorted_keys l"+query.NoSort+" WHERE l.name=", l.labels[0])
	l.addKeyRange()
	l.add(" ORDER BY " + l.inDirection("l.value", "l.execution_id") + ") l")
	l.add(" CROSS JOIN LATERAL (SELECT * FROM executions x WHERE " + l.inByteOrder("x.id") + "=l.execution_id OFFSET 0) e WHERE true")
}

// addKeyRange appends the lower and the upper bound of the key's range. SQLite's index search uses only one bound for each
// end, so a cursor replaces the bound at which the list begins, unless it lies outside that bound.
func (l *listBuilder) addKeyRange() {
	r, cursorKey := l.keyRange, l.keyRange.Prefix+l.cursorKey
	hasCursor := l.query.Cursor != "" && l.isOrderedByKey()
	hasUpperBound := r.Before != ""
	cursorIsLowerBound := hasCursor && !l.isDescending() && cursorKey >= r.From
	cursorIsUpperBound := hasCursor && l.isDescending() && (!hasUpperBound || cursorKey < r.Before)
	if cursorIsLowerBound {
		l.addKeyCursor(">", cursorKey)
	} else {
		l.addID(" AND l.value>=", r.From)
	}
	if cursorIsUpperBound {
		l.addKeyCursor("<", cursorKey)
	} else if hasUpperBound {
		l.addID(" AND l.value<", r.Before)
	}
}

func (l *listBuilder) addKeyCursor(operator, key string) {
	l.addID(" AND (l.value,l.execution_id)"+operator+"(", key)
	l.addID(",", l.cursorID)
	l.add(")")
}

// addSortedKeyCondition appends the condition that the execution of l also has a sorted key.
func (l *listBuilder) addSortedKeyCondition(label listLabel) {
	l.addName(" AND (SELECT 1 FROM quorate_sorted_keys o WHERE o.execution_id=l.execution_id AND o.name||''=", label)
	l.add(" AND (false")
	for _, r := range label.key.Ranges {
		l.add(" OR substr(o.value,1,length(substr(?,2)))=substr(?,2)", query.Bound(r.Prefix), query.Bound(r.Prefix))
	}
	l.add(") LIMIT 1)=1")
}

// addUnexpired appends the condition that an execution has not expired, if the query needs that.
func (l *listBuilder) addUnexpired(table string) {
	if l.skipsExpired {
		l.add(" AND "+facts.SQLIsUnexpired(l.dialect, l.indexedID(table)), engine.Text(expiryLabel(l.databaseNow)), engine.Int(l.databaseNow/1e6+1))
	}
}

// readClock sets l.databaseNow if the query skips expired records. A stale query must work without a leader, so it uses
// the last reading of the database's clock.
func (s *Store) readClock(ctx context.Context, l *listBuilder) error {
	if !l.skipsExpired {
		return nil
	}
	if l.query.Consistency == Stale {
		l.databaseNow = expiryMicros(s.clock.Last().TimeOfDay())
		return nil
	}
	now, err := expiry{s}.Now(ctx)
	l.databaseNow = expiryMicros(now)
	return err
}

// merge returns the rows of two ranges in their order.
func (l *listBuilder) merge(rows, others []listedRow) []listedRow {
	if len(rows) == 0 {
		return others
	}
	return slices.SortedFunc(slices.Values(slices.Concat(rows, others)), l.compare)
}

func (l *listBuilder) compare(a, b listedRow) int {
	order := cmp.Or(strings.Compare(a.sortKey, b.sortKey), strings.Compare(a.ID, b.ID))
	if l.isOrderedByTime() {
		order = cmp.Or(cmp.Compare(a.sortTime, b.sortTime), order)
	}
	if l.isDescending() {
		return -order
	}
	return order
}

// appendKeyFields appends the fields by which the query selects, unless they are there.
func (l *listBuilder) appendKeyFields(fields []keys.Field) []keys.Field {
	for _, label := range l.labels {
		if label.key != nil && !slices.Contains(fields, label.key.Field) {
			fields = append(fields, label.key.Field)
		}
	}
	return fields
}

// queryByKeys sends a query with run, and fails unless the keys of some fields are complete in the snapshot that it reads.
func queryByKeys(stmts []engine.Statement, fields []keys.Field, run func([]engine.Statement) ([]engine.Result, error)) ([]engine.Result, error) {
	first := len(stmts)
	for _, f := range fields {
		args := []engine.Value{engine.Text(f.Definition), engine.Text(f.Name)}
		stmts = append(stmts, engine.Statement{Name: "key name", SQL: `SELECT 1 AS ready WHERE ` + f.Form().NameOf("?", "?") + ` IS NOT NULL`, Args: args})
	}
	results, err := run(stmts)
	if len(fields) > 0 && lacksKeyTables(err) { // Those of sorted keys never exist alone.
		return nil, &keys.UndeclaredError{Field: slices.MaxFunc(fields, func(a, b keys.Field) int { return cmp.Compare(a.Form(), b.Form()) })}
	}
	if err != nil {
		return nil, err
	}
	for i, f := range fields {
		if results[first+i].Len() == 0 {
			return nil, &keys.UndeclaredError{Field: f}
		}
	}
	return results, nil
}
