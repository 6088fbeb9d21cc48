package migration

// Object is a table, column, index, function, trigger or view of the store, and how to make it.
type Object struct {
	Name, DDL string
	// Change is set for all that belongs to no table. It replaces a function or view where it is, and makes what is new beside the tables.
	Change string
	// Table is set for a column that DDL adds to a table.
	Table string
	// Unless, if set, is a query that returns a row if an upgrade leaves the object to "quorate migrate".
	Unless string
}
