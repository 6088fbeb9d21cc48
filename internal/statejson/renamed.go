package statejson

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/jsontext"
	"github.com/quorate/quorate/internal/jsontype"
	"github.com/quorate/quorate/internal/strictjson"
)

// HasFields reports whether values of a type can hold an object that [CheckRenamed] looks at.
func HasFields(t reflect.Type) bool {
	inner := jsontype.Of(t)
	for depth := 0; inner.Item != nil && !inner.Is(custom) && depth < 100; depth++ { // a list may be its own element
		inner = inner.Item
	}
	return isStruct(inner) && len(inner.Members) > 0
}

// CheckKnown returns an error if text is an object with data, and the struct t has fields but none of those.
func CheckKnown(text string, t reflect.Type) error {
	p := place{t: jsontype.Of(t).Deref()}
	if !isStruct(p.t) {
		return nil
	}
	return compareFields(text, p).checkKnown(t)
}

// CheckRenamed returns an error if decoding text into t would lose data to what looks like a renamed field,
// at any depth: a struct knows none of the stored fields, or lacks one whose value suits a field that it
// would have written and does not find. Fields that were only added or only removed pass.
func CheckRenamed(text string, t reflect.Type) error {
	if text == "" {
		return nil
	}
	for object, p := range containers(text, place{t: jsontype.Of(t)}) {
		if !isStruct(p.t) {
			continue
		}
		c := compareFields(object, p)
		if err := c.checkKnown(t); err != nil {
			return err
		}
		for _, lost := range c.lost {
			for i := range p.t.Members {
				f := &p.t.Members[i]
				if !f.OmitEmpty && !f.OmitZero && !slices.Contains(c.found, f) && strictjson.Unmarshal(lost.value, reflect.New(f.Type.Type).Interface()) == nil {
					return fmt.Errorf("the value does not fit %s: it has %s but no %s; if that is no new name for it, keep the old field or give the new one the option omitzero", t, p.prefix+lost.name, p.prefix+f.Name)
				}
			}
		}
	}
	return nil
}

// fields is how the members of an object match those of a struct.
type fields struct {
	place
	found []*jsontype.Field
	lost  []lostField // those with data that the struct does not declare
}

type lostField struct{ name, value string }

func compareFields(object string, p place) fields {
	c := fields{place: p}
	for key, value := range jsontext.Parts(object) {
		if key == "" { // a list
			break
		}
		name := jsontext.Unquote(key)
		if f := p.t.Member(name); f != nil {
			c.found = append(c.found, f)
		} else if !slices.Contains([]string{"null", "false", "0", `""`, "[]", "{}"}, value) {
			c.lost = append(c.lost, lostField{name, value})
		}
	}
	return c
}

func (c fields) checkKnown(root reflect.Type) error {
	if len(c.found) > 0 || len(c.lost) == 0 || len(c.t.Members) == 0 {
		return nil
	}
	var names []string
	for _, lost := range c.lost {
		names = append(names, c.prefix+lost.name)
	}
	return fmt.Errorf("the value does not fit %s, which has none of its fields: %.300s; declare one of them in the type", root, strings.Join(names, ", "))
}
