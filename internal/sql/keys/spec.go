package keys

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/store/engine"
)

// Spec is the parsed text of a key, such as "customer, placed desc".
//
// The database must also know each field's kind, as in "customer text, placed time desc". A program takes the kinds from
// its type, and so leaves them out.
type Spec []Part

// Part is one field of a key.
type Part struct {
	// Name is a path with dots. A dot within a member's name has a backslash before it.
	Name             string
	Kind             Kind // empty if the text has left it out
	IsSlice, IsLower bool
	Direction        Direction
}

// Kind decides how the values of a field compare.
type Kind string

const (
	Text   Kind = "text"
	Number Kind = "number"
	Bool   Kind = "bool"
	Time   Kind = "time"
)

// Direction is empty if a field ascends, except that a key of one field keeps the word. It makes that key a sorted one.
type Direction string

const (
	Ascending  Direction = "asc"
	Descending Direction = "desc"
)

const (
	maxParts = 5
	// maxText is the size of the longest text without its kinds.
	maxText = 256
)

const pathPattern = `((?:[\pL\p{Nd}_\-.$@]|\\\.)+)`

var partPattern = regexp.MustCompile(`^\s*(?:(?i:lower)\s*\(\s*` + pathPattern + `\s*\)\s*|` + pathPattern + `\s+)` +
	`(?:(\[\])?(text|number|bool|time)\s+)?((?i:asc|desc))?\s*$`)

// Parse reads the text of a key.
func Parse(text string) (Spec, error) {
	if len(text) > 4*maxText {
		return nil, &engine.InvalidError{Field: "key", Reason: fmt.Sprintf("is longer than %d bytes", maxText), TooLarge: true}
	}
	var spec Spec
	for field := range strings.SplitSeq(text, ",") {
		match := partPattern.FindStringSubmatch(field + " ")
		if match == nil {
			return nil, refuseKey(text, `is not a list of fields, as in "tenant, lower(address.city), created desc"; a name has no spaces, quotes or brackets`)
		}
		lowered, name, brackets, kind, direction := match[1], match[2], match[3], match[4], match[5]
		spec = append(spec, Part{Name: lowered + name, Kind: Kind(kind), IsSlice: brackets != "", IsLower: lowered != "", Direction: Direction(strings.ToLower(direction))})
	}
	for i := range spec { // The normal form omits asc, except in a key of one field: see [Direction].
		if len(spec) > 1 && spec[i].Direction != Descending {
			spec[i].Direction = ""
		}
	}
	return spec, spec.check()
}

func refuseKey(text, reason string) error {
	return &engine.InvalidError{Field: fmt.Sprintf("key %q", text), Reason: reason}
}

func (s Spec) check() error {
	isSlice := func(p Part) bool { return p.IsSlice }
	afterFirstSlice := s[slices.IndexFunc(s, isSlice)+1:] // all of s if it has no slice
	switch {
	case len(s.Text()) > maxText:
		return &engine.InvalidError{Field: "key", Reason: fmt.Sprintf("is longer than %d bytes", maxText), TooLarge: true}
	case len(s) > maxParts:
		return refuseKey(s.Text(), fmt.Sprintf("has more than %d fields", maxParts))
	case slices.ContainsFunc(afterFirstSlice, isSlice):
		return refuseKey(s.Text(), "has more than one slice")
	case slices.ContainsFunc(s, func(p Part) bool { return p.IsLower && p.Kind != "" && p.Kind != Text }):
		return refuseKey(s.Text(), "applies lower to a field that is no text")
	}
	return nil
}

// String returns the key's text in its normal form, with the kinds that are known.
func (s Spec) String() string {
	fields := make([]string, len(s))
	for i, p := range s {
		field := p.Name
		if p.IsLower {
			field = "lower(" + field + ")"
		}
		if p.Kind != "" {
			field += " " + p.kindText()
		}
		fields[i] = strings.TrimSpace(field + " " + string(p.Direction))
	}
	return strings.Join(fields, ", ")
}

func (p Part) kindText() string {
	if p.IsSlice {
		return "[]" + string(p.Kind)
	}
	return string(p.Kind)
}

