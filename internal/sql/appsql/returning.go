package appsql

import (
	"strings"

	"github.com/quorate/quorate/internal/sql/sqllex"
)

// SpaceAfterReturning makes sure that a space follows the keyword RETURNING. rqlite parses a write only if its text
// contains that word and a space. Otherwise it applies the write and discards the returned rows.
func SpaceAfterReturning(sql string) string {
	if strings.Contains(sql, "RETURNING ") {
		return sql
	}
	if end := endOfReturning(sql); end > 0 {
		return sql[:end] + " " + sql[end:]
	}
	return sql
}

// HasReturning reports whether a statement in SQLite's dialect has a RETURNING clause.
func HasReturning(sql string) bool { return endOfReturning(sql) > 0 }

// ReturnsOwnRows reports whether a text has RETURNING, other than on one of Quorate's tables. isAtomic tells that it has no
// effect if it fails, even if nobody rolls back.
func ReturnsOwnRows(sql string) (returns, isAtomic bool) {
	if !HasReturning(sql) {
		return false, false
	}
	statements, _ := split(sql)
	ts := statements[0]
	var first effects
	ts.locate()
	first.add(ts)
	isQuorates := len(first.writes) > 0 && strings.HasPrefix(first.writes[0].table, "quorate_")
	keepsEarlierRows := false
	for i := range ts {
		keepsEarlierRows = keepsEarlierRows || ts.is(i, "OR") && ts.is(i+1, "FAIL")
	}
	return !isQuorates, len(statements) == 1 && !keepsEarlierRows
}

// endOfReturning returns the position after the keyword RETURNING, or 0 if the statement lacks it.
func endOfReturning(sql string) int {
	for l := (sqllex.Lexer{SQL: sql, SQLite: true}); l.Next(); {
		if l.Kind == sqllex.Word && strings.EqualFold(sql[l.Start:l.End], "RETURNING") {
			return l.End
		}
	}
	return 0
}

// SQLite names a column without an alias by the text of its expression, which Replicate may have changed.

// returned returns the columns of a statement's RETURNING.
func (ts tokens) returned() (columns []span) {
	first := 0
	for i := 0; i <= len(ts); i++ {
		isEnd := i == len(ts) || ts.is(i, ";", "ORDER", "LIMIT")
		switch {
		case ts.at(i).partner > 0:
			i = ts[i].partner
		case ts.is(i, "RETURNING"):
			first = i + 1
		case first > 0 && first < i && (isEnd || ts.is(i, ",")):
			columns, first = append(columns, span{first, i - 1}), i+1
			if isEnd {
				return columns
			}
		}
	}
	return columns
}

// noteNames fills in [Replicated.Names].
func (r *replicator) noteNames() {
	for _, column := range r.returned() {
		var written, sent strings.Builder
		ts := r.tokens[column.first : column.last+1]
		for _, t := range ts {
			written.WriteString(t.gap + t.text)
		}
		ts.write(&sent, false)
		if written.String() == sent.String() {
			continue
		}
		// A comment behind the expression is a part of the name, and one before it is not.
		name := func(text string) string {
			return strings.TrimSpace(text[len(ts[0].gap):] + r.at(column.last+1).gap)
		}
		if r.result.Names == nil {
			r.result.Names = make(map[string]string)
		}
		r.result.Names[name(sent.String())] = name(written.String())
	}
}
