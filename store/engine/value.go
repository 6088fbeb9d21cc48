package engine

import (
	"math"
	"strconv"
	"time"
)

// Kind is the type of a [Value].
type Kind uint8

// The kinds of values. Null is the zero value.
const (
	KindNull Kind = iota
	KindInt
	KindFloat
	KindText
	KindBlob // the store writes none, but others may
	KindNow  // only ever bound, never read: see [Now]
)

// String returns the kind's name.
func (k Kind) String() string {
	switch k {
	case KindNull:
		return "null"
	case KindInt:
		return "integer"
	case KindFloat:
		return "real"
	case KindText:
		return "text"
	case KindBlob:
		return "blob"
	case KindNow:
		return "now"
	}
	return "invalid"
}

// Value is a parameter or column value: null, an int64, a float64, text or a blob. It is immutable,
// and its zero value is null. Unlike an interface value, it needs no allocation, which matters in
// batches with thousands of parameters.
type Value struct {
	text    string
	bits    uint64
	kind    Kind
	untyped bool
}

// Null returns a Value that represents SQL NULL.
func Null() Value { return Value{} }

// Int returns an integer value.
func Int(v int64) Value { return Value{kind: KindInt, bits: uint64(v)} }

// Float returns a floating-point value. v must be finite.
func Float(v float64) Value { return Value{kind: KindFloat, bits: math.Float64bits(v)} }

// Text returns a text value.
func Text(v string) Value { return Value{kind: KindText, text: v} }

// Untyped returns a text value that PostgreSQL converts to the parameter's type, such as uuid or
// timestamptz. On other databases, it is the same as [Text].
func Untyped(v string) Value { return Value{kind: KindText, text: v, untyped: true} }

// IsUntyped reports whether v was created by [Untyped], and so is text that PostgreSQL converts to
// the parameter's type.
func (v Value) IsUntyped() bool { return v.untyped }

// Blob returns a blob value; v holds its bytes.
func Blob(v string) Value { return Value{kind: KindBlob, text: v} }

// Now returns a parameter that the engine replaces with the current time plus offset, in Unix
// microseconds. The offset is rounded up to a microsecond. All Now parameters in one call use the
// same instant, even if the engine resends the request.
//
// SQLite uses the host's clock and PostgreSQL the server's, both read inside the transaction.
// rqlite's nodes have no common clock, so its engine uses the clock of this process.
func Now(offset time.Duration) Value {
	us := offset / time.Microsecond
	if offset%time.Microsecond > 0 {
		us++
	}
	return Value{kind: KindNow, bits: uint64(us)}
}

// At converts a value from [Now] to an integer value: t plus the offset, in Unix microseconds. It
// returns any other value unchanged. Engines use it to bind parameters.
func (v Value) At(t time.Time) Value {
	if v.kind != KindNow {
		return v
	}
	return Int(t.UnixMicro() + int64(v.bits))
}

// Offset returns the offset that was passed to [Now], in microseconds. The boolean is false if the
// value was not created by Now.
func (v Value) Offset() (int64, bool) { return int64(v.bits), v.kind == KindNow }

// Kind returns the type of the value.
func (v Value) Kind() Kind { return v.kind }

// IsNull reports whether the value is null.
func (v Value) IsNull() bool { return v.kind == KindNull }

// Int returns the integer and true, or false if the value is of another kind.
func (v Value) Int() (int64, bool) { return int64(v.bits), v.kind == KindInt }

// Float returns the value as a float64, and reports whether that is possible. It also accepts
// integers that a float64 represents exactly, because JSON does not distinguish 3.0 from 3.
func (v Value) Float() (float64, bool) {
	switch v.kind {
	case KindFloat:
		return math.Float64frombits(v.bits), true
	case KindInt:
		f := float64(int64(v.bits))
		return f, math.Abs(f) < 1<<63 && int64(f) == int64(v.bits)
	}
	return 0, false
}

// Text returns the text and true, or false if the value is of another kind.
func (v Value) Text() (string, bool) { return v.text, v.kind == KindText }

// Bytes returns the bytes of a text or blob and true, or false for other kinds.
func (v Value) Bytes() (string, bool) {
	return v.text, v.kind == KindText || v.kind == KindBlob
}

// Size returns the approximate number of bytes that the value adds to a request.
func (v Value) Size() int { return len(v.text) + 8 }

// String formats the value for display, with text and blobs in quotes.
func (v Value) String() string {
	switch v.kind {
	case KindInt:
		return strconv.FormatInt(int64(v.bits), 10)
	case KindFloat:
		return strconv.FormatFloat(math.Float64frombits(v.bits), 'g', -1, 64)
	case KindText, KindBlob:
		return strconv.Quote(v.text)
	case KindNow:
		return "now" + signed(int64(v.bits)) + "us"
	}
	return "null"
}

func signed(n int64) string {
	if n < 0 {
		return strconv.FormatInt(n, 10)
	}
	return "+" + strconv.FormatInt(n, 10)
}
