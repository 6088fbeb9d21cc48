package postgres

import (
	"errors"
	"strconv"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/store/engine"
)

// A transaction has already committed when its row counts arrive, so the server itself must check
// [engine.Statement.Expect]. Plain SQL cannot raise an error, but a cast can fail.

// miscounted is the text whose cast fails if the count is wrong. It is worded for readers of the server's log.
const miscounted = "quorate undoes this transaction: another one came first"

// counting returns t wrapped in a check that fails unless the statement changes the expected number of rows. That
// number is an additional, last parameter.
func (t *text) counting() *text {
	if wrapped := t.counted.Load(); wrapped != nil {
		return wrapped
	}
	sql := strings.TrimRight(t.sql, "; \t\r\n") + "\n" // it may end in a comment
	check := "CASE WHEN count(*)=?" + strconv.Itoa(t.count+1) + " THEN 'true' ELSE '" + miscounted + "' END::bool"
	if hasWord(sql, "RETURNING") {
		sql += ") SELECT * FROM quorate_changed WHERE (SELECT " + check + " FROM quorate_changed)"
	} else {
		sql += "RETURNING 1) SELECT FROM quorate_changed HAVING NOT " + check
	}
	wrapped := parse("WITH quorate_changed AS (" + sql)
	t.counted.Store(wrapped)
	return wrapped
}

// isMiscounted reports whether err comes from the check that counting adds. It tests more than the message, because the
// error of any other cast may quote a user's text.
func isMiscounted(st *engine.Statement, err error) bool {
	e, ok := errors.AsType[*pgconn.PgError](err)
	return ok && st.Expect > 0 && e.Code == "22P02" && strings.Contains(e.Message, miscounted)
}
