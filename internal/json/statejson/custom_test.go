package statejson

import (
	"encoding/json"
	"errors"
	"maps"
	"reflect"
	"slices"
	"sync/atomic"
	"testing"
	"time"
)

// checked only validates.
type checked[T any] struct {
	N int
	V T `json:",omitzero"`
}

func (c *checked[T]) UnmarshalJSON(data []byte) error {
	var plain struct {
		N int
		V T
	}
	err := json.Unmarshal(data, &plain)
	if *c = (checked[T])(plain); c.N < 0 {
		return errors.New("negative")
	}
	return err
}

// renaming reads Old, and Older while N is zero.
type renaming struct{ N int }

func (r *renaming) UnmarshalJSON(data []byte) error {
	var fields struct {
		N, Older int
		Old      *int
	}
	err := json.Unmarshal(data, &fields)
	if r.N = fields.N; fields.Old != nil {
		r.N = *fields.Old
	} else if r.N == 0 {
		r.N = fields.Older
	}
	return err
}

// keeping keeps unknown fields itself.
type keeping struct{ fields map[string]int }

func (k keeping) MarshalJSON() ([]byte, error)     { return json.Marshal(k.fields) }
func (k *keeping) UnmarshalJSON(data []byte) error { return json.Unmarshal(data, &k.fields) }

// stamped has a default that differs each time.
type stamped struct{ N, Stamp int64 }

var stamps atomic.Int64

func (s *stamped) UnmarshalJSON(data []byte) error {
	type plain stamped
	s.Stamp = stamps.Add(1)
	return json.Unmarshal(data, (*plain)(s))
}

// wired has other names in JSON than in Go.
type wired struct{ counts []struct{ N int } }

func (w wired) MarshalJSON() ([]byte, error) { return json.Marshal(map[string]any{"list": w.counts}) }

func (w *wired) UnmarshalJSON(data []byte) error {
	return json.Unmarshal(data, &struct{ List any }{&w.counts})
}

// point is written as a list.
type point struct{ X, Y int }

func (p point) MarshalJSON() ([]byte, error)     { return json.Marshal([]int{p.X, p.Y}) }
func (p *point) UnmarshalJSON(data []byte) error { return json.Unmarshal(data, &[2]*int{&p.X, &p.Y}) }

// positive forgets its other entries.
type positive map[string]int

func (p *positive) UnmarshalJSON(data []byte) error {
	err := json.Unmarshal(data, (*map[string]int)(p))
	maps.DeleteFunc(*p, func(_ string, n int) bool { return n <= 0 })
	return err
}

const refusal = "a refusal"

func wantStored[T any](t *testing.T, stored string, change func(*T), want string, retired ...string) {
	t.Helper()
	var state T
	codec := New(reflect.TypeFor[T]())
	for _, path := range retired {
		if err := codec.Retire(path); err != nil {
			t.Fatal(err)
		}
	}
	pruned, err := codec.Decode(stored, "", &state)
	if err != nil {
		t.Fatal(err)
	}
	change(&state)
	got, err := codec.Encode(pruned, new(string), &state)
	if errors.Is(err, ErrMismatch) {
		got = refusal
	}
	if got != want {
		t.Errorf("%T: %s became %s, %v; want %s", state, stored, got, err, want)
	}
}

type (
	counter = struct{ N int }
	leaf    = checked[int]
)

func TestTypeWithJSONMethodsKeepsUnknownFields(t *testing.T) {
	wantStored(t, `{"N":1,"New":"x","Off":false}`, func(s *leaf) { s.N++ }, `{"N":2,"New":"x","Off":false}`)
	wantStored(t, `{"n":1,"V":2,"New":1}`, func(s *leaf) { s.V = 0 }, `{"N":1,"New":1}`)
	wantStored(t, `{"N":1,"n":2}`, func(s *leaf) { s.N++ }, refusal)
	wantStored(t, `{"N":1,"New":1}`, func(s *stamped) { s.N, s.Stamp = 2, 7 }, `{"N":2,"Stamp":7,"New":1}`)
	wantStored(t, `{"list":[{"N":1,"New":1}],"New":2}`, func(s *wired) { s.counts = append(s.counts, counter{2}) },
		`{"list":[{"N":1,"New":1},{"N":2}],"New":2}`)
	wantStored(t, `{"list":[{"N":1,"New":1}]}`, func(s *wired) { s.counts[0].N++ }, refusal)
	wantStored(t, `{"P":[1,2,3]}`, func(s *struct{ P point }) { s.P.X++ }, refusal)
}

