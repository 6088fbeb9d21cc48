package names

import (
	"unicode"
	"unicode/utf8"
)

// EndsWithSeparator reports whether a prefix cannot run into the name or number behind it, as "customer/7" does into "customer/70".
func EndsWithSeparator(prefix string) bool {
	last, _ := utf8.DecodeLastRuneInString(prefix)
	return prefix != "" && !unicode.In(last, unicode.Letter, unicode.Number, unicode.Mark)
}
