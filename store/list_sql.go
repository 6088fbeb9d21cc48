package store

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// listBuilder is a query in the making.
type listBuilder struct {
	dialect        engine.Dialect
	query          *ListQuery
	listKeys       []string // of quorate_list; nil for all
	labels         []Label  // the narrowest first
	limit          int
	matchesNothing bool // can match
	filterHash     uint64

	cursorTime int64 // where the cursor is
	cursorID   string

	sql  strings.Builder
	args []engine.Value
}

// newListBuilder checks a query.
func (s *Store) newListBuilder(q *ListQuery, limit int) (*listBuilder, error) {
	l := &listBuilder{dialect: s.traits.Dialect, query: q, limit: cmp.Or(q.Limit, limit), filterHash: filterHash(q)}
	l.limit = min(l.limit, math.MaxInt-1) // one more is read
	if l.limit < 1 {
		return nil, &InvalidError{Field: "Limit", Reason: "is less than 1"}
	}
	if err := errors.Join(s.limits.text("DefinitionID", q.DefinitionID), s.limits.text("ParentID", q.ParentID), s.limits.text("IDPrefix", q.IDPrefix)); err != nil {
		return nil, err
	}
	for i, label := range q.Labels {
		if err := s.limits.label(label); err != nil {
			return nil, inList("Labels", i, err)
		}
		if label.Value == "" {
			return nil, &InvalidError{Field: fmt.Sprintf("Labels[%d].Value", i), Reason: "is empty"}
		}
		l.labels = append(l.labels, label)
	}
	if q.ParentID != "" {
		l.labels = append(l.labels, Label{labelParent, q.ParentID})
	}
	if q.Error != "" {
		l.labels = append(l.labels, Label{labelError, ErrorGroup(q.Error)})
	}
	for _, status := range q.Status {
		if !status.Valid() {
			return nil, &InvalidError{Field: "Status", Reason: "is not one of the statuses"}
		}
	}
	filtered := q.Status != nil || q.DefinitionID != "" || q.RootsOnly
	if filtered || l.isOrderedByTime() {
		for _, status := range append(slices.Clone(allStatuses), "") { // what others wrote may have none
			notNamed := q.Status != nil && !slices.Contains(q.Status, status)
			lacksEnd := !q.FinishedBefore.IsZero() && !status.Finished()
			cannotStall := !q.NotMovedSince.IsZero() && (status.Finished() || status == "")
			if notNamed || lacksEnd || cannotStall {
				continue
			}
			l.listKeys = append(l.listKeys, string(status))
			if !q.RootsOnly {
				l.listKeys = append(l.listKeys, string(status)+childMark)
			}
		}
		l.matchesNothing = l.listKeys == nil
	}
	var err error
	l.cursorTime, l.cursorID, err = parseCursor(q.Cursor, l.filterHash, l.dialect)
	return l, err
}

// isOrderedByTime reports whether the list goes by time.
func (l *listBuilder) isOrderedByTime() bool {
	q := l.query
	filtersByTime := !q.FinishedBefore.IsZero() || !q.NotMovedSince.IsZero() || !q.MovedSince.IsZero()
	return q.NewestFirst || filtersByTime
}

// add appends to the statement, with its parameters.
func (l *listBuilder) add(sql string, args ...engine.Value) {
	l.sql.WriteString(sql)
	l.args = append(l.args, args...)
}

func (l *listBuilder) pageStatement() engine.Statement {
	limit := engine.Int(int64(l.limit) + 1)
	l.addWith()
	l.add(`SELECT e.id AS id,e.definition_id AS definition_id,e.version AS version,e.quorate_list AS list,e.quorate_summary AS summary,` +
		`e.quorate_created AS created,e.quorate_moved AS moved,e.commit_token AS token FROM (SELECT e.id AS id`)
	l.addFrom(limit)
	// CROSS keeps SQLite from going through all executions in the order of the result, and OFFSET
	// keeps PostgreSQL from it.
	l.add(" ORDER BY "+l.indexOrder("e")+" LIMIT ?) q CROSS JOIN ", limit)
	if l.dialect == engine.PostgreSQL {
		l.add("LATERAL (SELECT * FROM executions x WHERE x.id=q.id OFFSET 0) e ORDER BY ")
	} else {
		l.add("executions e WHERE e.id=q.id ORDER BY ")
	}
	l.add(l.orderBy("e", l.inByteOrder("e.id")))
	return engine.Statement{Name: "list", SQL: l.sql.String(), Args: l.args}
}

