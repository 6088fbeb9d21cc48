package fleethttp_test

import (
	"net/netip"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/store/engine"
)

func TestRefusalsQuoteLittleOfTheRequest(t *testing.T) {
	type visit struct {
		At    time.Time
		From  netip.Addr
		Count int
		ByDay map[int]int
	}
	long, digits := strings.Repeat("<", 20_000), strings.Repeat("9", 20_000)
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		m := fleet.NewMethod[visit, struct{}](f, "visit", "book")
		h := fleethttp.New(fleethttp.Config{Authorize: allowAll},
			fleethttp.Send("/send/{id}", "{id}", m), fleethttp.Call("/call/{id}", "{id}", m), fleethttp.Follow("/follow/{id}", "{id}", f))
		for name, c := range map[string]struct{ request, body string }{
			"a time":           {"POST /send/a", `{"At":"` + long + `"}`},
			"an address":       {"POST /send/a", `{"From":"` + long + `"}`},
			"a number":         {"POST /send/a", `{"Count":` + digits + `}`},
			"a key":            {"POST /send/a", `{"ByDay":{"` + long + `":1}}`},
			"an unknown field": {"POST /call/a", `{"` + long + `":1}`},
			"an id":            {"POST /call/" + digits, `{}`},
			"a cursor":         {"GET /follow/a?after=" + digits, ``},
		} {
			w := serveJSON(h, c.request, "", c.body)
			if w.Code/100 != 4 || w.Body.Len() > 4000 {
				t.Errorf("%s: the status %d with %d bytes", name, w.Code, w.Body.Len())
			}
		}
	})
}
