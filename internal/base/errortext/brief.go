package errortext

import "strings"

// briefBytes is how much of an error a list shows.
const briefBytes = 240

// Brief returns an error as lists show it: its first line, shortened if that is long.
func Brief(text string) string { return Shorten(FirstLine(text), briefBytes) }

// Shorten replaces the middle of a text that is longer than limit bytes with "…". The end stays, because that is where a
// wrapped error has its cause.
func Shorten(text string, limit int) string {
	if len(text) > limit {
		text = strings.ToValidUTF8(text[:limit/2], "") + "…" + strings.ToValidUTF8(text[len(text)-limit/2:], "")
	}
	return strings.ToValidUTF8(text, "\uFFFD")
}
