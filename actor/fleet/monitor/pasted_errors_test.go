//go:build extra

package monitor_test

import (
	"net/url"
	"testing"
)

func TestAPastedErrorFindsItsJob(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		p.failWithInput()
		p.send("parks", "a", `Post "https://pay.example/v1": context deadline exceeded`)
		p.send("parks", "b", "step \"charge\": line one\nline two")
		p.send("parks", "c", `to: no such mailbox`) // The input has a field of that name.
		p.send("parks", "d", `to: no such mailbox here`)
		p.send("parks", "e", `decode: 'amount': "x", not a number`)
		for search, want := range map[string]string{
			`Post "https://pay.example/v1": context deadline exceeded`: "a",
			`"https://pay.example/v1": context deadline`:               "a",
			`Post "https://pay.example/v1": context canceled`:          "",
			`step "charge": line one`:                                  "b",
			`step "charge": line one line two`:                         "b",
			`step "charge": line two`:                                  "",
			`to: no such mailbox`:                                      "c",
			`to: no such`:                                              "",
			`decode: 'amount': "x"`:                                    "e",
		} {
			if got := p.listed("?view=list&typed=1&q=" + url.QueryEscape(search)); got != want {
				t.Errorf("%s finds %q, not %q", search, got, want)
			}
		}
	})
}
