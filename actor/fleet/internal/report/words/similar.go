package words

import (
	"fmt"
	"strings"
)

// DidYouMean returns ` (did you mean "x"?)` for the name that typed most resembles, or "" if none is
// close.
func DidYouMean(typed string, names []string) string {
	typed = strings.ToLower(strings.TrimSpace(typed))
	hint, least := "", min(len(typed)/3, 2)+1
	for _, name := range names {
		lower := strings.ToLower(name)
		d := distance(typed, lower, least)
		if len(typed) >= 3 && strings.HasPrefix(lower, typed) {
			d = min(d, 1)
		}
		if d < least {
			hint, least = fmt.Sprintf(" (did you mean %q?)", name), d
		}
	}
	return hint
}

// distance counts the insertions, deletions, substitutions and swaps that turn a into b, up to a
// small limit.
func distance(a, b string, limit int) int {
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	if a == "" || b == "" || limit == 0 {
		return min(len(a)+len(b), limit)
	}
	d := min(distance(a[1:], b, limit-1), distance(a, b[1:], limit-1), distance(a[1:], b[1:], limit-1))
	hasTwoMore := len(a) > 1 && len(b) > 1
	if hasTwoMore && a[0] == b[1] && a[1] == b[0] {
		d = min(d, distance(a[2:], b[2:], limit-1))
	}
	return d + 1
}
