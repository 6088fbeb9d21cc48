// Package sqllex cuts the SQL of PostgreSQL and SQLite into tokens.
package sqllex

import "strings"

// Kind is what a token is.
type Kind uint8

// The kinds.
const (
	Other  Kind = iota // a single byte of anything else
	Word               // a name, keyword or number
	Quoted             // a "name"
	Text               // a literal
	Param              // ? or ?1
)

// Lexer cuts SQL into tokens, without white space and comments. What is not closed
// reaches to the end.
type Lexer struct {
	SQL string
	// SQLite selects its rules for quotes and comments in place of PostgreSQL's.
	SQLite bool

	Start, End int // the token
	Kind       Kind
	// Unclosed tells that the SQL has ended in a comment that the database would refuse.
	Unclosed bool
}

// Next moves to the next token, and reports whether there is one.
func (l *Lexer) Next() bool {
	s := l.SQL
	i := l.End
	for i < len(s) {
		switch c := s[i]; {
		case isBlank(c), c == '\n', c == '\r':
			i++
			continue
		case l.SQLite && strings.HasPrefix(s[i:], byteOrderMark):
			i += len(byteOrderMark)
			continue
		case l.SQLite && strings.HasPrefix(s[i:], "--"):
			i = after(s, i+2, "\n")
			continue
		case c == '-' && strings.HasPrefix(s[i:], "--"):
			i = lineEnd(s, i+2)
			continue
		case l.SQLite && strings.HasPrefix(s[i:], "/*"):
			l.Unclosed = i+2 == len(s) // any longer one ends with the SQL
			i = after(s, i+2, "*/")
			continue
		case c == '/' && strings.HasPrefix(s[i:], "/*"):
			i, l.Unclosed = afterComment(s, i+2)
			continue
		case c == '\'':
			l.set(Text, i, afterQuoted(s, i+1, '\'', false))
		case c == '"', l.SQLite && c == '`':
			l.set(Quoted, i, afterQuoted(s, i+1, c, false))
		case l.SQLite && c == '[':
			l.set(Quoted, i, after(s, i+1, "]"))
		case c == '?':
			end := i + 1
			for end < len(s) && s[end] >= '0' && s[end] <= '9' {
				end++
			}
			l.set(Param, i, end)
		case isWord(c):
			end := i + 1
			for end < len(s) && (isWord(s[end]) || s[end] == '$') {
				end++
			}
			isLoneE := end == i+1 && (c == 'e' || c == 'E')
			if !l.SQLite && isLoneE && strings.HasPrefix(s[end:], "'") {
				l.set(Text, i, afterEscaped(s, end+1))
			} else {
				l.set(Word, i, end)
			}
		case !l.SQLite && c == '$':
			if tag := dollarTag(s[i:]); tag != "" {
				l.set(Text, i, after(s, i+len(tag), tag))
			} else {
				l.set(Other, i, i+1)
			}
		default:
			l.set(Other, i, i+1)
		}
		return true
	}
	l.Start, l.End = len(s), len(s)
	return false
}

const byteOrderMark = "\ufeff"

func (l *Lexer) set(kind Kind, start, end int) { l.Kind, l.Start, l.End = kind, start, end }

// Joins reports whether a byte would become part of a name or number beside it.
func Joins(c byte) bool { return isWord(c) || c == '$' }

func isWord(c byte) bool {
	switch {
	case c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z', c >= '0' && c <= '9':
		return true
	}
	return c == '_' || c >= 0x80
}

// isBlank reports whether c is white space that does not end a line.
func isBlank(c byte) bool {
	switch c {
	case ' ', '\t', '\f', '\v':
		return true
	}
	return false
}

// after returns the position behind the next mark, or the end.
func after(s string, i int, mark string) int {
	if at := strings.Index(s[i:], mark); at >= 0 {
		return i + at + len(mark)
	}
	return len(s)
}

// lineEnd returns the position at which a line ends for PostgreSQL.
func lineEnd(s string, i int) int {
	if at := strings.IndexAny(s[i:], "\n\r"); at >= 0 {
		return i + at
	}
	return len(s)
}

// afterEscaped returns the position behind an E'literal'. One that follows on a later line is part
// of it, and has escapes too.
func afterEscaped(s string, i int) int {
	end := afterQuoted(s, i, '\'', true)
	for i, newLine := end, false; i < len(s); {
		switch c := s[i]; {
		case c == '\'' && newLine:
			end = afterQuoted(s, i+1, '\'', true)
			i, newLine = end, false
		case c == '\n' || c == '\r':
			i, newLine = i+1, true
		case isBlank(c):
			i++
		case strings.HasPrefix(s[i:], "--"):
			i = lineEnd(s, i)
		default:
			return end
		}
	}
	return end
}

// afterComment returns the position behind a comment's end. PostgreSQL's nest.
func afterComment(s string, i int) (end int, unclosed bool) {
	for depth := 1; i < len(s); i++ {
		switch {
		case strings.HasPrefix(s[i:], "*/"):
			i++
			depth--
			if depth == 0 {
				return i + 1, false
			}
		case strings.HasPrefix(s[i:], "/*"):
			i++
			depth++
		}
	}
	return len(s), true
}

// afterQuoted returns the position behind the closing quote; a doubled one, and
// where there are escapes one behind a backslash, stands for itself.
func afterQuoted(s string, i int, quote byte, escapes bool) int {
	for ; i < len(s); i++ {
		switch {
		case escapes && s[i] == '\\':
			i++
		case s[i] == quote:
			if i+1 == len(s) || s[i+1] != quote {
				return i + 1
			}
			i++
		}
	}
	return len(s)
}

// dollarTag returns the $tag$ that s begins with, or nothing.
func dollarTag(s string) string {
	for i := 1; i < len(s); i++ {
		switch c := s[i]; {
		case c == '$':
			return s[:i+1]
		case !isWord(c), i == 1 && c >= '0' && c <= '9':
			return ""
		}
	}
	return ""
}
