package appsql

import (
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/sqllex"
)

// token is a token of SQLite's dialect, with what is to be sent in its place.
type token struct {
	kind sqllex.Kind
	text string // as written
	word string // text in upper case, unless it is in quotes

	partner int // for an opening bracket: the index of the closing one, or 0
	number  int // for a parameter: SQLite's number of it
	place   place

	// What is sent is gap, before, out and after.
	gap, before, out, after string
}

// tokens are those of one statement.
type tokens []token

// split cuts a text into statements, each with its semicolon. It also returns what follows the last token.
func split(sql string) (statements []tokens, rest string) {
	var list tokens
	end := 0
	for l := (sqllex.Lexer{SQL: sql, SQLite: true}); l.Next(); {
		start, kind := l.Start, l.Kind
		isPrefix := sql[start] == '$' || isNamePrefix(sql[start:l.End])
		if next := l; isPrefix && next.Next() && next.Kind == sqllex.Word && next.Start == l.End {
			l, kind = next, sqllex.Param
		}
		t := token{kind: kind, text: sql[start:l.End], gap: sql[end:start], out: sql[start:l.End]}
		if kind == sqllex.Word || kind == sqllex.Other {
			t.word = strings.ToUpper(t.text)
		}
		list, end = append(list, t), l.End
		if t.word == ";" && !list.isOpenTrigger() {
			statements, list = append(statements, list), nil
		}
	}
	if len(list) > 0 {
		statements = append(statements, list)
	}
	return statements, sql[end:]
}

// isOpenTrigger reports whether the last token, a semicolon, is within the body of a trigger.
func (ts tokens) isOpenTrigger() bool {
	kind, _ := ts.object()
	hasEnded := ts.is(len(ts)-3, ";") && ts.is(len(ts)-2, "END")
	return kind == "TRIGGER" && !hasEnded
}

// object returns what a CREATE or ALTER is about, such as TABLE, and the index of its name.
func (ts tokens) object() (kind string, name int) {
	if !ts.is(0, "CREATE", "ALTER") {
		return "", 0
	}
	i := 1
	if ts.is(i, "TEMP", "TEMPORARY", "UNIQUE", "VIRTUAL") {
		i++
	}
	kind, name = ts.at(i).word, i+1
	if ts.is(name, "IF") && ts.is(name+1, "NOT") {
		name += 3
	}
	return kind, ts.lastOfName(name)
}

// lastOfName returns the index of the last part of the qualified name that begins at i.
func (ts tokens) lastOfName(i int) int {
	for ts.is(i+1, ".") {
		i += 2
	}
	return i
}

// at returns token i, or an empty one if there is none.
func (ts tokens) at(i int) token {
	if i < 0 || i >= len(ts) {
		return token{}
	}
	return ts[i]
}

// is reports whether token i is one of these keywords or signs.
func (ts tokens) is(i int, words ...string) bool {
	return i >= 0 && i < len(ts) && slices.Contains(words, ts[i].word)
}

// name returns a token without its quotes, in lower case.
func (t token) name() string {
	if t.kind == sqllex.Quoted || t.kind == sqllex.Text {
		return strings.ToLower(t.text[1:max(1, len(t.text)-1)])
	}
	return strings.ToLower(t.text)
}

// isName reports whether the token is a name or keyword.
func (t token) isName() bool {
	return t.kind == sqllex.Quoted || t.kind == sqllex.Word && !startsWithDigit(t.text)
}

// numberParameters gives the parameters SQLite's numbers, and returns how many arguments they take.
func (ts tokens) numberParameters() (count int) {
	named := make(map[string]int)
	for i := range ts {
		switch t := &ts[i]; {
		case t.kind != sqllex.Param:
		case t.text == "?":
			t.number = count + 1
		case t.text[0] == '?':
			n, _ := strconv.ParseUint(t.text[1:], 10, 16) // SQLite refuses what is out of range
			t.number = int(n)
		default:
			if named[t.text] == 0 {
				named[t.text] = count + 1
			}
			t.number = named[t.text]
		}
		count = max(count, ts[i].number)
	}
	return count
}

// span is the tokens from first to last.
type span struct{ first, last int }

// call is the call of a function.
type call struct {
	span
	function string // in lower case
	args     []span
}

// callAt returns the call that begins at token i, if one does.
func (ts tokens) callAt(i int) (c call, ok bool) {
	end := ts.at(i + 1).partner
	namesTableOrType := ts.is(i-1, ".", "AS", "INTO", "TABLE", "VIEW", "EXISTS", "REFERENCES")
	namesCommonTable := ts.is(end+1, "AS") && ts.is(end+2, "(", "NOT", "MATERIALIZED")
	if !ts.at(i).isName() || end == 0 || namesTableOrType || namesCommonTable {
		return call{}, false
	}
	c = call{span: span{i, end}, function: ts[i].name()}
	first := i + 2
	if ts.is(first, "ALL", "DISTINCT") {
		first++
	}
	for k := first; k <= end; k++ {
		switch {
		case ts[k].partner > 0:
			k = ts[k].partner
		case k == end && k == first && len(c.args) == 0:
		case k == end || ts[k].word == ",":
			if k == first {
				return call{}, false // an argument is missing, which SQLite will say
			}
			c.args, first = append(c.args, span{first, k - 1}), k+1
		}
	}
	return c, true
}

// replace sends text in place of the tokens of s.
func (ts tokens) replace(s span, text string) {
	for i := s.first + 1; i <= s.last; i++ {
		ts[i].gap, ts[i].out = "", ""
	}
	ts[s.first].out = text
}

// surround puts texts around the tokens of s.
func (ts tokens) surround(s span, before, after string) {
	ts[s.first].before = before + ts[s.first].before
	ts[s.last].after += after
}

// write appends what is to be sent. The copy of an expression names its parameters by their numbers, so that it adds none.
func (ts tokens) write(b *strings.Builder, isCopy bool) {
	for _, t := range ts {
		if isCopy && t.out == "?" {
			t.out += strconv.Itoa(t.number)
		}
		b.WriteString(t.gap)
		b.WriteString(t.before)
		b.WriteString(t.out)
		b.WriteString(t.after)
	}
}

// copyOf returns an expression, to be sent a second time behind the first.
func (ts tokens) copyOf(s span) string {
	var b strings.Builder
	ts[s.first:s.last+1].write(&b, true)
	return b.String()
}
