package statejson

import (
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"math/big"
	"net/netip"
	"reflect"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/strictjson"
)

type money struct{ cents int }

func (m *money) MarshalJSON() ([]byte, error) { return json.Marshal(m.cents) }
func (m *money) UnmarshalJSON(b []byte) error { return json.Unmarshal(b, &m.cents) }

type redacted string

func (redacted) MarshalText() ([]byte, error) { return []byte("***"), nil }

type defaulted struct {
	Tries int `json:",omitempty"`
}

func (d *defaulted) UnmarshalJSON(b []byte) error {
	type plain defaulted
	d.Tries = 3
	return json.Unmarshal(b, (*plain)(d))
}

type box[T any] struct{ V T }

func boxed[T any](v T) any { return &box[T]{v} }

func encodeNew(state any) (string, error) {
	return New(reflect.TypeOf(state).Elem()).Encode("{}", new(string), state)
}

func TestRefused(t *testing.T) {
	type inner struct{ Name string }
	type node struct{ Next *node }
	type noted struct {
		time.Time
		Note string
	}
	cycle := &node{}
	cycle.Next = cycle
	for _, c := range []struct {
		state any
		want  string
	}{
		{boxed(errors.New("no")), "field V:"},
		{boxed[fmt.Stringer](time.Second), "field V:"},
		{boxed(map[string]any{"k": errors.New("no")}), `field V["k"]:`},
		{&struct{ total int }{1}, "total"},
		{boxed([]struct{ N, n int }{{1, 0}, {1, 2}}), "field V[1].n: is unexported"},
		{&struct {
			inner
			Name string
		}{inner{"a"}, "b"}, "field Name: shares"},
		{&struct{ *inner }{&inner{"a"}}, "inner"},
		{&struct{ inner }{inner{"\xff"}}, "field Name: holds text"},
		{boxed(noted{time.Unix(1, 0), "lost"}), "field V.Note:"},
		{boxed(redacted("key")), "field V:"},
		{boxed(defaulted{}), "field V.Tries:"},
		{boxed([]float64{math.NaN()}), "field V[0]:"},
		{cycle, "field Next."},
	} {
		if text, err := encodeNew(c.state); err == nil || errors.Is(err, ErrMismatch) || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%T: %s, %v; want an error with %q", c.state, text, err, c.want)
		}
	}
}

func TestKept(t *testing.T) {
	type scratch struct {
		N, unset int
		cache    int `json:"-"`
		mu       *sync.Mutex
	}
	for _, c := range []struct {
		state any
		want  string
	}{
		{boxed(money{5}), `5`},
		{boxed(map[int]box[[1]money]{7: {[1]money{{5}}}}), `{"7":{"V":[5]}}`},
		{boxed([]any{money{5}, 1, nil}), `[5,1,null]`},
		{boxed(map[netip.Addr]big.Rat{netip.IPv6Loopback(): *big.NewRat(1, 3)}), `{"::1":"1/3"}`},
		{boxed(time.Unix(0, 0).In(time.FixedZone("", 1172))), `"1970-01-01T00:00:00Z"`},
		{boxed(time.Unix(0, 0).In(time.FixedZone("", 3600))), `"1970-01-01T01:00:00+01:00"`},
		{boxed([]json.RawMessage{nil, []byte(`{ "a": 1 }`)}), `[null,{"a":1}]`},
		{boxed(scratch{1, 0, 2, new(sync.Mutex)}), `{"N":1}`},
		{boxed(error(nil)), `null`},
		{boxed(defaulted{2}), `{"Tries":2}`},
	} {
		if text, err := encodeNew(c.state); err != nil || text != `{"V":`+c.want+`}` {
			t.Errorf("%T: %s, %v; want %s", c.state, text, err, c.want)
		}
	}
}

type tree struct {
	N int             `json:",omitempty"`
	L []tree          `json:",omitempty"`
	M map[string]tree `json:",omitempty"`
	P *tree           `json:",omitempty"`
	A [1]int          `json:",omitzero"`
	X any             `json:",omitempty"`
}

func change(c *Codec, text string, edit func(*tree)) (string, error) {
	var state tree
	stored, err := c.Decode(text, "", &state)
	if err != nil {
		return "", err
	}
	edit(&state)
	return c.Encode(stored, new(string), &state)
}