func (l *listBuilder) countStatement() engine.Statement {
	limit := engine.Int(int64(l.limit) + 1)
	l.addWith()
	l.add(`SELECT count(*) AS n FROM (SELECT e.id AS id`)
	l.addFrom(limit)
	l.add(" LIMIT ?) q", limit)
	return engine.Statement{Name: "count", SQL: l.sql.String(), Args: l.args}
}

// usesStatusIndex reports whether the list is put together from the entries of an index for each
// definition and status.
func (l *listBuilder) usesStatusIndex() bool { return len(l.labels) == 0 && l.listKeys != nil }

// addWith begins the statement with the definitions, found by as many looks into an index, and
// the statuses.
func (l *listBuilder) addWith() {
	if !l.usesStatusIndex() {
		return
	}
	if l.query.DefinitionID != "" {
		l.add("WITH d(x) AS (VALUES (?)),", engine.Text(l.query.DefinitionID))
	} else {
		l.add("WITH RECURSIVE " + query.Definitions("executions n WHERE true") + ",")
	}
	l.add("k(y) AS (VALUES (?)"+strings.Repeat(",(?)", len(l.listKeys)-1)+") ", query.Args(engine.Text, l.listKeys...)...)
}

// addFrom appends where the executions e come from.
func (l *listBuilder) addFrom(limit engine.Value) {
	switch {
	case len(l.labels) > 0:
		if l.dialect == engine.PostgreSQL {
			l.fromLabelsOnPostgres()
		} else {
			l.fromLabels()
		}
		if l.query.DefinitionID != "" {
			l.add(" AND e.definition_id=?", engine.Text(l.query.DefinitionID))
		}
		if l.listKeys != nil {
			l.add(" AND e.quorate_list IN ("+query.Marks(len(l.listKeys))+")", query.Args(engine.Text, l.listKeys...)...)
		}
		l.addRangeConditions("e")
	case !l.usesStatusIndex():
		l.add(" FROM executions e WHERE true")
		l.addRangeConditions("e")
	case l.dialect == engine.PostgreSQL:
		l.fromStatusIndexOnPostgres(limit)
	default:
		l.add(" FROM d CROSS JOIN k CROSS JOIN executions e WHERE e.id IN (SELECT p.id FROM executions p WHERE p.definition_id=d.x AND p.quorate_list=k.y")
		l.addRangeConditions("p")
		l.add(" ORDER BY "+l.indexOrder("p")+" LIMIT ?)", limit)
	}
}

// fromLabels appends the executions e that have all labels, and the row l of the first.
func (l *listBuilder) fromLabels() {
	l.add(" FROM quorate_labels l CROSS JOIN executions e WHERE e.id=l.execution_id")
	l.addLabelCondition("l", l.labels[0])
	for _, label := range l.labels[1:] {
		l.add(" AND EXISTS(SELECT 1 FROM quorate_labels o WHERE o.execution_id=l.execution_id")
		l.addLabelCondition("o", label)
		l.add(")")
	}
}

// addLabelCondition appends the condition on a row of quorate_labels.
func (l *listBuilder) addLabelCondition(table string, label Label) {
	l.add(" AND "+table+".name=? AND "+table+".value", engine.Text(label.Name))
	if values := l.valuesOf(label); len(values) > 1 {
		l.add(" IN (?,?)", values...)
	} else {
		l.add("=?", values...)
	}
}

// valuesOf returns the one or two values that match a label. For an error that another service
// wrote, the trigger has stored the first characters of the text, not its group.
func (l *listBuilder) valuesOf(label Label) []engine.Value {
	if text := fmt.Sprintf("%.*s", maxError, l.query.Error); label.Name == labelError && text != label.Value && isPortable(text) {
		return query.Args(engine.Text, label.Value, text)
	}
	return query.Args(engine.Text, label.Value)
}

