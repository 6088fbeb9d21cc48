package postgres

import (
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/quorate/quorate/store/engine"
)

// These are the OIDs of built-in types, which never change.
const (
	oidBool    = 16
	oidBytes   = 17
	oidInt8    = 20
	oidInt2    = 21
	oidInt4    = 23
	oidText    = 25
	oidFloat4  = 700
	oidFloat8  = 701
	oidVarchar = 1043
	oidNumeric = 1700
)

const (
	formatText   int16 = 0
	formatBinary int16 = 1
)

// typeOf returns the type that an argument is sent as; 0 lets the server choose.
func typeOf(v engine.Value) uint32 {
	switch v.Kind() {
	case engine.KindInt, engine.KindNow:
		return oidInt8
	case engine.KindFloat:
		return oidFloat8
	case engine.KindText:
		if !v.IsUntyped() {
			return oidText
		}
	case engine.KindBlob:
		return oidBytes
	}
	return 0
}

// checkText returns an error for text that PostgreSQL cannot store.
func checkText(s string) error {
	switch {
	case strings.IndexByte(s, 0) >= 0:
		return fmt.Errorf("a text with a NUL character, which PostgreSQL cannot hold")
	case !utf8.ValidString(s):
		return fmt.Errorf("a text that is not valid UTF-8")
	}
	return nil
}

// resultFormats returns the format to request for each column. It chooses binary for types whose text may lose
// precision or costs more to decode.
func resultFormats(fields []pgconn.FieldDescription) []int16 {
	if len(fields) == 0 {
		return nil
	}
	out := make([]int16, len(fields))
	for i := range fields {
		switch fields[i].DataTypeOID {
		case oidBool, oidInt2, oidInt4, oidInt8, oidFloat4, oidFloat8, oidBytes:
			out[i] = formatBinary
		}
	}
	return out
}

// decode converts a column to a value. Integers and booleans become integers. A numeric becomes an integer if its text
// is one, and otherwise a float. Types without their own kind of value become text.
func decode(f *pgconn.FieldDescription, raw []byte) (engine.Value, error) {
	if raw == nil {
		return engine.Null(), nil
	}
	if f.Format == formatBinary {
		return decodeBinary(f.DataTypeOID, raw)
	}
	s := string(raw)
	switch f.DataTypeOID {
	case oidBool:
		if s == "t" {
			return engine.Int(1), nil
		}
		return engine.Int(0), nil
	case oidInt2, oidInt4, oidInt8:
		n, err := strconv.ParseInt(s, 10, 64)
		return engine.Int(n), err
	case oidFloat4:
		x, err := strconv.ParseFloat(s, 32)
		return engine.Float(x), err
	case oidFloat8:
		x, err := strconv.ParseFloat(s, 64)
		return engine.Float(x), err
	case oidNumeric:
		if n, err := strconv.ParseInt(s, 10, 64); err == nil {
			return engine.Int(n), nil
		}
		x, err := strconv.ParseFloat(s, 64)
		return engine.Float(x), err
	case oidBytes:
		if len(s) < 2 || s[:2] != `\x` {
			return engine.Value{}, fmt.Errorf("the server returned a bytea value that is not in hex format")
		}
		b, err := hex.DecodeString(s[2:])
		return engine.Blob(string(b)), err
	}
	return engine.Text(s), nil
}

func decodeBinary(oid uint32, raw []byte) (engine.Value, error) {
	switch {
	case oid == oidBool && len(raw) == 1:
		return engine.Int(int64(raw[0])), nil
	case oid == oidInt2 && len(raw) == 2:
		return engine.Int(int64(int16(binary.BigEndian.Uint16(raw)))), nil
	case oid == oidInt4 && len(raw) == 4:
		return engine.Int(int64(int32(binary.BigEndian.Uint32(raw)))), nil
	case oid == oidInt8 && len(raw) == 8:
		return engine.Int(int64(binary.BigEndian.Uint64(raw))), nil
	case oid == oidFloat4 && len(raw) == 4:
		return engine.Float(float64(math.Float32frombits(binary.BigEndian.Uint32(raw)))), nil
	case oid == oidFloat8 && len(raw) == 8:
		return engine.Float(math.Float64frombits(binary.BigEndian.Uint64(raw))), nil
	case oid == oidBytes:
		return engine.Blob(string(raw)), nil
	}
	return engine.Value{}, fmt.Errorf("%d bytes for a value of type %d", len(raw), oid)
}
