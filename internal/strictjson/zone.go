package strictjson

import "time"

// ExactTime returns t in a zone in which RFC 3339 keeps its instant. That format drops the
// seconds of an offset, which zones had until 1972, so such a time is returned in UTC.
func ExactTime(t time.Time) time.Time {
	if _, offset := t.Zone(); offset%60 != 0 {
		return t.UTC()
	}
	return t
}
