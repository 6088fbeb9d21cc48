package statejson

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

var nonces atomic.Int64

// salted is written with a new nonce each time. Its methods lose Lost, and a Text of "forget".
type salted struct {
	Text, Lost string
	At         time.Time
}

func (s salted) MarshalJSON() ([]byte, error) {
	return json.Marshal(fmt.Sprint(nonces.Add(1), " ", s.At.UnixNano(), " _", s.Text))
}

func (s *salted) UnmarshalJSON(data []byte) error {
	var nonce, at int64
	_, err := fmt.Sscan(strings.Trim(string(data), `"`), &nonce, &at, &s.Text)
	s.At = time.Unix(0, at)
	s.Text = strings.TrimPrefix(s.Text[1:], "forget")
	return err
}

func TestTypeWithANonceIsComparedByWhatItDecodesTo(t *testing.T) {
	for _, c := range []struct {
		value salted
		kept  bool
	}{
		{salted{Text: "a", At: time.Now()}, true},
		{salted{Text: "forget", At: time.Now()}, false},
		{salted{Text: "forgetforgeta", At: time.Now()}, false},
		{salted{Text: "a", Lost: "b", At: time.Now()}, false},
	} {
		state := struct{ Secret *salted }{&c.value}
		if _, err := New(reflect.TypeOf(state)).Encode("{}", new(string), &state); (err == nil) != c.kept {
			t.Errorf("%v: %v", c.value, err)
		}
	}
}
