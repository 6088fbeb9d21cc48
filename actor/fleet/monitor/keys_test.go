//go:build extra

package monitor_test

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/store"
)

func saveMembers(t *testing.T, f *fleettest.Fleet) {
	type member struct{ Email string }
	ctx, members := t.Context(), actor.RecordsOf[member](f.Store(), "member")
	harness.Must(t, members.EnsureUnique(ctx, "Email"))
	for id, email := range map[string]string{"first": "ann a=b@example.com", "second": "bob@example.com"} {
		_, err := members.Save(ctx, actor.Record[member]{ID: id, Value: member{email}, ExpiresAt: time.Now().Add(3 * time.Hour)}).Await(ctx)
		harness.Must(t, err)
	}
}

func TestTheBoxFindsARecordByItsKey(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		search := "?search=" + url.QueryEscape("member:Email=ann a=b@example.com")
		wants(t, v.get(search), "Nothing matches")
		saveMembers(t, f)
		list := v.ask(httptest.NewRequest("GET", "/"+search, nil), http.StatusSeeOther).Header().Get("Location")
		page := v.get(strings.TrimPrefix(list, "/"))
		if !strings.Contains(page, "?id=first") || strings.Contains(page, "?id=second") {
			t.Errorf("the search finds:\n%s", page)
		}
		wants(t, v.get("?id=first"), "<dt>Keys</dt>", "Email=ann a=b@example.com", "<dt>Expiry</dt>", "in 3h")

		_, err := f.Store().Update(t.Context(), "first", func(c *store.Commit) error {
			c.Execution.Status = store.StatusDone
			return nil
		}).Await(t.Context())
		harness.Must(t, err)
		v.press(v.confirmation(v.formWith(v.get(strings.TrimPrefix(list, "/")), "Delete")), http.StatusSeeOther)
		v.ask(httptest.NewRequest("GET", "/?id=first", nil), http.StatusNotFound)
		if audit := v.get("?view=audit"); strings.Contains(audit, "example.com") {
			t.Errorf("the audit log has the key:\n%s", audit)
		}
	})
}

func TestKeysAreHiddenWithTheData(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		saveMembers(t, f)
		if page := v.get("?id=second"); strings.Contains(page, "example.com") {
			t.Errorf("the page has the key:\n%s", page)
		}
	}, monitor.WithData(func(*http.Request, string, string) string { return "" }))
}
