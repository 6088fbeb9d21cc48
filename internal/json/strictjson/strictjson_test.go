package strictjson

import (
	"encoding/json"
	"errors"
	"testing"
)

func TestTextThatIsNotUTF8IsRefused(t *testing.T) {
	for _, v := range []any{"\xff", map[string]any{"a": []string{"ok", "a\xc3"}}, map[string]int{"\xed\xa0\x80": 1}} {
		if body, err := Marshal(v); !errors.Is(err, ErrText) {
			t.Errorf("%q became %s, %v", v, body, err)
		}
	}
}

func TestValidTextIsKept(t *testing.T) {
	for _, s := range []string{"", "<&>", "\ufffd", `\ufffd`, `\\ufffd`, "\\", "ü\u2028\n\x00"} {
		body, err := Marshal(s)
		if err != nil {
			t.Errorf("%q: %v", s, err)
			continue
		}
		var back string
		if err := json.Unmarshal([]byte(body), &back); err != nil || back != s {
			t.Errorf("%q came back as %q, %v", s, back, err)
		}
	}
}
