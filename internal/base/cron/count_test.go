package cron

import (
	"math/rand/v2"
	"testing"
	"time"
	_ "time/tzdata"
)

func TestCountAgreesWithNext(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	for zone, change := range map[string]string{
		"UTC": "2026-01-01", "Europe/Berlin": "2026-03-29", "America/New_York": "2026-11-01", "Australia/Lord_Howe": "2026-04-05",
	} {
		day, err := time.Parse(time.DateOnly, change)
		if err != nil {
			t.Fatal(err)
		}
		for _, expr := range []string{"@every 7m", "* * * * *", "*/20 10-12 1-3 * * *", "30 2 * * *", "0 * * * SUN", "5,35 */2 * * *"} {
			ticks, err := Parse("TZ="+zone+" "+expr, nil)
			if err != nil {
				t.Fatal(err)
			}
			for range 10 {
				after := day.Add(-time.Duration(rng.IntN(24*12)) * 5 * time.Minute)
				before := after.Add(time.Duration(rng.IntN(48*12)) * 5 * time.Minute)
				want := 0
				for tick := ticks.Next(after); tick.Before(before); tick = ticks.Next(tick) {
					want++
				}
				if got := Count(ticks, after, before); got != want {
					t.Errorf("%q in %s from %v to %v: %d ticks, want %d", expr, zone, after, before, got, want)
				}
			}
		}
	}
}
