package query

import (
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// Bound is the argument for substr(?,2). Without the dash, rqlite takes some texts for blobs.
func Bound(text string) engine.Value { return engine.Text("-" + text) }

// Args returns the arguments for a list, as in Args(engine.Int, seqs...).
func Args[T any](value func(T) engine.Value, list ...T) []engine.Value {
	args := make([]engine.Value, len(list))
	for i, item := range list {
		args[i] = value(item)
	}
	return args
}

// Marks returns the placeholders for a list of n arguments, at least one.
func Marks(n int) string { return "?" + strings.Repeat(",?", n-1) }

// Instr returns the name of the function that finds a text in another.
func Instr(d engine.Dialect) string {
	if d == engine.PostgreSQL {
		return "strpos"
	}
	return "instr"
}

// Char returns the name of the function that gives the character with a number.
func Char(d engine.Dialect) string {
	if d == engine.PostgreSQL {
		return "chr"
	}
	return "char"
}

// InByteOrder returns a column in the byte order of its texts, also if another service has made the table.
func InByteOrder(d engine.Dialect, column string) string {
	if d == engine.PostgreSQL {
		return column + ` COLLATE "C"`
	}
	return column
}
