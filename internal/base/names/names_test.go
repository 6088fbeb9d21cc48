package names

import (
	"errors"
	"strings"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

func TestCheck(t *testing.T) {
	for _, name := range []string{"a", "x'", "x'a", "ü \t<", strings.Repeat("a", 10)} {
		if err := Check("name", name, 10); err != nil {
			t.Errorf("%q: %v", name, err)
		}
	}
	for _, name := range []string{"", strings.Repeat("a", 11), "a\x00", "\xff", "x'00'", " X'' "} {
		if err := Check("name", name, 10); !errors.Is(err, engine.ErrInvalid) || errors.Is(err, engine.ErrTooLarge) != (len(name) > 10) {
			t.Errorf("%q: %v", name, err)
		}
	}
}
