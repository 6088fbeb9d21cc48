//go:build extra

package compat_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
)

// failureRecorder keeps the message with which a test would end.
type failureRecorder struct {
	testing.TB
	message string
}

func (r *failureRecorder) Fatalf(format string, args ...any) {
	r.message = fmt.Sprintf(format, args...)
}

func TestFailedToolShowsNoPassword(t *testing.T) {
	for _, address := range []string{"postgres://ann:hunter%402@db/shop", "postgres://db/shop?password=hunter2"} {
		r := &failureRecorder{TB: t}
		compat.RunTool(r, ".", "false", "-db", address)
		if strings.Contains(r.message, "hunter") || !strings.Contains(r.message, "db/shop") {
			t.Errorf("the message is %q", r.message)
		}
	}
}
