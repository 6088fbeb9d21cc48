package statejson_test

import (
	"encoding/json"
	"fmt"
	"hash/fnv"
	"iter"
	"maps"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
)

// This file generates the types and values of forms_test.go. The values depend only on the names of the cases,
// and the files in testdata hold what release 0.8 wrote for them.

type (
	// Address is exported so that a pointer to it can be embedded.
	Address struct {
		City string
		Zip  int `json:",omitempty"`
	}
	jsonPair    int
	pointerPair int
	textPair    int
	appendPair  int
	appendOnly  int
	appendWord  string
	writesOnly  int
	readsOnly   int
	neverZero   int
)

func parseAfter[T ~int](into *T, text []byte, prefix string) error {
	digits, found := strings.CutPrefix(string(text), prefix)
	if !found {
		return fmt.Errorf("%s lacks the prefix %s", text, prefix)
	}
	n, err := strconv.Atoi(digits)
	*into = T(n)
	return err
}

func (n jsonPair) MarshalJSON() ([]byte, error)          { return fmt.Appendf(nil, "9%d", n), nil }
func (n *jsonPair) UnmarshalJSON(b []byte) error         { return parseAfter(n, b, "9") }
func (n *pointerPair) MarshalJSON() ([]byte, error)      { return fmt.Appendf(nil, "9%d", *n), nil }
func (n *pointerPair) UnmarshalJSON(b []byte) error      { return parseAfter(n, b, "9") }
func (n textPair) MarshalText() ([]byte, error)          { return fmt.Appendf(nil, "#%d", n), nil }
func (n *textPair) UnmarshalText(b []byte) error         { return parseAfter(n, b, "#") }
func (n appendPair) AppendText(b []byte) ([]byte, error) { return fmt.Appendf(b, "#%d", n), nil }
func (n *appendPair) UnmarshalText(b []byte) error       { return parseAfter(n, b, "#") }
func (n appendOnly) AppendText(b []byte) ([]byte, error) { return fmt.Appendf(b, "#%d", n), nil }
func (s appendWord) AppendText(b []byte) ([]byte, error) { return fmt.Appendf(b, "#%s", s), nil }
func (n writesOnly) MarshalJSON() ([]byte, error)        { return json.Marshal(int(n)) }
func (n *readsOnly) UnmarshalJSON(b []byte) error        { return parseAfter(n, b, "") }
func (neverZero) IsZero() bool                           { return false }

// withTag returns a struct whose field F has the type T and a JSON tag.
func withTag[T any](tag string) reflect.Type { return tagged(reflect.TypeFor[T](), "F", tag) }

func tagged(t reflect.Type, name, tag string) reflect.Type {
	return reflect.StructOf([]reflect.StructField{
		{Name: name, Type: t, Tag: reflect.StructTag("json:" + strconv.Quote(tag))},
		{Name: name + "2", Type: reflect.TypeFor[int]()},
	})
}

// subjects have the methods and tags under test. Those that begin with "v1" use nothing that Go 1.27 added.
var subjects = map[string]reflect.Type{
	"v1 plain":         reflect.TypeFor[Address](),
	"v1 JSON":          reflect.TypeFor[jsonPair](),
	"v1 pointer":       reflect.TypeFor[pointerPair](),
	"v1 text":          reflect.TypeFor[textPair](),
	"v1 text key":      reflect.TypeFor[map[textPair]int](),
	"v1 time":          reflect.TypeFor[time.Time](),
	"v1 inline":        withTag[Address](",inline"),
	"v1 named embed":   withTag[Address]("f,embed"),
	"v1 case":          withTag[int]("f,case:strict"),
	"append":           reflect.TypeFor[appendPair](),
	"append key":       reflect.TypeFor[map[appendPair]pointerPair](),
	"only append":      reflect.TypeFor[appendOnly](),
	"only append key":  reflect.TypeFor[map[appendOnly]int](),
	"only append word": reflect.TypeFor[appendWord](),
	"embed":            withTag[Address](",embed"),
	"embed pointer":    withTag[*Address](",embed"),
	"embed map":        withTag[map[string]int](",embed"),
	"embed twice":      tagged(withTag[Address](",embed"), "G", ",embed"),
	"symbol in name":   withTag[int]("°C"),
	"quote in name":    withTag[int]("it's"),
	"format":           withTag[time.Time](",format:unix"),
}

