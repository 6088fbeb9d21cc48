package joblist

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// A page merges two streams for each table. One returns the rows that indexes have found, and the other scans the table
// and skips those rows.
const streams = 2 * tables.JobTables

func scanned(table int) int { return table }
func found(table int) int   { return tables.JobTables + table }

// cursor has the last key that was taken from each stream.
type cursor [streams]tables.JobKey

func (c cursor) String() string {
	text, _ := json.Marshal(c) // numbers and strings always encode
	return base64.RawURLEncoding.EncodeToString(text)
}

var errBadCursor = &store.InvalidError{Field: "cursor", Reason: "is not valid for this list of jobs; start again without a cursor"}

// ParseCursor decodes a position in a list by time. An empty text is the start of the list.
func ParseCursor(text string) (c cursor, _ error) {
	if text == "" {
		for i := range c {
			c[i] = tables.FirstJobKey
		}
		return c, nil
	}
	var keys []tables.JobKey
	data, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || json.Unmarshal(data, &keys) != nil || len(keys) != streams {
		return c, errBadCursor
	}
	for _, k := range keys {
		if !isStorable(k.ID) {
			return c, errBadCursor
		}
	}
	return cursor(keys), nil
}

// idCursor is where a list by id continues: at ID, with the jobs up to Rank.
type idCursor struct {
	ID   string
	Rank int64
}

func (c idCursor) String() string {
	return base64.RawURLEncoding.EncodeToString(fmt.Appendf(nil, "%d %s", c.Rank, c.ID))
}

// ParseIDCursor decodes a position in a list by id. An empty text is the start of the list.
func ParseIDCursor(text string) (c idCursor, _ error) {
	if text == "" {
		return c, nil
	}
	data, undecoded := base64.RawURLEncoding.DecodeString(text)
	number, id, _ := strings.Cut(string(data), " ")
	rank, err := strconv.ParseInt(number, 10, 64)
	if undecoded != nil || err != nil || rank < 0 || !isStorable(id) {
		return c, errBadCursor
	}
	return idCursor{ID: id, Rank: rank}, nil
}
