package invoke

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"

	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/internal/statejson"
	"github.com/quorate/quorate/internal/strictjson"
)

// EncodeCheckpoint refuses a value that would not decode to the same again.
func EncodeCheckpoint[T any](value T) (string, error) {
	text, err := statejson.New(reflect.TypeFor[T]()).Encode("{}", new(string), &value)
	return text, fault.Permanent(err)
}

// DecodeCheckpoint returns the value of a stored one.
func DecodeCheckpoint[T any](name, text string) (T, error) {
	var value, zero T
	var compact bytes.Buffer
	err := json.Compact(&compact, []byte(text)) // anybody may have written the row
	if err == nil {
		err = strictjson.Unmarshal(compact.String(), &value)
	}
	if err != nil {
		return zero, CheckpointError(name, fault.Permanent(fmt.Errorf("the stored value does not fit %s: %w", reflect.TypeFor[T](), err)))
	}
	return value, nil
}

// CheckpointError adds the name to an error.
func CheckpointError(name string, err error) error {
	return fmt.Errorf("checkpoint %.200q: %w", name, err)
}
