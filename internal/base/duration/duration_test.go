package duration

import (
	"testing"
	"time"
)

// Schedules store their expressions, so a text that was once accepted must keep its meaning.
func TestParse(t *testing.T) {
	const day = 24 * time.Hour
	for text, want := range map[string]time.Duration{
		"1h30m":         90 * time.Minute,
		"1d12h":         36 * time.Hour,
		"0.5d":          12 * time.Hour,
		"2 weeks 1 day": 15 * day,
		"5 Minutes":     5 * time.Minute,
		"3 secs":        3 * time.Second,
		"5 ms":          5 * time.Millisecond,
		"1500 µs":       1500 * time.Microsecond,
		"2hs":           2 * time.Hour,
		"2ds":           2 * day,
		"5mss":          5 * time.Millisecond,
	} {
		if got, err := Parse(text); got != want || err != nil {
			t.Errorf("%q is %v (%v), want %v", text, got, err, want)
		}
	}
	for _, text := range []string{"", "5", "1 5m", "-5m", "1M", "2 months", "1y", "3 parsecs", "999999d"} {
		if got, err := Parse(text); err == nil {
			t.Errorf("%q is accepted as %v", text, got)
		}
	}
}
