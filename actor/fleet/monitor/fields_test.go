//go:build extra

package monitor

import (
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"
)

func FuzzField(f *testing.F) {
	for _, seed := range []string{"", "a", "a\nb", "\r\n", `"a\nb"`, "\x00", "\xff", `"><&`} {
		f.Add(seed)
	}
	attributes := regexp.MustCompile(`^name="([^"]*)" value="([^"\r\n\x00]*)"$`)
	f.Fuzz(func(t *testing.T, value string) {
		m := attributes.FindStringSubmatch(string(field("id", value)))
		if m == nil {
			t.Fatalf("a browser would change %s", field("id", value))
		}
		sent := strings.ToValidUTF8(html.UnescapeString(m[2]), "?")
		if got := unquoted(url.Values{m[1]: {sent}}).Get("id"); got != value {
			t.Errorf("%q has come back as %q", value, got)
		}
		unquote(value)
	})
}

func FuzzTicket(f *testing.F) {
	f.Add(ticket{issued: 946684800}.String())
	f.Add("-1.zz")
	f.Fuzz(func(t *testing.T, text string) {
		if parsed, ok := parseTicket(text); ok {
			derived := parsed.with(url.Values{"do": {"delete"}})
			if again, ok := parseTicket(derived.String()); !ok || again != derived || derived == parsed {
				t.Errorf("%q leads to %v, which is read as %v", text, derived, again)
			}
		}
	})
}
