package cron

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// cron is a parsed expression in a time zone. Bit n of a field is the value n.
type cron struct {
	second, minute, hour, day, month, weekday uint64
	anyDay, anyWeekday                        bool // the field is a star
	yearLast                                  bool // it looks like six fields from minute to year
	loc                                       *time.Location
}

// The day fields have further bits, for days that count from the start or the end of a month.
const (
	lastDayBit = 32 // of day: L
	weekBits   = 8  // bit n*weekBits+d of weekday is the nth day d of a month: d#n
	lastWeek   = 6  // the n of dL
)

type cronField struct {
	name     string
	low, top int
	period   int    // after so many values it starts again
	names    string // of the values from low up
}

const (
	dayOfMonth = "day of month"
	dayOfWeek  = "day of week"
)

var cronFields = [6]cronField{
	{"second", 0, 59, 60, ""},
	{"minute", 0, 59, 60, ""},
	{"hour", 0, 23, 24, ""},
	{dayOfMonth, 1, 31, 31, ""},
	{"month", 1, 12, 12, "january february march april may june july august september october november december"},
	{dayOfWeek, 0, 7, 7, "sunday monday tuesday wednesday thursday friday saturday"},
}

var cronMacros = map[string]string{
	"@yearly":   "0 0 0 1 1 *",
	"@annually": "0 0 0 1 1 *",
	"@monthly":  "0 0 0 1 * *",
	"@weekly":   "0 0 0 * * 0",
	"@daily":    "0 0 0 * * *",
	"@midnight": "0 0 0 * * *",
	"@hourly":   "0 0 * * * *",
}

// everyHour is the hour field of an expression that follows elapsed time.
const everyHour = 1<<24 - 1

// parseCron parses fields or a macro: see coordination's Runner.Cron.
func parseCron(expr string, loc *time.Location) (*cron, error) {
	text := expr
	if strings.HasPrefix(expr, "@") {
		if text = cronMacros[strings.ToLower(expr)]; text == "" {
			return nil, &Error{expr, "", "is not one of @yearly, @annually, @monthly, @weekly, @daily, @midnight, @hourly, @every <duration>"}
		}
	}
	parts := strings.Fields(text)
	yearLast := len(parts) == 6 && (parts[2] == "?" || parts[4] == "?")
	if len(parts) == 5 {
		parts = append([]string{"0"}, parts...)
	}
	if len(parts) != 6 {
		return nil, &Error{expr, "", fmt.Sprintf("has %d fields, want 5, or 6 with seconds first; there is no year and no command", len(parts))}
	}
	var sets [6]uint64
	for i, f := range cronFields {
		set, reason := f.parse(parts[i])
		if reason != "" {
			return nil, &Error{expr, f.name, reason}
		}
		sets[i] = set
	}
	c := &cron{
		second: sets[0], minute: sets[1], hour: sets[2], day: sets[3], month: sets[4],
		weekday:    sets[5],
		yearLast:   yearLast,
		anyDay:     strings.HasPrefix(parts[3], "*") || parts[3] == "?",
		anyWeekday: strings.HasPrefix(parts[5], "*") || parts[5] == "?",
		loc:        loc,
	}
	if !c.possible() {
		return nil, &Error{expr, dayOfMonth, "never comes in these months"}
	}
	return c, nil
}

// parse returns the set of a field's values, or why there is none.
func (f *cronField) parse(text string) (set uint64, reason string) {
	for part := range strings.SplitSeq(text, ",") {
		values, reason := f.parsePart(part)
		if reason != "" {
			return 0, reason
		}
		set |= values
	}
	return set, ""
}

// parsePart parses one element of a list.
func (f *cronField) parsePart(part string) (set uint64, reason string) {
	upper := strings.ToUpper(part)
	day, nth, numbered := strings.Cut(part, "#")
	switch {
	case f.name == dayOfMonth && upper == "L":
		return 1 << lastDayBit, ""
	case f.name == dayOfMonth && (strings.HasSuffix(upper, "W") || strings.HasPrefix(upper, "L-")):
		return 0, fmt.Sprintf("%q is not supported: there is L for the last day, but no W and no offset", part)
	case f.name == dayOfWeek && numbered:
		if len(nth) != 1 || nth < "1" || nth > "5" {
			return 0, fmt.Sprintf("%q is not a week from 1 to 5", nth)
		}
		d, reason := f.value(day)
		return 1 << (int(nth[0]-'0')*weekBits + d%7), reason
	case f.name == dayOfWeek && len(upper) > 1 && strings.HasSuffix(upper, "L"):
		d, reason := f.value(upper[:len(upper)-1])
		return 1 << (lastWeek*weekBits + d%7), reason
	}
	return f.parseRange(part)
}

// parseRange parses a value, a range or a star, with or without a step.
func (f *cronField) parseRange(part string) (set uint64, reason string) {
	span, stepText, stepped := strings.Cut(part, "/")
	step := 1
	if stepped {
		n, err := strconv.Atoi(stepText)
		if err != nil || n < 1 || n > f.period {
			return 0, fmt.Sprintf("%q is not a step from 1 to %d; for other intervals there is @every", stepText, f.period)
		}
		step = n
	}
	low, high := f.low, f.low+f.period-1
	if span != "*" && span != "?" {
		from, to, ranged := strings.Cut(span, "-")
		if low, reason = f.value(from); reason != "" {
			return 0, reason
		}
		switch {
		case ranged:
			if high, reason = f.value(to); reason != "" {
				return 0, reason
			}
		case !stepped:
			high = low
		}
	}
	if high < low {
		if f.name == dayOfMonth && step > 1 {
			return 0, fmt.Sprintf("%q steps over the end of the month, whose length varies", part)
		}
		high += f.period
	}
	for v := low; v <= high; v += step {
		set |= 1 << (f.low + (v-f.low)%f.period)
	}
	return set, ""
}

func (f *cronField) value(text string) (int, string) {
	for i, name := range strings.Fields(f.names) {
		if len(text) >= 3 && strings.HasPrefix(name, strings.ToLower(text)) {
			return f.low + i, ""
		}
	}
	n, err := strconv.Atoi(text)
	isDigits := err == nil && text[0] != '+' && text[0] != '-'
	if !isDigits || n < f.low || n > f.top {
		return 0, fmt.Sprintf("%q is not a value from %d to %d", text, f.low, f.top)
	}
	return n, ""
}

// possible reports whether the day ever comes. The 30th of February does not.
func (c *cron) possible() bool {
	// In these 28 years every date falls on every day of the week.
	for date := time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC); date.Year() < 2028; date = date.AddDate(0, 0, 1) {
		if c.onDay(date) {
			return true
		}
	}
	return false
}

// onDay reports whether the expression names this day. If both the day of the month and the
// day of the week are restricted, either is enough.
func (c *cron) onDay(date time.Time) bool {
	year, month, day := date.Date()
	if c.month>>month&1 == 0 {
		return false
	}
	left := time.Date(year, month+1, 0, 0, 0, 0, 0, time.UTC).Day() - day
	inWeek := func(n int) bool { return c.weekday>>(n*weekBits+int(date.Weekday()))&1 != 0 }
	byDay := c.day>>day&1 != 0 || left == 0 && c.day>>lastDayBit&1 != 0
	byLastWeek := left < 7 && inWeek(lastWeek)
	byWeekday := c.weekday>>date.Weekday()&1 != 0 || inWeek((day+6)/7) || byLastWeek
	if c.anyDay || c.anyWeekday {
		return byDay && byWeekday
	}
	return byDay || byWeekday
}
