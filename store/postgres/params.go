package postgres

import (
	"encoding/binary"
	"fmt"
	"math"

	"github.com/quorate/quorate/store/engine"
)

// A statement's parameters on the server are its arguments. With Statement.Arrays, there is instead one array for each
// column of the arguments. With Statement.Expect, the expected number of rows is an additional, last parameter.

// arrayOf maps the OID of a type to the OID of its array type.
var arrayOf = map[uint32]uint32{oidBytes: 1001, oidText: 1009, oidInt8: 1016, oidFloat8: 1022}

// width returns the number of parameters that st.SQL must have, which excludes the parameter for Expect.
func width(st *engine.Statement) int {
	if st.Arrays {
		return len(st.Args) / st.Rows
	}
	return len(st.Args)
}

// elementType returns the type of a column's values, which is text if all are null.
func elementType(st *engine.Statement, column int) uint32 {
	for i, step := column, width(st); i < len(st.Args); i += step {
		if !st.Args[i].IsNull() {
			return typeOf(st.Args[i])
		}
	}
	return oidText
}

// checkArrays returns an error unless st's arguments form whole rows, with a single type in each column.
func checkArrays(st *engine.Statement) error {
	if st.Rows < 1 || len(st.Args)%st.Rows != 0 {
		return fmt.Errorf("%d arguments for %d rows", len(st.Args), st.Rows)
	}
	step := width(st)
	for column := range step {
		element := elementType(st, column)
		for i := column; i < len(st.Args); i += step {
			v := st.Args[i]
			if v.IsNull() {
				continue
			}
			if typeOf(v) != element || v.IsUntyped() || v.Kind() == engine.KindNow {
				return fmt.Errorf("argument %d does not fit the array of column %d", i+1, column+1)
			}
		}
	}
	return nil
}

// paramCount returns the number of parameters that are sent for st, including the parameter for Expect.
func paramCount(st *engine.Statement) int {
	if st.Expect > 0 {
		return width(st) + 1
	}
	return width(st)
}

// paramType returns the type of st's parameter i, or 0 if the server chooses it. now is true if the argument is an
// [engine.Now].
func paramType(st *engine.Statement, i int) (oid uint32, now bool) {
	switch {
	case i == width(st):
		return oidInt8, false
	case st.Arrays:
		return arrayOf[elementType(st, i)], false
	case adapts(st, i):
		return 0, false
	}
	return typeOf(st.Args[i]), st.Args[i].Kind() == engine.KindNow
}

// arguments holds the encoded parameters of one statement. It is reused for the next statement as soon as the driver
// has copied them into its send buffer.
type arguments struct {
	buf     []byte
	values  [][]byte
	formats []int16
	types   []uint32
}

// set encodes the parameters of st. types has the parameter types from describe, and is needed only if an argument
// adapts.
func (a *arguments) set(st *engine.Statement, types []parameter) {
	if size := encodedSize(st); size > cap(a.buf) {
		clear(a.values[:cap(a.values)]) // they point into the old buffer
		a.buf = make([]byte, 0, size+size/4)
	}
	a.buf, a.values, a.formats, a.types = a.buf[:0], a.values[:0], a.formats[:0], a.types[:0]
	for i := range paramCount(st) {
		from, format, null := len(a.buf), formatBinary, false
		oid, _ := paramType(st, i)
		switch {
		case i == width(st):
			a.buf = appendValue(a.buf, engine.Int(int64(st.Expect)))
		case st.Arrays:
			a.buf = appendArray(a.buf, st, i)
		case adapts(st, i):
			a.buf, format, oid = appendAdapted(a.buf, st.Args[i], types[i])
		default:
			a.buf, null = appendValue(a.buf, st.Args[i]), st.Args[i].IsNull()
			if st.Args[i].Kind() == engine.KindText {
				format = formatText
			}
		}
		value := a.buf[from:]
		if null {
			value = nil
		}
		a.values, a.formats, a.types = append(a.values, value), append(a.formats, format), append(a.types, oid)
	}
}

// encodedSize estimates the bytes of a statement's messages.
func encodedSize(st *engine.Statement) int {
	const perStatement, perValue = 256, 6
	n := perStatement
	for i := range st.Args {
		n += perValue + st.Args[i].Size()
	}
	return n
}

func appendValue(b []byte, v engine.Value) []byte {
	switch v.Kind() {
	case engine.KindInt:
		n, _ := v.Int()
		return binary.BigEndian.AppendUint64(b, uint64(n))
	case engine.KindNow:
		n, _ := v.Offset()
		return binary.BigEndian.AppendUint64(b, uint64(n))
	case engine.KindFloat:
		f, _ := v.Float()
		return binary.BigEndian.AppendUint64(b, math.Float64bits(f))
	}
	s, _ := v.Bytes()
	return append(b, s...)
}

// appendArray appends a column in the binary format of arrays.
func appendArray(b []byte, st *engine.Statement, column int) []byte {
	const dimensions, mayHaveNulls, firstIndex, null = 1, 1, 1, math.MaxUint32
	for _, n := range [...]uint32{dimensions, mayHaveNulls, elementType(st, column), uint32(st.Rows), firstIndex} {
		b = binary.BigEndian.AppendUint32(b, n)
	}
	for i, step := column, width(st); i < len(st.Args); i += step {
		at := len(b)
		b = binary.BigEndian.AppendUint32(b, null)
		if !st.Args[i].IsNull() {
			b = appendValue(b, st.Args[i])
			binary.BigEndian.PutUint32(b[at:], uint32(len(b)-at-4))
		}
	}
	return b
}
