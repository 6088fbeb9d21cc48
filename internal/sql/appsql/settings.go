package appsql

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/sqllex"
)

// Configures reports whether a statement for PostgreSQL calls set_config. Its commit is promised a
// transaction of its own, by whose id audit triggers may tell who has written.
func Configures(sql string) bool {
	for l := (sqllex.Lexer{SQL: sql}); l.Next(); {
		if isSetConfig(l) {
			return true
		}
	}
	return false
}

// isSetConfig reports whether a call of set_config begins at the lexer's token.
func isSetConfig(l sqllex.Lexer) bool {
	name := l.SQL[l.Start:l.End]
	isName := strings.EqualFold(name, "set_config") || name == `"set_config"`
	return isName && l.Next() && l.SQL[l.Start] == '('
}

// checkSettings refuses a setting that may stay on the connection. sql is normalized.
func checkSettings(sql string, args []any) error {
	plain := 0
	for l := (sqllex.Lexer{SQL: sql}); l.Next(); {
		if sql[l.Start:l.End] == "?" {
			plain++
		}
		if isSetConfig(l) && !isLocal(l, args, plain) {
			return errors.New("the last argument of set_config must be true, since a commit has no session of its own")
		}
	}
	return nil
}

// isLocal reports whether the last argument of the call at l is true. plain counts the ? before it.
func isLocal(l sqllex.Lexer, args []any, plain int) bool {
	var last []string // its tokens, with the values of parameters
	l.Next()
	for depth := 1; l.Next(); {
		token := l.SQL[l.Start:l.End]
		switch {
		case token == "(":
			depth++
		case token == ")":
			depth--
		case token == "?":
			token, plain = fmt.Sprint(args[plain]), plain+1
		case l.Kind == sqllex.Param:
			n, _ := strconv.Atoi(token[1:])
			token = fmt.Sprint(args[n-1])
		}
		if depth == 0 {
			break
		}
		last = append(last, token)
		if depth == 1 && l.SQL[l.Start] == ',' {
			last = nil
		}
	}
	value := strings.ToLower(strings.Join(last, ""))
	value = strings.TrimSuffix(strings.TrimSuffix(strings.TrimPrefix(value, "is_local=>"), "::boolean"), "::bool")
	local, _ := strconv.ParseBool(strings.Trim(value, "'"))
	return local
}
