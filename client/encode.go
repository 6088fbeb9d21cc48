package client

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/store/engine"
)

// appendStatements appends the request body for stmts: an array of arrays, each
// with the SQL text and its parameters. Integers keep all their digits, reals
// always look like reals (1.0, not 1, which would be bound as an integer), and
// text is quoted without the escaping for HTML that encoding/json adds.
func appendStatements(buf []byte, stmts []engine.Statement) ([]byte, error) {
	var now time.Time // what values of engine.Now stand for, read once
	buf = append(buf, '[')
	for i := range stmts {
		if i > 0 {
			buf = append(buf, ',')
		}
		s := &stmts[i]
		// The server leaves an empty statement out of its results, so that they
		// would no longer match the list.
		if s.SQL == "" || !utf8.ValidString(s.SQL) {
			return buf, &engine.InvalidError{Field: fmt.Sprintf("statement %d", i), Reason: "is empty or not UTF-8"}
		}
		buf = append(buf, '[')
		sql, args := pack(s)
		buf = jsontext.AppendValid(buf, sql)
		for _, arg := range args {
			buf = append(buf, ',')
			v := arg
			if v.Kind() == engine.KindNow {
				if now.IsZero() {
					now = time.Now()
				}
				v = v.At(now)
			}
			var problem string
			if buf, problem = appendValue(buf, v); problem != "" {
				return buf, &engine.InvalidError{Field: fmt.Sprintf("statement %d, parameter %d", i, slices.Index(s.Args, arg)+1), Reason: problem}
			}
		}
		buf = append(buf, ']')
	}
	return append(buf, ']'), nil
}

func appendValue(buf []byte, v engine.Value) (out []byte, problem string) {
	switch v.Kind() {
	case engine.KindNull:
		return append(buf, "null"...), ""
	case engine.KindInt:
		n, _ := v.Int()
		return strconv.AppendInt(buf, n, 10), ""
	case engine.KindFloat:
		f, _ := v.Float()
		if math.IsNaN(f) || math.IsInf(f, 0) {
			return buf, "is not finite"
		}
		return appendReal(buf, f), ""
	case engine.KindText:
		s, _ := v.Text()
		if !utf8.ValidString(s) {
			return buf, "is not UTF-8"
		}
		if looksLikeBlob(s) {
			return buf, "has the form x'…', which rqlite would store as a blob; pass bytes and cast them to text"
		}
		return jsontext.AppendValid(buf, s), ""
	case engine.KindBlob:
		b, _ := v.Bytes()
		return appendBytes(buf, b), ""
	}
	return buf, "is of an unknown kind"
}

// appendReal appends a real in the shortest form that reads back as the same
// real, with a fraction or an exponent in it.
func appendReal(buf []byte, f float64) []byte {
	start := len(buf)
	buf = strconv.AppendFloat(buf, f, 'g', -1, 64)
	for _, c := range buf[start:] {
		if c == '.' || c == 'e' {
			return buf
		}
	}
	return append(buf, ".0"...)
}

// appendBytes appends a blob as an array of numbers, which rqlite binds as such.
func appendBytes(buf []byte, b string) []byte {
	buf = append(buf, '[')
	for i := range len(b) {
		if i > 0 {
			buf = append(buf, ',')
		}
		buf = strconv.AppendUint(buf, uint64(b[i]), 10)
	}
	return append(buf, ']')
}

// looksLikeBlob reports whether rqlite 8.31 and later would bind text as a
// blob: white space aside, x or X and hexadecimal digits in quotes.
func looksLikeBlob(s string) bool {
	// Nearly every text fails here.
	if len(s) < 3 || !maybeBlob(s) {
		return false
	}
	s = strings.TrimFunc(s, unicode.IsSpace)
	isQuoted := len(s) >= 3 && s[1] == '\'' && s[len(s)-1] == '\''
	if !isQuoted || s[0] != 'x' && s[0] != 'X' {
		return false
	}
	digits := s[2 : len(s)-1]
	if len(digits)%2 != 0 {
		return false
	}
	for i := range len(digits) {
		c := digits[i] | 0x20
		isDigit := digits[i] >= '0' && digits[i] <= '9'
		isHexLetter := c >= 'a' && c <= 'f'
		if !isDigit && !isHexLetter {
			return false
		}
	}
	return true
}

// maybeBlob is true for text whose first byte is x, X or may begin white space.
func maybeBlob(s string) bool {
	switch c := s[0]; {
	case c == 'x', c == 'X', c <= ' ', c >= utf8.RuneSelf:
		return true
	}
	return false
}
