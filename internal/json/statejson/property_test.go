package statejson

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/big"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// generator makes types, values and edits. Fields whose names begin with "New" exist only in the
// new program. Values come from small sets, so that elements often look alike.
type generator struct{ *rand.Rand }

func pick[T any](g generator, from ...T) T { return from[g.IntN(len(from))] }

var leaves = []reflect.Type{
	reflect.TypeFor[int](), reflect.TypeFor[int](), reflect.TypeFor[string](), reflect.TypeFor[float64](), reflect.TypeFor[any](),
	reflect.TypeFor[time.Time](), reflect.TypeFor[money](), reflect.TypeFor[big.Int](),
}

func (g generator) anyType(depth int) reflect.Type {
	if depth == 0 {
		return pick(g, leaves...)
	}
	switch g.IntN(9) {
	case 0:
		return reflect.SliceOf(g.structType(depth - 1))
	case 1:
		return reflect.SliceOf(g.anyType(depth - 1))
	case 2, 3:
		return reflect.MapOf(reflect.TypeFor[string](), g.anyType(depth-1))
	case 4:
		return reflect.PointerTo(g.structType(depth - 1))
	case 5:
		return reflect.ArrayOf(2, g.anyType(depth-1))
	case 6, 7:
		return g.structType(depth - 1)
	}
	return g.anyType(0)
}

func (g generator) structType(depth int) reflect.Type {
	var fields []reflect.StructField
	for i := range 2 + g.IntN(2) {
		f := reflect.StructField{Name: fmt.Sprint("F", i), Type: g.anyType(depth)}
		f.Tag = pick[reflect.StructTag](g, "", "", `json:",omitempty"`, `json:",omitzero"`)
		if i > 0 && g.IntN(3) == 0 {
			f.Name = fmt.Sprint("New", i)
		} else if i > 0 && g.IntN(4) == 0 {
			f.Type = fields[0].Type
		}
		fields = append(fields, f)
	}
	return reflect.StructOf(fields)
}

func isNew(f reflect.StructField) bool { return strings.HasPrefix(f.Name, "New") }

func oldType(t reflect.Type) reflect.Type {
	switch {
	case slices.Contains(leaves, t):
		return t
	case t.Kind() == reflect.Slice:
		return reflect.SliceOf(oldType(t.Elem()))
	case t.Kind() == reflect.Array:
		return reflect.ArrayOf(t.Len(), oldType(t.Elem()))
	case t.Kind() == reflect.Map:
		return reflect.MapOf(t.Key(), oldType(t.Elem()))
	case t.Kind() == reflect.Pointer:
		return reflect.PointerTo(oldType(t.Elem()))
	}
	var fields []reflect.StructField
	for f := range t.Fields() {
		if !isNew(f) {
			fields = append(fields, reflect.StructField{Name: f.Name, Tag: f.Tag, Type: oldType(f.Type)})
		}
	}
	return reflect.StructOf(fields)
}

// convert copies v into type t by field names, without JSON. Empty lists and maps become nil.
func convert(v reflect.Value, t reflect.Type) reflect.Value {
	out := reflect.New(t).Elem()
	switch {
	case slices.Contains(leaves, t):
		if out.Set(v); t == reflect.TypeFor[big.Int]() && out.Addr().Interface().(*big.Int).Sign() == 0 {
			out.SetZero()
		}
	case t.Kind() == reflect.Struct:
		for f, field := range out.Fields() {
			if from := v.FieldByName(f.Name); from.IsValid() {
				field.Set(convert(from, f.Type))
			}
		}
	case t.Kind() == reflect.Pointer:
		if !v.IsNil() {
			out.Set(convert(v.Elem(), t.Elem()).Addr())
		}
	case v.Len() == 0:
	case t.Kind() == reflect.Map:
		out.Set(reflect.MakeMap(t))
		for key, entry := range v.Seq2() {
			out.SetMapIndex(key, convert(entry, t.Elem()))
		}
	default:
		if t.Kind() == reflect.Slice {
			out.Set(reflect.MakeSlice(t, v.Len(), v.Len()))
		}
		for i := range v.Len() {
			out.Index(i).Set(convert(v.Index(i), t.Elem()))
		}
	}
	return out
}

func equalAs(t reflect.Type, a, b reflect.Value) bool {
	return reflect.DeepEqual(convert(a, t).Interface(), convert(b, t).Interface())
}

func (g generator) key() reflect.Value { return reflect.ValueOf(pick(g, "a", "A", `"é"`)) }

// value returns a value of t as the old or the new program would make it.
func (g generator) value(t reflect.Type, old bool) reflect.Value {
	v := reflect.New(t).Elem()
	if g.IntN(8) == 0 {
		return v
	}
	switch p := v.Addr().Interface().(type) {
	case *int:
		*p = g.IntN(3)
	case *string:
		*p = pick(g, "a", "<\"\\\u2028]}")
	case *float64:
		*p = pick(g, 0.1, 1e21, 1<<60)
	case *any:
		*p = pick[any](g, 1.5, "x", json.Number("9007199254740993"), map[string]any{"k": []any{2.0, json.Number("0.12345678901234567890123")}})
	case *time.Time:
		*p = time.Unix(g.Int64N(3), 5).UTC()
	case *money:
		p.cents = g.IntN(3)
	case *big.Int:
		p.Lsh(big.NewInt(1+g.Int64N(2)), 80)
	default:
		g.fill(v, old)
	}
	return v
}

