package statejson

import (
	"cmp"
	"maps"
	"reflect"
	"strings"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
	"github.com/quorate/quorate/internal/json/strictjson"
)

// A type with JSON methods does not declare which fields it knows. It may keep unknown fields itself, or read an old
// field and write it under a new name. So the methods are asked: a stored field is unknown if they do not write it
// again, and decode the same value without it.

// inside is like [place.child] for the text of a custom type, which may not follow the Go type. The type of the
// result is nil if the Go type has no such part.
func (p place) inside(key string) place {
	if p.t != nil {
		t := p.t.Deref()
		isEntry := key != "" && t.Kind() == reflect.Map && !t.Is(jsontype.Marshaler)
		isElement := key == "" && (t.Kind() == reflect.Slice || t.Kind() == reflect.Array)
		if isEntry || isElement {
			return place{t.Item, p.prefix}
		}
	}
	if key == "" {
		return place{nil, p.prefix}
	}
	name := jsontext.Unquote(key)
	if p.t != nil {
		if f := p.t.Deref().Member(name); f != nil {
			return place{f.Type, p.prefix + f.Name + "."}
		}
	}
	return place{nil, p.prefix + name + "."}
}

// counterparts finds the parts of a text that correspond to those of another.
type counterparts struct {
	exact, folded map[string]string
	elements      []string
}

func counterpartsIn(text string) counterparts {
	c := counterparts{exact: make(map[string]string), folded: make(map[string]string)}
	for key, part := range jsontext.Parts(text) {
		if key == "" {
			c.elements = append(c.elements, part)
			continue
		}
		name := jsontext.Unquote(key)
		c.exact[name], c.folded[strings.ToLower(name)] = part, part
	}
	return c
}

// of returns the counterpart of the i-th part, or "". If a list has been shortened, its last element stands for the rest.
func (c counterparts) of(i int, key string) string {
	if key == "" {
		if len(c.elements) == 0 {
			return ""
		}
		return c.elements[min(i, len(c.elements)-1)]
	}
	name := jsontext.Unquote(key)
	if part, found := c.exact[name]; found {
		return part
	}
	return c.folded[strings.ToLower(name)]
}

// editSurplus replaces each value that stored has and base lacks by what edit returns. "" removes it.
func editSurplus(stored, base string, p place, edit func(s surplus, value string) string) string {
	if stored == base || stored == "" || base == "" {
		return stored
	}
	if p.t != nil && (p.rounds(stored) || p.cuts(stored) || p.cutsTuple(stored, base)) {
		return cmp.Or(edit(surplus{p.path(), true}, stored), base)
	}
	if stored[0] != base[0] {
		return stored
	}
	written, i := counterpartsIn(base), -1
	return jsontext.Rewrite(stored, func(key, part string) (string, bool) {
		i++
		inner, again := p.inside(key), written.of(i, key)
		if isUndeclared := key != "" && inner.t == nil; isUndeclared && again == "" {
			part = edit(surplus{path: inner.path()}, part)
			return part, part != ""
		}
		return editSurplus(part, again, inner, edit), true
	})
}

// cutsTuple reports whether the place is a struct that writes its fields as a list, and more are stored.
func (p place) cutsTuple(stored, base string) bool {
	fields := len(p.t.Deref().Members)
	if fields < 2 || stored[0] != '[' || base[0] != '[' {
		return false
	}
	return len(elementsOf(base)) == fields && strings.HasPrefix(stored, base[:len(base)-1]+",")
}

// customValue is the stored text of a custom type.
type customValue struct {
	place
	stored, base string
	surplus      map[surplus]bool
}

func examine(stored string, p place) customValue {
	v := customValue{place: p, stored: stored}
	base, err := reencode(stored, p.t)
	if err != nil { // The methods of an outer type have read this text in another way.
		return v
	}
	v.base, v.surplus = base, make(map[surplus]bool)
	editSurplus(stored, base, p, func(s surplus, value string) string {
		v.surplus[s] = true
		return value
	})
	if len(v.surplus) == 0 || v.ignores(func(surplus) bool { return true }) {
		return v
	}
	if !readAlike(stored, stored, p.t) { // A difference tells nothing, as with a default of the current time.
		return v
	}
	maps.DeleteFunc(v.surplus, func(s surplus, _ bool) bool {
		return !v.ignores(func(other surplus) bool { return other == s })
	})
	return v
}

// nonZero has another value for each zero value. Removing a field that is zero shows nothing, even if the type reads it.
var nonZero = map[string]string{"0": "1", "false": "true", `""`: `"1"`}

// ignores reports whether the selected fields have no effect on the decoded value.
func (v customValue) ignores(selects func(surplus) bool) bool {
	edited := func(edit func(string) string) string {
		return editSurplus(v.stored, v.base, v.place, func(s surplus, value string) string {
			if selects(s) {
				return edit(value)
			}
			return value
		})
	}
	if removed := edited(func(string) string { return "" }); !readAlike(v.stored, removed, v.t) {
		return false
	}
	filled := edited(func(value string) string { return cmp.Or(nonZero[value], value) })
	return filled == v.stored || readAlike(v.stored, filled, v.t) || !readAlike(filled, filled, v.t)
}

// firstIn returns some of the surplus in a part of the value.
func (v customValue) firstIn(stored, base string, p place) (first surplus, found bool) {
	editSurplus(stored, base, p, func(s surplus, value string) string {
		if !found && v.surplus[s] {
			first, found = s, true
		}
		return value
	})
	return first, found
}

// readAlike reports whether two texts hold the same value of t. What t would not store does not count.
func readAlike(a, b string, t *jsontype.Type) bool {
	x, y := reflect.New(t.Type), reflect.New(t.Type)
	if strictjson.UnmarshalWithin(t, a, x.Interface()) != nil || strictjson.UnmarshalWithin(t, b, y.Interface()) != nil {
		return false
	}
	return reflect.DeepEqual(x.Interface(), y.Interface()) || encodeAlike(x.Elem(), y.Elem(), t)
}

// withoutRetired is [Codec.prune] inside a value of the custom type t.
func (c *Codec) withoutRetired(text string, t *jsontype.Type, p place) string {
	return jsontext.Rewrite(text, func(key, part string) (string, bool) {
		inner := p.inside(key)
		if key != "" && inner.t == nil && c.retired[member{t, inner.path()}] {
			return "", false
		}
		return c.withoutRetired(part, t, inner), true
	})
}
