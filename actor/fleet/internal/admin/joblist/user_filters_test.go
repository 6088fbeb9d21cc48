//go:build extra

package joblist_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

func TestEveryFilterOfAQueryIsAudited(t *testing.T) {
	all := joblist.Query{
		States:     []jobrows.State{jobrows.Parked, jobrows.Failed},
		Definition: "mail",
		Prefix:     "acme/",
		IDs:        []string{"a", "b"},
		Parent:     "order",
		Since:      time.Date(2026, 1, 31, 9, 0, 0, 0, time.UTC),
		Labels:     []store.Label{{Name: "customer", Value: "secret"}},
		Error:      "secret",
		Cause:      "secret",
		Search:     "secret",
		Undo:       "u1",
	}
	const want = `state "parked", state "failed", definition "mail", prefix "acme/", id "a b", parent "order", ` +
		`label "customer=…", text "…", since "2026-01-31 09:00:00 UTC", undo "u1"`
	if got := strings.Join(all.AuditFilters(), ", "); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	notUserFilters := []string{"Only", "Show", "Limit", "MostRead", "Cursor"}
	for field, value := range reflect.ValueOf(all).Fields() {
		if slices.Contains(notUserFilters, field.Name) {
			continue
		}
		var q joblist.Query
		reflect.ValueOf(&q).Elem().FieldByIndex(field.Index).Set(value)
		if len(q.AuditFilters()) == 0 || q.IsEmpty() {
			t.Errorf("Query.%s is missing from userFilters, from IsEmpty or from this test", field.Name)
		}
	}
}