// holders decide whether a subject has an address, and whether the direct reader gets to it.
var holders = map[string]func(reflect.Type) reflect.Type{
	"field":   func(t reflect.Type) reflect.Type { return t },
	"pointer": reflect.PointerTo,
	"slice":   reflect.SliceOf,
	"array":   func(t reflect.Type) reflect.Type { return reflect.ArrayOf(1, t) },
	"map":     func(t reflect.Type) reflect.Type { return reflect.MapOf(reflect.TypeFor[string](), t) },
}

// neighbours stand next to a subject. Most make the direct writer, the direct reader or both give up.
var neighbours = map[string]reflect.Type{
	"plain":            reflect.TypeFor[string](),
	"unexported":       reflect.TypeOf(struct{ N, cache int }{cache: 0}),
	"interface":        reflect.TypeFor[any](),
	"marshaler":        reflect.TypeFor[writesOnly](),
	"unmarshaler":      reflect.TypeFor[readsOnly](),
	"bytes":            reflect.TypeFor[[]byte](),
	"embedded pointer": reflect.TypeFor[struct{ *Address }](),
	"quoted":           withTag[int](",string"),
	"zeroer":           withTag[neverZero](",omitzero"),
	"optional number":  withTag[json.Number](",omitempty"),
}

type formCase struct {
	name      string
	t         reflect.Type
	byPointer bool
}

func formCases() iter.Seq[formCase] {
	return func(yield func(formCase) bool) {
		for _, subject := range slices.Sorted(maps.Keys(subjects)) {
			for _, holder := range slices.Sorted(maps.Keys(holders)) {
				for _, neighbour := range slices.Sorted(maps.Keys(neighbours)) {
					t := reflect.StructOf([]reflect.StructField{
						{Name: "S", Type: holders[holder](subjects[subject])},
						{Name: "N", Type: neighbours[neighbour]},
					})
					name := subject + "/" + holder + "/" + neighbour
					if !yield(formCase{name + "/value", t, false}) || !yield(formCase{name + "/pointer", t, true}) {
						return
					}
				}
			}
		}
	}
}

// value returns a pointer to the case's value for a seed.
func (c formCase) value(seed uint64) any {
	name := fnv.New64a()
	name.Write([]byte(c.name))
	p := reflect.New(c.t)
	fill(p.Elem(), rand.NewPCG(name.Sum64(), seed))
	return p.Interface()
}

// argument returns what a sender passes for the value that p points to.
func (c formCase) argument(p any) any {
	if c.byPointer {
		return p
	}
	return reflect.ValueOf(p).Elem().Interface()
}

func fill(v reflect.Value, random *rand.PCG) {
	n := int64(random.Uint64() % 8)
	switch kind := v.Kind(); {
	case !v.CanSet():
	case v.Type() == reflect.TypeFor[time.Time]():
		v.Set(reflect.ValueOf(time.Unix(n, 0).UTC()))
	case v.Type() == reflect.TypeFor[json.Number]():
		v.SetString("5"[:n%2])
	case kind == reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i), random)
		}
	case kind == reflect.Array:
		fill(v.Index(0), random)
	case n == 0: // The value stays zero.
	case kind == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), random)
		if v.Elem().IsZero() { // JSON cannot tell a pointer to nil from nil.
			v.SetZero()
		}
	case kind == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0), random)
	case kind == reflect.Map:
		key, entry := reflect.New(v.Type().Key()).Elem(), reflect.New(v.Type().Elem()).Elem()
		fill(key, random)
		fill(entry, random)
		v.Set(reflect.MakeMap(v.Type()))
		v.SetMapIndex(key, entry)
	case kind == reflect.Interface:
		v.Set(reflect.ValueOf(float64(n)))
	case kind == reflect.String:
		v.SetString([]string{"a", "ü\ufffd"}[n%2])
	default:
		v.Set(reflect.ValueOf(25 * n).Convert(v.Type()))
	}
}
