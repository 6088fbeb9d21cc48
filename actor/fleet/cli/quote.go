package cli

import (
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// quote returns a word as it must be typed in a shell. A word that would not survive being printed
// and pasted is written with escapes, as $'…'.
func quote(word string) string {
	const plain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.:/@+,"
	needsEscape := func(r rune) bool { return !unicode.IsPrint(r) || r == utf8.RuneError }
	if word != "" && strings.Trim(word, plain) == "" {
		return word
	}
	if !strings.ContainsFunc(word, needsEscape) {
		return "'" + strings.ReplaceAll(word, "'", `'\''`) + "'"
	}
	var b strings.Builder
	for word != "" {
		r, size := utf8.DecodeRuneInString(word)
		switch {
		case r == '\n':
			b.WriteString(`\n`)
		case needsEscape(r) || strings.ContainsRune(`'\!`, r):
			for i := range size {
				fmt.Fprintf(&b, `\%03o`, word[i])
			}
		default:
			b.WriteRune(r)
		}
		word = word[size:]
	}
	return "$'" + b.String() + "'"
}

// argument is quote for a word that must not be taken for a flag.
func argument(word string) string {
	if strings.HasPrefix(word, "-") {
		return "-- " + quote(word)
	}
	return quote(word)
}
