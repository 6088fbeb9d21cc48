package store

import (
	"strings"
	"testing"
)

// A fingerprint that its row does not contain would keep the event from ever being removed.
func FuzzFingerprint(f *testing.F) {
	for _, text := range []string{"", `{"id":"a","received_time":null}`, "{\"k\":\"\xe9\", \"id\" : \"a\x00", `x'00'`, `{"id":`, strings.Repeat("€", 400)} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if got := fingerprint(text); !strings.Contains(text, got) || !isPortable(got) || len(got) > 2*fingerprintReach {
			t.Errorf("%q of %q", got, text)
		}
	})
}
