package plan_test

import (
	"testing"

	"github.com/quorate/quorate/internal/sql/plan"
)

// All releases must derive the same digest, or a repeated request would not find its key.
func TestDigestsOfKeysStayTheSame(t *testing.T) {
	for key, want := range map[string]string{
		"payment-1":         "a958be41acc36139d6ffa45f1b31d294",
		"\x00binary\x00key": "9a3a45d01531a61f44ac927e6019c721",
	} {
		if got := plan.DigestOfKey("mail", key); got != want {
			t.Errorf("%q has the digest %s, want %s", key, got, want)
		}
	}
}
