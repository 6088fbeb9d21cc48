// Package facts names what is not stored about an event or an execution, but follows from its row. Each fact has a form
// in Go, and beside it one in SQL whose name begins with SQL. A seeded test of package tables compares the two
// on each engine.
//
// Users' texts decide nothing. A search for a word only spares a row from being parsed, and never is the answer.
// No form in SQL is ever null, so NOT turns it round.
//
// These facts have no columns, since stored rows and workers of the newest release would leave a column missing or
// stale. A new fact that SQL needs gets a column, and never a marker in a text.
package facts
