package declared

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// A sorted key is one text whose byte order is the order of its values. Package keys has the same encoding in Go, and
// explains it. The triggers are the same for all declarations, each of which brings the steps that compute its keys.

// Step reads one member of an object.
type Step struct {
	Action Action
	// IsInverted stores a number or a time so that it sorts in descending order.
	IsInverted bool
	// IsSlice makes a key for each element of the member.
	IsSlice bool
	// Pattern matches the member's name. It has only sets in brackets, which mean the same in GLOB and in a regular expression.
	Pattern string
}

// Action is what a step does with its member.
type Action string

const (
	Descend      Action = "o" // The next step reads this object instead of the context.
	AppendText   Action = "s"
	AppendLower  Action = "l"
	AppendNumber Action = "n" // also a bool
	AppendTime   Action = "t"
)

// String returns the step as it is stored. The steps of a key follow each other.
func (s Step) String() string {
	sign, count := "+", "1"
	if s.IsInverted {
		sign = "-"
	}
	if s.IsSlice {
		count = "*"
	}
	return string(s.Action) + sign + count + s.Pattern + ";"
}

// These are the parts of the first of the steps that remain in r.
const (
	stepAction  = `substr(r.steps,1,1)`
	stepSign    = `CAST(substr(r.steps,2,1)||'1' AS BIGINT)`
	stepIsSlice = `substr(r.steps,3,1)='*'`
)

// The sizes of the encoding.
const (
	// TextEndSize is the number of bytes that end a text.
	TextEndSize = 2
	// A number or a time is two integers. Adding these gives each a fixed number of digits, PairSize together.
	HighOffset, LowOffset int64 = 20_000_000_000_000, 20_000_000_000
	PairSize                    = 25
	// MaxPower bounds the power of ten of a number, beyond the range of float64. PowerOffset makes it positive.
	MaxPower, PowerOffset = 400, 500
)

// element has a dialect's expressions for the member that a step reads, or for one element of it.
type element struct {
	from     string // yields one row for each
	position string // in its slice, from 0
	object   string // its JSON if it is an object, and otherwise an empty one
	text     string // of a string or number, 1 or 0 for a bool, and null for anything else
	// isNull also covers a missing member. isScalar is false for a slice that is stored as anything but an array.
	isNull, isString, isScalar string
}

// elementSQLite returns the expressions for the member that the next step of r reads in the document data.
func elementSQLite(data string) element {
	// The step reads the object into which an earlier step has descended, or else the document's context.
	documentAndPath := `coalesce(r.object,` + ifValid(data) + `),CASE WHEN r.object IS NULL THEN '$.context' ELSE '$' END`
	// The member is wrapped in an array, so that json_each can yield a single value as it does the elements of a slice.
	// asArray keeps a number's text, but finds only the first of several members with one name. Strings and integers avoid it.
	inArray := `WHEN typeof(m.atom) IN ('text','integer') THEN json_array(m.atom) ELSE ` + asArray("m")
	const matchesPattern, lastWins = ` GLOB substr(r.steps,4,instr(r.steps,';')-4)`, `m.id`
	member := ofBestMember(inArray, documentAndPath, matchesPattern, lastWins)
	// A missing slice has no elements, and any other missing member is null.
	wrapped := `coalesce(` + member + `,CASE WHEN ` + stepIsSlice + ` THEN '[[]]' ELSE '[null]' END)`
	// A slice's elements are one level down. A single value is the array's first element, after which asArray adds a null.
	const path = `CASE WHEN ` + stepIsSlice + ` THEN '$[0]' ELSE '$' END`
	const isWanted = `(` + stepIsSlice + ` OR e.key=0)`
	return element{
		from:     `json_each(` + wrapped + `,` + path + `) e WHERE ` + isWanted,
		position: `coalesce(e.key+0,0)`,
		object:   `CASE e.type WHEN 'object' THEN e.value ELSE '{}' END`,
		text:     `CASE typeof(e.atom) WHEN 'real' THEN ` + numberText("e") + ` ELSE e.atom||'' END`,
		isNull:   `e.type='null'`,
		isString: `e.type='text'`,
		isScalar: `(typeof(e.key)='integer' AND e.type NOT IN ('object','array'))`,
	}
}

