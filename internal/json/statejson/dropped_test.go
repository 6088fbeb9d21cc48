package statejson

import (
	"encoding/json"
	"reflect"
	"testing"
)

// aliased has JSON methods of the usual kind, which know only its fields.
type aliased struct{ Count int }

func (a aliased) MarshalJSON() ([]byte, error) {
	type plain aliased
	return json.Marshal(plain(a))
}

func TestFieldThatATypesOwnMethodsDropIsReported(t *testing.T) {
	for _, c := range []struct {
		stored  string
		add     int
		reports int
	}{
		{`{"Cart":{"Count":1,"Coupon":"x"}}`, 1, 1},
		{`{"Cart":{"Count":1,"Coupon":"x"}}`, 0, 0},
		{`{"Cart":{"count":1,"Coupon":""}}`, 1, 0},
		{`{"Cart":{"Count":1},"Coupon":"x"}`, 1, 0},
	} {
		var state struct{ Cart aliased }
		codec, reports := New(reflect.TypeOf(state)), 0
		codec.OnDrop = func(reflect.Type) { reports++ }
		if _, err := codec.Decode(c.stored, "", &state); err != nil {
			t.Fatal(err)
		}
		state.Cart.Count += c.add
		if _, err := codec.Encode(c.stored, new(string), &state); err != nil || reports != c.reports {
			t.Errorf("%s, plus %d: %d reports, %v", c.stored, c.add, reports, err)
		}
	}
}
