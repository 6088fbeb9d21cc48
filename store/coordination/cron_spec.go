package coordination

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// parseSpec parses all that [Runner.Cron] takes: an optional time zone, then @every or what
// parseCron takes. loc may be nil.
func parseSpec(spec string, loc *time.Location) (timetable, error) {
	expr := tidySpec(spec)
	first, rest, _ := strings.Cut(expr, " ")
	if key, name, ok := strings.Cut(first, "="); ok && (strings.EqualFold(key, "CRON_TZ") || strings.EqualFold(key, "TZ")) {
		name = unquote(name)
		named, err := time.LoadLocation(name)
		switch {
		case name == "" || err != nil:
			return nil, &CronError{spec, "time zone", fmt.Sprintf("%q is unknown: use a name such as Europe/Berlin, and import time/tzdata if the system has no zones", name)}
		case loc != nil && loc.String() != named.String():
			return nil, &CronError{spec, "time zone", fmt.Sprintf("contradicts JobOptions.Location, which is %v", loc)}
		}
		expr, loc = rest, named
	}
	if macro, text, _ := strings.Cut(expr, " "); strings.EqualFold(macro, "@every") {
		interval, reason := parseInterval(text)
		if reason != "" {
			return nil, &CronError{spec, "interval", reason}
		}
		return every(interval), nil
	}
	c, err := parseCron(expr, cmp.Or(loc, time.UTC))
	if err != nil {
		if e, ok := errors.AsType[*CronError](err); ok {
			e.Expr = spec
		}
		return nil, err
	}
	return c, nil
}

var pasted = strings.NewReplacer(", ", ",", "–", "-")

// tidySpec removes what an expression picks up in configuration files and documents: quotes,
// extra spaces and en dashes.
func tidySpec(spec string) string {
	return pasted.Replace(strings.Join(strings.Fields(unquote(strings.TrimSpace(spec))), " "))
}

func unquote(s string) string {
	if len(s) >= 2 && (s[0] == '"' || s[0] == '\'') && s[len(s)-1] == s[0] {
		return s[1 : len(s)-1]
	}
	return s
}

// intervalPart is a number and its unit. A capital M is left out: it may mean months.
var intervalPart = regexp.MustCompile(`^(\d+(?:\.\d+)?) ?([a-zµ]+) ?`)

var intervalUnits = map[string]time.Duration{
	"us": time.Microsecond, "µs": time.Microsecond, "ms": time.Millisecond,
	"s": time.Second, "sec": time.Second, "second": time.Second,
	"m": time.Minute, "min": time.Minute, "minute": time.Minute,
	"h": time.Hour, "hour": time.Hour,
	"d": 24 * time.Hour, "day": 24 * time.Hour,
	"w": 7 * 24 * time.Hour, "week": 7 * 24 * time.Hour,
}

// parseInterval returns the duration of an @every, or why there is none.
func parseInterval(text string) (time.Duration, string) {
	unreadable := fmt.Sprintf("%q is not a duration such as 90s, 5m or 1d12h", text)
	var us float64 // cannot overflow, and is exact far beyond a year
	for rest := text; rest != ""; {
		part := intervalPart.FindStringSubmatch(rest)
		if part == nil {
			return 0, unreadable
		}
		unit := cmp.Or(intervalUnits[part[2]], intervalUnits[strings.TrimSuffix(part[2], "s")])
		n, err := strconv.ParseFloat(part[1], 64)
		if unit == 0 || err != nil {
			return 0, unreadable
		}
		us += n * float64(unit.Microseconds())
		rest = rest[len(part[0]):]
	}
	if us < 1000 || us > float64(maxLease.Microseconds()) {
		return 0, "is not between 1 ms and a year"
	}
	return time.Duration(math.Round(us)) * time.Microsecond, ""
}
