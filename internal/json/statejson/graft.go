package statejson

import (
	"maps"
	"reflect"
	"strings"

	"github.com/quorate/quorate/internal/json/jsontext"
)

// mergeCustom returns next with the surplus of stored.
func (m *merger) mergeCustom(stored, base, next string, p place) (string, error) {
	if next == "null" || !isContainer(stored) {
		m.remove(stored, p)
		m.add(next, p)
		return next, nil
	}
	m.add(next, p)
	g := graft{customValue: examine(stored, p), next: next}
	first, found := g.firstIn(stored, g.base, p)
	if !found {
		return next, nil
	}
	m.changed = append(m.changed, holder{p.t, first, base})
	merged, err := g.merged(g.surplus)
	if err != nil || readAlike(merged, next, p.t) {
		return merged, err
	}
	// The type reads some field after all, such as an old one that counts only while the new one is empty.
	if readAlike(next, next, p.t) {
		maps.DeleteFunc(g.surplus, func(s surplus, _ bool) bool {
			alone, err := g.merged(map[surplus]bool{s: true})
			return err == nil && !readAlike(alone, next, p.t)
		})
		if merged, err = g.merged(g.surplus); err != nil || readAlike(merged, next, p.t) {
			return merged, err
		}
	}
	return "", first.refuse("the JSON methods of " + p.t.String() + " may read the changed value differently with it")
}

// graft carries the surplus of a custom value over to its next text. Its rules are those of [merger], except that it
// does not know which objects have the same type.
type graft struct {
	customValue
	next             string
	removed          *surplus // of a part that is gone
	hasWrittenObject bool     // where no surplus was
}

// merged returns the next text with some of the surplus.
func (g graft) merged(kept map[surplus]bool) (string, error) {
	g.surplus = kept
	text, err := g.apply(g.stored, g.base, g.next, g.place)
	if err == nil && g.removed != nil && g.hasWrittenObject {
		return "", g.removed.refuse(mayHaveMoved)
	}
	return text, err
}

// apply merges one part. base or next is "" if that text lacks the part, and so is the result.
func (g *graft) apply(stored, base, next string, p place) (string, error) {
	first, found := g.firstIn(stored, base, p)
	isEdited := next != base
	switch {
	case !found:
		g.hasWrittenObject = g.hasWrittenObject || isEdited && hasObject(next)
		return next, nil
	case !isEdited:
		return stored, nil
	case isContainer(base) && strings.Count(g.next, base) >= strings.Count(g.base, base):
		return "", first.refuse(mayHaveMoved)
	case next == "", next == "null", next == "[]":
		g.removed = &first
		return next, nil
	case stored[0] == '{' && next[0] == '{':
		return g.applyToObject(stored, base, next, p)
	case stored[0] == '[' && strings.HasPrefix(next, base[:len(base)-1]+","):
		added := next[len(base)-1:]
		g.hasWrittenObject = g.hasWrittenObject || hasObject(added)
		return stored[:len(stored)-1] + added, nil
	}
	return "", first.refuse("the handler changed the list that holds it")
}

func (g *graft) applyToObject(stored, base, next string, p place) (string, error) {
	was, understood, now := counterpartsIn(stored), counterpartsIn(base), counterpartsIn(next)
	var out []string
	for key, part := range jsontext.Parts(next) {
		merged, err := g.apply(was.of(0, key), understood.exact[jsontext.Unquote(key)], part, p.inside(key))
		if err != nil {
			return "", err
		}
		out = append(out, key+":"+merged)
	}
	for key, part := range jsontext.Parts(stored) {
		inner, again := p.inside(key), understood.of(0, key)
		switch {
		case now.of(0, key) != "":
		case again == "" && inner.t == nil && g.surplus[surplus{path: inner.path()}]:
			out = append(out, key+":"+part)
		case inner.prefix != p.prefix && inner.t != nil && inner.t.Kind() == reflect.Struct:
			// With omitzero, a struct is still there when its text is not.
			if s, found := surplusWithin(part, inner); found {
				return "", s.refuse("the struct that holds it is left out")
			}
		default:
			if _, err := g.apply(part, again, "", inner); err != nil {
				return "", err
			}
		}
	}
	return "{" + strings.Join(out, ",") + "}", nil
}

func isContainer(text string) bool { return text != "" && (text[0] == '{' || text[0] == '[') }

// hasObject may also be true for a brace in a string, which only causes a refusal.
func hasObject(text string) bool { return strings.Contains(text, "{") }
