package cli

import (
	"fmt"
	"unicode"
	"unicode/utf8"
)

// hasStray reports whether a word begins or ends with a character that nobody types or sees: the CR of a line from a
// Windows file, a byte order mark, a tab, a space that does not break. An id may have one, so this only explains a miss.
func hasStray(word string) bool {
	first, _ := utf8.DecodeRuneInString(word)
	last, _ := utf8.DecodeLastRuneInString(word)
	return !unicode.IsPrint(first) || !unicode.IsPrint(last)
}

// strayText names a word for which hasStray holds.
func strayText(word string) string {
	return fmt.Sprintf("%s begins or ends with an invisible character, as a line of a Windows file does", quote(word))
}

// errIfStrayFilter is for filters that have selected nothing. That is no success if one of them is not what it looks like.
func (c *call) errIfStrayFilter() error {
	for _, g := range c.given {
		switch g.name {
		case "definition", "parent", "execution", "prefix", "label", "step", "error", "contains":
			if hasStray(g.value) {
				return fmt.Errorf("%w -%s: %s", errNoMatch, g.name, strayText(g.value))
			}
		}
	}
	return nil
}
