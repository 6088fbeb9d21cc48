package migration

// Object is a table, column, index, function, trigger or view of the store, and how to make it.
type Object struct {
	Name, DDL string
	// Change is set for a function or view. It replaces that where it is, or else makes it beside the tables.
	Change string
	// Table is set for a column that DDL adds to a table.
	Table string
	// Unless, if set, is a query that returns a row if an upgrade leaves the object to "quorate migrate".
	Unless string
}
