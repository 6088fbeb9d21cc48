//go:build extra

package cli

import (
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

func TestTimelineSearchAndAudit(t *testing.T) {
	testkit.Slow(t)
	t.Setenv("QUORATE_OPERATOR", "on-call")
	db := aFleet(t)
	s, err := store.Open(t.Context(), sqlite.File(db))
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, text := range []string{
		`{"at":"2026-01-01T00:00:00Z","handled":[{"kind":"placed","key":"a"}],"status":"RUNNING"}`,
		`{"at":"2026-01-01T00:00:20Z","handled":[{"kind":"paid","failed":1,"error":"busy","due":"2026-01-01T00:00:00Z","began":"2026-01-01T00:00:15Z",` +
			`"took_ns":5000000000,"payload":"{\"Cents\":7}","effects":[{"verb":"published","name":"mail"}]}],"status":"DONE"}`,
	} {
		step, _ := store.ParseObject(text)
		if err := s.AppendTrace(t.Context(), "o-5", step); err != nil {
			t.Fatal(err)
		}
	}
	for _, c := range []struct {
		args        string
		code        int
		want, lacks string
	}{
		{"show o-5", 0, `
Timeline
  TIME (UTC)           EVENT   WAIT  TOOK  TRIES  ░ WAIT █ HANDLER
  2026-12-17 12:00:00  placed     -     -      1  █
  2026-12-17 12:00:00  paid     15s    5s      2  ░░░░░░░░░░░░░░░█████
      payload {"Cents":7}
      last error: busy
      published to mail
      now done
`, ""},
		{"show o-5 -limit 1", 0, "1 earlier event:", "placed"},
		{"show o-5 -json", 0, `"Labels":{"customer":"ann"},"Timeline":[{"kind":"placed"`, ""},
		{"list -prefix o- -since 1h -newest", 0, "o-5", "shipment"},
		{"list -since 1ns", 0, "no such execution", ""},
		{"list -contains 49", 0, "o-4", "o-5"},
		{"list -contains LOST -by error", 0, "1  parcel 49 was lost", ""},
		{"list -contains 48 -by error", 0, "No such execution", ""},
		{"parked -contains O-3-7", 0, "o-3", "o-2"},
		{"purge -finished 1ns -contains lost -yes", exitUsage, "delete -finished 1ns -contains lost", ""},
		{"cancel -raw -prefix o-1", exitUnconfirmed, "Cancel 1 execution?", ""},
		{"audit", 0, "No change is recorded", ""},
		{"discard -contains o-3 -yes", 0, "Removed: 1 event", ""},
		{"show o-3", 0, "on-call (CLI)  discard -contains o-3 (no. 5)  1 changed", ""},
		{`send order o-1 paid {"card":"private"}`, 0, "Sent", ""},
		{"audit -json -execution o-1", 0, `"action":"send","target":"order o-1 paid"`, "private"},
		{"delete o-4", 0, "Deleted", ""},
		{"audit -execution o-4", 0, "delete o-4  1 changed", "send"},
		{"purge -finished 1ns -yes", 0, "Removed: 1", ""},
		{"audit -limit 1", 0, "purge -finished 1ns  1 changed\n\nThese are the first 1", ""},
		{"workers", 0, "No worker", ""},
		{"schedules", 0, "no schedule", ""},
		{"limits", 0, "No limit", ""},
		{"check", 0, "", ""},
	} {
		if got := do(t, db, "", c.code, strings.Fields(c.args)...); !strings.Contains(got, c.want) || c.lacks != "" && strings.Contains(got, c.lacks) {
			t.Errorf("%s:\n%s\nwant %s\nwithout %q", c.args, got, c.want, c.lacks)
		}
	}
}
