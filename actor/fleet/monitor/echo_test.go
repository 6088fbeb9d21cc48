//go:build extra

package monitor_test

import (
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestPagesQuoteLittleOfBadInput(t *testing.T) {
	on(t, func(t *testing.T, _ *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		for _, c := range []struct {
			query string
			size  int
		}{
			{"?view=executions&status=", 50_000},
			{"?view=executions&status=", 1 << 20},
			{"?view=executions&error=", 1 << 20},
			{"?id=", 1 << 20},
			{"?find=", 1 << 20},
		} {
			w := httptest.NewRecorder()
			v.page.ServeHTTP(w, httptest.NewRequest("GET", "/"+c.query+strings.Repeat("x", c.size), nil))
			if size := w.Body.Len() + len(w.Header().Get("Location")); w.Code/100 != 4 || size > 10_000 {
				t.Errorf("%s with %d bytes: the status %d with %d bytes", c.query, c.size, w.Code, size)
			}
		}
	})
}
