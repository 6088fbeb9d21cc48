package inboxrow

import "strings"

// A row keeps the first lines of a few errors before its last one. They stand in one text, a line each, the latest last.
const (
	mostEarlierErrors = 4
	earlierErrorBytes = 500
)

// EarlierErrors returns the lines of such a text.
func EarlierErrors(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(text, "\n")
}

// AddEarlierError returns such a text with one more error, and without the oldest if they are too many. An error without
// a text changes nothing.
func AddEarlierError(text, failure string) string {
	line, _, _ := strings.Cut(strings.TrimSpace(failure), "\n")
	if line == "" {
		return text
	}
	if len(line) > earlierErrorBytes {
		line = strings.ToValidUTF8(line[:earlierErrorBytes], "") + "..."
	}
	lines := append(EarlierErrors(text), line)
	return strings.Join(lines[max(0, len(lines)-mostEarlierErrors):], "\n")
}
