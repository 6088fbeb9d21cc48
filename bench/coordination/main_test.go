//go:build extra

package main

import (
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/postgres/postgrestest"
	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestEachCallIsMeasuredInEachShape(t *testing.T) {
	testkit.Slow(t)
	var out strings.Builder
	cfg := config{url: postgrestest.Schema(t), duration: 20 * time.Millisecond, callers: 4, conns: 2}
	if err := run(t.Context(), cfg, &out); err != nil {
		t.Fatal(err)
	}
	if lines := strings.Count(out.String(), "\n"); lines != 1+5*4 {
		t.Errorf("%d lines:\n%s", lines, &out)
	}
}
