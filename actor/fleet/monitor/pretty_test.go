//go:build extra

package monitor

import (
	"bytes"
	"encoding/json"
	"html/template"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
)

var spans = regexp.MustCompile(`</?span[^>]*>`)

// Colours change no letter of what is shown, and let none of it through as markup.
func TestPretty(t *testing.T) {
	all := []string{`{"a":[1e400,-0.10,true,null],"<b>":"\"</span>\\"}`, `{}`, `"é`, `<span class="k">`, `\`, "", "a\x00b"}
	parts := []string{`{`, `}`, `[`, `]`, `"`, `,`, `:`, `\`, `<`, `>`, `&`, `é`, `0`, `a`, ` `, "\n", `"a":1`, `</span>`}
	random := rand.New(rand.NewPCG(1, 2))
	for range 10_000 {
		text := ""
		for range random.IntN(12) {
			text += parts[random.IntN(len(parts))]
		}
		all = append(all, text)
	}
	for _, data := range all {
		got, long := pretty(data, 1<<20)
		want := data
		var b, escaped bytes.Buffer
		if json.Indent(&b, []byte(data), "", "  ") == nil {
			want = strings.TrimRight(b.String(), " \n")
		}
		template.HTMLEscape(&escaped, []byte(want))
		if text := spans.ReplaceAllString(string(got), ""); long || text != escaped.String() {
			t.Fatalf("%q is shown as %q", data, text)
		}
	}
}
