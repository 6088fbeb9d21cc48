package client

import (
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sqllex"
	"github.com/quorate/quorate/store/engine"
)

// Every node decodes and binds every parameter, which costs it far more than a token of SQL. So in a
// list of many rows, integers and nulls are written into the text, and a value that is the same as
// in the first row refers to that parameter. Texts always stay parameters.

// minCondensedRows is the number of rows from which that is worth a pass over the text.
const minCondensedRows = 8

// condense returns an equivalent statement with fewer parameters. It changes only one whose
// parameters are all anonymous, and all in a list of VALUES without expressions.
func condense(s *engine.Statement) (sql string, args []engine.Value) {
	if s.Rows < minCondensedRows || len(s.Args) < s.Rows {
		return s.SQL, s.Args
	}
	text := make([]byte, 0, 2*len(s.SQL))
	args = make([]engine.Value, 0, len(s.Args))
	first := make([]int, len(s.Args)/s.Rows) // the new numbers of the first row's parameters
	copied, seen := 0, 0
	listing, depth := false, 0 // depth counts the open parentheses since VALUES
	for l := (sqllex.Lexer{SQL: s.SQL, SQLite: true}); l.Next(); {
		switch token := s.SQL[l.Start:l.End]; {
		case token == "?" && listing && seen < len(s.Args) && isElementEnd(s.SQL[l.End:]) && isElementStart(s.SQL[:l.Start]):
			text, copied = append(text, s.SQL[copied:l.Start]...), l.End
			switch v, column := s.Args[seen], seen%len(first); {
			case v.IsNull():
				text = append(text, "NULL"...)
			case v.Kind() == engine.KindInt:
				n, _ := v.Int()
				text = strconv.AppendInt(text, n, 10)
			case seen > column && v == s.Args[column]:
				text = strconv.AppendInt(append(text, '?'), int64(first[column]), 10)
			default:
				if text, args = append(text, '?'), append(args, v); seen == column {
					first[column] = len(args)
				}
			}
			seen++
		case strings.IndexByte("?:@$#;", token[0]) >= 0:
			return s.SQL, s.Args
		case token == "(":
			depth++
		case token == ")":
			depth--
			listing = listing && depth >= 0
		case strings.IndexByte(",0123456789", token[0]) < 0:
			listing, depth = token == "VALUES", 0 // elsewhere a number may mean a column, as in ORDER BY
		}
	}
	if seen != len(s.Args) {
		return s.SQL, s.Args
	}
	return string(append(text, s.SQL[copied:]...)), args
}

func isElementStart(before string) bool {
	return strings.HasSuffix(before, "(") || strings.HasSuffix(before, ",")
}

func isElementEnd(after string) bool {
	return strings.HasPrefix(after, ")") || strings.HasPrefix(after, ",")
}
