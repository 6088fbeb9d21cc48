// Package jsontext reads and writes JSON (RFC 8259) as text. It builds no tree and changes no value:
// a document is a string, a value in it is a substring.
package jsontext

import (
	"fmt"
	"math/bits"
	"strconv"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// MaxDepth is how many objects and arrays may be open at once.
const MaxDepth = 1000

// maxText is the size in bytes from which a text is refused. Documents keep
// their offsets as uint32; databases stop well below this.
const maxText = 1<<31 - 1

// A SyntaxError says what is wrong with a text and where. It never quotes it.
type SyntaxError struct {
	Problem string
	Offset  int
}

// Error returns the problem and its place.
func (e *SyntaxError) Error() string {
	return fmt.Sprintf("%s at byte %d", e.Problem, e.Offset)
}

// A Scanner checks JSON text from front to back, looking at each byte once. It
// accepts exactly what encoding/json.Valid accepts, with its own depth limit.
type Scanner struct {
	Text   string
	Pos    int  // what was passed
	Spaced bool // white space between tokens was passed
	wide   bool // a byte above 0x7f was passed
}

// Next skips white space and returns the byte at Pos, or 0 at the end. A NUL
// byte starts no token, so 0 leads to a syntax error in both cases.
func (s *Scanner) Next() byte {
	if s.Pos < len(s.Text) {
		if c := s.Text[s.Pos]; c > ' ' {
			return c
		}
	}
	return s.skipSpace()
}

func (s *Scanner) skipSpace() byte {
	for s.Pos < len(s.Text) {
		c := s.Text[s.Pos]
		if !isSpace(c) {
			return c
		}
		s.Spaced = true
		s.Pos++
	}
	return 0
}

func isSpace(c byte) bool {
	switch c {
	case ' ', '\n', '\t', '\r':
		return true
	}
	return false
}

// Fail returns an error about the place that was reached.
func (s *Scanner) Fail(problem string) error {
	if s.Pos >= len(s.Text) {
		problem = "unexpected end"
	}
	return &SyntaxError{problem, s.Pos}
}

// end checks that nothing but white space follows.
func (s *Scanner) end() error {
	s.Next()
	if s.Pos < len(s.Text) {
		return s.Fail("unexpected character after the end")
	}
	return nil
}

// Value passes one value that may open up to depth levels.
func (s *Scanner) Value(depth int) error {
	switch c := s.Next(); c {
	case '{', '[':
		return s.container(depth)
	default:
		return s.scalar(c)
	}
}

// scalar passes a string, number or literal name that starts with c.
func (s *Scanner) scalar(c byte) error {
	switch c {
	case '"':
		return s.Quoted()
	case 't':
		return s.word("true")
	case 'f':
		return s.word("false")
	case 'n':
		return s.word("null")
	case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9':
		return s.Number()
	}
	return s.Fail("unexpected character")
}

// container passes an object or array. It keeps one bit per open level instead
// of recursing, so it needs neither heap nor a deep stack.
func (s *Scanner) container(limit int) error {
	var objects [MaxDepth/64 + 1]uint64
	depth := 0
	for {
		// A value starts here.
		switch c := s.Next(); c {
		case '{', '[':
			if depth >= limit {
				return s.Fail("too many nested levels")
			}
			s.Pos++
			object := c == '{'
			closing := byte(']')
			if object {
				closing = '}'
			}
			if s.Next() == closing {
				s.Pos++
				break
			}
			word, bit := depth>>6, uint64(1)<<(depth&63)
			depth++
			if !object {
				objects[word] &^= bit
				continue
			}
			objects[word] |= bit
			if err := s.Key(); err != nil {
				return err
			}
			continue
		default:
			if err := s.scalar(c); err != nil {
				return err
			}
		}

		// A value has ended: close levels until another one starts.
		for more := false; !more; {
			if depth == 0 {
				return nil
			}
			object := objects[(depth-1)>>6]>>((depth-1)&63)&1 == 1
			switch c := s.Next(); {
			case c == ',':
				s.Pos++
				if object {
					if err := s.Key(); err != nil {
						return err
					}
				}
				more = true
			case c == '}' && object, c == ']' && !object:
				s.Pos++
				depth--
			default:
				return s.Fail("unexpected character")
			}
		}
	}
}

// Key passes the name of an object's member and the colon.
func (s *Scanner) Key() error {
	if s.Next() != '"' {
		return s.Fail("unexpected character instead of a key")
	}
	if err := s.Quoted(); err != nil {
		return err
	}
	if s.Next() != ':' {
		return s.Fail("unexpected character instead of a colon")
	}
	s.Pos++
	return nil
}

// SkipKey is a faster Key for a name that needs no escape. It passes nothing unless that name and the colon are at Pos.
func (s *Scanner) SkipKey(name string) bool {
	rest, n := s.Text[s.Pos:], len(name)
	isThere := len(rest) >= n+3 && rest[0] == '"' && rest[n+1:n+3] == `":` && rest[1:n+1] == name
	if isThere {
		s.Pos += n + 3
	}
	return isThere
}

// Quoted passes a string; Pos is at its opening quote.
func (s *Scanner) Quoted() error {
	text, i, seen := s.Text, s.Pos+1, uint64(0)
	for {
		// Eight bytes at a time: most of a document is inside of strings.
		for i+8 <= len(text) {
			word := load64(text[i : i+8])
			seen |= word
			if special := quotes(word) | controls(word); special != 0 {
				i += bits.TrailingZeros64(special) / 8
				break
			}
			i += 8
		}
		if i >= len(text) {
			break
		}
		c := text[i]
		if c >= ' ' && c != '"' && c != '\\' { // only in the last seven bytes
			seen |= uint64(c)
			i++
			continue
		}
		if c == '"' {
			s.Pos = i + 1
			s.wide = s.wide || seen&highBits != 0
			return nil
		}
		s.Pos = i
		if c != '\\' {
			return s.Fail("control character in a string")
		}
		if i+1 >= len(text) {
			s.Pos = len(text)
			break
		}
		switch text[i+1] {
		case '"', '\\', '/', 'b', 'f', 'n', 'r', 't':
			i += 2
		case 'u':
			if _, ok := hex4(text[i+2:]); !ok {
				return s.Fail("bad \\u escape in a string")
			}
			i += 6
		default:
			return s.Fail("bad escape in a string")
		}
	}
	s.Pos = len(text)
	return s.Fail("")
}

const (
	lowBits  = 0x0101010101010101 // the lowest bit of each byte
	highBits = 0x8080808080808080 // the highest bit of each byte
)

// load64 returns the eight bytes of text, the first one lowest. The compiler
// makes it one load.
func load64(text string) uint64 {
	_ = text[7]
	return uint64(text[0]) | uint64(text[1])<<8 | uint64(text[2])<<16 | uint64(text[3])<<24 |
		uint64(text[4])<<32 | uint64(text[5])<<40 | uint64(text[6])<<48 | uint64(text[7])<<56
}

// quotes has the highest bit of each byte of word that is a quote or a backslash,
// and perhaps of bytes behind the first of them: only the lowest bit is certain.
func quotes(word uint64) uint64 {
	quote, slash := word^lowBits*'"', word^lowBits*'\\'
	return ((quote-lowBits)&^quote | (slash-lowBits)&^slash) & highBits
}

// controls does the same for control characters.
func controls(word uint64) uint64 { return (word - lowBits*' ') &^ word & highBits }

func (s *Scanner) word(w string) error {
	if !strings.HasPrefix(s.Text[s.Pos:], w) {
		return s.Fail("unexpected character")
	}
	s.Pos += len(w)
	return nil
}

// Number passes a number: -? int frac? exp?
func (s *Scanner) Number() error {
	text, i := s.Text, s.Pos
	if text[i] == '-' {
		i++
	}
	if i < len(text) && text[i] == '0' {
		i++
	} else {
		first := i
		if i = skipDigits(text, first); i == first {
			s.Pos = i
			return s.Fail("bad number")
		}
	}
	if i < len(text) && text[i] == '.' {
		first := i + 1
		if i = skipDigits(text, first); i == first {
			s.Pos = i
			return s.Fail("bad number")
		}
	}
	if i < len(text) && text[i]|0x20 == 'e' {
		i++
		if i < len(text) && (text[i] == '+' || text[i] == '-') {
			i++
		}
		first := i
		if i = skipDigits(text, first); i == first {
			s.Pos = i
			return s.Fail("bad number")
		}
	}
	s.Pos = i
	return nil
}

func skipDigits(text string, i int) int {
	for i < len(text) && '0' <= text[i] && text[i] <= '9' {
		i++
	}
	return i
}

// hex4 reads the four hexadecimal digits that text starts with.
func hex4(text string) (rune, bool) {
	if len(text) < 4 {
		return 0, false
	}
	r, err := strconv.ParseUint(text[:4], 16, 16)
	return rune(r), err == nil
}

// Check validates text as one JSON value of at most depth levels and returns it
// compact; it is text itself when no white space has to go. Unlike encoding/json
// it insists on UTF-8, which RFC 8259 demands and SQL engines may.
func Check(text string, depth int) (string, error) {
	s := Scanner{Text: text}
	if err := s.Value(depth); err != nil {
		return "", err
	}
	if err := s.Finish(); err != nil {
		return "", err
	}
	if s.Spaced {
		return string(AppendCompact(make([]byte, 0, len(text)), text)), nil
	}
	return text, nil
}

// Finish checks what can only be said about a whole text.
func (s *Scanner) Finish() error {
	if err := s.end(); err != nil {
		return err
	}
	if len(s.Text) >= maxText {
		return &SyntaxError{"text is too large", maxText}
	}
	if s.wide && !utf8.ValidString(s.Text) {
		return &SyntaxError{"text is not UTF-8", InvalidUTF8(s.Text)}
	}
	return nil
}

// InvalidUTF8 returns the offset of the first byte that breaks UTF-8.
func InvalidUTF8(text string) int {
	for i, r := range text {
		if r != utf8.RuneError {
			continue
		}
		if _, n := utf8.DecodeRuneInString(text[i:]); n == 1 {
			return i
		}
	}
	return len(text)
}

// AppendCompact appends valid JSON text, or a part of it that starts and ends
// between tokens, without the white space between tokens.
func AppendCompact(dst []byte, text string) []byte {
	from := 0
	for i := 0; i < len(text); {
		switch c := text[i]; {
		case c == '"':
			i = SkipString(text, i)
		case isSpace(c):
			dst = append(dst, text[from:i]...)
			for i < len(text) && isSpace(text[i]) {
				i++
			}
			from = i
		default:
			i++
		}
	}
	return append(dst, text[from:]...)
}

// SkipString returns the end of the string that starts at text[i], in valid JSON.
func SkipString(text string, i int) int {
	for i++; ; {
		for i+8 <= len(text) {
			if special := quotes(load64(text[i : i+8])); special != 0 {
				i += bits.TrailingZeros64(special) / 8
				break
			}
			i += 8
		}
		switch text[i] {
		case '"':
			return i + 1
		case '\\':
			i++
		}
		i++
	}
}

// SkipValue returns the end of the value that starts at text[i], in valid
// compact JSON.
func SkipValue(text string, i int) int {
	depth := 0
	for i < len(text) {
		switch text[i] {
		case '"':
			i = SkipString(text, i)
			if depth == 0 {
				return i
			}
			continue
		case '{', '[':
			depth++
		case '}', ']':
			if depth == 0 { // the end of what holds a number or a literal name
				return i
			}
			depth--
			if depth == 0 {
				return i + 1
			}
		case ',':
			if depth == 0 {
				return i
			}
		}
		i++
	}
	return i
}

// escaped says how a byte is written inside a JSON string: 0 means as it is, 'u' as \u00 and two
// digits, anything else is the letter behind the backslash. unescaped is the inverse.
var escaped, unescaped = func() (to, from [256]byte) {
	for c := range ' ' {
		to[c] = 'u'
	}
	to['"'], to['\\'] = '"', '\\'
	to['\b'], to['\f'], to['\n'], to['\r'], to['\t'] = 'b', 'f', 'n', 'r', 't'
	for c, letter := range to {
		from[letter] = byte(c)
	}
	from['/'], from['u'], from[0] = '/', 0, 0
	return to, from
}()

// Unquote returns the Go string of a valid JSON string literal: a substring of
// it if there are no escapes. A lone surrogate becomes U+FFFD, as Go strings
// cannot hold one; encoding/json does the same.
func Unquote(literal string) string {
	if body := literal[1 : len(literal)-1]; strings.IndexByte(body, '\\') < 0 {
		return body
	}
	return string(AppendUnquoted(make([]byte, 0, len(literal)), literal))
}

// AppendUnquoted appends what [Unquote] returns.
func AppendUnquoted(dst []byte, literal string) []byte {
	body := literal[1 : len(literal)-1]
	for {
		i := strings.IndexByte(body, '\\')
		if i < 0 {
			return append(dst, body...)
		}
		dst = append(dst, body[:i]...)
		c := body[i+1]
		body = body[i+2:]
		if c != 'u' {
			dst = append(dst, unescaped[c])
			continue
		}
		r, _ := hex4(body)
		body = body[4:]
		if utf16.IsSurrogate(r) {
			low := rune(0)
			if strings.HasPrefix(body, `\u`) {
				low, _ = hex4(body[2:])
			}
			if r = utf16.DecodeRune(r, low); r != utf8.RuneError {
				body = body[6:]
			}
		}
		dst = utf8.AppendRune(dst, r)
	}
}

// Detach returns a part of a text for keeping. A small part is copied, since it would keep the
// whole in memory.
func Detach(part, whole string) string {
	if 2*len(part) >= len(whole) {
		return part
	}
	return strings.Clone(part)
}

// Is reports whether a JSON string literal stands for s.
func Is(literal, s string) bool {
	if body := literal[1 : len(literal)-1]; strings.IndexByte(body, '\\') < 0 {
		return body == s
	}
	return Unquote(literal) == s
}

// AppendQuoted appends s as a JSON string. It escapes only what JSON demands;
// bytes that are not UTF-8 become U+FFFD.
func AppendQuoted(dst []byte, s string) []byte {
	quoted, isASCII := appendEscaped(dst, s)
	if isASCII || utf8.ValidString(s) {
		return quoted
	}
	return AppendValid(dst, string([]rune(s)))
}

// AppendValid is [AppendQuoted] for a string that is known to be UTF-8.
func AppendValid(dst []byte, s string) []byte {
	quoted, _ := appendEscaped(dst, s)
	return quoted
}

// appendEscaped appends the bytes of s as a JSON string. It also reports whether all of them are ASCII, which spares
// most texts a second pass that checks their encoding.
func appendEscaped(dst []byte, s string) (quoted []byte, isASCII bool) {
	const digits = "0123456789abcdef"
	dst = append(dst, '"')
	from, seen := 0, uint64(0)
	for i := 0; i < len(s); i++ {
		for ; i+8 < len(s); i += 8 {
			word := load64(s[i : i+8])
			seen |= word
			if special := quotes(word) | controls(word); special != 0 {
				i += bits.TrailingZeros64(special) / 8
				break
			}
		}
		seen |= uint64(s[i])
		letter := escaped[s[i]]
		if letter == 0 {
			continue
		}
		dst = append(append(dst, s[from:i]...), '\\', letter)
		if letter == 'u' {
			dst = append(dst, '0', '0', digits[s[i]>>4], digits[s[i]&15])
		}
		from = i + 1
	}
	return append(append(dst, s[from:]...), '"'), seen&highBits == 0
}

// isNumber reports whether a valid JSON value is a number.
func isNumber(literal string) bool {
	return literal[0] == '-' || literal[0] <= '9' && literal[0] >= '0'
}

// Integer returns the value of a valid JSON value, if it is a number, whole
// (also when written like 1.0 or 1e3) and within int64.
func Integer(literal string) (int64, bool) {
	if !isNumber(literal) {
		return 0, false
	}
	if !strings.ContainsAny(literal, ".eE") {
		n, err := strconv.ParseInt(literal, 10, 64)
		return n, err == nil
	}
	// Work on decimal digits: a detour over float64 would round.
	digits, exponent := literal, int64(0)
	if i := strings.IndexAny(digits, "eE"); i >= 0 {
		// An exponent that ParseInt cannot hold comes back clamped, which is
		// enough to tell a fraction from a number out of range.
		exponent, _ = strconv.ParseInt(digits[i+1:], 10, 64)
		exponent = min(max(exponent, -1<<40), 1<<40)
		digits = digits[:i]
	}
	if whole, fraction, ok := strings.Cut(digits, "."); ok {
		fraction = strings.TrimRight(fraction, "0")
		digits = whole + fraction
		exponent -= int64(len(fraction))
	}
	if strings.Trim(digits, "-0") == "" {
		return 0, true
	}
	for exponent < 0 && strings.HasSuffix(digits, "0") {
		digits = digits[:len(digits)-1]
		exponent++
	}
	if exponent < 0 || exponent > 19 {
		return 0, false
	}
	n, err := strconv.ParseInt(digits+"0000000000000000000"[:exponent], 10, 64)
	return n, err == nil
}

// Float returns the value of a valid JSON value, if it is a number that
// float64 can hold.
func Float(literal string) (float64, bool) {
	if !isNumber(literal) {
		return 0, false
	}
	f, err := strconv.ParseFloat(literal, 64)
	return f, err == nil
}