// addRangeConditions appends the conditions on time, and that an execution is behind the cursor.
func (l *listBuilder) addRangeConditions(table string) {
	moved := " AND " + table + ".quorate_moved"
	if t := l.query.FinishedBefore; !t.IsZero() {
		l.add(moved+">0"+moved+"<?", engine.Int(bounded(t).UnixMicro())) // 0 is not known
	}
	if t := l.query.NotMovedSince; !t.IsZero() {
		t = bounded(t)
		// quorate_moved lags behind; where that matters, the token tells.
		l.add(moved+">0"+moved+"<? AND ("+table+".quorate_moved<? OR "+table+".commit_token<?)",
			engine.Int(t.UnixMicro()), engine.Int(t.UnixMicro()-movedStep), engine.Text(ids.OrderedAt(t)[:12]))
	}
	if t := l.query.MovedSince; !t.IsZero() {
		since := max(1, bounded(t).UnixMicro())
		token := func(micros int64) engine.Value { return engine.Text(ids.OrderedAt(time.UnixMicro(micros))[:12]) }
		l.add(moved+">? AND ("+table+".quorate_moved>=? OR "+table+".commit_token BETWEEN ? AND ?)",
			engine.Int(max(0, since-movedStep)), engine.Int(since), token(since), token(since+movedStep))
	}
	l.addPrefixConditions(table)
	id := l.indexedID(table)
	switch {
	case l.query.Cursor == "":
	case l.isOrderedByTime():
		beyond := ">"
		if l.query.NewestFirst {
			beyond = "<"
		}
		l.add(" AND ("+table+".quorate_moved,"+id+")"+beyond+"(?", engine.Int(l.cursorTime))
		l.addID(",", l.cursorID)
		l.add(")")
	default:
		l.addID(" AND "+id+">", l.cursorID)
	}
}

// addPrefixConditions appends the conditions on the beginning of the id.
func (l *listBuilder) addPrefixConditions(table string) {
	// Each end of the range of ids gets one bound, since SQLite's index search uses only one.
	id, prefix := l.indexedID(table), l.query.IDPrefix
	if end := names.PrefixEnd(prefix); end != "" {
		l.addID(" AND "+id+"<", end)
	} else if l.dialect == engine.SQLite {
		// An id that is a blob cannot be loaded, nor can a list go on behind it. Every
		// text is less than any blob.
		l.add(" AND " + id + "<x''")
	}
	if prefix != "" && (l.isOrderedByTime() || l.cursorID < prefix) {
		l.addID(" AND "+id+">=", prefix)
	}
}

// addID appends sql, and an id as a parameter.
func (l *listBuilder) addID(sql, id string) {
	if l.dialect == engine.SQLite && names.IsBlobLiteral(id) {
		// rqlite would take it for a blob, behind which there is no text.
		l.add(sql+"substr(?,2)", query.Bound(id))
	} else {
		l.add(sql+"?", engine.Text(id))
	}
}

func (l *listBuilder) indexOrder(table string) string {
	if len(l.labels) > 0 && !l.isOrderedByTime() && l.dialect == engine.PostgreSQL {
		return labelOrder
	}
	return l.orderBy(table, l.indexedID(table))
}

func (l *listBuilder) orderBy(table, id string) string {
	switch {
	case l.query.NewestFirst:
		return table + ".quorate_moved DESC," + id + " DESC"
	case l.isOrderedByTime():
		return table + ".quorate_moved," + id
	}
	return id
}

// indexedID is the column by which the index in use finds ids.
func (l *listBuilder) indexedID(table string) string {
	if len(l.labels) > 0 {
		return "l.execution_id"
	}
	return l.inByteOrder(table + ".id")
}

// inByteOrder is the column in the byte order of its texts.
func (l *listBuilder) inByteOrder(column string) string { return query.InByteOrder(l.dialect, column) }
