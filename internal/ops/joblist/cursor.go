package joblist

import (
	"encoding/base64"
	"encoding/json"

	"github.com/quorate/quorate/internal/tables"
	"github.com/quorate/quorate/store"
)

// The streams that a page merges. Those that scan pass over the rows that an index has found.
const (
	scannedStarts = iota
	scannedExecutions
	foundStarts
	foundExecutions
	streams // their number
)

// cursor has the last key that was taken from each stream.
type cursor [streams]tables.JobKey

func (c cursor) String() string {
	text, _ := json.Marshal(c) // numbers and strings always encode
	return base64.RawURLEncoding.EncodeToString(text)
}

func parseCursor(text string) (c cursor, _ error) {
	if text == "" {
		for i := range c {
			c[i] = tables.FirstJobKey
		}
		return c, nil
	}
	invalid := &store.InvalidError{Field: "cursor", Reason: "is not that of a list of jobs"}
	var keys []tables.JobKey
	data, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || json.Unmarshal(data, &keys) != nil || len(keys) != streams {
		return c, invalid
	}
	for _, k := range keys {
		if !isStorable(k.ID) {
			return c, invalid
		}
	}
	return cursor(keys), nil
}
