package scrub_test

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"io"
	"math/rand/v2"
	"net"
	"net/url"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/quick"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/base/scrub"
)

const secret = "p@ss/w%rd#;<é\"'&\\u\U0001f600 x+41"

// forms are the usual ways in which a text repeats a secret.
var forms = map[string]func(string) string{
	"as it is":     func(s string) string { return s },
	"query":        url.QueryEscape,
	"path":         url.PathEscape,
	"lower case":   func(s string) string { return strings.ToLower(percentAll(s)) },
	"user info":    func(s string) string { return url.UserPassword("u", s).String()[2:] },
	"JSON":         quoteJSON,
	"JSON, ASCII":  func(s string) string { q := strconv.QuoteToASCII(s); return q[1 : len(q)-1] },
	"Go":           func(s string) string { q := strconv.Quote(s); return q[1 : len(q)-1] },
	"HTML":         html.EscapeString,
	"HTML, all":    func(s string) string { return each(s, func(r rune) string { return fmt.Sprintf("&#x%04X;", r) }) },
	"HTML, digits": func(s string) string { return each(s, func(r rune) string { return fmt.Sprintf("&#%d;", r) }) },
	"SQL":          func(s string) string { return strings.ReplaceAll(s, "'", "''") },
	"base64":       func(s string) string { return base64.StdEncoding.EncodeToString([]byte(s)) },
	"base64, raw":  func(s string) string { return base64.RawStdEncoding.EncodeToString([]byte(s)) },
	"base64, URL":  func(s string) string { return base64.URLEncoding.EncodeToString([]byte(s)) },
	"header":       func(s string) string { return base64.StdEncoding.EncodeToString([]byte("user:" + s)) },
	"inside 1":     func(s string) string { return base64.RawURLEncoding.EncodeToString([]byte("x" + s + "after")) },
	"inside 2":     func(s string) string { return base64.StdEncoding.EncodeToString([]byte("xy" + s + "after")) },
	"broken lines": func(s string) string { return s[:5] + "\r\n" + s[5:] },
}

func each(s string, f func(rune) string) string {
	var b strings.Builder
	for _, r := range s {
		b.WriteString(f(r))
	}
	return b.String()
}

func percentAll(s string) string {
	var b strings.Builder
	for i := range len(s) {
		fmt.Fprintf(&b, "%%%02X", s[i])
	}
	return b.String()
}

func quoteJSON(s string) string {
	q, err := json.Marshal(s)
	if err != nil {
		panic(err)
	}
	return string(q[1 : len(q)-1])
}

func TestSecretIsHiddenInEveryForm(t *testing.T) {
	s := scrub.New(secret)
	for name, form := range forms {
		got := s.Text("before (" + form(secret) + ") after")
		if !strings.HasPrefix(got, "before ([redacted]") || !strings.HasSuffix(got, ") after") || strings.Count(got, "redacted") > 2 {
			t.Errorf("%s: %s", name, got)
		}
		for outer, again := range forms {
			if outer == "header" || strings.Contains(outer, "inside") || strings.Contains(outer, "base64") || outer == "broken lines" {
				continue
			}
			got := s.Text("before (" + again(form(secret)) + ") after")
			if !strings.HasPrefix(got, "before ([redacted]") || !strings.HasSuffix(got, ") after") {
				t.Errorf("%s inside %s: %s", name, outer, got)
			}
		}
	}
}

// Each character is escaped, or not, as chance will have it.
func TestPartlyEscapedSecretIsHidden(t *testing.T) {
	s := scrub.New(secret)
	escapes := []func(string) string{
		forms["as it is"], forms["as it is"], percentAll, forms["lower case"], forms["HTML, all"],
		func(s string) string { return each(s, func(r rune) string { return fmt.Sprintf(`\U%08x`, r) }) },
	}
	for range 500 {
		text := each(secret, func(r rune) string { return escapes[rand.IntN(len(escapes))](string(r)) })
		if got := s.Text(text); got != "[redacted]" {
			t.Fatalf("%s: %s", text, got)
		}
	}
}

func TestSecretIsHiddenWhereTheTextIsCut(t *testing.T) {
	const secret = "Tr0ub4dor"
	s := scrub.New(secret)
	for name, form := range forms {
		text := form(secret)
		// White space shrinks, so there the end of what is read matters, not of what is said.
		for fill, end := range map[string]int{"-": 1 << 10, " ": 4 << 10} {
			for n := end - len(text) - 5; n < end+5; n++ {
				got := s.Text(strings.Repeat(fill, n) + text + strings.Repeat("+", 5000))
				if strings.Contains(got, text[:4]) {
					t.Fatalf("%s, at %d: ...%s", name, n, got[max(0, len(got)-40):])
				}
			}
		}
	}
}

func TestOverlappingSecretsAreHidden(t *testing.T) {
	got := scrub.New("pass", "password", "user:password", "word-and-more").Text("as user:password-and-more.")
	if got != "as [redacted]." {
		t.Error(got)
	}
}

// A secret that looks like escapes could be read in countless ways.
func TestSecretOfEscapesIsCheap(t *testing.T) {
	secret := strings.Repeat(`\\`, 1000) + "x"
	text := strings.Repeat(`\\`, 64<<10)
	began := time.Now()
	if got := scrub.New(secret).Text(text); got != "[redacted]" && got != "[redacted]..." {
		t.Errorf("%.100s", got)
	}
	if took := time.Since(began); took > time.Minute { // all ways would take for ever
		t.Errorf("it took %v", took)
	}
}

