// Package stream writes and follows the streams of executions.
//
// A stream is a chain of rows: see [plan.StreamRow]. A row takes one place for each KiB, so a range of
// places bounds both rows and bytes, for what is kept as for what one request reads. A cursor names a row by
// place and token, and a reader goes on only while that row is there. So one test finds all gaps: a stream
// that was trimmed, one that was deleted, and a database that went back.
//
// A writer stops once it finds another's row behind its own. So it cannot write between the rows of its successor,
// even if their clocks differ. The rows of a child at a chosen id name its parent, so that an erasure can empty them
// where others share that id.
package stream

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/store"
)

const (
	maxData    = 64 << 10
	maxKey     = 2 << 10 // only the id of another service's event can be longer
	placeBytes = 1 << 10
	tokenSize  = 16
)

// ErrGap is fleet.ErrGap.
var ErrGap = errors.New("the stream no longer has the entry to go on from: it was deleted, or has moved on too far")

// Entry converts to a fleet.Entry. Its JSON without the cursor is a stored format.
type Entry[T any] struct {
	Cursor  string    `json:"cursor,omitempty"`
	Key     string    `json:"key"`
	Attempt string    `json:"attempt"`
	At      time.Time `json:"at"`
	Data    T         `json:"data"`
	Void    bool      `json:"void,omitempty"`
}

// NewToken returns a text that tells rows or attempts apart.
func NewToken() string { return ids.Random()[:tokenSize] }

// Encode returns the text of an entry.
func Encode[T any](key, attempt string, value T) (string, error) {
	data, err := strictjson.Marshal(value)
	if err == nil {
		data, err = jsontext.Check(data, jsontext.MaxDepth-1) // or no follower could read it
	}
	if err != nil {
		return "", &store.InvalidError{Field: "value", Reason: "cannot be encoded: " + err.Error()}
	} else if len(data) > maxData {
		return "", &store.InvalidError{Field: "value", Reason: fmt.Sprintf("has %d bytes, above the limit of %d", len(data), maxData), TooLarge: true}
	}
	b := jsontext.AppendQuoted(append(make([]byte, 0, 256), `{"key":`...), errortext.Storable(key, maxKey))
	b = append(append(append(b, `,"attempt":"`...), attempt...), `","at":"`...)
	return string(time.Now().UTC().AppendFormat(b, time.RFC3339Nano)) + `","data":` + data + `}`, nil
}

// cursor names a row. The zero value stands before the oldest one that is kept.
type cursor struct {
	place int64
	token string
}

func (c cursor) String() string { return strconv.FormatInt(c.place, 10) + "-" + c.token }

// ParseCursor decodes the cursor of an entry. An empty text is the start of the stream.
func ParseCursor(text string) (cursor, error) {
	if text == "" {
		return cursor{}, nil
	}
	digits, token, _ := strings.Cut(text, "-")
	place, err := strconv.ParseUint(digits, 10, 62)
	if err != nil || len(token) != tokenSize || strings.Trim(token, "0123456789abcdef") != "" {
		return cursor{}, &store.InvalidError{Field: "after", Reason: "is not the cursor of an entry"}
	}
	return cursor{int64(place), token}, nil
}

// row is an entry as it is stored.
type row struct {
	cursor
	text string
}

// Decode returns the entry that is stored at a cursor. The entry has its cursor even if there is an error.
func Decode[T any](id string, at cursor, encoded string) (Entry[T], error) {
	e, data := Entry[T]{Cursor: at.String()}, ""
	stored, err := jsontext.Check(encoded, jsontext.MaxDepth)
	for key, text := range jsontext.Parts(stored) { // encoding/json would take as long as writing the entry
		switch {
		case key == `"data"`:
			data = text
		case key == `"void"`:
			e.Void = text == "true"
		case key == `"at"`:
			err = cmp.Or(err, e.At.UnmarshalJSON([]byte(text)))
		case key == `"key"` && text[0] == '"':
			e.Key = jsontext.Unquote(text)
		case key == `"attempt"` && text[0] == '"':
			e.Attempt = jsontext.Unquote(text)
		}
	}
	if err == nil && data == "" {
		err = errors.New("it has no data")
	}
	if err != nil {
		return e, &store.InvalidDataError{ID: id, Reason: fmt.Sprintf("entry %s of its stream: %v", e.Cursor, err)}
	}
	if e.Void {
		return e, nil
	}
	if err := strictjson.Unmarshal(data, &e.Data); err != nil {
		return e, fmt.Errorf("entry %s of the stream of %q does not fit %s: %w", e.Cursor, id, reflect.TypeFor[T](), err)
	}
	return e, nil
}
