//go:build extra

package main

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/store"
)

// service is the example on a real database, in real time.
type service struct {
	t     *testing.T
	fleet *fleet.Fleet

	mu    sync.Mutex
	mails map[string]string // by the id of the message
}

// newService returns a service that does not handle events yet. Its mail server answers with mailErr.
func newService(t *testing.T, db compat.Database, patience time.Duration, mailErr error) *service {
	s := &service{t: t, fleet: db.Fleet(t), mails: make(map[string]string)}
	define(s.fleet, patience, func(_ context.Context, mails []fleet.Message) error {
		s.mu.Lock()
		defer s.mu.Unlock()
		for _, m := range mails {
			s.mails[m.ID] = m.Data.Raw()
		}
		return mailErr
	})
	return s
}

func (s *service) post(paths ...string) {
	s.t.Helper()
	for _, path := range paths {
		w := httptest.NewRecorder()
		routes(s.fleet).ServeHTTP(w, httptest.NewRequest("POST", "/orders/"+path, strings.NewReader(`{"item":"teapot","to":"ann@example.com"}`)))
		if w.Code != http.StatusAccepted {
			s.t.Fatalf("POST %s: %d %s", path, w.Code, w.Body)
		}
	}
}

// await waits until orders of a teapot are there, with this outcome.
func (s *service) await(outcome string, ids ...string) {
	s.t.Helper()
	for _, id := range ids {
		compat.Await(s.t, outcome, func() string {
			w := httptest.NewRecorder()
			routes(s.fleet).ServeHTTP(w, httptest.NewRequest("GET", "/orders/"+id, nil))
			if body := w.Body.String(); !strings.Contains(body, `"teapot"`) || !strings.Contains(body, `"outcome":"`+outcome+`"`) {
				return id + ": " + body
			}
			return outcome
		})
	}
}

// awaitReceipts waits until nothing is left to do, and just these orders have got one receipt each.
func (s *service) awaitReceipts(ids ...string) {
	s.t.Helper()
	compat.Await(s.t, "[]", func() string {
		return fmt.Sprint(compat.Texts(s.t, s.fleet.Store().Sync().Engine(), "SELECT event FROM quorate_inbox"))
	})
	var want []string
	for _, id := range ids {
		want = append(want, `{"Order":"`+id+`","To":"ann@example.com"}`)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if got := slices.Sorted(maps.Values(s.mails)); !slices.Equal(got, want) {
		s.t.Errorf("receipts %v, want %v", got, want)
	}
}

func TestRecordOrders(t *testing.T) {
	if !compat.Recording() {
		t.Skip("for make baseline")
	}
	compat.EachEngine(t, func(t *testing.T, name string) {
		db := compat.NewDatabase(t, name)
		t.Run("patient", func(t *testing.T) {
			s := newService(t, db, 100*365*24*time.Hour, errors.New("the mail server is down"))
			compat.Run(t, s.fleet)
			s.post("open", "paying", "unmailed", "unmailed/payment")
			s.await("", "open", "paying")
			s.await("paid", "unmailed")
		})
		t.Run("impatient", func(t *testing.T) {
			s := newService(t, db, time.Minute, errors.New("the mail server is down"))
			compat.Run(t, s.fleet)
			s.post("overdue")
			s.await("", "overdue")
		})
		newService(t, db, time.Hour, nil).post("paying/payment", "accepted", "accepted/payment")
		db.RecordFixture(t, "order")
	})
}

func TestBehindPgBouncerWithoutDDLRights(t *testing.T) {
	roles := compat.NewRoles(t)
	if err := store.Migrate(t.Context(), roles.Owner.Open(t)); err != nil {
		t.Fatal(err)
	}
	s := newService(t, compat.Database{Engine: compat.Postgres, Address: pgcluster.NewBouncer(t, roles.App.Address).URL}, time.Second, nil)
	s.post("paid", "paid/payment") // before the fleet runs, so that it cannot expire
	compat.Run(t, s.fleet)
	s.post("unpaid")
	s.await("paid", "paid")
	s.await("expired", "unpaid")
	s.awaitReceipts("paid")
}

func TestOrdersOfAReleaseGoOn(t *testing.T) {
	compat.EachFixture(t, "order", func(t *testing.T, f compat.Fixture) {
		s := newService(t, f.Restore(t), 2*time.Hour, nil)
		compat.Run(t, s.fleet)
		s.await("expired", "overdue")
		s.await("", "open")
		s.post("open/payment", "new", "new/payment")
		s.await("paid", "accepted", "new", "open", "paying", "unmailed")
		s.awaitReceipts("accepted", "new", "open", "paying", "unmailed")
	})
}
