package fleethttp_test

import (
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/store/engine"
)

func TestBodiesAsPeopleWriteThem(t *testing.T) {
	type trip struct {
		Note string
		Legs []struct{ At time.Time }
	}
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		h := fleethttp.New(fleethttp.Config{Authorize: allowAll},
			fleethttp.Send("/book", "a", fleet.NewMethod[trip, struct{}](f, "trip", "book")),
			fleethttp.Send("/close", "a", fleet.NewMethod[struct{}, struct{}](f, "trip", "close")))
		for _, c := range []struct {
			path, header, body string
			status             int
			want               string
		}{
			{"/book", "", "\ufeff{}", 202, ""},
			{"/close", "", "", 202, ""},
			{"/close", "Content-Type:text/plain", "", 415, ""}, // as a form of another site sends it
			{"/book", "", " ", 400, "is empty"},
			{"/book", "", "{\n\"Note\":\"é\",}", 400, "line 2, column 12"},
			{"/book", "", "{\"Note\":\"\xe9\"}", 400, "line 1, column 10"},
			{"/book", "", `{"Note":"x","Legs":[{},{"At":"2026-01-31 10:00:00"}]}`, 400, "at Legs[1].At: "},
			{"/book", "", `{"Note":"x","Legs":[{},7]}`, 400, "at Legs[1]: "},
		} {
			if w := serveJSON(h, "POST "+c.path, c.header, c.body); w.Code != c.status || !strings.Contains(w.Body.String(), c.want) {
				t.Errorf("%s %q: %d %s", c.path, c.body, w.Code, w.Body)
			}
		}
	})
}