func TestUnknownFieldsInsideATypeWithJSONMethods(t *testing.T) {
	const one, list = `{"N":0,"V":{"N":1,"New":1}}`, `{"N":0,"V":[{"N":1},{"N":2,"New":1}]}`
	wantStored(t, one, func(s *checked[counter]) { s.V.N++ }, `{"N":0,"V":{"N":2,"New":1}}`)
	wantStored(t, one, func(s *checked[leaf]) { s.V.N++ }, `{"N":0,"V":{"N":2,"New":1}}`)
	wantStored(t, one, func(s *checked[counter]) { s.V.N = 0 }, refusal)
	wantStored(t, one, func(s *checked[*counter]) { s.V = nil }, `{"N":0}`)
	wantStored(t, list, func(s *checked[[]counter]) { s.N++ }, `{"N":1,"V":[{"N":1},{"N":2,"New":1}]}`)
	wantStored(t, list, func(s *checked[[]counter]) { s.V = s.V[:0] }, `{"N":0,"V":[]}`)
	wantStored(t, list, func(s *checked[[]counter]) { s.V = s.V[1:] }, refusal)

	type entries = checked[map[string]counter]
	const two = `{"N":0,"V":{"a":{"N":1,"New":1},"b":{"N":2}}}`
	wantStored(t, two, func(s *entries) { s.V["a"] = counter{3} }, `{"N":0,"V":{"a":{"N":3,"New":1},"b":{"N":2}}}`)
	wantStored(t, two, func(s *entries) { delete(s.V, "a") }, `{"N":0,"V":{"b":{"N":2}}}`)
	wantStored(t, two, func(s *entries) { s.V["a"], s.V["b"] = s.V["b"], s.V["a"] }, refusal)
	wantStored(t, two, func(s *entries) { s.V = map[string]counter{"c": {3}} }, refusal)
}

func TestUnknownFieldsOfANestedTypeWithJSONMethods(t *testing.T) {
	type state struct {
		One  leaf            `json:",omitzero"`
		List []leaf          `json:",omitzero"`
		Map  map[string]leaf `json:",omitzero"`
	}
	const one, list = `{"One":{"N":1,"New":1}}`, `{"List":[{"N":1,"New":1}]}`
	wantStored(t, one, func(s *state) { s.One.N++ }, `{"One":{"N":2,"New":1}}`)
	wantStored(t, one, func(s *state) { s.One.N = 0 }, `{"One":{"N":0,"New":1}}`)
	wantStored(t, list, func(s *state) { s.List = append(s.List, leaf{N: 2}) }, `{"List":[{"N":1,"New":1},{"N":2}]}`)
	wantStored(t, list, func(s *state) { s.List[0].N++ }, refusal)
	wantStored(t, list, func(s *state) { s.List[0].N++ }, `{"List":[{"N":2}]}`, "List.New")
	wantStored(t, `{"Map":{"a":{"N":1,"New":1}}}`, func(s *state) { s.Map = map[string]leaf{"b": s.Map["a"]} }, refusal)
	wantStored(t, `{"list":[{"N":1,"New":1}]}`, func(s *wired) { s.counts[0].N++ }, `{"list":[{"N":2}]}`, "list.New")
}

func TestJSONMethodsMayDropWhatTheyRead(t *testing.T) {
	wantStored(t, `{"Old":1,"New":1}`, func(s *renaming) { s.N++ }, `{"N":2,"New":1}`)
	wantStored(t, `{"Old":0}`, func(s *renaming) { s.N++ }, `{"N":1}`)
	wantStored(t, `{"N":1,"Older":1,"New":1}`, func(s *renaming) { s.N = 0 }, `{"N":0,"New":1}`)
	wantStored(t, `{"L":[{"Old":0},{"Old":2}]}`, func(s *struct{ L []renaming }) { s.L[0].N++ }, `{"L":[{"N":1},{"Old":2}]}`)
	wantStored(t, `{"b":1,"a":1}`, func(s *keeping) { delete(s.fields, "a") }, `{"b":1}`)
	wantStored(t, `{"a":1,"b":0}`, func(s *positive) { (*s)["a"]++ }, `{"a":2}`)
	wantStored(t, `{"At":"2020-01-01T00:00:00.0Z"}`, func(s *struct{ At time.Time }) { s.At = s.At.Add(time.Hour) },
		`{"At":"2020-01-01T01:00:00Z"}`)
}

func TestChangeDoesNotLoseDigitsOrElements(t *testing.T) {
	type item struct {
		N int
		F float32 `json:",omitzero"`
		A [1]int  `json:",omitzero"`
	}
	type list = struct{ L []item }
	wantStored(t, `{"N":1,"F":16777217}`, func(s *item) { s.N++ }, `{"N":2,"F":16777217}`)
	wantStored(t, `{"N":1,"F":16777217}`, func(s *item) { s.F += 2 }, refusal)
	wantStored(t, `{"N":1,"F":0.50}`, func(s *item) { s.F++ }, `{"N":1,"F":1.5}`)
	wantStored(t, `{"L":[{"N":1,"F":16777217}]}`, func(s *list) { s.L[0].N++ }, refusal)
	wantStored(t, `{"L":[{"N":1,"A":[1,2]}]}`, func(s *list) { s.L[0].N++ }, refusal)
	wantStored(t, `{"L":[{"N":1,"A":[1,2]}]}`, func(s *list) { s.L = slices.Insert(s.L, 1, item{}) }, `{"L":[{"N":1,"A":[1,2]},{"N":0}]}`)
	wantStored(t, `{"N":1,"V":16777217}`, func(s *checked[float32]) { s.N++ }, `{"N":2,"V":16777217}`)
	wantStored(t, `{"N":1,"V":16777217}`, func(s *checked[float32]) { s.V += 2 }, refusal)
	wantStored(t, `{"N":1,"V":[1,2]}`, func(s *checked[[1]int]) { s.N++ }, `{"N":2,"V":[1,2]}`)
}
