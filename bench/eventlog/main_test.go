//go:build extra

package main

import (
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestRunVerifiesAndReportsEachLoad(t *testing.T) {
	testkit.Slow(t)
	var out strings.Builder
	c := config{database: database.Options{Engine: "sqlite", Unsynced: true}, backlog: 200, callers: 2, consumers: 2, duration: 20 * time.Millisecond}
	if err := run(t.Context(), c, &out); err != nil || strings.Count(out.String(), "/s  ") != 6 {
		t.Errorf("%v\n%s", err, &out)
	}
}
