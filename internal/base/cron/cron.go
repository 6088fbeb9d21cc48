// Package cron parses cron expressions and finds their ticks.
package cron

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/duration"
	"github.com/quorate/quorate/store/engine"
)

// Schedule says when a job is due.
type Schedule interface {
	// Next returns the first tick after t, or the zero time if there is none.
	Next(t time.Time) time.Time
}

// Every is due at the multiples of itself.
type Every time.Duration

// Next returns the first multiple after t.
func (e Every) Next(t time.Time) time.Time {
	step := time.Duration(e).Microseconds()
	return time.UnixMicro((t.UnixMicro()/step + 1) * step).UTC()
}

const maxInterval = 366 * 24 * time.Hour

// Error names a cron expression that was refused, and why. It matches [engine.ErrInvalid].
type Error struct {
	// Expr is the expression.
	Expr string
	// Field is the name of the field at fault, or empty.
	Field string
	// Reason says what is wrong with it.
	Reason string
}

// Error returns the expression, the field and the reason.
func (e *Error) Error() string {
	if e.Field != "" {
		return fmt.Sprintf("invalid cron expression %q: %s: %s", e.Expr, e.Field, e.Reason)
	}
	return fmt.Sprintf("invalid cron expression %q: %s", e.Expr, e.Reason)
}

// Is reports whether target is ErrInvalid.
func (e *Error) Is(target error) bool { return target == engine.ErrInvalid }

// EndsWithYear reports whether six fields look as if they went from minute to year.
func EndsWithYear(s Schedule) bool {
	c, ok := s.(*cron)
	return ok && c.yearLast
}

// Zone returns the time zone that a schedule follows.
func Zone(s Schedule) *time.Location {
	if c, ok := s.(*cron); ok {
		return c.loc
	}
	return time.UTC
}

// Parse parses all that coordination's Runner.Cron takes: an optional time zone, then @every or what
// parseCron takes. loc may be nil.
func Parse(spec string, loc *time.Location) (Schedule, error) {
	expr := tidySpec(spec)
	first, rest, _ := strings.Cut(expr, " ")
	if key, name, ok := strings.Cut(first, "="); ok && (strings.EqualFold(key, "CRON_TZ") || strings.EqualFold(key, "TZ")) {
		named, err := LoadZone(spec, unquote(name))
		switch {
		case err != nil:
			return nil, err
		case loc != nil && loc.String() != named.String():
			return nil, &Error{spec, "time zone", fmt.Sprintf("contradicts the one given beside the expression, which is %v", loc)}
		}
		expr, loc = rest, named
	}
	if macro, text, _ := strings.Cut(expr, " "); strings.EqualFold(macro, "@every") {
		interval, reason := parseInterval(text)
		if reason != "" {
			return nil, &Error{spec, "interval", reason}
		}
		return Every(interval), nil
	}
	c, err := parseCron(expr, cmp.Or(loc, time.UTC))
	if err != nil {
		if e, ok := errors.AsType[*Error](err); ok {
			e.Expr = spec
		}
		return nil, err
	}
	return c, nil
}

// LoadZone returns the time zone of that name, for the expression spec.
func LoadZone(spec, name string) (*time.Location, error) {
	loc, err := time.LoadLocation(name)
	if name == "" || err != nil {
		return nil, &Error{spec, "time zone", fmt.Sprintf("%q is unknown: use a name such as Europe/Berlin, and import time/tzdata if the system has no zones", name)}
	}
	return loc, nil
}

var pasted = strings.NewReplacer(", ", ",", "–", "-")

// tidySpec removes what an expression picks up in configuration files and documents: quotes,
// extra spaces and en dashes.
func tidySpec(spec string) string {
	return pasted.Replace(strings.Join(strings.Fields(unquote(strings.TrimSpace(spec))), " "))
}

func unquote(s string) string {
	opensQuote := len(s) >= 2 && (s[0] == '"' || s[0] == '\'')
	if opensQuote && s[len(s)-1] == s[0] {
		return s[1 : len(s)-1]
	}
	return s
}

// parseInterval returns the duration of an @every, or why there is none.
func parseInterval(text string) (time.Duration, string) {
	interval, err := duration.Parse(text)
	if err != nil && !errors.Is(err, duration.ErrTooLong) {
		return 0, fmt.Sprintf("%q is not a duration such as 90s, 5m or 1d12h", text)
	}
	if err != nil || interval < time.Millisecond || interval > maxInterval {
		return 0, "is not between 1 ms and a year"
	}
	return interval.Round(time.Microsecond), ""
}