func (g generator) fill(v reflect.Value, old bool) {
	switch t := v.Type(); t.Kind() {
	case reflect.Struct:
		for f, field := range v.Fields() {
			if !old || !isNew(f) {
				field.Set(g.value(f.Type, old))
			}
		}
	case reflect.Pointer:
		v.Set(g.value(t.Elem(), old).Addr())
	case reflect.Map:
		v.Set(reflect.MakeMap(t))
		for range 2 {
			v.SetMapIndex(g.key(), g.value(t.Elem(), old))
		}
	case reflect.Slice:
		for range 1 + g.IntN(3) {
			v.Set(reflect.Append(v, g.value(t.Elem(), old)))
		}
	case reflect.Array:
		for i := range v.Len() {
			v.Index(i).Set(g.value(t.Elem(), old))
		}
	}
}

func swap(a, b reflect.Value) {
	was := convert(a, a.Type())
	a.Set(b)
	b.Set(was)
}

// edit runs a handler of the old or the new program on a value of the new type. There the new
// fields travel with their structs, which tells where they belong.
func (g generator) edit(v reflect.Value, old bool) {
	switch t := v.Type(); {
	case slices.Contains(leaves, t):
		v.Set(g.value(t, old))
	case t.Kind() == reflect.Struct:
		i := g.IntN(t.NumField())
		if old && isNew(t.Field(i)) {
			i = 0
		}
		if i > 0 && t.Field(i).Type == t.Field(0).Type && g.IntN(2) == 0 {
			swap(v.Field(0), v.Field(i))
		} else {
			g.edit(v.Field(i), old)
		}
	case t.Kind() == reflect.Array:
		g.edit(v.Index(g.IntN(v.Len())), old)
	case v.IsNil():
		g.fill(v, old)
	case g.IntN(10) == 0:
		v.SetZero()
	case t.Kind() == reflect.Pointer:
		g.edit(v.Elem(), old)
	case t.Kind() == reflect.Map:
		g.editMap(v, old)
	default:
		g.editList(v, old)
	}
}

func (g generator) editMap(v reflect.Value, old bool) {
	key, other := g.key(), g.key()
	switch entry, op := v.MapIndex(key), g.IntN(4); {
	case !entry.IsValid():
		v.SetMapIndex(key, g.value(v.Type().Elem(), old))
	case op == 0:
		v.SetMapIndex(key, reflect.Value{})
	case op == 1: // swap or rename
		v.SetMapIndex(key, v.MapIndex(other))
		v.SetMapIndex(other, entry)
	default:
		entry = convert(entry, entry.Type())
		g.edit(entry, old)
		v.SetMapIndex(key, entry)
	}
}

func (g generator) editList(v reflect.Value, old bool) {
	fresh, i := g.value(v.Type().Elem(), old), g.IntN(v.Len())
	switch g.IntN(6) {
	case 0:
		v.Set(reflect.Append(v, fresh))
	case 1:
		v.Set(reflect.AppendSlice(reflect.Append(reflect.Zero(v.Type()), fresh), v))
	case 2:
		v.Set(reflect.Append(v.Slice(1, v.Len()), fresh))
	case 3:
		swap(v.Index(0), v.Index(i))
	case 4:
		g.edit(v.Index(i), old)
	case 5:
		g.edit(v.Index(i), old)
		v.Set(v.Slice(1, v.Len()))
	}
}

// program is a process that runs one version of a state's type.
type program struct {
	t    reflect.Type
	memo string
}

// step checks that text decodes to before, and stores after.
func (p *program) step(t *testing.T, text string, before, after reflect.Value) (string, error) {
	t.Helper()
	c, state := New(p.t), reflect.New(p.t)
	stored, err := c.Decode(text, p.memo, state.Interface())
	if err != nil || !equalAs(p.t, state.Elem(), before) {
		t.Fatalf("%s\ndecodes to %+v, %v\nwant       %+v", text, state.Elem(), err, convert(before, p.t))
	}
	return c.Encode(stored, &p.memo, convert(after, p.t).Addr().Interface())
}

// An old and a new program take turns on one state. After each step both read what the handler
// left, with every field that the old one lacks in its right place, or the old one has declined.
func TestStoredStateIsWhatTheHandlerLeft(t *testing.T) {
	testkit.Slow(t)
	seeds := 100
	if testkit.Long() {
		seeds = 1000
	}
	seen := map[string]int{}
	for seed := range uint64(seeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			g := generator{rand.New(rand.NewPCG(seed, 1))}
			newer := &program{t: g.structType(1 + g.IntN(3))}
			older := &program{t: oldType(newer.t)}
			text, truth := "{}", reflect.New(newer.t).Elem()
			for turn := range 25 {
				p, after := pick(g, newer, older, older), convert(truth, newer.t)
				if turn == 0 {
					p = newer
					g.fill(after, false)
				}
				if g.edit(after, p == older); equalAs(p.t, truth, after) {
					after = truth // what this program cannot see is no change
				}
				if g.IntN(3) == 0 {
					p.memo = "" // a restart
				} else if p.memo == text {
					seen["warm"]++
				}
				next, err := p.step(t, text, truth, after)
				if unknown, ok := errors.AsType[*UnknownFieldError](err); ok && p == older && strings.Contains(unknown.Path, "New") {
					seen["declined"]++
					next, err = newer.step(t, text, truth, after)
				} else if p == older && next != text && strings.Contains(next, "New") {
					seen["merged"]++
				}
				back := reflect.New(newer.t)
				if err == nil {
					_, err = New(newer.t).Decode(next, "", back.Interface())
				}
				if err != nil || !equalAs(newer.t, back.Elem(), after) {
					t.Fatalf("turn %d: %v\n%s became\n%s, want\n%+v", turn, err, text, next, after)
				}
				text, truth = next, after
			}
		})
	}
	t.Log(seen)
	if min(seen["warm"], seen["declined"], seen["merged"]/4) < seeds/2 {
		t.Errorf("too few steps of some kind: %v", seen)
	}
}
