//go:build extra

package monitor_test

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet"
)

func TestBrowserGoesBackToAQuestion(t *testing.T) {
	o := browseByHand(t).at(t, func(f *fleet.Fleet) { parkedJob.define(f, "mail") })
	o.desk.send("mail", "a", fleet.Start, letter{Template: "no route"})
	o.desk.await("?view=list", "<span>parked</span> <b>1</b>")
	o.open(o.site + "?view=list&state=parked")
	o.click("Delete all")
	o.js(`document.querySelector("[name=rate]").value = "fast"`)
	o.pressAt(o.pointAt(yesButton))
	o.js(`document.querySelector("[name=rate]").value = ""`)
	o.pressAt(o.pointAt(yesButton))
	wants(t, o.text(), "1 changed")

	o.back()
	wants(t, o.text(), "“fast” cannot be used", "Delete 1 job?")
	o.back()
	wants(t, o.text(), "Delete 1 job?")
	o.pressAt(o.pointAt(yesButton))
	wants(t, o.text(), "1 changed", moreThanOnce)
}
