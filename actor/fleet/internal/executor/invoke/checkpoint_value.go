package invoke

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"reflect"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/json/strictjson"
)

// Value is the encoded result of a Memo, or an encoded cursor.
type Value struct {
	Text string
	// Shape is that of the type that has written Text. It is stored with the checkpoint's requests, which may cost a
	// row, so it is empty if Text shows all fields of that type. Releases up to 0.12 did not store it.
	Shape statejson.Shape
}

// EncodeCheckpoint encodes value as JSON. It refuses a value that would not decode to the same value again.
func EncodeCheckpoint[T any](value T) (Value, error) {
	// The codec is made for states, which it merges with the stored one. A checkpoint has nothing to merge with.
	const nothingStored = "{}"
	unusedCache := new(string)
	t := reflect.TypeFor[T]()
	text, err := statejson.New(t).Encode(nothingStored, unusedCache, &value)
	if err != nil {
		return Value{}, fault.Permanent(err)
	}
	if statejson.ShowsAllFields(text, t) {
		return Value{Text: text}, nil
	}
	return Value{Text: text, Shape: statejson.ShapeOf(t)}, nil
}

// DecodeCheckpoint decodes the stored value of the checkpoint name.
func DecodeCheckpoint[T any](ctx context.Context, name string, stored Value) (T, error) {
	var value, zero T
	var compact bytes.Buffer
	err := json.Compact(&compact, []byte(stored.Text)) // Another program may have written the row, with any whitespace.
	if err == nil {
		err = strictjson.Unmarshal(compact.String(), &value)
	}
	if err != nil {
		err = fmt.Errorf("the stored value does not fit %s: %w", reflect.TypeFor[T](), err)
		return zero, CheckpointError(name, fault.BadValue(err))
	}
	from := statejson.Origin{Shape: cmp.Or(stored.Shape, statejson.Plain)}
	err = statejson.CheckRenamed(compact.String(), reflect.TypeFor[T](), from)
	if err != nil && !record.AcceptedFor(CallOf(ctx).Event).Covers(err) {
		return zero, CheckpointError(name, fault.BadValue(err))
	}
	return value, nil
}