func TestUnknownFields(t *testing.T) {
	const list = `{"L":[{"N":1,"u":"S"},{"N":2,"u":"XL"}]}`
	for name, c := range map[string]struct {
		stored         string
		edit           func(*tree)
		want, declined string
	}{
		"append":             {list, func(s *tree) { s.L = append(s.L, tree{N: 3}) }, `{"L":[{"N":1,"u":"S"},{"N":2,"u":"XL"},{"N":3}]}`, ""},
		"edit a map entry":   {`{"M":{"a":{"u":1}}}`, func(s *tree) { s.M["a"] = tree{N: 1} }, `{"M":{"a":{"u":1,"N":1}}}`, ""},
		"edit a known list":  {`{"u":1,"L":[{},{"X":9007199254740993}]}`, func(s *tree) { s.L = s.L[1:]; s.L[0].N++ }, `{"u":1,"L":[{"N":1,"X":9007199254740993}]}`, ""},
		"increment all":      {list, func(s *tree) { s.L[0].N++; s.L[1].N++ }, "", "L.u"},
		"decrement and drop": {list, func(s *tree) { s.L = s.L[1:]; s.L[0].N-- }, "", "L.u"},
		"replace":            {list, func(s *tree) { s.L[1] = tree{N: 9000} }, "", "L.u"},
		"move out of a list": {list, func(s *tree) { s.P, s.L = &s.L[0], nil }, "", "L.u"},
		"rename a key":       {`{"M":{"a":{"u":1}}}`, func(s *tree) { s.M = map[string]tree{"b": s.M["a"]} }, "", "M.u"},
		"names alike":        {`{"N":1,"n":2}`, func(s *tree) { s.N++ }, "", "n"},
		"longer array":       {`{"A":[1,2]}`, func(s *tree) { s.A[0]++ }, "", "A"},
	} {
		got, err := change(New(reflect.TypeFor[tree]()), c.stored, c.edit)
		if got != c.want || c.declined != "" && !(errors.Is(err, ErrMismatch) && strings.Contains(err.Error(), "field "+c.declined+" ")) {
			t.Errorf("%s: %s, %v", name, got, err)
		}
	}
}

func TestRetire(t *testing.T) {
	c := New(reflect.TypeFor[tree]())
	for _, path := range []string{"", "L", "L.", "L.N", "N.u", "X.u"} {
		if c.Retire(path) == nil {
			t.Errorf("%q was accepted", path)
		}
	}
	if err := c.Retire("L.u"); err != nil {
		t.Fatal(err)
	}
	got, err := change(c, `{"v":1,"M":{"u":{}},"L":[{"u":1,"L":[{"u":2}]}]}`, func(s *tree) { s.L[0].N++ })
	if got != `{"v":1,"M":{"u":{}},"L":[{"N":1,"L":[{}]}]}` {
		t.Error(got, err)
	}
}

// A plain struct in a warm process is encoded once and not decoded again.
func TestPlainStateNeedsNoRoundTrip(t *testing.T) {
	state := &struct {
		At    time.Time
		Names []string
	}{time.Now(), strings.Fields(strings.Repeat("name ", 100))}
	c, memo := New(reflect.TypeOf(state).Elem()), "{}"
	if n := testing.AllocsPerRun(100, func() {
		if _, err := c.Encode(memo, &memo, state); err != nil {
			t.Fatal(err)
		}
	}); n > 20 {
		t.Errorf("%v allocations", n)
	}
}

func FuzzStep(f *testing.F) {
	f.Add(`{"n":1,"L":[{"M":{"x":{"e":2}},"P":null}],"f":0,"X":[1e999]}`, `{"N":2,"L":[{"M":{"x":{}}},{}],"P":{}}`)
	f.Add(`{"M":{"a":{"N":1}},"M":{"b":null,"b":{"u":1}},"A":[]}`, `{"M":{"b":{}},"A":[3]}`)
	f.Fuzz(func(t *testing.T, stored, next string) {
		stored, err1 := jsontext.Check(stored, 20)
		next, err2 := jsontext.Check(next, 20)
		var want tree
		if err1 != nil || err2 != nil || strictjson.Unmarshal(next, &want) != nil || strictjson.Unmarshal(stored, new(tree)) != nil {
			return
		}
		c := New(reflect.TypeFor[tree]())
		merged, err := change(c, stored, func(s *tree) { *s = want })
		if errors.Is(err, ErrMismatch) {
			return
		}
		got, _ := reencode(merged, c.root)
		if text, _ := strictjson.Marshal(want); err != nil || got != text {
			t.Errorf("%s became %s, %v; want %s", stored, merged, err, text)
		}
	})
}