// elementPostgres returns the expressions for the member that the next step of r reads in a context. It wraps a single value
// in an array, so that json_array_elements yields it as it does the elements of a slice. A slice that is no array yields an
// object, which fits no kind.
func elementPostgres(context string) element {
	member := `(SELECT m.value FROM json_each(coalesce(r.object,` + context + `)) WITH ORDINALITY m` +
		` WHERE m.key~('^'||substr(r.steps,4,strpos(r.steps,';')-4)||'$') AND json_typeof(m.value)<>'null' ORDER BY m.ordinality DESC LIMIT 1)`
	return element{
		from: `LATERAL (SELECT ` + member + ` AS value OFFSET 0) m CROSS JOIN LATERAL json_array_elements(CASE WHEN NOT ` + stepIsSlice + ` THEN json_build_array(m.value)` +
			` WHEN json_typeof(m.value)<>'array' THEN '[{}]' ELSE m.value END) WITH ORDINALITY e WHERE true`,
		position: `(e.ordinality::int-1)`,
		object:   `CASE json_typeof(e.value) WHEN 'object' THEN e.value ELSE '{}' END`,
		text:     `(CASE WHEN json_typeof(e.value)='boolean' THEN (e.value::text='true')::int::text ELSE e.value#>>'{}' END COLLATE "C")`,
		isNull:   `json_typeof(e.value)='null'`,
		isString: `json_typeof(e.value)='string'`,
		isScalar: `json_typeof(e.value) NOT IN ('object','array')`,
	}
}

// SortedRows returns a query for the keys that a document has under some steps, as the columns value and verdict. A key
// may occur twice. source is the result of [KeySource].
//
// The query is recursive. A row of r is a key under construction. Each iteration takes the row's first remaining step, reads
// that step's member, and appends its encoding to the key. A slice yields a row for each element. A row without steps is a
// finished key.
func SortedRows(d engine.Dialect, source, steps string) string {
	e, noObject := elementSQLite(source), `NULL`
	if d == engine.PostgreSQL {
		e, noObject = elementPostgres(source), `NULL::json`
	}
	isDescent := stepAction + `='` + string(Descend) + `'`
	isText := stepAction + ` IN ('` + string(AppendText) + `','` + string(AppendLower) + `')`
	encoded := `(SELECT CASE WHEN ` + isText + ` THEN ` + encodeText(d) +
		` WHEN ` + stepAction + `='` + string(AppendTime) + `' THEN ` + encodeTime(d) +
		` WHEN NOT ` + e.isString + ` THEN ` + encodeNumber(d) + ` END` +
		` FROM (SELECT ` + e.text + ` AS t` + query.Unmerged(d) + `) t WHERE ` + e.isScalar + `)`
	// Each column of r has an expression for its first value, and one for its value after a step:
	//   - steps are those that remain, and object is what the next one reads after a descent.
	//   - value is the key so far. It becomes null at a member of the wrong kind.
	//   - room is the limit on the key's size, plus the bytes that the encoding adds.
	//   - place is the position in the key's slice, and is_empty tells that the latest member was missing or empty.
	columns := []struct{ name, first, next string }{
		{"steps", query.InByteOrder(d, steps), `substr(r.steps,` + query.Instr(d) + `(r.steps,';')+1)`},
		{"object", noObject, `CASE WHEN ` + isDescent + ` THEN ` + e.object + ` END`},
		{"value", query.InByteOrder(d, `''`), `CASE WHEN ` + isDescent + ` THEN r.value ELSE r.value||` + encoded + ` END`},
		{"room", strconv.Itoa(MaxKeySize), fmt.Sprintf(`r.room+CASE WHEN %s THEN 0 WHEN %s THEN %d ELSE %d END`, isDescent, isText, TextEndSize, PairSize)},
		{"place", `0`, `r.place+` + e.position},
		{"is_empty", `true`, e.isNull + ` OR ` + e.isString + ` AND ` + e.text + `=''`},
	}
	var names, first, next []string
	for _, c := range columns {
		names, first, next = append(names, c.name), append(first, c.first), append(next, c.next)
	}
	return `WITH RECURSIVE r(` + strings.Join(names, ",") + `) AS (SELECT ` + strings.Join(first, ",") +
		` UNION ALL SELECT ` + strings.Join(next, ",") + ` FROM r CROSS JOIN ` + e.from + ` AND r.steps<>'' AND ` + e.position + `<=` + strconv.Itoa(MaxElements) + `)` +
		` SELECT coalesce(value,'') AS value,CASE WHEN value IS NULL THEN ` + Misfit.sql() +
		` WHEN place=` + strconv.Itoa(MaxElements) + ` THEN ` + TooManyElements.sql() +
		` WHEN ` + hasNUL(d, "value") + ` THEN ` + HasNUL.sql() +
		` WHEN ` + isTooLong(d, "value", "room") + ` THEN ` + TooLong.sql() +
		` WHEN is_empty THEN ` + Shared.sql() + ` ELSE ` + Exclusive.sql() + ` END AS verdict FROM r WHERE steps=''`
}

// The functions below return the encoding of the text t, which is null for a missing value.

