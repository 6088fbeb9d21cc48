//go:build extra

package main

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/sqlite"
)

type client struct {
	*testing.T
	handler http.Handler
}

// call checks the response's status, and returns its ETag. It decodes the body into result, unless that is nil.
func (c client) call(status int, method, path, ifMatch, body string, result any) (etag string) {
	c.Helper()
	r, w := httptest.NewRequest(method, path, strings.NewReader(body)), httptest.NewRecorder()
	r.Header.Set("If-Match", ifMatch)
	c.handler.ServeHTTP(w, r)
	if w.Code != status || result != nil && json.Unmarshal(w.Body.Bytes(), result) != nil {
		c.Fatalf("%s %s gives %d %s, want %d", method, path, w.Code, w.Body, status)
	}
	return w.Header().Get("ETag")
}

func (c client) titles(path string) (titles []string) {
	c.Helper()
	for cursor := ""; ; {
		var page actor.RecordPage[Issue]
		c.call(http.StatusOK, "GET", path+"&cursor="+cursor, "", "", &page)
		for _, record := range page.Items {
			titles = append(titles, record.Value.Title)
		}
		if cursor = page.Next; cursor == "" {
			return titles
		}
	}
}

func TestTracker(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s, err := actor.Open(t.Context(), sqlite.File(":memory:"))
		if err != nil {
			t.Fatal(err)
		}
		defer s.Close(t.Context())
		tracker, err := openTracker(t.Context(), s)
		if err != nil {
			t.Fatal(err)
		}
		c := client{t, tracker.routes()}

		var newest []string
		var last actor.Record[Issue]
		var etag string
		for i := range pageSize + 2 {
			time.Sleep(time.Second)
			body := fmt.Sprintf(`{"title":"%d","open":%t,"priority":%d,"tags":["t%d"]}`, i, i < 4, i%2, i%10)
			etag = c.call(http.StatusOK, "POST", "/acme/web/issues", "", body, &last)
			newest = slices.Insert(newest, 0, fmt.Sprint(i))
		}
		c.call(http.StatusOK, "POST", "/rival/web/issues", "", `{"title":"foreign","open":true,"tags":["t1"]}`, nil)
		for query, want := range map[string][]string{"": newest, "tag=t1": {"21", "11", "1"}, "sort=priority": {"1", "3", "0", "2"}} {
			if got := c.titles("/acme/web/issues?" + query); !slices.Equal(got, want) {
				t.Errorf("?%s lists %q, want %q", query, got, want)
			}
		}
		c.call(http.StatusBadRequest, "GET", "/acme/web/issues?cursor=x", "", "", nil)

		path := "/acme/web/issues/" + last.ID
		c.call(http.StatusNotFound, "GET", "/rival/web/issues/"+last.ID, "", "", nil)
		c.call(http.StatusNotFound, "PATCH", "/rival/web/issues/"+last.ID, "", `{"open":true}`, nil)
		next := c.call(http.StatusOK, "PATCH", path, etag, `{"open":true}`, &last)
		c.call(http.StatusPreconditionFailed, "PATCH", path, etag, `{"open":false}`, nil)
		if got := c.call(http.StatusOK, "GET", path, "", "", &last); got != next || last.Value.Title != "21" {
			t.Errorf("the issue is %+v with the ETag %s, want %s", last, got, next)
		}

		var n counts
		var removed int
		c.call(http.StatusOK, "GET", "/acme/web/counts", "", "", &n)
		c.call(http.StatusOK, "DELETE", "/acme/web", "", "", &removed)
		left := slices.Concat(c.titles("/acme/web/issues?"), c.titles("/rival/web/issues?"))
		if n != (counts{5, 17}) || removed != 22 || !slices.Equal(left, []string{"foreign"}) {
			t.Errorf("counted %+v, removed %d, and left %q", n, removed, left)
		}
	})
}
