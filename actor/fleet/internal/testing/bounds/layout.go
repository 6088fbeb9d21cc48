package bounds

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/sqllex"
	"github.com/quorate/quorate/store/engine"
)

// piece is a token, or all that stands in parentheses or between CASE and END.
type piece struct {
	gap   string // the white space before it
	text  string // the token, or the opening one
	inner pieces
	end   string // the closing token, with the white space before it
}

type pieces []piece

func parse(sql string, d engine.Dialect) pieces {
	all, _ := parseUntil(&sqllex.Lexer{SQL: sql, SQLite: d == engine.SQLite}, "")
	return all
}

var closing = map[string]string{"(": ")", "CASE": "END"}

func parseUntil(l *sqllex.Lexer, closer string) (all pieces, end string) {
	for from := l.End; l.Next(); from = l.End {
		p := piece{gap: l.SQL[from:l.Start], text: l.SQL[l.Start:l.End]}
		if p.text == closer {
			return all, p.gap + p.text
		}
		if closer, opens := closing[p.text]; opens {
			p.inner, p.end = parseUntil(l, closer)
		}
		all = append(all, p)
	}
	return all, ""
}

func (ps pieces) String() string {
	var b strings.Builder
	for _, p := range ps {
		b.WriteString(p.gap + p.text + p.inner.String() + p.end)
	}
	return b.String()
}

// parameterNumber is in a numbered parameter.
var parameterNumber = regexp.MustCompile(`\?\d+`)

// shortened keeps one row of each list of VALUES, and one parameter of each list behind IN or CASE, since the length of those
// depends on how calls meet. It also puts a mark in the place of a list of sequence numbers.
func (ps pieces) shortened() (short pieces) {
	for i := 0; i < len(ps); i++ {
		p := ps[i]
		p.inner = p.inner.shortened()
		isList := p.text == "(" && i > 0
		if isList && ps[i-1].text == "IN" {
			if ofNumbers := i > 1 && ps[i-2].text == "seq" && numberList.MatchString(p.inner.String()); ofNumbers {
				p.inner = pieces{{text: "…"}}
			}
			p.inner = p.inner.withoutRepeats()
		}
		if p.text == "CASE" {
			p.inner = parse(masks.ReplaceAllString(p.inner.String(), " WHEN ? THEN ?"), engine.SQLite)
		}
		short = append(short, p)
		if isList && ps[i-1].text == "VALUES" {
			for i+2 < len(ps) && ps[i+1].text == "," && areAlike(ps[i+2].inner, p.inner) {
				i += 2
			}
		}
	}
	return short
}

var (
	numberList = regexp.MustCompile(`^[\d,]+$`)
	masks      = regexp.MustCompile(`( WHEN \? THEN \?)+`) // of slots, one for each definition
)

// withoutRepeats returns, without its number, the first item of a list of parameters that follow each other. Other lists stay.
func (ps pieces) withoutRepeats() pieces {
	if len(ps) == 0 {
		return ps
	}
	items := ps.split(func(i int) bool { return ps[i].text == "," })
	first := items[0].String()
	if !listItem.MatchString(first) {
		return ps
	}
	for i, item := range items[1:] {
		expected := parameterNumber.ReplaceAllStringFunc(first, func(p string) string { return "?" + strconv.Itoa(must(strconv.Atoi(p[1:]))+i+1) })
		if item[1:].String() != expected {
			return ps
		}
	}
	return pieces{{text: parameterNumber.ReplaceAllString(first, "?")}}
}

var listItem = regexp.MustCompile(`^(\?\d*|substr\(\?\d*,2\))$`)

// areAlike reports whether two pieces of SQL have parameters, and differ only in the numbers of those.
func areAlike(a, b pieces) bool {
	plain := func(ps pieces) string { return parameterNumber.ReplaceAllString(ps.String(), "?") }
	return strings.Contains(plain(a), "?") && plain(a) == plain(b)
}

// split cuts before each piece for which begins holds.
func (ps pieces) split(begins func(i int) bool) (parts []pieces) {
	for i := range ps {
		if i == 0 || begins(i) {
			parts = append(parts, nil)
		}
		parts[len(parts)-1] = append(parts[len(parts)-1], ps[i])
	}
	return parts
}

const (
	lineWidth = 130
	indent    = "  "
)

// breaks says where a line may begin. What is too long for one is cut at the first of these that it has.
var breaks = []func(ps pieces, i int) bool{
	func(ps pieces, i int) bool { return ps[i-1].text == ";" || ps[i-1].text == "BEGIN" },
	func(ps pieces, i int) bool {
		return isOneOf(ps[i], "SELECT FROM WHERE GROUP HAVING ORDER LIMIT UNION VALUES RETURNING WHEN ELSE SET") ||
			isOneOf(ps[i], "INSERT UPDATE DELETE") && ps[i-1].text == "(" ||
			ps[i].text == "ON" && i+1 < len(ps) && ps[i+1].text == "CONFLICT"
	},
	func(ps pieces, i int) bool {
		return isOneOf(ps[i], "CROSS LEFT JOIN THEN") && !isOneOf(ps[i-1], "CROSS LEFT")
	},
	func(ps pieces, i int) bool { return ps[i-1].text == "," },
	func(ps pieces, i int) bool { return ps[i].text == "OR" },
	func(ps pieces, i int) bool { return ps[i].text == "AND" },
}

func isOneOf(p piece, words string) bool { return slices.Contains(strings.Fields(words), p.text) }

const (
	// The parts that the first breaks make are clauses, and each has a line. The others go on with one.
	clauseBreaks = 2
	// commaBreak makes parts that share a line as far as they fit.
	commaBreak = 3
)

// lines lays SQL out for reading. It changes nothing but white space.
func (ps pieces) lines(margin string) (lines []string) {
	flat := margin + strings.TrimSpace(ps.String())
	if len(flat) <= lineWidth {
		return []string{flat}
	}
	for level, begins := range breaks {
		parts := ps.split(func(i int) bool { return begins(ps, i) })
		if len(parts) == 1 {
			continue
		}
		lines = parts[0].lines(margin)
		lastIsWhole := len(lines) == 1
		if level >= clauseBreaks {
			margin += indent
		}
		for _, part := range parts[1:] {
			if last := &lines[len(lines)-1]; level == commaBreak && lastIsWhole && len(*last+part.String()) <= lineWidth {
				*last += part.String()
				continue
			}
			more := part.lines(margin)
			lines, lastIsWhole = append(lines, more...), len(more) == 1
		}
		return lines
	}
	return ps.openLongest(margin)
}

// openLongest gives the inside of the longest piece lines of its own.
func (ps pieces) openLongest(margin string) []string {
	at := 0
	for i, p := range ps {
		if len(p.inner.String()) > len(ps[at].inner.String()) {
			at = i
		}
	}
	p := ps[at]
	if len(p.inner.String()) < lineWidth/4 {
		return []string{margin + strings.TrimSpace(ps.String())}
	}
	before := append(slices.Clone(ps[:at]), piece{gap: p.gap, text: p.text})
	behind := append(pieces{{text: strings.TrimSpace(p.end)}}, ps[at+1:]...)
	return slices.Concat(before.lines(margin), p.inner.lines(margin+indent), behind.lines(margin))
}
