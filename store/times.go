package store

import (
	"fmt"
	"math"
	"strconv"
	"time"

	"github.com/quorate/quorate/internal/jsontext"
	"github.com/quorate/quorate/store/engine"
)

// The tables and the JSON hold times as seconds since 1970 in a float64. Everywhere
// else they are a [time.Time]. A float64 holds today's times to about a quarter of a
// microsecond, so each value since April 1970 survives the way to a time and back.

// Times that others have written may be beyond those of the years 1 to 9999, which are all that JSON
// can express. The first and the last of these stand for them, in milliseconds since 1970.
const (
	firstMilli = -62_135_596_799_000
	lastMilli  = 253_402_300_799_000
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
func millis(t time.Time) int64 { return t.Add(time.Millisecond - 1).UnixMilli() }

func fromMillis(v engine.Value) time.Time {
	if ms, _ := v.Int(); ms != 0 {
		return time.UnixMilli(min(max(ms, firstMilli), lastMilli)).UTC()
	}
	return time.Time{}
}
