package workspace

import (
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// TestHeadsAreAskedForWithFewTexts keeps the engines' caches of statements small,
// however many subscriptions wait.
func TestHeadsAreAskedForWithFewTexts(t *testing.T) {
	testkit.Slow(t)
	texts := make(map[string]bool)
	refs := make([]Ref, 3*maxList)
	for n := 1; n <= len(refs); n++ {
		args := 0
		for _, st := range headStatements(refs[:n]) {
			texts[st.SQL] = true
			args += len(st.Args)
		}
		if args < 2*n {
			t.Fatalf("%d arguments for %d logs", args, n)
		}
	}
	if len(texts) > 10 {
		t.Errorf("%d texts", len(texts))
	}
}
