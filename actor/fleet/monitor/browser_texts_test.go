//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"net/url"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
)

// Browsers change line breaks in forms, and the filter of labels has a syntax of its own.
func TestBrowserKeepsAnyTextInLinksAndForms(t *testing.T) {
	const odd = " a\nb\rc\r\nd\te=f g=h \"'\\n<u>&amp;+%41#?/.. 日本語😀\u2028\u0085\uffff "
	o := browseByHand(t).at(t, func(f *fleet.Fleet) {
		accounts := fleet.Define[letter](f, "account")
		fleet.On(accounts, "open", func(_ context.Context, s *fleet.Step[letter], _ struct{}) error {
			s.Label("the =name", odd)
			return nil
		})
		fleet.On(accounts, "deposit", func(context.Context, *fleet.Step[letter], struct{}) error {
			return fleet.Permanent(errors.New("frozen" + odd + "."))
		})
	})
	o.desk.send("account", odd, "open", nil)
	o.desk.send("account", odd, "deposit", nil)
	awaitParked := func() { o.desk.await("?", "1 parked") }
	sees := func(text string) {
		t.Helper()
		if wants(t, o.text(), text); t.Failed() {
			t.FailNow()
		}
	}

	awaitParked()
	o.open(o.site)
	o.click("Retry all")
	o.click("Yes, retry 1 event")
	sees("To be retried: 1 event.")
	awaitParked()
	o.open(o.site)
	o.follow(".failing .error")
	o.click("Filter")
	sees("1 event")

	o.follow("tbody a")
	o.click("Suspend")
	sees("Suspended.")
	o.follow(".labels a")
	o.click("Filter")
	o.click("Resume")
	o.click("Yes, resume 1 execution")
	sees("Resumed: 1 execution.")

	awaitParked()
	o.open(o.site + "?view=events&match=exact&" + url.Values{"execution": {odd}, "prefix": {odd}, "error": {"frozen" + odd + "."}}.Encode())
	o.click("Filter")
	o.click("Discard")
	o.click("Yes, discard 1 event")
	sees("Discarded: 1 event.")

	o.open(o.site + "?view=executions")
	o.follow("tbody a")
	o.click("Terminate")
	o.follow("button.main")
	sees("Terminated.")
}
