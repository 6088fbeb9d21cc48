package strictjson

import (
	"bytes"
	"encoding/json"
	"reflect"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/json/jsontype"
)

type (
	inlined  struct{ E int }
	Optional struct{ O int }
	sample   struct {
		S string `json:"s"`
		I int8
		U uint16
		F float32
		B bool
		inlined
		T time.Time
		P *sample
		L []sample
		M map[string][]int
		Y []byte
		Q int `json:",string"`
		N json.Number
		A [1]int
		K map[int]int
		X int `json:"-"`
		*Optional
	}
)

const usual = `{"s":"a\n\ud83d","I":-128,"U":7,"F":1.5e3,"B":true,"E":1,"T":"2030-01-02T03:04:05+01:00","P":{"P":null},"L":[{},{"L":[]}],"M":{"a":[1,2],"":null,"a":[3]}}`

func direct(text string) (s sample, ok bool) {
	ok = decodeDirect(text, reflect.ValueOf(&s).Elem(), jsontype.Of(reflect.TypeFor[sample]()))
	return s, ok
}

func TestUsualTextIsReadDirectly(t *testing.T) {
	if s, ok := direct(usual); !ok || s.I != -128 {
		t.Errorf("%+v, %t", s, ok)
	}
}

// What is read directly is what encoding/json reads.
func FuzzDirect(f *testing.F) {
	for _, text := range []string{
		usual, `null`, `[]`, `{"I":128}`, `{"I":1.0}`, `{"U":-0}`, `{"F":1e39}`, `{"F":"1"}`, `{"S":"x"}`, `{"s":1}`, "{\"s\":\"\xff\"}", `{"B":0}`, `{"T":1}`,
		`{"P":{"I":1},"P":{"U":1}}`, `{"Y":"YQ=="}`, `{"Y":[1]}`, `{"Q":1}`, `{"N":"x"}`, `{"A":[1,2]}`, `{"K":{"1":1}}`, `{"X":1}`, `{"O":null}`,
	} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		var compact bytes.Buffer
		if json.Compact(&compact, []byte(text)) != nil {
			return
		}
		got, ok := direct(compact.String())
		var want sample
		if ok {
			if err := json.Unmarshal(compact.Bytes(), &want); err != nil {
				t.Fatalf("read, although: %v", err)
			}
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v\nwant %+v", got, want)
		}
	})
}
