package workspace_test

import (
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/workspace"
)

func TestAClockThatWasAheadIsLogged(t *testing.T) {
	var log testkit.Buffer
	now := time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)
	s := openStore(t, openEngine(t, ""), workspace.WithClock(func() time.Time { return now }), workspace.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
	lines := func(want int, after string) {
		t.Helper()
		if got := strings.Count(log.String(), "a clock was wrong"); got != want {
			t.Errorf("%s: %d lines, want %d", after, got, want)
		}
	}
	now = now.Add(24 * time.Hour)
	appendTo(t, s, ref, "a")
	lines(0, "while it is ahead")
	now = now.Add(-24 * time.Hour)
	appendTo(t, s, ref, "b", "c")
	must(t, transact(t.Context(), s, ref, nil, "d"))
	lines(1, "when it is right again")
	now = now.Add(time.Minute)
	must(t, transact(t.Context(), s, ref, nil, "e"))
	lines(2, "after a minute")
}
