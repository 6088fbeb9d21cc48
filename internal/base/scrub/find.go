package scrub

import (
	"encoding/base64"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// needle is one form in which a secret is searched for. Escapes are no forms of
// their own: they are understood while the text is read.
type needle struct {
	text   string
	base64 bool // it is the middle of a longer base64 text, which is hidden whole
	alone  bool // it counts only where it is no part of a word
}

// minInside is the length from which a secret is hidden inside words and in base64.
const minInside = 4

func (s *Scrubber) add(secret string) {
	short := len(secret) < minInside
	forms := []needle{{text: secret, alone: short}}
	if strings.Contains(secret, " ") {
		// So forms write a space. A plus of the secret is escaped there.
		forms = append(forms, needle{text: strings.ReplaceAll(secret, " ", "+"), alone: short})
	}
	if !short {
		for rest := range 3 {
			for _, enc := range []*base64.Encoding{base64.RawStdEncoding, base64.RawURLEncoding} {
				forms = append(forms, needle{text: middle(enc, secret, rest), base64: true})
			}
		}
	}
	for _, n := range forms {
		if !slices.Contains(s.needles, n) {
			s.needles = append(s.needles, n)
			s.first[n.text[0]] = true
		}
	}
	for _, c := range []byte(escapes) {
		s.first[c] = true
	}
}

// middle returns the characters that encode nothing but the secret when it stands in
// a longer text, behind a number of bytes that leaves the given rest when divided by 3.
func middle(enc *base64.Encoding, secret string, rest int) string {
	text := enc.EncodeToString([]byte("..."[:rest] + secret))
	return text[(8*rest+5)/6 : 8*(rest+len(secret))/6] // a character holds 6 bits
}

// maxSteps bounds a search. Only a secret that consists of escapes comes near it.
const maxSteps = 1 << 20

// search looks for secrets in one text.
type search struct {
	*Scrubber
	cut   bool // the text goes on behind its end
	steps int  // characters compared
	found []span
}

// span is a part of a text.
type span struct{ from, to int }

// hide returns text without secrets. If the text was cut off, so is the end of the
// result, with which a secret may begin.
func (s *Scrubber) hide(text string, cut bool) string {
	if len(s.needles) == 0 {
		return text
	}
	f := search{Scrubber: s, cut: cut}
	f.layer(layer{text: text}, 2)
	if f.steps > maxSteps {
		return hidden
	}
	slices.SortFunc(f.found, func(a, b span) int { return a.from - b.from })
	var b strings.Builder
	at := 0
	for _, found := range f.found {
		if found.from >= at {
			b.WriteString(text[at:found.from])
			b.WriteString(hidden)
		}
		at = max(at, found.to)
	}
	if cut {
		text = text[:max(at, len(text)-longestEscape)]
	}
	b.WriteString(text[at:])
	return b.String()
}

// layer looks for secrets in l, and in what l says when one kind of escape is undone,
// so many times.
func (f *search) layer(l layer, times int) {
	for i := 0; i < len(l.text); i++ {
		if !f.first[l.text[i]] {
			continue
		}
		for _, n := range f.needles {
			to := f.match(n, l.text, i)
			if to < 0 {
				continue
			}
			from := i
			if n.base64 {
				for from > 0 && isBase64(l.text[from-1]) {
					from--
				}
				for to < len(l.text) && isBase64(l.text[to]) {
					to++
				}
			}
			f.found = append(f.found, l.span(from, to)) // they may overlap
		}
	}
	if times == 0 {
		return
	}
	for _, kind := range []byte(escapes) {
		if plain, ok := l.undo(kind); ok && f.steps <= maxSteps {
			f.layer(plain, times-1)
		}
	}
}

func isBase64(c byte) bool {
	switch {
	case c >= 'a' && c <= 'z', c >= 'A' && c <= 'Z', c >= '0' && c <= '9':
		return true
	}
	return strings.IndexByte("+/-_=", c) >= 0
}

// match returns the end of the needle if it begins at text[from], or -1.
func (f *search) match(n needle, text string, from int) int {
	to := f.compare(text, from, n.text)
	if to < 0 || !n.alone {
		return to
	}
	before, _ := utf8.DecodeLastRuneInString(text[:from])
	after, _ := utf8.DecodeRuneInString(text[to:])
	if inWord(before) || inWord(after) {
		return -1
	}
	return to
}

func inWord(r rune) bool { return r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r) }

// compare returns where needle ends in text if it begins at a position, or -1. Each of
// its characters may be escaped or not, and lines may be broken anywhere in it.
func (f *search) compare(text string, at int, needle string) int {
	for start := at; needle != ""; f.steps++ {
		if f.steps > maxSteps {
			return -1
		}
		if at == len(text) {
			if f.cut {
				return at
			}
			return -1
		}
		plain, width := unescape(text[at:])
		escaped := width > 0 && strings.HasPrefix(needle, plain)
		nearCut := f.cut && at > len(text)-longestEscape
		switch c := text[at]; {
		case c == needle[0]:
			// A backslash may stand for itself or begin an escape.
			if escaped {
				if to := f.compare(text, at+width, needle[len(plain):]); to >= 0 {
					return to
				}
			}
			at, needle = at+1, needle[1:]
		case escaped:
			at, needle = at+width, needle[len(plain):]
		case at > start && (c == '\n' || c == '\r'):
			at++
		case nearCut && width == 0 && strings.IndexByte(escapes, c) >= 0:
			return len(text) // the escape was cut
		default:
			return -1
		}
	}
	return at
}
