//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store/engine"
)

func TestNoFilterIsDropped(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		f.Send("order", "o-1", "placed", order{})
		f.Send("order", "o-1", "paid", nil)
		f.Send("order", "o-2", "lost", nil)
		f.Waiting("o-1")
		f.Advance(time.Second)
		for _, fields := range []string{
			"id=", "id=o-2&id=o-1", "id=o-2&status=done", "definition=", "definition=order&definition=x", "defnition=x", "execution=o-1",
			"label=+", "status=,", "error=", "error=x&match=exakt", "when=30d", "when=done+1h", "when=finished+-1h", "when=finished+999999d",
			"when=finished+1h&at=9000000000000000000", "when=finished+1h&at=x",
		} {
			v.ask(form("/", "do=delete&sure=yes&"+fields), http.StatusBadRequest)
		}
		v.ask(form("/?definition=x", "do=delete&sure=yes"), http.StatusBadRequest)
		for _, fields := range []string{"execution=", "seq=", "seq=x", "id=o-2", "state=retry", "status=failed"} {
			v.ask(form("/", "do=discard&"+fields), http.StatusBadRequest)
		}
		v.ask(form("/", "do=pause&sure=yes"), http.StatusBadRequest)
		v.ask(httptest.NewRequest("GET", "/?view=executions&error=100%", nil), http.StatusBadRequest)

		wants(t, v.get("?view=executions&definition=&status=&when=&label=&error=&match="), "<b>2 executions") // the form's "any"
		wants(t, v.get("?view=executions&status=failed&status=running"), "<b>2 executions", "<option selected>failed running<")
		wants(t, v.get("?view=executions&when=finished+1w"), "<b>0 executions", `value="finished 1w" selected`)
		wants(t, v.get("?view=executions&definition=Order"), "did you mean &#34;order")
		wants(t, v.get("?view=events"), "<b>1 event")
	})
}

func TestErrorFilter(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		calls := fleet.Define[order](f.Fleet, "call")
		fleet.On(calls, "park", func(_ context.Context, _ *fleet.Step[order], o order) error {
			return fleet.Permanent(errors.New(o.Note))
		})
		fleet.On(calls, "fail", func(_ context.Context, s *fleet.Step[order], o order) error {
			s.Fail(errors.New(o.Note))
			return nil
		})
		for id, text := range map[string]string{"a": "c1: status 402", "b": "c2: status 402", "c": "c3: status 503", "d": "two\nlines", "e": "\n"} {
			f.Send("call", "p"+id, "park", order{Note: text})
			f.Send("call", "f"+id, "fail", order{Note: text})
			f.Waiting("p" + id)
		}
		f.Advance(2 * time.Second)
		question := func(fields string) string { return v.ask(form("/", fields), http.StatusOK).Body.String() }
		for do, thing := range map[string]string{"discard": "event", "delete": "execution"} {
			wants(t, question("do="+do+"&error=%23:+status+402"), " 2 "+thing+"s?", "1 × c2: status 402")
			wants(t, question("do="+do+"&error=c1:+status+402&match=exact"), " 1 "+thing+"?")
			wants(t, question("do="+do+"&error=two%0Alines"), " 1 "+thing+"?")
		}
		groups := regexp.MustCompile(`(?s)<li class="parked">\s*<span class="n">(\d+).*?</li>`).FindAllStringSubmatch(v.get("?errors=all"), -1)
		if len(groups) != 5 {
			t.Errorf("%d groups, want 5", len(groups))
		}
		for _, g := range groups {
			wants(t, question(fieldsOf(g[0])), "Retry "+g[1]+" event")
		}
	})
}

func TestDeleteUnreadableExecution(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		if _, err := f.Store().Sync().Engine().Exec(t.Context(), []engine.Statement{{SQL: `INSERT INTO executions(id,definition_id,version,data) VALUES('x','order',3,'{"secret":')`}}); err != nil {
			t.Fatal(err)
		}
		page := v.get("?id=x")
		wants(t, page, "unreadable", `value="delete"`)
		if strings.Contains(page, "secret") {
			t.Error("the data is shown, though WithData cannot redact it")
		}
		v.ask(form("/", "do=suspend&id=x"), http.StatusConflict)
		v.post("do=delete&id=x&sure=yes")
		v.ask(httptest.NewRequest("GET", "/?id=x", nil), http.StatusNotFound)
	})
}
