package inboxrow

import (
	"math"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Times are kept within the years 1 to 9999. These are the bounds in milliseconds since 1970.
const (
	FirstMilli = -62_135_596_799_000
	LastMilli  = 253_402_300_799_000
)

// Time reads a column that holds milliseconds since 1970, or 0 for the zero time.
func Time(v engine.Value) time.Time {
	ms, isInt := v.Int()
	if !isInt { // SQLite keeps a fraction that another service wrote
		f, _ := v.Float()
		ms = int64(math.Ceil(min(max(f, FirstMilli), LastMilli)))
	}
	if ms == 0 {
		return time.Time{}
	}
	return time.UnixMilli(min(max(ms, FirstMilli), LastMilli)).UTC()
}

// MinArrival tells milliseconds from seconds: on rqlite the sender fills in the column arrived.
const MinArrival = 100_000_000_000

// Arrival reads the column arrived: zero if it is not known, and never in the future, although
// it comes from another clock.
func Arrival(v engine.Value) time.Time {
	at := Time(v)
	if ms := at.UnixMilli(); ms < MinArrival || ms >= LastMilli {
		return time.Time{}
	}
	if now := time.Now(); at.After(now) {
		return now.UTC()
	}
	return at
}
