//go:build extra

package main

import (
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestNoCommitIsLostWithTheLeader(t *testing.T) {
	if !testkit.HasRqlited() {
		t.Setenv("PATH", "") // The program would start an rqlited that it finds there.
	}
	var out strings.Builder
	err := run(t.Context(), &out, 20*time.Millisecond)
	_, after, _ := strings.Cut(out.String(), "killing the leader")
	if err != nil || !strings.Contains(after, "commits a second") || !strings.Contains(after, "each once") {
		t.Errorf("%v:\n%s", err, out.String())
	}
}
