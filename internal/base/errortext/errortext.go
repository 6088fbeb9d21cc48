// Package errortext decides which error messages report the same failure, and how much of one is stored.
package errortext

import "strings"

// Blank holds the characters that [FirstLine] trims.
const Blank = " \t\r\n"

// FirstLine returns the first line of text that is not blank, without white space around it.
func FirstLine(text string) string {
	line, _, _ := strings.Cut(strings.TrimLeft(text, Blank), "\n")
	return strings.TrimRight(line, Blank)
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
