// Package tables owns the SQL that the fleet and the operators' tools send beside the store's API. It has a file for
// each table. Callers get functions and typed rows, and never see a text or a dialect.
//
// sqlite.sql and postgres.sql in this folder show the statements of all packages as they are sent.
//
// # Statements that need no statistics
//
// On SQLite and rqlite our tables have none: see package statistics. Only writers remove them, so a read
// that true statistics would turn into a scan uses [query.Rare].
//
// PostgreSQL's may be of a table with one row, or none. Each condition then seems to leave one row, all plans cost the
// same, and any index that has one of the columns may win.
// The engine rules out scans of a whole table, hash joins and merge joins. The rest is up to the statement:
//
//   - Ask for the first row with ORDER BY and LIMIT 1, not with min or max.
//   - Do not join a table, also not by IN or EXISTS. Use a subquery for each row, a LATERAL one with OFFSET 0, or [query.In].
//   - Give a list of values only for the first column of an index. For a later one, look for each value by itself.
//   - Hide each condition and order that another index could serve, as in seq-0 or parked+0=1.
//   - Where that cannot be done, as when two indexes begin alike, name the index by its order: see [query.NoSort].
//   - Change a page of rows by ctid=ANY(ARRAY(SELECT ctid …)), and test the condition again in a hidden form.
//
// TestStatisticsKeepTheBounds in client/quorate checks this, with QUORATE_LONG=1.
package tables
