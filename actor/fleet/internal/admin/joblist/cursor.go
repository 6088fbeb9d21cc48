package joblist

import (
	"encoding/base64"
	"encoding/json"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// A page merges two streams for each table. The one that scans passes over the rows that indexes have found for the other.
const streams = 2 * tables.JobTables

func scanned(table int) int { return table }
func found(table int) int   { return tables.JobTables + table }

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