func TestShortSecretsDoNotShredTexts(t *testing.T) {
	for _, c := range []struct{ secret, text, want string }{
		{"a", "a banana at a bar", "[redacted] banana at [redacted] bar"},
		{"1", "statement 11, column 1: 1%", "statement 11, column [redacted]: [redacted]%"},
		{"abc", "abcd dabc _abc (abc) %61bc", "abcd dabc _abc ([redacted]) [redacted]"},
		{":", "error: no such table: t", "error: no such table: t"},
		{" ", "no such table", "no such table"},
		{"", "no such table", "no such table"},
	} {
		if got := scrub.New(c.secret).Text(c.text); got != c.want {
			t.Errorf("%q: %s, want %s", c.secret, got, c.want)
		}
	}
	header := base64.StdEncoding.EncodeToString([]byte("u:pw"))
	if got := scrub.New("pw", "u:pw").Text("Authorization: Basic " + header); got != "Authorization: Basic [redacted]" {
		t.Error(got)
	}
}

func TestTextCannotForgeLogLines(t *testing.T) {
	raw := "one\r\ntime=now level=ERROR\u2028\u0085\x1b[31mred\x9b31m\u202eevil\u2066\x00\xff\t\t end \n"
	want := "one time=now level=ERROR ?[31mred?31m?evil??? end"
	var none *scrub.Scrubber
	for _, s := range []*scrub.Scrubber{none, scrub.New(), scrub.New("secret")} {
		if got := s.Text(raw); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestHugeTextIsCutAndCheap(t *testing.T) {
	s := scrub.New(secret, "user:"+secret)
	for _, unit := range []string{"x", "é", "\n", "%", "\\", "&", "&#x25;", "%25", secret[:12], secret} {
		raw := strings.Repeat(unit, 8<<20/len(unit))
		got := s.Text(raw)
		if len(got) > 1<<10 || !utf8.ValidString(got) || !strings.HasSuffix(got, "...") {
			t.Errorf("%q: %d bytes, ending in %q", unit, len(got), got[max(0, len(got)-10):])
		}
		if n := allocated(func() { s.Text(raw) }); n > 4<<20 {
			t.Errorf("%q: %d bytes allocated", unit, n)
		}
	}
}

// allocated returns how many bytes f allocates.
func allocated(f func()) uint64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	f()
	runtime.ReadMemStats(&after)
	return after.TotalAlloc - before.TotalAlloc
}

func TestErrorKeepsWhatItMatches(t *testing.T) {
	s := scrub.New(secret)
	if s.Error(nil) != nil {
		t.Error("an error out of nothing")
	}
	if s.Error(io.EOF) != io.EOF {
		t.Error("an error without need")
	}
	cause := &net.DNSError{Name: "user:" + secret, Err: "no such\nhost"}
	err := s.Error(fmt.Errorf("open: %w: %w", cause, io.ErrUnexpectedEOF))
	var dns *net.DNSError
	if !errors.Is(err, io.ErrUnexpectedEOF) || !errors.As(err, &dns) || dns != cause {
		t.Errorf("%v lost its causes", err)
	}
	for _, verb := range []string{"%v", "%+v", "%#v", "%s", "%q"} {
		if text := fmt.Sprintf(verb, err); strings.Contains(text, "p@ss") || strings.Contains(text, "\n") {
			t.Errorf("%s: %s", verb, text)
		}
	}
	if errors.Unwrap(err) != nil {
		t.Error("the original text can be reached by Unwrap")
	}
}

func FuzzText(f *testing.F) {
	for _, raw := range []string{"", "no such table: t", "\x1b[0m\u202e", "%", "%2", `\`, `\u`, `\ud83d\u0041`, "&", "&#x;", "&amp", "''"} {
		f.Add(secret, raw, "after", uint8(0))
		f.Add(`\\\\\\\\x`, raw+`\\\\\\\\\\\\\\\\`, "%41", uint8(7))
	}
	names := make([]string, 0, len(forms))
	for name := range forms {
		names = append(names, name)
	}
	slices.Sort(names)
	f.Fuzz(func(t *testing.T, secret, before, after string, which uint8) {
		for _, s := range []*scrub.Scrubber{nil, scrub.New(secret)} {
			began := time.Now()
			got := s.Text(before + after)
			if took := time.Since(began); took > 20*time.Second {
				t.Fatalf("it took %v", took)
			}
			if len(got) > 1<<10 || !utf8.ValidString(got) || strings.ContainsFunc(got, func(r rune) bool { return !unicode.IsPrint(r) }) {
				t.Fatalf("%q", got)
			}
		}
		// Pieces of the marks that take a secret's place may look like a secret.
		if len(secret) < 5 || len(secret) > 100 || strings.Map(printable, secret) != secret || strings.ContainsAny(secret, "[]redacted.?") {
			return
		}
		form := forms[names[int(which)%len(names)]]
		got := scrub.New(secret).Text(before + form(secret) + after)
		if strings.Contains(got, secret) || strings.Contains(got, form(secret)) {
			t.Fatalf("%q is in %q", secret, got)
		}
	})
}

// printable drops characters that HTML cannot express.
func printable(r rune) rune {
	if unicode.IsPrint(r) && r != utf8.RuneError {
		return r
	}
	return -1
}

func TestAnySecretIsHiddenInEveryForm(t *testing.T) {
	err := quick.Check(func(word uint64, odd string) bool {
		secret := strconv.FormatUint(word|1<<60, 36) + strings.Map(printable, odd)
		if len(secret) > 200 {
			return true
		}
		s := scrub.New(secret)
		for name, form := range forms {
			if got := s.Text("(" + form(secret) + ")"); !strings.HasPrefix(got, "([redacted]") {
				t.Errorf("%s of %q: %q", name, secret, got)
				return false
			}
		}
		return true
	}, nil)
	if err != nil {
		t.Error(err)
	}
}
