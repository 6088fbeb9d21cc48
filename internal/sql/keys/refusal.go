package keys

import (
	"errors"
	"fmt"
	"strings"

	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/store/engine"
)

// Refusal returns the name of the field for which the triggers have refused a write with the given message.
func Refusal(err error, message string) (field string, ok bool) {
	field, _, ok = cutRefusal(err, message)
	return field, ok
}

// cutRefusal finds a message of the triggers in an error. It returns the field that follows the message, and the text after
// that field. The field of a sorted key stands in angle brackets.
func cutRefusal(err error, message string) (field, rest string, ok bool) {
	refused, ok := errors.AsType[*engine.StatementError](err)
	if !ok {
		return "", "", false
	}
	_, text, ok := strings.Cut(refused.Message, message)
	if !ok {
		return "", "", false
	}
	if sorted, isSorted := strings.CutPrefix(text, "<"); isSorted {
		return strings.Cut(sorted, ">")
	}
	if end := strings.IndexFunc(text, endsName); end >= 0 {
		return text[:end], text[end:], true
	}
	return text, "", true
}

// HolderMayExpire reports whether the triggers have refused a key whose holder may have expired.
func HolderMayExpire(err error) bool {
	_, rest, _ := cutRefusal(err, declared.KeyTaken)
	return strings.HasPrefix(rest, declared.HolderMayExpire)
}

// Unstorable returns why the triggers could not store a key of a write, or nil if err has another cause.
func Unstorable(err error) *engine.InvalidError {
	for verdict, message := range declared.Refusals {
		if field, ok := Refusal(err, message); ok {
			return invalidKey(fmt.Sprintf("the key in the field %q", field), verdict)
		}
	}
	return nil
}

// invalidKey returns the error for a verdict that refuses a key.
func invalidKey(what string, v declared.Verdict) *engine.InvalidError {
	reason := map[declared.Verdict]string{
		declared.TooLong:         fmt.Sprintf("is longer than %d bytes", declared.MaxKeySize),
		declared.HasNUL:          "contains a NUL character",
		declared.TooManyElements: fmt.Sprintf("has a slice of more than %d elements", declared.MaxElements),
		declared.Misfit:          `has a value of another kind than the key declares; if the field's type has changed, drop the key with "quorate migrate -drop-key"`,
	}[v]
	return &engine.InvalidError{Field: what, Reason: reason, TooLarge: v == declared.TooLong || v == declared.TooManyElements}
}
