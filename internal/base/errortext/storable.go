package errortext

import "strings"

// MaxText is how much of an error is kept. It may quote whatever it likes.
const MaxText = 16 << 10

// Storable returns a text as valid UTF-8, cut after limit bytes with a mark that says so.
func Storable(text string, limit int) string {
	if text = strings.ToValidUTF8(text, "\uFFFD"); len(text) > limit {
		return strings.ToValidUTF8(text[:limit], "") + "..."
	}
	return text
}
