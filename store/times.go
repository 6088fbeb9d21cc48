package store

import (
	"fmt"
	"math"
	"strconv"
	"time"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// In Go a time is a [time.Time]. How it is stored depends on the place, and other services read and write some of
// these places, so the forms must stay as they are:
//
//   - An execution's JSON and the table timers hold seconds since 1970 in a float64: see toSeconds.
//   - An event's JSON holds RFC 3339 text: see appendTime.
//   - The inbox and the replies hold whole milliseconds since 1970: see millis and dueMillis.
//   - The columns of executions, checkpoints and processed events hold whole microseconds since 1970: see fromMicros.
//
// A float64 holds today's times to about a quarter of a microsecond, so each number of seconds since April 1970
// survives the way to a time and back.

// Times that others have written may be beyond those of the years 1 to 9999, which are all that JSON
// can express. The first and the last of these stand for them, in milliseconds since 1970.
const (
	firstMilli = inboxrow.FirstMilli
	lastMilli  = inboxrow.LastMilli
)

// seconds is a time that a document holds so, or null for the zero time.
type seconds time.Time

func toSeconds(t time.Time) float64 {
	return float64(t.Unix()) + float64(t.Nanosecond())/1e9
}

// fromSeconds returns the time in UTC. Numbers far beyond any time stand for the last
// or the first one.
func fromSeconds(s float64) time.Time {
	const most = 1 << 55
	whole, part := math.Modf(min(max(s, -most), most))
	return time.Unix(int64(whole), int64(math.Round(part*1e9))).UTC()
}

func appendSeconds(dst []byte, seconds float64) []byte {
	format := byte('f')
	if abs := math.Abs(seconds); abs != 0 && abs < 1e-6 || abs >= 1e21 {
		format = 'e'
	}
	return strconv.AppendFloat(dst, seconds, format, -1, 64)
}

// parseTime returns the time in a JSON value, or zero if there is none.
func parseTime(literal string) time.Time {
	if literal == "" || literal[0] != '"' {
		return time.Time{}
	}
	t, err := time.Parse(time.RFC3339Nano, jsontext.Unquote(literal))
	if err != nil {
		return time.Time{}
	}
	return t
}

func appendTime(dst []byte, t time.Time) ([]byte, error) {
	if t.IsZero() {
		return append(dst, "null"...), nil
	}
	if _, offset := t.Zone(); offset%60 != 0 {
		t = t.UTC() // RFC 3339 would drop the seconds of the offset
	}
	dst, err := t.AppendText(append(dst, '"')) // RFC 3339 with nanoseconds, or an error
	if err != nil {
		return nil, fmt.Errorf("store: encode a time of an event: %w", err)
	}
	return append(dst, '"'), nil
}

// millis returns a time in milliseconds since 1970, rounded up, so that nothing is early.
func millis(t time.Time) int64 { return bounded(t).Add(time.Millisecond - 1).UnixMilli() }

// bounded returns the nearest time within the years 1 to 9999, whose microseconds fit an int64.
func bounded(t time.Time) time.Time {
	switch s := t.Unix(); { // Before and After are wrong for time.Unix(math.MaxInt64, 0)
	case s < firstMilli/1000:
		return time.UnixMilli(firstMilli)
	case s >= lastMilli/1000:
		return time.UnixMilli(lastMilli)
	}
	return t
}

// forever is the longest wait. A few of it can be added without overflow.
const forever = 50 * 365 * 24 * time.Hour

// dueMillis returns the inbox's column due for a time. The column's values up to passed are marks: 0 is an event
// without a due time, 1 an urgent one, and passed one that any process may handle. A sender asks for urgency with
// exactly the time inboxrow.UrgentAt, so that time is kept. Any other early time is moved past the marks, so that it
// is not taken for one.
func dueMillis(at time.Time) int64 {
	switch {
	case at.IsZero():
		return 0
	case at.Equal(time.UnixMilli(1)):
		return 1
	}
	return max(millis(at), passed+1)
}
