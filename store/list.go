package store

import (
	"cmp"
	"context"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// ListQuery selects executions. The zero value selects all of them, 100 per page, and each filter
// that you set narrows the selection. Every combination of filters uses an index.
//
// Results are ordered by id. With a time filter, they are ordered by time, oldest first.
type ListQuery struct {
	// Status selects executions with any of these statuses. Nil selects all executions, but an
	// empty slice selects none.
	Status []Status
	// DefinitionID selects executions of this definition.
	DefinitionID string
	// IDPrefix selects executions whose id begins with these bytes.
	IDPrefix string
	// RootsOnly selects executions without a parent.
	RootsOnly bool
	// ParentID selects the children of this execution.
	ParentID string
	// Labels selects executions that have all of these labels: see [Commit.Labels]. Put the rarest
	// label first, because a query with further labels or filters may scan every execution that has
	// the first label.
	Labels []Label
	// Error selects executions whose [Summary.Error] matches this text, ignoring words that contain
	// digits, such as numbers and ids.
	Error string
	// FinishedBefore selects executions that finished before this time.
	FinishedBefore time.Time
	// NotMovedSince selects unfinished executions whose last commit is older than this time. Like
	// FinishedBefore, it never selects an execution whose time or status is unknown.
	NotMovedSince time.Time
	// MovedSince selects executions that last changed at or after this time.
	MovedSince time.Time
	// NewestFirst orders the results by time, newest first.
	//
	// Ordering by time is approximate, with or without NewestFirst. An execution's sort time is
	// updated when its status changes, but at most once every ten minutes by other commits. A query
	// that is ordered by time and also sets IDPrefix, Labels, ParentID or Error may scan many more
	// rows than it returns.
	NewestFirst bool
	// Limit is the page size. The default is 100.
	Limit int
	// Cursor is the [Page.Next] of the previous page. A cursor is valid in any process and on any
	// engine, but only with the same filters.
	Cursor string
	// Consistency is the read's consistency level. The default is [Linearizable].
	Consistency Consistency
}

// Page is one page of the execution summaries that [Store.List] returns.
type Page struct {
	// Items are in the byte order of their ids, or by time: see [ListQuery].
	Items []Summary
	// Next is the cursor of the page after this one, empty if this is the last.
	Next string
}

// List returns one page of summaries of the executions that q selects. Later pages are as cheap as
// the first: the cost depends on the page size, plus one index lookup per definition and status. A
// row with invalid JSON is listed with an empty status.
//
// List can fail with [ErrInvalid], [ErrUnavailable], [ErrClosed] or the context's error. A cursor
// is invalid if it is malformed or belongs to other filters.
func (s *Store) List(ctx context.Context, q ListQuery) (Page, error) {
	page, err := s.list(ctx, q)
	return page.Page, err
}

const defaultPageSize = 100

// listedPage is a page with two internal columns of each item.
type listedPage struct {
	Page
	// SortTimes are the values of quorate_moved, which order a list by time.
	SortTimes []int64
	tokens    []string
}

func (s *Store) list(ctx context.Context, q ListQuery) (listedPage, error) {
	pages, _, err := s.listAndCount(ctx, q.Consistency, []ListQuery{q}, nil)
	if err != nil {
		return listedPage{}, err
	}
	return pages[0], nil
}

// decodePage reads the result of a page's statement, which has one extra row if another page follows.
func (l *listBuilder) decodePage(result engine.Result) (listedPage, error) {
	rows, err := checkedRows(result, "id", "definition_id", "version", "list", "summary", "created", "moved", "token")
	if err != nil {
		return listedPage{}, err
	}
	n := min(len(rows), l.limit)
	page, tokens, moved := Page{Items: make([]Summary, n)}, make([]string, n), make([]int64, n)
	for i, row := range rows[:n] {
		it := &page.Items[i]
		it.ID, it.DefinitionID, it.Version = row.Text(0), row.Text(1), row.Int(2)
		it.Status = Status(strings.TrimSuffix(row.Text(3), childMark))
		it.readSummary(row.Text(4))
		it.CreatedAt = fromMicros(row.Int(5))
		moved[i], tokens[i] = row.Int(6), row.Text(7)
		if it.Status.Finished() {
			it.MovedAt, it.FinishedAt = fromMicros(moved[i]), fromMicros(moved[i])
		} else {
			it.MovedAt = fromMicros(lastMoved(moved[i], tokens[i]))
		}
	}
	if len(rows) > l.limit {
		last := page.Items[n-1].ID
		if l.query.NewestFirst && len(last) > maxCursorID { // makeCursor would round it up, and repeat it
			last = strings.ToValidUTF8(last[:maxCursorID], "")
		}
		page.Next = makeCursor(moved[n-1], last, l.filterHash)
	}
	return listedPage{Page: page, SortTimes: moved, tokens: tokens}, nil
}

// maxCounted is where counting stops, unless a query says otherwise.
const maxCounted = 1000

// Count is the result of a count that may have stopped at a limit.
type Count struct {
	// N is the number counted.
	N int
	// More reports that counting stopped early, so that N is only a lower bound.
	More bool
}

// String returns the number, as in "7", or as in "more than 1000" if counting stopped at a limit.
func (c Count) String() string {
	if c.More {
		return "more than " + strconv.Itoa(c.N)
	}
	return strconv.Itoa(c.N)
}

// Count counts the executions that q selects. To stay cheap on large tables, it stops at q.Limit,
// 1,000 by default. Filters and errors are the same as for [Store.List].
func (s *Store) Count(ctx context.Context, q ListQuery) (Count, error) {
	_, counts, err := s.listAndCount(ctx, q.Consistency, nil, []ListQuery{q})
	if err != nil {
		return Count{}, err
	}
	return counts[0], nil
}

// decodeCount reads the result of a count's statement, which counts to one above the limit.
func (l *listBuilder) decodeCount(result engine.Result) Count {
	n := intOf(query.FirstOf(result).At(0))
	return Count{N: min(n, l.limit), More: n > l.limit}
}

// ErrorCount is the number of executions that have similar errors.
type ErrorCount struct {
	// Error is the errors' common pattern, as returned by [ErrorGroup]. Use it as [ListQuery.Error]
	// to list the executions.
	Error string
	Count
}

// errorCountsSQL goes from each group to the next by one look into the index of values.
func errorCountsSQL(d engine.Dialect) string {
	labels := `quorate_labels l` + query.NoSortOn(d) + ` WHERE l.name='` + labelError + `' AND l.value`
	behind := func(value string) string {
		return `(SELECT l.value FROM ` + labels + `>` + value + ` ORDER BY l.value LIMIT 1)`
	}
	return `WITH RECURSIVE g(error) AS (SELECT ` + behind(`''`) + ` UNION ALL SELECT ` + behind(`g.error`) + ` FROM g WHERE g.error IS NOT NULL)` +
		` SELECT g.error AS error,(SELECT count(*) FROM (SELECT 1 FROM ` + labels + ` BETWEEN g.error AND g.error ORDER BY l.value LIMIT 1001) c) AS n` +
		` FROM g WHERE g.error IS NOT NULL LIMIT ?`
}

// Errors reports the most common errors among the executions that q selects. It groups similar
// messages with [ErrorGroup], and returns the number of executions in each group, largest first. It
// examines only the first 1,000 groups, in order of their text, and stops counting a group at 1,000
// executions. It fails in the same ways as [Store.List].
func (s *Store) Errors(ctx context.Context, q ListQuery) ([]ErrorCount, error) {
	q.Limit, q.Cursor = 1000, ""
	count := s.countErrorsByGroup
	if filterHash(&q) != filterHash(&ListQuery{}) { // for all there is a quicker way
		n, err := s.Count(ctx, q)
		if err != nil {
			return nil, err
		}
		if !n.More {
			count = s.countErrorsByRow
		}
	}
	found, err := count(ctx, q)
	if err != nil {
		return nil, err
	}
	groups := make([]ErrorCount, 0, len(found))
	for text, n := range found {
		if n.N > 0 {
			groups = append(groups, ErrorCount{text, n})
		}
	}
	slices.SortFunc(groups, func(a, b ErrorCount) int {
		return cmp.Or(cmp.Compare(b.N, a.N), strings.Compare(a.Error, b.Error))
	})
	return groups, nil
}

// countErrorsByRow counts the errors of executions that fit on a page. It goes by their labels, as a
// filter does: a summary may be cut, and another service's label is the text itself.
func (s *Store) countErrorsByRow(ctx context.Context, q ListQuery) (map[string]Count, error) {
	l, err := s.newListBuilder(&q, maxCounted)
	if err != nil || l.matchesNothing {
		return nil, err
	}
	limit := engine.Int(int64(l.limit))
	l.addWith()
	l.add(`SELECT (SELECT g.value FROM quorate_labels g WHERE g.execution_id=` + l.inByteOrder("e.id") + ` AND g.name||''='` + labelError + `') AS error`)
	l.addFrom(limit)
	l.add(" LIMIT ?", limit)
	results, err := s.query(ctx, q.Consistency, []engine.Statement{{Name: "errors", SQL: l.sql.String(), Args: l.args}})
	if err != nil {
		return nil, fmt.Errorf("errors: %w", err)
	}
	groups := make(map[string]Count)
	for _, row := range query.RowsOf(results...) {
		if group := row.Text(0); group != "" {
			groups[group] = Count{N: groups[group].N + 1}
		}
	}
	return groups, nil
}

// countErrorsByGroup counts errors by the labels, group by group if q has filters.
func (s *Store) countErrorsByGroup(ctx context.Context, q ListQuery) (map[string]Count, error) {
	rows, err := s.scanRows(ctx, nil, "errors", 1000, errorCountsSQL(s.traits.Dialect), nil, "error", "n")
	if err != nil {
		return nil, err
	}
	all := filterHash(&q) == filterHash(&ListQuery{})
	groups := make(map[string]Count, len(rows))
	for _, row := range rows {
		text, n := row.Text(0), row.Int(1)
		if all {
			groups[text] = Count{N: min(int(n), 1000), More: n > 1000}
			continue
		}
		if q.Error != "" && ErrorGroup(q.Error) != text && q.Error != text {
			continue
		}
		one := q
		one.Error = text
		if groups[text], err = s.Count(ctx, one); err != nil {
			return nil, err
		}
	}
	return groups, nil
}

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

// maxCursorID is the size of the longest id in a cursor, far above what this library gives
// an execution.
const maxCursorID = 64 << 10

func filterHash(q *ListQuery) uint64 {
	h := fnv.New64a()
	statuses := slices.Clone(q.Status)
	slices.Sort(statuses)
	fmt.Fprintf(h, "%q %q %t %q %q %q %d %d", slices.Compact(statuses), q.DefinitionID, q.RootsOnly, q.ParentID, q.Labels, q.Error, q.FinishedBefore.UnixMicro(), q.NotMovedSince.UnixMicro())
	if q.IDPrefix != "" || q.NewestFirst || !q.MovedSince.IsZero() { // cursors of earlier releases stay valid
		fmt.Fprintf(h, " %q %t %d", q.IDPrefix, q.NewestFirst, q.MovedSince.UnixMicro())
	}
	return h.Sum64()
}

// makeCursor returns a cursor: when the last execution moved (0 if the list goes by id), its
// id, and a sum of both and the filters, in URL-safe base64. Without the sum, one that was
// cut short would go back to an earlier id.
func makeCursor(moved int64, last string, filter uint64) string {
	if len(last) > maxCursorID {
		// Another service made it. The list goes on behind all that begin like it.
		last = strings.ToValidUTF8(last[:maxCursorID-utf8.UTFMax], "") + string(utf8.MaxRune)
	}
	b := append(binary.BigEndian.AppendUint64(nil, uint64(moved)), last...)
	sum := fnv.New64a()
	sum.Write(b)
	return base64.RawURLEncoding.EncodeToString(binary.BigEndian.AppendUint64(b, sum.Sum64()^filter))
}

func parseCursor(cursor string, filter uint64, dialect engine.Dialect) (moved int64, last string, err error) {
	if cursor == "" {
		return 0, "", nil
	}
	b, _ := base64.RawURLEncoding.DecodeString(cursor)
	if end := len(b) - 8; end >= 8 {
		moved, last = int64(binary.BigEndian.Uint64(b)), string(b[8:end])
	}
	if makeCursor(moved, last, filter) != cursor {
		return 0, "", &InvalidError{Field: "Cursor", Reason: "is not one that a list with these filters returned"}
	}
	// Services in other languages may have made an id that this library would refuse, and
	// the list has to go on behind it. So only what the database cannot hold is refused;
	// SQLite holds everything.
	if dialect == engine.PostgreSQL && (strings.IndexByte(last, 0) >= 0 || !utf8.ValidString(last)) {
		return 0, "", &InvalidError{Field: "Cursor", Reason: "holds an id that PostgreSQL cannot hold"}
	}
	return moved, last, nil
}
