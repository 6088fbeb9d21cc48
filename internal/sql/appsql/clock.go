package appsql

import (
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/sql/sqllex"
)

// SQLite reads the clock for three keywords, and for a function whose time is missing or is one of these words.
var nowWords = []string{"now", "subsec", "subsecond"}

var clockLayouts = map[string]string{"current_date": time.DateOnly, "current_time": time.TimeOnly, "current_timestamp": time.DateTime}

// maxCopied bounds the growth of a statement, which doubles with each level of nested calls.
const maxCopied = 16 << 20

// isClockKeyword reports whether token i is CURRENT_TIMESTAMP or its like, and not a column or table of that name.
func (ts tokens) isClockKeyword(i int) bool {
	if !ts.is(i, "CURRENT_DATE", "CURRENT_TIME", "CURRENT_TIMESTAMP") {
		return false
	}
	followsFrom := ts.is(i-1, "FROM") && !ts.is(i-2, "DISTINCT")
	isName := followsFrom || ts.is(i-1, ".", "AS", "INTO", "UPDATE", "JOIN") || ts.is(i+1, ".", "(") || ts[i].place.clause == inNames
	return !isName
}

// clockText returns the value of such a keyword. The brackets keep it apart from its neighbours.
func (r *replicator) clockText(keyword string) string {
	return r.nodes.Now.UTC().Format("('" + clockLayouts[keyword] + "')")
}

// nowText returns what stands for 'now'. With the Z, the modifier 'utc' leaves it alone too.
func (r *replicator) nowText() string {
	return r.nodes.Now.UTC().Format("'2006-01-02 15:04:05.000") + "Z'"
}

// times returns the arguments of a call that are times, and whether a time is left out.
func (c call) times() (times []span, isLeftOut bool) {
	switch c.function {
	case "timediff":
		return c.args, false
	case "strftime":
		return c.args[min(1, len(c.args)):min(2, len(c.args))], len(c.args) == 1
	case "date", "time", "datetime", "julianday", "unixepoch":
		return c.args[:min(1, len(c.args))], len(c.args) == 0
	}
	return nil, false
}

// readsClock reports whether a call asks for the present in so many words.
func (r *replicator) readsClock(c call) bool {
	times, isLeftOut := c.times()
	return isLeftOut || slices.ContainsFunc(times, func(s span) bool {
		return slices.ContainsFunc(r.tokens[s.first:s.last+1], func(t token) bool {
			return t.kind != sqllex.Word && slices.Contains(nowWords, t.name())
		})
	})
}

// fixTime gives a call the client's time wherever it would read the node's.
func (r *replicator) fixTime(c call) error {
	if r.tokens[c.first].place.clause == inConflictTarget {
		return nil // it only names an index
	}
	if _, isKeyword := clockLayouts[c.function]; isKeyword && len(c.args) == 0 && r.tokens[c.first].kind == sqllex.Quoted {
		r.replace(c.span, r.clockText(c.function))
	}
	for _, arg := range c.args {
		word, _ := r.constantText(arg)
		if word == "localtime" || word == "utc" {
			r.warn("a write uses the modifier '" + word + "', so all nodes must have the same time zone")
		}
	}
	closing := &r.tokens[c.last]
	times, isLeftOut := c.times()
	switch {
	case isLeftOut && len(c.args) > 0:
		closing.before = "," + r.nowText()
	case isLeftOut:
		closing.before = r.nowText()
	}
	for _, s := range times {
		word, isConstant := r.constantText(s)
		switch {
		case isConstant && slices.Contains(nowWords, word):
			r.surround(s, "coalesce("+r.nowText()+",", ")") // a parameter has to stay
			if word != "now" && c.function != "timediff" {
				closing.before = ",'subsec'"
			}
		case isConstant, r.cannotBeNow(s):
		default:
			r.result.DependsOnSchema = true
			again := r.copyOf(s)
			r.copied += len(again)
			if r.copied > maxCopied {
				return errors.New("the functions for times are nested too deeply")
			}
			r.surround(s, " CASE WHEN lower(", ") IN ('"+strings.Join(nowWords, "','")+"') THEN "+r.nowText()+" ELSE "+again+" END")
		}
	}
	return nil
}

// constantText reports whether an expression is a literal or a parameter, and returns its text in lower case.
func (r *replicator) constantText(s span) (text string, ok bool) {
	if v, ok := r.argument(s); ok {
		text, _ = v.Bytes()
		return strings.ToLower(text), true
	}
	t := r.tokens[s.first]
	if s.first != s.last || t.kind != sqllex.Text && !startsWithDigit(t.text) {
		return "", false
	}
	return t.name(), true
}

// cannotBeNow reports whether an expression is a time that SQLite has made, or one that an index gives to a function
// for times. SQLite refuses a row for which that is 'now', and would not use the index for another expression.
func (r *replicator) cannotBeNow(s span) bool {
	if c, ok := r.sensitiveCall(s.first); ok && c.span == s && c.function != "strftime" {
		return true
	}
	isKeyword := s.first == s.last && r.isClockKeyword(s.first)
	return isKeyword || r.nodes.Indexed[r.normalized(s)]
}

// normalized returns an expression without what a statement may spell otherwise than an index: case, quotes, brackets
// and the tables of columns.
func (ts tokens) normalized(s span) string {
	var words []string
	for i := s.first; i <= s.last; i++ {
		if ts[i].isName() {
			i = min(ts.lastOfName(i), s.last)
		}
		if !ts.is(i, "(", ")") {
			words = append(words, ts[i].name())
		}
	}
	return strings.Join(words, " ")
}

func (r *replicator) noteIndexed(c call) {
	times, _ := c.times()
	for _, s := range times {
		r.result.Indexed = append(r.result.Indexed, r.normalized(s))
	}
}