func encodeText(d engine.Dialect) string {
	one, two := query.Char(d)+`(1)`, query.Char(d)+`(2)`
	folded := `CASE ` + stepAction + ` WHEN '` + string(AppendLower) + `' THEN lower(t) ELSE t END`
	return `replace(coalesce(` + folded + `,''),` + one + `,` + one + `||` + two + `)||` + one + `||` + one
}

// encodeNumber returns the encoding of a number: its power of ten and its first twenty digits, with its sign. It works on
// the decimal text, because the engines do not convert floats as Go does. Three nested queries take off the sign, split the
// rest at the exponent, and move the decimal point before the first digit that is not zero.
func encodeNumber(d engine.Dialect) string {
	instr := query.Instr(d)
	unsigned := `SELECT ltrim(lower(coalesce(t,'0')),'-') AS n,CASE WHEN t LIKE '-%' THEN -1 ELSE 1 END*` + stepSign + ` AS sign`
	exponentAt := instr + `(n||'e','e')`
	split := `SELECT sign,substr(n,1,` + exponentAt + `-1) AS mantissa,coalesce(CAST(nullif(substr(n,` + exponentAt + `+1),'') AS NUMERIC),0) AS exponent`
	const all = `replace(mantissa,'.','')`
	normal := `SELECT sign,ltrim(` + all + `,'0')||'00000000000000000000' AS digits,` +
		`exponent+` + instr + `(mantissa||'.','.')-1-length(` + all + `)+length(ltrim(` + all + `,'0')) AS power`
	high := fmt.Sprintf(`(CAST(%d+power AS BIGINT)*10000000000+%s)`, PowerOffset, integerAt("digits", "1", "10"))
	zero := fmt.Sprintf(`'%d%d'`, HighOffset, LowOffset)
	return `(SELECT CASE WHEN digits LIKE '0%' THEN ` + zero + ` WHEN abs(power)<=` + strconv.Itoa(MaxPower) + ` THEN ` + pair("sign", high, integerAt("digits", "11", "10")) + ` END` +
		` FROM (` + normal + ` FROM (` + split + ` FROM (` + unsigned + query.Unmerged(d) + `) a` + query.Unmerged(d) + `) b` + query.Unmerged(d) + `) c)`
}

// encodeTime returns the encoding of a time: its seconds since the year 1 in UTC, and its nanoseconds. z is the time's text,
// as in 2026-01-31T09:00:00.5+01:00. The SQL subtracts the zone itself, because the engines know fewer offsets than Go.
func encodeTime(d engine.Dialect) string {
	// z has 19 characters of date and time, an optional fraction, and 6 of zone. Z is spelled out, so that this always holds.
	const z = `replace(coalesce(t,'0001-01-01T00:00:00Z'),'Z','+00:00')`
	const fraction = `substr(z,20,length(z)-25)`
	const secondsFromYear1To1970 = `62135596800`
	pattern := strings.ReplaceAll(`9999-99-99T99:99:99*[-+]99:99`, "9", "[0-9]")
	isValid := `z GLOB '` + pattern + `' AND rtrim(` + fraction + `,'0123456789') IN ('','.')`
	seconds := `strftime('%s',substr(z,1,19))+` + secondsFromYear1To1970
	if d == engine.PostgreSQL {
		isValid = `z~'^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])T([01]\d|2[0-4]):[0-5]\d:[0-5]\d\.?\d*[-+]\d\d:\d\d$'`
		// PostgreSQL has no year 0, and the calendar repeats after 400 years.
		days := `make_date(substr(z,1,4)::int+400,substr(z,6,2)::int,1)-make_date(401,1,1)+` + integerAt("z", "9", "2") + `-1`
		seconds = `(` + days + `)*86400+` + integerAt("z", "12", "2") + `*3600+` + integerAt("z", "15", "2") + `*60+` + integerAt("z", "18", "2")
	}
	const signedMinute = `CAST(substr(z,length(z)-5,1)||'60' AS BIGINT)` // +60 or -60 seconds
	zoneMinutes := integerAt("z", "length(z)-4", "2") + `*60+` + integerAt("z", "length(z)-1", "2")
	zone := signedMinute + `*(` + zoneMinutes + `)`
	nanoseconds := integerAt(`ltrim(`+fraction+`,'.')||'000000000'`, "1", "9")
	return `(SELECT ` + pair(stepSign, `(`+seconds+`-`+zone+`)`, nanoseconds) +
		` FROM (SELECT ` + z + ` AS z` + query.Unmerged(d) + `) z WHERE ` + isValid + `)`
}

func integerAt(text, from, length string) string {
	return `CAST(substr(` + text + `,` + from + `,` + length + `) AS BIGINT)`
}

func pair(sign, high, low string) string {
	return fmt.Sprintf(`CAST(%d+%s*%s AS TEXT)||CAST(%d+%s*%s AS TEXT)`, HighOffset, sign, high, LowOffset, sign, low)
}
