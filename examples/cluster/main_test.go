//go:build extra

package main

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestEnterReplacesTheLeader(t *testing.T) {
	testkit.Rqlited(t)
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	var out testkit.Buffer
	go func() {
		for ctx.Err() == nil && !strings.Contains(out.String(), "is back") {
			time.Sleep(50 * time.Millisecond)
		}
		cancel()
	}()
	err := run(ctx, strings.NewReader("\n"), &out)
	if got := out.String(); err != nil || !strings.HasPrefix(got, "URL=http://127.0.0.1:") || !strings.Contains(got, "is back") {
		t.Errorf("%v:\n%s", err, got)
	}
}
