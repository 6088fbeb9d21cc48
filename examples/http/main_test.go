//go:build extra

package main

import (
	"context"
	"net/http"
	"net/http/httptest"
	"testing"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// TestAnswers: a click is accepted at once and stored although its request has
// ended; a payment is there when the answer is.
func TestAnswers(t *testing.T) {
	st, err := store.Open(t.Context(), sqlite.File(":memory:"))
	if err != nil {
		t.Fatal(err)
	}
	defer st.Close()
	s, err := actor.New(st)
	if err != nil {
		t.Fatal(err)
	}
	post := func(path string) int {
		ctx, end := context.WithCancel(t.Context())
		defer end() // as a server does when the handler returns
		w := httptest.NewRecorder()
		routes(s).ServeHTTP(w, httptest.NewRequestWithContext(ctx, http.MethodPost, path, nil))
		return w.Code
	}
	stored := func(definition string) int {
		page, err := st.List(t.Context(), store.ListQuery{DefinitionID: definition})
		if err != nil {
			t.Fatal(err)
		}
		return len(page.Items)
	}
	if code := post("/payments"); code != http.StatusCreated || stored("payment") != 1 {
		t.Errorf("payment: status %d, %d stored", code, stored("payment"))
	}
	for range 50 {
		if code := post("/clicks"); code != http.StatusAccepted {
			t.Errorf("click: status %d", code)
		}
	}
	if err := s.Close(t.Context()); err != nil {
		t.Error(err)
	}
	if n := stored("click"); n != 50 {
		t.Errorf("%d of 50 clicks stored", n)
	}
	if code := post("/clicks"); code != http.StatusServiceUnavailable {
		t.Errorf("after Close: status %d", code)
	}
}
