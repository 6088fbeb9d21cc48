//go:build extra

package selection

import (
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
)

func TestParseLimit(t *testing.T) {
	for text, want := range map[string]string{
		"running=5":                    "5 0 0s 0",
		" Rate=100/m,  running=2 ":     "2 100 1m0s 0",
		"rate=10":                      "0 10 0s 0",
		"rate=5/30s burst=3":           "0 5 30s 3",
		"rate=1000/day":                "0 1000 24h0m0s 0",
		"":                             "",
		"5":                            "",
		"running=0":                    "",
		"running=1 running=2":          "",
		"rate=0.5":                     "",
		"rate=5/":                      "",
		"rate=5/0s":                    "",
		"burst=3":                      "",
		"running=99999999999999999999": "",
	} {
		l, err := ParseLimit(text)
		got := fmt.Sprint(l.Running, l.Rate, l.Per, l.Burst)
		if (err != nil) != (want == "") || err == nil && got != want {
			t.Errorf("%q is %s, %v; want %q", text, got, err, want)
		}
	}
}

// FuzzParseLimit checks that the numbers can be typed again as lists show them.
func FuzzParseLimit(f *testing.F) {
	f.Add("running=5 rate=100/m burst=10")
	f.Fuzz(func(t *testing.T, text string) {
		l, err := ParseLimit(text)
		if err != nil || l.Per%time.Millisecond != 0 {
			return
		}
		shown := record.LimitNumbers{Running: l.Running, Rate: l.Rate, Per: l.Per, Burst: l.Burst}.String()
		again, err := ParseLimit(shown)
		if err != nil || again.Running != l.Running || again.Rate != l.Rate || again.Per != l.Per {
			t.Errorf("%q is shown as %q, which is %+v, %v", text, shown, again, err)
		}
	})
}
