//go:build extra

package monitor_test

import (
	"encoding/json"
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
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
		wants(t, v.get("?id=first"), "<dt>Keys</dt>", "Email=<a ", ">ann a=b@example.com</a>", "<dt>Expiry</dt>", "in 3h")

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

func TestAPlainKeyShowsItsOwnFieldAndNotOneInAnotherCase(t *testing.T) {
	type twins struct {
		Lower string `json:"code"`
		Upper string `json:"CODE"`
	}
	hideLower := func(_ *http.Request, definition, data string) string {
		if definition == "secret" {
			return strings.Replace(data, `"code":"lower-value",`, "", 1)
		}
		return data
	}
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		for _, definition := range []string{"open", "secret"} {
			records := actor.RecordsOf[twins](f.Store(), definition)
			harness.Must(t, records.EnsureIndex(t.Context(), "code"))
			_, err := records.Save(t.Context(), actor.Record[twins]{ID: definition, Value: twins{"lower-value", "upper-value"}}).Await(t.Context())
			harness.Must(t, err)
		}
		if page := v.get("?id=secret"); strings.Contains(page, "lower-value") {
			t.Errorf("the page has the hidden key:\n%s", page)
		}
		wantRecords(t, v.behindLink(v.get("?id=open"), "lower-value"), "open")
	}, monitor.WithData(hideLower))
}

type keyedOrder struct {
	Customer string    `json:"customer"`
	Placed   time.Time `json:"placed"`
	Tags     []string  `json:"tags"`
}

// saveOrders stores the user u1, her finished orders o1 and o3, and Bob's order o2.
func saveOrders(t *testing.T, f *fleettest.Fleet) {
	type user struct {
		Email string `json:"email"`
	}
	ctx, users, orders := t.Context(), actor.RecordsOf[user](f.Store(), "user"), actor.RecordsOf[keyedOrder](f.Store(), "order")
	harness.Must(t, users.EnsureUnique(ctx, "lower(email)"))
	harness.Must(t, orders.EnsureIndex(ctx, "customer, placed desc"))
	harness.Must(t, orders.EnsureIndex(ctx, "placed, tags"))
	_, err := users.Save(ctx, actor.Record[user]{ID: "u1", Value: user{"Ann@example.com"}}).Await(ctx)
	harness.Must(t, err)
	for i, customer := range []string{"ann@example.com", "Lee, Bob", "ann@example.com"} {
		_, err := orders.Upsert(ctx, fmt.Sprint("o", i+1), func(o *keyedOrder, c *store.Commit) error {
			*o = keyedOrder{customer, time.Date(2026, 3, 1+i, 9, 0, 0, 0, time.UTC), []string{"gift", "rush"}}
			c.Execution.Status = store.StatusDone
			return nil
		}).Await(ctx)
		harness.Must(t, err)
	}
}

var listedID = regexp.MustCompile(`<th scope="row"><a href="\?id=(\w+)"`)

func wantRecords(t *testing.T, page string, want ...string) {
	t.Helper()
	var got []string
	for _, match := range listedID.FindAllStringSubmatch(page, -1) {
		got = append(got, match[1])
	}
	if !slices.Equal(got, want) {
		t.Errorf("the list has %q, want %q:\n%s", got, want, page)
	}
}

// listFoundBy returns the list to which the box leads.
func (v *visitor) listFoundBy(text string) string {
	v.t.Helper()
	to := v.ask(httptest.NewRequest("GET", "/?search="+url.QueryEscape(text), nil), http.StatusSeeOther).Header().Get("Location")
	return v.get(strings.TrimPrefix(to, "/"))
}

// behindLink returns the page to which the first link with a text leads.
func (v *visitor) behindLink(page, text string) string {
	v.t.Helper()
	match := regexp.MustCompile(`<a href="([^"]*)">` + regexp.QuoteMeta(html.EscapeString(text)) + `</a>`).FindStringSubmatch(page)
	if match == nil {
		v.t.Fatalf("there is no link %q:\n%s", text, page)
	}
	return v.get(html.UnescapeString(match[1]))
}

func TestTheBoxFindsRecordsBySortedKeysAndPastedValues(t *testing.T) {
	onEachEngine(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		saveMembers(t, f)
		saveOrders(t, f)
		for text, want := range map[string][]string{
			"bob@example.com":                            {"second"},
			"ann a=b@example.com":                        {"first"},
			"Email=bob@example.com":                      {"second"},
			"ANN@example.com":                            {"u1"},
			"lower(email)=Ann@example.com":               {"u1"},
			"Lee, Bob":                                   {"o2"},
			"order:customer, placed desc":                {"o2", "o3", "o1"},
			"order:customer,placed desc=ann@example.com": {"o3", "o1"},
			`customer, placed desc="Lee, Bob",2026-03-02T09:00:00Z`: {"o2"},
		} {
			wantRecords(t, v.listFoundBy(text), want...)
		}
		both := v.get("?search=ann@example.com")
		wantRecords(t, v.behindLink(both, "user:lower(email)"), "u1")
		wantRecords(t, v.behindLink(both, "order:customer, placed desc"), "o3", "o1")
		wants(t, v.get("?search="+url.QueryEscape("order:customer, placed desc=ann,March")), "is not a time such as")
	})
}

func TestAKeyLinksToTheRecordsThatShareIt(t *testing.T) {
	onEachEngine(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		saveOrders(t, f)
		page := v.get("?id=o1")
		wants(t, page, "placed, tags=2026-03-01T09:00:00Z,<a")
		wantRecords(t, v.behindLink(page, "rush"), "o1")
		wantRecords(t, v.behindLink(page, "2026-03-01T09:00:00Z"), "o1")
		wantRecords(t, v.behindLink(v.get("?id=o2"), `"Lee, Bob"`), "o2")
		list := v.behindLink(page, "ann@example.com")
		wantRecords(t, list, "o3", "o1")

		v.press(v.confirmation(v.formWith(list, "Delete")), http.StatusSeeOther)
		wantRecords(t, v.get("?view=executions&definition=order"), "o2")
		if audit := v.get("?view=audit"); strings.Contains(audit, "example.com") {
			t.Errorf("the audit log has the key:\n%s", audit)
		}
	})
}

func TestAHiddenFieldHidesItsKeysAndCannotBeSearched(t *testing.T) {
	hideAddresses := func(_ *http.Request, _, data string) string {
		var members map[string]any
		_ = json.Unmarshal([]byte(data), &members)
		delete(members, "customer")
		members["email"] = "***"
		shown, _ := json.MarshalIndent(members, "", " ")
		return string(shown)
	}
	onEachEngine(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		saveOrders(t, f)
		for _, id := range []string{"u1", "o1"} {
			if page := v.get("?id=" + id); strings.Contains(page, "example.com") {
				t.Errorf("the page has the key:\n%s", page)
			}
		}
		wantRecords(t, v.behindLink(v.get("?id=o1"), "gift"), "o1")
		for _, text := range []string{"ann@example.com", "user:lower(email)=ann@example.com", "order:customer, placed desc"} {
			wants(t, v.get("?search="+url.QueryEscape(text)), "Nothing matches")
		}
		for _, address := range []string{"ann@example.com", "nobody@example.com"} {
			filter := "definition=user&label=" + url.QueryEscape(`".key:lower(email) text"="`+address+`"`)
			v.ask(httptest.NewRequest("GET", "/?view=executions&"+filter, nil), http.StatusForbidden)
			v.ask(form("/", "do=delete&"+filter), http.StatusForbidden)
		}
	}, monitor.WithData(hideAddresses))
}
