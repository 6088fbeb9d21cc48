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
	c := config{database: database.Options{Engine: "sqlite", Unsynced: true}, records: 200, changes: 100, watchers: 20, duration: time.Millisecond}
	if err := run(t.Context(), c, &out); err != nil || strings.Count(out.String(), "\n") != 9 {
		t.Errorf("%v\n%s", err, &out)
	}
}