// Text is [Spec.String] without what a program takes from its type.
func (s Spec) Text() string {
	bare := slices.Clone(s)
	for i := range bare {
		bare[i].Kind, bare[i].Name = "", unescape(bare[i].Name)
	}
	return bare.String()
}

// HasKinds reports whether all kinds are known.
func (s Spec) HasKinds() bool {
	return !slices.ContainsFunc(s, func(p Part) bool { return p.Kind == "" })
}

// IsBareName reports whether the text is nothing but a name, as that of a plain key is.
func (s Spec) IsBareName() bool { return len(s) == 1 && s[0] == Part{Name: unescape(s[0].Name)} }

// MayBePlain reports whether the key is plain if its name is that of a top-level string or integer. The triggers of plain
// keys can ignore the case of A to Z only.
func (s Spec) MayBePlain() bool {
	return s.IsBareName() && !strings.ContainsFunc(s[0].Name, func(r rune) bool { return r >= utf8.RuneSelf && unicode.SimpleFold(r) != r })
}

// Path returns the names of the members that lead to the field.
func (p Part) Path() []string {
	path := strings.Split(strings.ReplaceAll(p.Name, `\.`, "\x00"), ".")
	for i := range path {
		path[i] = strings.ReplaceAll(path[i], "\x00", ".")
	}
	return path
}

// Escape returns the [Part.Name] of a top-level member.
func Escape(member string) string { return strings.ReplaceAll(member, ".", `\.`) }

func unescape(name string) string { return strings.ReplaceAll(name, `\.`, ".") }

// isBackward reports whether the index holds the keys in the opposite of their order. A text cannot be inverted, so the
// direction of the last one decides.
func (s Spec) isBackward() bool {
	for _, p := range slices.Backward(s) {
		if p.Kind == Text {
			return p.Direction == Descending
		}
	}
	return false
}

// opposesIndex reports whether a field's direction differs from that in which the index is read.
func (s Spec) opposesIndex(i int) bool { return (s[i].Direction == Descending) != s.isBackward() }

// steps returns the instructions by which the triggers compute the keys.
func (s Spec) steps() string {
	var steps strings.Builder
	for i, p := range s {
		path := p.Path()
		for _, name := range path[:len(path)-1] {
			steps.WriteString(declared.Step{Action: declared.Descend, Pattern: inAnyCase(name)}.String())
		}
		steps.WriteString(declared.Step{Action: p.action(), IsInverted: s.opposesIndex(i), IsSlice: p.IsSlice, Pattern: inAnyCase(path[len(path)-1])}.String())
	}
	return steps.String()
}

func (p Part) action() declared.Action {
	switch {
	case p.IsLower:
		return declared.AppendLower
	case p.Kind == Text:
		return declared.AppendText
	case p.Kind == Time:
		return declared.AppendTime
	}
	return declared.AppendNumber
}

// inAnyCase returns a pattern that matches a name in any case, such as [iI][dD] for id. An ASCII letter matches only ASCII
// letters, so that such a pattern suits a database of any encoding.
func inAnyCase(name string) string {
	var pattern []rune
	for _, r := range name {
		pattern = append(pattern, '[', r)
		for other := unicode.SimpleFold(r); other != r; other = unicode.SimpleFold(other) {
			if other < utf8.RuneSelf || r >= utf8.RuneSelf {
				pattern = append(pattern, other)
			}
		}
		pattern = append(pattern, ']')
	}
	return string(pattern)
}

var specs memo[string, Spec]

// Spec returns the parts of the field's keys, which the caller must not modify. A plain key is one text.
func (f Field) Spec() (Spec, error) {
	if f.Form() == Plain {
		return Spec{{Name: Escape(f.Name), Kind: Text}}, nil
	}
	return specs.get(f.Name, parseName)
}

func parseName(name string) (Spec, error) {
	spec, err := Parse(name)
	if err == nil && (!spec.HasKinds() || spec.String() != name) {
		return nil, refuseKey(name, "lacks the kinds of its fields")
	}
	return spec, err
}
