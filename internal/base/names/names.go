// Package names checks texts that identify something, so that every engine keeps them and
// can index them.
package names

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/quorate/quorate/store/engine"
)

// Longest is the most that store.Limits allows. Other processes may have other limits than this one.
const Longest = 1300

// Check returns an [*engine.InvalidError] for field if name is empty, longer than limit
// bytes, or a text that some engine would refuse or change.
func Check(field, name string, limit int) error {
	reason := ""
	switch {
	case name == "":
		reason = "is empty"
	case len(name) > limit:
		reason = fmt.Sprintf("is %d bytes, above the limit of %d", len(name), limit)
	case strings.IndexByte(name, 0) >= 0:
		reason = "contains a NUL character"
	case !utf8.ValidString(name):
		reason = "is not valid UTF-8"
	case IsBlobLiteral(name):
		reason = "has the shape of a blob literal (x'...'), which rqlite would store as a blob"
	default:
		return nil
	}
	return &engine.InvalidError{Field: field, Reason: reason, TooLarge: len(name) > limit}
}

// IsBlobLiteral reports whether rqlite may take the text for a blob: after trimming white
// space an x or X and a quoted string to the end.
func IsBlobLiteral(s string) bool {
	if len(s) < 3 || strings.IndexByte(s, '\'') < 0 {
		return false
	}
	s = strings.TrimSpace(s)
	isQuoted := len(s) >= 3 && s[1] == '\'' && s[len(s)-1] == '\''
	return isQuoted && (s[0] == 'x' || s[0] == 'X')
}

// PrefixEnd returns the first text after all that begin with prefix, or "" if there is none.
func PrefixEnd(prefix string) string {
	runes := []rune(strings.TrimRight(prefix, string(utf8.MaxRune)))
	if last := len(runes) - 1; last >= 0 {
		for runes[last]++; !utf8.ValidRune(runes[last]); {
			runes[last]++
		}
	}
	return string(runes)
}
