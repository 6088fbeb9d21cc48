package cron

import (
	"strings"
	"testing"
	"time"
)

// typedSpecs have their first three ticks, in UTC, after noon on Thursday 15 January 2026.
var typedSpecs = map[string]string{
	"0 9 * * SAT-SUN":                 "01-17 09:00, 01-18 09:00, 01-24 09:00",
	"0 9 * * sat–mon":                 "01-17 09:00, 01-18 09:00, 01-19 09:00",
	"0 9 * * FRI-TUE/2":               "01-16 09:00, 01-18 09:00, 01-20 09:00",
	"0 9 * * 7-1":                     "01-18 09:00, 01-19 09:00, 01-25 09:00",
	"0 9 * * Monday, Tues":            "01-19 09:00, 01-20 09:00, 01-26 09:00",
	"0 0 1 December-Feb *":            "02-01 00:00, 12-01 00:00, 01-01 00:00",
	"0 0 31-1 * *":                    "01-31 00:00, 02-01 00:00, 03-01 00:00",
	"0 23-0 * * *":                    "01-15 23:00, 01-16 00:00, 01-16 23:00",
	"*/60 */24 * * *":                 "01-16 00:00, 01-17 00:00, 01-18 00:00",
	"0 0 L * ?":                       "01-31 00:00, 02-28 00:00, 03-31 00:00",
	"0 0 15,L 2 *":                    "02-15 00:00, 02-28 00:00, 02-15 00:00",
	"0 0 L 2 *":                       "02-28 00:00, 02-28 00:00, 02-29 00:00",
	"0 0 ? * FRIL":                    "01-30 00:00, 02-27 00:00, 03-27 00:00",
	"0 0 * * SAT#1,7#5":               "02-07 00:00, 03-07 00:00, 03-29 00:00",
	"\"0\u00a09 * * *\"\n":            "01-16 09:00, 01-17 09:00, 01-18 09:00",
	" @Hourly\r\n":                    "01-15 13:00, 01-15 14:00, 01-15 15:00",
	"@every 5m":                       "01-15 12:05, 01-15 12:10, 01-15 12:15",
	"@every 5 minutes":                "01-15 12:05, 01-15 12:10, 01-15 12:15",
	"@EVERY 1h 30m":                   "01-15 13:30, 01-15 15:00, 01-15 16:30",
	"@every 0.5d":                     "01-16 00:00, 01-16 12:00, 01-17 00:00",
	"CRON_TZ=Europe/Berlin 0 9 1 * *": "02-01 08:00, 03-01 08:00, 04-01 07:00",
	"TZ='Asia/Kolkata'\n@daily":       "01-15 18:30, 01-16 18:30, 01-17 18:30",
}

func TestCronTakesWhatPeopleType(t *testing.T) {
	for spec, want := range typedSpecs {
		ticks, err := Parse(spec, nil)
		if err != nil {
			t.Error(err)
			continue
		}
		var got []string
		for at := time.Date(2026, 1, 15, 12, 0, 0, 0, time.UTC); len(got) < 3; {
			at = ticks.Next(at)
			got = append(got, at.UTC().Format("01-02 15:04"))
		}
		if strings.Join(got, ", ") != want {
			t.Errorf("%q: got %v, want %s", spec, got, want)
		}
	}
}
