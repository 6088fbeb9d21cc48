package statejson

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
)

// merger does a three-way merge. Throughout, stored is the text in the database, base is what the
// type understood of it, and next is what the handler left.
//
// A struct field or map entry is identified by its name. A list element has no identity: an edit
// looks the same as a removal and an insertion.
type merger struct {
	removed, changed []holder
	written          map[*jsontype.Type]map[string]bool // the new and changed containers in next
}

// holder is a stored container with a surplus somewhere inside.
type holder struct {
	t       *jsontype.Type
	surplus surplus
	base    string
}

func (m *merger) merge(stored, base, next string, p place) (string, error) {
	p.t = p.t.Deref()
	switch {
	case next == base:
		return stored, nil
	case p.t.Is(jsontype.Interface):
		return next, nil
	case p.t.Is(custom):
		return m.mergeCustom(stored, base, next, p)
	case isReshaped(base, p.t), isReshaped(next, p.t):
		return next, nil
	case stored[0] == '{' && next[0] == '{':
		return m.mergeObject(stored, base, next, p)
	case stored[0] == '[' && next[0] == '[':
		return m.mergeList(stored, base, next, p)
	case next != "null" && p.rounds(stored): // The new number may have been computed from the rounded one.
		return "", errNarrow(p.path())
	}
	m.remove(stored, p)
	m.add(next, p)
	return next, nil
}

func (m *merger) mergeObject(stored, base, next string, p place) (string, error) {
	m.change(stored, base, next, p)
	was, understood, now := membersOf(stored, p.t), membersOf(base, p.t), membersOf(next, p.t)
	var out []string
	for _, name := range was.names {
		key := string(jsontext.AppendQuoted(nil, name))
		values := was.values[name]
		if inner, known := p.child(key); known {
			var err error
			if values, err = m.mergeMember(values, understood.values[name], now.values[name], inner, isStruct(p.t)); err != nil {
				return "", err
			}
		} else if !slices.Equal(understood.values[name], now.values[name]) {
			// The type writes a name that none of its fields has, as for an embedded map.
			values = now.values[name]
		}
		for _, value := range values {
			out = append(out, key+":"+value)
		}
	}
	for key, value := range jsontext.Parts(next) {
		name := jsontext.Unquote(key)
		if was.values[name] != nil {
			continue
		}
		if inner, known := p.child(key); known && !slices.Contains(understood.values[name], value) {
			m.add(value, inner)
		}
		out = append(out, key+":"+value)
	}
	return "{" + strings.Join(out, ",") + "}", nil
}

// mergeMember merges the values under one name. base and next have at most one; stored has several
// if it repeats the name.
func (m *merger) mergeMember(stored, base, next []string, p place, isField bool) ([]string, error) {
	if isField && slices.Equal(base, next) {
		return stored, nil
	}
	if len(stored) == 1 && base != nil && next != nil {
		merged, err := m.merge(stored[0], base[0], next[0], p)
		return []string{merged}, err
	}
	// With omitzero, a struct or array is still there when its text is not.
	wasStoredField := isField && len(stored) == 1
	if wasStoredField && (p.t.Kind() == reflect.Struct || p.t.Kind() == reflect.Array) {
		if _, found := surplusWithin(stored[0], p); found {
			return m.mergeOmitted(stored[0], next, p)
		}
	}
	for _, value := range stored {
		m.remove(value, p)
	}
	for _, value := range next {
		m.add(value, p)
	}
	return next, nil
}

func (m *merger) mergeOmitted(stored string, next []string, p place) ([]string, error) {
	base, err := reencode(stored, p.t)
	if err != nil {
		return nil, err
	}
	if next == nil {
		zero, err := reencode("null", p.t)
		if err != nil {
			return nil, err
		}
		next = []string{zero}
	}
	merged, err := m.merge(stored, base, next[0], p)
	return []string{merged}, err
}

func (m *merger) mergeList(stored, base, next string, p place) (string, error) {
	was, understood, now := elementsOf(stored), elementsOf(base), elementsOf(next)
	if len(was) > len(understood) {
		return "", fmt.Errorf("field %s has %d elements, more than %s holds", p.path(), len(was), p.t)
	}
	if len(now) == 0 {
		m.remove(stored, p)
		return next, nil
	}
	m.change(stored, base, next, p)
	// The stored texts of the elements, by what the type understood of them.
	originals := make(map[string][]string, len(was))
	for i, text := range was {
		originals[understood[i]] = append(originals[understood[i]], text)
	}
	item := place{p.t.Item, p.prefix}
	if s, found := surplusWithin(stored, p); found && !isAppend(was, understood, now, item) {
		return "", s.refuse("the handler changed the list that holds it")
	}
	for i, text := range now {
		if i < len(was) && text == understood[i] {
			now[i] = was[i]
			continue
		}
		m.add(text, item)
		if same := originals[text]; len(same) == 1 {
			now[i] = same[0] // it has moved, and has no unknown field: keep its notation
		}
	}
	return "[" + strings.Join(now, ",") + "]", nil
}

// isAppend reports whether elements were only added at the end. One that equals an element with
// unknown fields might as well have been inserted before it.
func isAppend(stored, base, next []string, item place) bool {
	n := len(stored)
	if len(next) < n || !slices.Equal(base[:n], next[:n]) {
		return false
	}
	added := make(map[string]bool)
	for _, text := range next[n:] {
		added[text] = true
	}
	for i, text := range stored {
		if added[base[i]] {
			if _, found := surplusWithin(text, item); found {
				return false
			}
		}
	}
	return true
}

// change notes a value that is changed at its place.
func (m *merger) change(stored, base, next string, p place) {
	m.write(next, p.t)
	if s, found := surplusWithin(stored, p); found {
		m.changed = append(m.changed, holder{p.t, s, base})
	}
}

// remove notes a stored value that is gone from its place.
func (m *merger) remove(stored string, p place) {
	for object, p := range containers(stored, p) {
		if s, found := surplusWithin(object, p); found {
			m.removed = append(m.removed, holder{t: p.t, surplus: s})
		}
	}
}

// add notes a value that is new at its place.
func (m *merger) add(next string, p place) {
	for object, p := range containers(next, p) {
		m.write(object, p.t)
	}
}

func (m *merger) write(object string, t *jsontype.Type) {
	if m.written[t] == nil {
		m.written[t] = make(map[string]bool)
	}
	m.written[t][object] = true
}

const mayHaveMoved = "the handler may have moved the value that holds it"

// checkMoves refuses a step that may have moved a value away from its unknown fields: it is gone
// and another of its type was written, or it has changed and its old value appears elsewhere.
func (m *merger) checkMoves() error {
	for _, h := range m.removed {
		if len(m.written[h.t]) > 0 {
			return h.surplus.refuse(mayHaveMoved)
		}
	}
	for _, h := range m.changed {
		if m.written[h.t][h.base] {
			return h.surplus.refuse(mayHaveMoved)
		}
	}
	return nil
}

// members is an object taken apart, with names spelled as the type does.
type members struct {
	names  []string
	values map[string][]string
}

func membersOf(object string, t *jsontype.Type) members {
	all := members{values: make(map[string][]string)}
	for key, value := range jsontext.Parts(object) {
		name := jsontext.Unquote(key)
		if f := t.Member(name); f != nil {
			name = f.Name
		}
		if all.values[name] == nil {
			all.names = append(all.names, name)
		}
		all.values[name] = append(all.values[name], value)
	}
	return all
}

func elementsOf(list string) (elements []string) {
	for _, value := range jsontext.Parts(list) {
		elements = append(elements, value)
	}
	return elements
}
