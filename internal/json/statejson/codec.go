// Package statejson stores the state of an execution as JSON, under two rules.
//
// Decoding what was stored gives the state that the handler left, or the state is refused.
//
// A stored field that the state's type does not declare stays with the value that it belongs to.
// Where that value cannot be identified after the handler's changes, the step is left to a program
// that declares the field.
//
// For that the stored JSON is decoded into the state's type, and the value is encoded twice: as it was before the
// handler, and as it is afterwards. Only the difference between the two is applied to the stored JSON (merge.go).
package statejson

import (
	"errors"
	"fmt"
	"reflect"
	"strings"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
	"github.com/quorate/quorate/internal/json/strictjson"
)

// Codec handles the states of one Go type. All texts are valid compact JSON, and all states are
// pointers to that type. Apart from Retire its methods are safe for concurrent use.
type Codec struct {
	root    *jsontype.Type
	retired map[member]bool
}

// member is a JSON name in a struct type.
type member struct {
	of   *jsontype.Type
	name string
}

// New returns the codec for states of type t.
func New(t reflect.Type) *Codec {
	return &Codec{root: jsontype.Of(t)}
}

// ErrMismatch says that a stored state needs a program with another version of the type.
var ErrMismatch = errors.New("waits for a program that knows the stored state")

// MismatchError is the error of [Codec.Encode] that matches [ErrMismatch].
type MismatchError struct {
	// Cause says why the change cannot be applied to the stored state.
	Cause error
}

func (e *MismatchError) Error() string { return ErrMismatch.Error() + ": " + e.Cause.Error() }

func (e *MismatchError) Unwrap() []error { return []error{ErrMismatch, e.Cause} }

// Decode sets state to what text holds, and returns text without its retired fields, for Encode.
// memo is what Encode last left for this execution, or "".
func (c *Codec) Decode(text, memo string, state any) (stored string, err error) {
	if len(c.retired) > 0 && text != memo {
		text = c.prune(text, place{t: c.root})
	}
	return text, strictjson.Unmarshal(text, state)
}

// Encode returns the text to store for a state that was decoded from stored and then changed.
// Errors name the field; they match [ErrMismatch] if another program could do the step.
//
// memo remembers a text that holds nothing unknown, so that the next step needs no merge.
func (c *Codec) Encode(stored string, memo *string, state any) (string, error) {
	next, err := strictjson.Marshal(state)
	if err != nil {
		return "", err
	}
	if err := c.check(next, state); err != nil {
		return "", err
	}
	if stored != *memo && stored != "{}" {
		merged, err := c.merge(stored, next)
		if err != nil {
			return "", &MismatchError{Cause: err}
		}
		if merged != next {
			return merged, nil
		}
	}
	*memo = next
	return next, nil
}

// check returns an error that names the field if text, the encoding of state, would not decode to
// state again. It costs nothing for a type that always does.
func (c *Codec) check(text string, state any) error {
	v := reflect.ValueOf(state).Elem()
	t := c.root.Written()
	if t.Contains(jsontype.Skips) {
		if err := jsontype.Walk(v, t, jsontype.Skips|jsontype.Unmarshaler, checkSkipped); err != nil {
			return err
		}
	}
	if !t.Contains(custom | jsontype.Fragile | jsontype.Bypassed) {
		return nil
	}
	back := reflect.New(t.Type)
	if err := strictjson.Unmarshal(text, back.Interface()); err != nil {
		return fmt.Errorf("could not be read back: %w", err)
	}
	return compare(v, back.Elem(), t)
}

// merge returns next, the encoding of a state that was decoded from stored and then changed,
// together with what the type does not know of stored. It fails if that cannot be done with
// certainty, usually with an [*UnknownFieldError].
func (c *Codec) merge(stored, next string) (string, error) {
	base, err := reencode(stored, c.root)
	if err != nil || base == stored {
		return next, err
	}
	root := place{t: c.root.Written()}
	needsConversion := strictjson.FormOf(stored, c.root) != root.t
	if jsontype.HasV2 {
		// Fields that Go 1.26 has stored elsewhere move to where this program writes them, so that no stale copy stays.
		if standard := jsontype.Standard(c.root.Type); withFieldsMoved(base, standard) == base {
			stored = withFieldsMoved(stored, standard)
		}
	}
	if needsConversion {
		if stored, err = withV2Parts(stored, base, root); err != nil {
			return "", err
		}
	}
	if err := checkSpellings(stored, root); err != nil {
		return "", err
	}
	m := merger{written: make(map[*jsontype.Type]map[string]bool)}
	merged, err := m.merge(stored, base, next, root)
	if err != nil {
		return "", err
	}
	if err := m.checkMoves(); err != nil {
		return "", err
	}
	if c.root.Contains(jsontype.Bypassed) && !c.decodeAlike(merged, next) {
		return "", errMixedForms
	}
	return merged, nil
}

var errMixedForms = errors.New("the state was stored by other JSON methods or tags than this program uses for it")

// decodeAlike reports whether two texts hold the same state.
func (c *Codec) decodeAlike(a, b string) bool {
	x, y := reflect.New(c.root.Type), reflect.New(c.root.Type)
	areRead := strictjson.Unmarshal(a, x.Interface()) == nil && strictjson.Unmarshal(b, y.Interface()) == nil
	return areRead && compare(x.Elem(), y.Elem(), c.root.Written()) == nil
}

// withFieldsMoved is [strictjson.MoveFields] for a text whose errors are reported when it is decoded.
func withFieldsMoved(text string, t *jsontype.Type) string {
	if jsontype.HasV2 && text != "" {
		if moved, err := strictjson.MoveFields(text, t); err == nil {
			return moved
		}
	}
	return text
}

// reencode returns what t understands of text.
func reencode(text string, t *jsontype.Type) (string, error) {
	v := reflect.New(t.Type).Interface()
	if err := strictjson.UnmarshalWithin(t, text, v); err != nil {
		return "", err
	}
	return strictjson.MarshalWithin(t, v)
}

// Retire makes Decode remove a field, given as in [UnknownFieldError], from the struct type that the
// path leads to, wherever that type occurs.
func (c *Codec) Retire(path string) error {
	t, name := c.root, path
descend:
	for {
		for seen := map[*jsontype.Type]bool{}; t.Item != nil && !t.Deref().Is(custom) && !seen[t]; t = t.Item {
			seen[t] = true
		}
		t = t.Deref()
		hasFields := isStruct(t) || t.Is(custom) && (t.Kind() == reflect.Struct || t.Item != nil)
		if !hasFields || name == "" {
			return fmt.Errorf("%q does not name a field of a struct", path)
		}
		for _, f := range t.Members {
			if f.Name == name {
				return fmt.Errorf("%q is still declared by %s", path, t)
			}
			if rest, ok := strings.CutPrefix(name, f.Name+"."); ok && !t.Is(custom) {
				t, name = f.Type, rest
				continue descend
			}
		}
		if c.retired == nil {
			c.retired = make(map[member]bool)
		}
		c.retired[member{t, name}] = true
		return nil
	}
}

// prune returns text without the retired fields.
func (c *Codec) prune(text string, p place) string {
	if t := p.t.Deref(); t.Is(custom) {
		return c.withoutRetired(text, t, place{t: t})
	}
	return jsontext.Rewrite(text, func(key, part string) (string, bool) {
		if key != "" && c.retired[member{p.t.Deref(), jsontext.Unquote(key)}] {
			return "", false
		}
		if inner, ok := p.child(key); ok {
			part = c.prune(part, inner)
		}
		return part, true
	})
}
