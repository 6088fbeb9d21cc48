package scrub

import (
	"html"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

const (
	// escapes are the characters with which escapes begin.
	escapes = "%\\&'\""

	// longestEscape is the length of the longest escape that is understood.
	longestEscape = 32
)

// layer is a text from which escapes have been removed, and which knows where each
// byte came from.
type layer struct {
	text string
	at   []int // where text[i] was; one more at the end. Nil: where it is.
}

// span returns where text[from:to] was.
func (l layer) span(from, to int) span {
	if l.at == nil {
		return span{from, to}
	}
	for to < len(l.text) && l.at[to] == l.at[to-1] { // one escape gave several bytes
		to++
	}
	return span{l.at[from], l.at[to]}
}

// undo removes one layer of the escapes that begin with kind. It reports false if there are
// none.
func (l layer) undo(kind byte) (layer, bool) {
	for first, width := 0, 0; width == 0; first++ {
		next := strings.IndexByte(l.text[first:], kind)
		if next < 0 {
			return l, false
		}
		first += next
		_, width = unescape(l.text[first:])
	}
	var b strings.Builder
	b.Grow(len(l.text))
	at := make([]int, 0, len(l.text)+1)
	for i := 0; i < len(l.text); {
		plain, width := l.text[i:i+1], 1
		if l.text[i] == kind {
			if p, w := unescape(l.text[i:]); w > 0 {
				plain, width = p, w
			}
		}
		b.WriteString(plain)
		for range len(plain) {
			at = append(at, l.span(i, i+1).from)
		}
		i += width
	}
	return layer{text: b.String(), at: append(at, l.span(0, len(l.text)).to)}, true
}

// unescape reads an escape at the beginning of a text. The width is 0 if there is none.
func unescape(text string) (plain string, width int) {
	if len(text) < 2 {
		return "", 0
	}
	switch text[0] {
	case '%':
		return code(text, 1, 2, 16)
	case '\\':
		return backslash(text)
	case '&':
		if end := strings.IndexByte(text[:min(len(text), longestEscape)], ';'); end > 0 {
			if plain := html.UnescapeString(text[:end+1]); len(plain) <= end {
				return plain, end + 1
			}
		}
	case '\'', '"': // doubled, as in SQL and CSV
		if text[1] == text[0] {
			return text[:1], 2
		}
	}
	return "", 0
}

// backslash reads an escape as JSON, Go, C or PostgreSQL write it.
func backslash(text string) (plain string, width int) {
	const letters, meanings = `abfnrtv`, "\a\b\f\n\r\t\v"
	switch c := text[1]; {
	case strings.IndexByte(letters, c) >= 0:
		i := strings.IndexByte(letters, c)
		return meanings[i : i+1], 2
	case c == 'x':
		return code(text, 2, 2, 16)
	case c >= '0' && c <= '3':
		return code(text, 1, 3, 8)
	case c == 'u', c == 'U':
		digits := 4
		if c == 'U' {
			digits = 8
		}
		r, ok := number(text, 2, digits, 16)
		if !ok {
			return "", 0
		}
		width = 2 + digits
		if utf16.IsSurrogate(rune(r)) && strings.HasPrefix(text[width:], `\u`) {
			if low, ok := number(text, width+2, 4, 16); ok {
				if pair := utf16.DecodeRune(rune(r), rune(low)); pair != utf8.RuneError {
					return string(pair), width + 6
				}
			}
		}
		return string(rune(r)), width
	case c >= '0' && c <= '9', c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z':
		return "", 0
	}
	return text[1:2], 2
}

// code reads digits that stand for one byte.
func code(text string, from, digits, base int) (plain string, width int) {
	n, ok := number(text, from, digits, base)
	if !ok || n > 0xff {
		return "", 0
	}
	return string([]byte{byte(n)}), from + digits
}

// number reads digits. It reports false if there are fewer.
func number(text string, from, digits, base int) (n int, ok bool) {
	if len(text) < from+digits {
		return 0, false
	}
	for _, c := range []byte(text[from : from+digits]) {
		d := strings.IndexByte("0123456789abcdef", c)
		if d < 0 {
			d = strings.IndexByte("0123456789ABCDEF", c)
		}
		if d < 0 || d >= base {
			return 0, false
		}
		n = n*base + d
	}
	return n, true
}
