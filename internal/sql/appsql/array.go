package appsql

import (
	"database/sql/driver"
	"encoding/json"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// Array is a slice as PostgreSQL writes an array. That of a nil slice is empty, and stands for NULL.
type Array string

// arrayMark begins neither a time nor JSON.
const arrayMark = "array "

// ArrayText returns the array of an argument, if it is one.
func ArrayText(arg string) (text string, ok bool) { return strings.CutPrefix(arg, arrayMark) }

// isList reports whether an argument is a slice to which database/sql gives no meaning.
func isList(arg any) bool {
	_, hasValue := arg.(driver.Valuer)
	t := reflect.TypeOf(arg)
	return !hasValue && t != nil && t.Kind() == reflect.Slice && t.Elem().Kind() != reflect.Uint8
}

var escapeElement = strings.NewReplacer(`\`, `\\`, `"`, `\"`)

func arrayOf(list reflect.Value) (Array, error) {
	if list.IsNil() {
		return "", nil
	}
	elements := make([]string, list.Len())
	for i := range elements {
		var err error
		if elements[i], err = elementOf(list.Index(i).Interface()); err != nil {
			return "", fmt.Errorf("element %d: %w", i, err)
		}
	}
	return Array("{" + strings.Join(elements, ",") + "}"), nil
}

// elementOf refuses the values whose text would depend on the type of the array.
func elementOf(arg any) (string, error) {
	if isList(arg) { // before it is converted, since a slice may contain itself
		return "", fmt.Errorf("a slice cannot hold %T", arg)
	}
	converted, err := convert(arg)
	if err != nil {
		return "", err
	}
	switch v := converted.(type) {
	case bool:
		return strconv.FormatBool(v), nil
	case json.RawMessage:
		converted = string(v)
	case time.Time:
		return `"` + postgresTime(v) + `"`, nil
	}
	value, err := encode(converted, &engine.Traits{Dialect: engine.PostgreSQL})
	if err != nil {
		return "", err
	}
	if value.IsNull() {
		return "NULL", nil
	}
	if !value.IsUntyped() {
		return "", fmt.Errorf("a slice cannot hold %T: pass texts", arg)
	}
	text, _ := value.Text()
	return `"` + escapeElement.Replace(text) + `"`, nil
}
