//go:build extra

package selection_test

import (
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
)

const day = 24 * time.Hour

var (
	now  = time.Date(2026, 3, 10, 12, 0, 0, 0, time.UTC)
	ages = map[string]time.Duration{
		"90m": 90 * time.Minute, "1ns": 1, "1.5d": 36 * time.Hour, "1d12h": 36 * time.Hour, "1d 12h\r": 36 * time.Hour,
		"1w": 7 * day, "30D": 30 * day, "30\u00a0days ago": 30 * day, "106751d": 106751 * day,
		"2026-03-09": 36 * time.Hour, "2026/3/9": 36 * time.Hour, "2026-03-10 11:00:00 UTC": time.Hour,
		"2026-03-10T11:00+01:00": 2 * time.Hour, "2026-03-10 11:00:00+01": 2 * time.Hour, "2026-03-10T11:59:59.5Z": time.Second / 2,
	}
	refused = map[string]string{
		"999999d": "292 years", "106751d106751d": "292 years", "99999999999999999999h": "292 years",
		"": "not a duration", "30": "not a duration", "-1h": "not a duration", "NaNd": "not a duration", "Infd": "not a duration", "1,5d": "not a duration",
		"0": "zero", "0d": "zero", "1M": "ambiguous", "1y": "write days",
		"01/02/2026": "nor a date", "2026-02-30": "nor a date", "2026-03-01 11:00 PST": "nor a date", "2026-03-01-09": "nor a date",
		"2062-03-01": "1970 and now", "0001-01-01": "1970 and now",
	}
)

func TestParseCutoff(t *testing.T) {
	for text, age := range ages {
		if got, err := selection.ParseCutoff(text, now); err != nil || now.Sub(got) != age {
			t.Errorf("%q: %v, %v; want %v ago", text, got, err, age)
		}
	}
	for text, cause := range refused {
		if got, err := selection.ParseCutoff(text, now); err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("%q: %v, %v; want an error with %q", text, got, err, cause)
		}
	}
}

// Whatever is accepted narrows a query.
func FuzzFilters(f *testing.F) {
	for text := range ages {
		f.Add(text)
	}
	for text := range refused {
		f.Add(text)
	}
	f.Add(" , ")
	f.Fuzz(func(t *testing.T, text string) {
		if got, err := selection.ParseCutoff(text, now); err == nil && (got.IsZero() || !got.Before(now)) {
			t.Errorf("%q is the cutoff %v", text, got)
		}
		if got, err := selection.ParseStatuses(text); err == nil && len(got) == 0 {
			t.Errorf("%q is no status", text)
		}
	})
}

func TestOnlyABareTextGetsTheHintAboutQuotes(t *testing.T) {
	for data, wantsHint := range map[string]bool{
		`ann`: true, `'ann'`: true, `Hello, world`: true, `2026-01-31`: true, `/tmp/file`: true,
		`{"a":1,}`: false, `[1,]`: false, `7,`: false, `"ann",`: false, `"ann`: false, `{"a":1`: false,
		"// note\n{}": false, `{"a":1} // note`: false, `7 # note`: false,
	} {
		_, err := selection.ParseData(data)
		if err == nil || strings.Contains(err.Error(), "double quotes") != wantsHint {
			t.Errorf("%s: %v", data, err)
		}
	}
}
