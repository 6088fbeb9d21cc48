package words_test

import (
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/store"
)

// No duration is negative, also where two clocks disagree.
func TestAgo(t *testing.T) {
	for in, want := range map[time.Duration]string{
		0: "0s ago", -time.Millisecond: "0s ago", -90 * time.Second: "in 1m30s", 90 * time.Second: "1m30s ago", 26 * time.Hour: "26h00m ago", 80 * time.Hour: "3d ago",
	} {
		if got := words.Ago(time.Now().Add(-in)); got != want {
			t.Errorf("%s: %q, not %q", in, got, want)
		}
	}
	if got := words.Ago(time.Time{}); got != "-" {
		t.Errorf("never: %q", got)
	}
}

func TestIndent(t *testing.T) {
	for in, want := range map[string]string{
		`{"a":[1.50,"x\"],{"],"b":{},"c":[ ]}`: "{\n  \"a\": [\n    1.50,\n    \"x\\\"],{\"\n  ],\n  \"b\": {},\n  \"c\": []\n}",
		`{"a":`:                                `{"a":`,
		`"\\"`:                                 `"\\"`,
	} {
		if got, cut := words.Indent(in, 100); got != want || cut {
			t.Errorf("%s: %s, %t", in, got, cut)
		}
	}
	// Each line of this would be 2,000 bytes long.
	deep := strings.Repeat("[", 999) + strings.Repeat("0,", 1<<20) + "0" + strings.Repeat("]", 999)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	got, cut := words.Indent(deep, 1<<20)
	runtime.ReadMemStats(&after)
	if n := after.TotalAlloc - before.TotalAlloc; len(got) != 1<<20 || !cut || n > 16<<20 {
		t.Errorf("%d bytes, %t, for %d", len(got), cut, n)
	}
}

func TestNumber(t *testing.T) {
	for want, n := range map[string]store.Count{
		"0 events": {}, "1 event": {N: 1}, "999 events": {N: 999}, "1,000+ events": {N: 1000, More: true}, "1,234,567 events": {N: 1234567}, "0+ events": {More: true},
	} {
		if got := words.Number(n, "event"); got != want {
			t.Errorf("%q, not %q", got, want)
		}
	}
}
