// Package ids makes identifiers of 128 bits, written as 32 hexadecimal digits.
package ids

import (
	"crypto/rand"
	"encoding/binary"
	"encoding/hex"
	"strconv"
	"strings"
	"time"
)

// Random returns a random identifier that cannot be guessed. The bits come from the
// system: a generator of our own would repeat itself in every clone of a virtual
// machine.
func Random() string {
	var b [16]byte
	_, _ = rand.Read(b[:]) // never fails
	return text(b)
}

// RandomAfter returns a prefix followed by 16 random digits.
func RandomAfter(prefix string) string {
	var b [8]byte
	_, _ = rand.Read(b[:])
	return prefix + string(hex.AppendEncode(make([]byte, 0, 16), b[:]))
}

// Ordered returns an identifier that begins with the time in milliseconds, followed
// by 80 random bits, as UUID version 7 does. Identifiers made about the same time lie
// side by side in an index, so writing many of them touches few of its pages.
func Ordered() string { return OrderedAt(time.Now()) }

// OrderedAt returns an identifier as Ordered does at another time.
func OrderedAt(t time.Time) string {
	var b [16]byte
	binary.BigEndian.PutUint64(b[:8], uint64(t.UnixMilli())<<16)
	_, _ = rand.Read(b[6:])
	return text(b)
}

// TimeOf returns the time with which an identifier from [OrderedAt] begins. id must have at least 12 characters.
func TimeOf(id string) time.Time {
	ms, _ := strconv.ParseInt(id[:12], 16, 64)
	return time.UnixMilli(ms)
}

// Cut returns what stands before the identifier with which a text ends, and whether it ends with one.
func Cut(text string) (prefix string, found bool) {
	begin := len(text) - 32
	if begin < 0 || strings.Trim(text[begin:], "0123456789abcdef") != "" {
		return "", false
	}
	return text[:begin], true
}

// IsUnder reports whether a text is a prefix, which may be empty, followed by an identifier.
func IsUnder(text, prefix string) bool {
	before, found := Cut(text)
	return found && before == prefix
}

func text(b [16]byte) string {
	var digits [32]byte
	hex.Encode(digits[:], b[:])
	return string(digits[:])
}
