// Package duration reads durations as people write them, in commands and in schedules.
package duration

import (
	"errors"
	"math"
	"regexp"
	"strings"
	"time"
)

// These are errors of [Parse].
var (
	ErrSyntax  = errors.New("it is not a duration such as 90m, 1d12h or 2w")
	ErrTooLong = errors.New("it is longer than 292 years")
)

var numberAndUnit = regexp.MustCompile(`^(\d+\.?\d*|\.\d+) ?(\pL+) ?`)

// Parse is [time.ParseDuration] with days, weeks, spaces and units that are spelled out. It
// refuses negative durations.
func Parse(text string) (time.Duration, error) {
	text = strings.Join(strings.Fields(text), " ")
	if d, err := time.ParseDuration(text); err == nil && d >= 0 {
		return d, nil
	}
	var total time.Duration
	for text = strings.TrimPrefix(text, "+"); ; {
		part := numberAndUnit.FindStringSubmatch(text)
		if part == nil {
			return 0, ErrSyntax
		}
		unit, times, err := parseUnit(part[2])
		if err != nil {
			return 0, err
		}
		d, err := time.ParseDuration(part[1] + unit)
		if err != nil || d > (math.MaxInt64-total)/times {
			return 0, ErrTooLong
		}
		total += d * times
		if text = text[len(part[0]):]; text == "" {
			return total, nil
		}
	}
}

// parseUnit returns a unit as a multiple of one that package time knows. Any unit may have a plural s.
func parseUnit(name string) (unit string, times time.Duration, err error) {
	if name == "M" {
		return "", 0, errors.New("the unit M is ambiguous: write m for minutes, or 30d for a month")
	}
	name = strings.ToLower(name)
	for _, singular := range []string{name, strings.TrimSuffix(name, "s")} {
		switch singular {
		case "ns", "us", "µs", "ms":
			return singular, 1, nil
		case "s", "sec", "second", "m", "min", "minute", "h", "hr", "hour":
			return singular[:1], 1, nil
		case "d", "day":
			return "h", 24, nil
		case "w", "week":
			return "h", 7 * 24, nil
		case "mo", "month", "y", "year":
			return "", 0, errors.New("months and years vary in length: write days, as in 30d")
		}
	}
	return "", 0, ErrSyntax
}
