// Package errortext decides which error messages report the same failure, and how much of one is stored.
package errortext

import (
	"regexp"
	"strings"
	"unicode"
)

// Blank holds the characters that [FirstLine] trims.
const Blank = " \t\r\n"

// FirstLine returns the first line of text that is not blank, without white space around it.
func FirstLine(text string) string {
	line, _, _ := strings.Cut(strings.TrimLeft(text, Blank), "\n")
	return strings.TrimRight(line, Blank)
}

// Kind returns the first line of text with a # for each word that holds a digit, except status
// codes. Errors of one kind differ only in ids, addresses, amounts and the like. A word ends at a
// letter outside ASCII, since ids rarely have one and many scripts put no space around an id.
func Kind(text string) string {
	text = FirstLine(text)
	var b strings.Builder
	for at := 0; at < len(text); {
		start := at + span(text[at:], false)
		end := start + span(text[start:], true)
		b.WriteString(text[at:start])
		if word := text[start:end]; strings.ContainsFunc(word, unicode.IsDigit) && !isStatusCode(text[:start], word, text[end:]) {
			b.WriteByte('#')
		} else {
			b.WriteString(word)
		}
		at = end
	}
	return b.String()
}

// span returns the length of the word, or of the gap between words, at the start of text.
func span(text string, word bool) int {
	if n := strings.IndexFunc(text, func(r rune) bool { return word != mayBeInID(r) }); n >= 0 {
		return n
	}
	return len(text)
}

func mayBeInID(r rune) bool {
	return unicode.IsDigit(r) || r <= unicode.MaxASCII && unicode.IsLetter(r)
}

var (
	beforeCode     = regexp.MustCompile(`(?i)(^|[^a-z])(status|(status|error|exit|response)?code|http(/[\d.]+ )?|error|errno|sqlstate)["']?\s*[:=(]?\s*["'-]?$`)
	beforeHTTPCode = regexp.MustCompile(`(?i)(^|: |[(\[]|\b(returned|responded|response|answered|replied|received|got|with) )$`)
	continued      = regexp.MustCompile(`^[.:/-]\w`)
)

// isStatusCode recognises a short word after a keyword, as in "exit status 2" and "SQLSTATE 40P01",
// and an HTTP error code where messages usually have one, as in "gateway: 503".
func isStatusCode(before, word, after string) bool {
	if len(word) > 6 || continued.MatchString(after) { // an id, or the start of an address
		return false
	}
	if strings.HasPrefix(word, "0x") && strings.HasSuffix(before, "(") { // an argument in a panic's stack
		return false
	}
	before = before[max(0, len(before)-32):]
	isThreeDigits := len(word) == 3 && strings.Trim(word, "0123456789") == ""
	isHTTP := isThreeDigits && (word[0] == '4' || word[0] == '5')
	return beforeCode.MatchString(before) || isHTTP && beforeHTTPCode.MatchString(before)
}

// Equal reports whether filter is text itself or its first line.
func Equal(filter, text string) bool {
	filter = strings.Trim(filter, Blank)
	return filter == FirstLine(text) || filter == strings.Trim(text, Blank)
}

// Contains reports whether part is in text, ignoring case.
func Contains(text, part string) bool {
	return strings.Contains(strings.ToLower(text), strings.ToLower(part))
}
