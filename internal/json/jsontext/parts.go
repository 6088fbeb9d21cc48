package jsontext

import (
	"iter"
	"strings"
)

// Parts yields the members of a valid compact object, with their keys still quoted, or the
// elements of an array, with empty keys. It yields nothing for any other value.
func Parts(text string) iter.Seq2[string, string] {
	return func(yield func(key, value string) bool) {
		if !isContainer(text) {
			return
		}
		for i := 1; i < len(text)-1; i++ { // after the bracket or the comma
			key := ""
			if text[0] == '{' {
				end := SkipString(text, i)
				key, i = text[i:end], end+1
			}
			end := SkipValue(text, i)
			if !yield(key, text[i:end]) {
				return
			}
			i = end
		}
	}
}

// Rewrite replaces each value that [Parts] yields by what f returns, and omits it if f
// returns false.
func Rewrite(text string, f func(key, value string) (string, bool)) string {
	if !isContainer(text) {
		return text
	}
	var b strings.Builder
	b.WriteByte(text[0])
	for key, value := range Parts(text) {
		value, keep := f(key, value)
		if !keep {
			continue
		}
		if b.Len() > 1 {
			b.WriteByte(',')
		}
		if key != "" {
			b.WriteString(key)
			b.WriteByte(':')
		}
		b.WriteString(value)
	}
	b.WriteByte(text[len(text)-1])
	return b.String()
}

func isContainer(text string) bool { return text != "" && (text[0] == '{' || text[0] == '[') }
