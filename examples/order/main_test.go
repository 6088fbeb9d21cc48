//go:build extra

package main

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

var teapot = Order{Item: "teapot", To: "ann@example.com"}

func TestUnpaidOrderExpires(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[Receipt]
		define(f.Fleet, 2*time.Hour, mails.Publish)
		f.Send("order", "o-17", "placed", teapot)
		f.Advance(2 * time.Hour)
		if got := f.Execution("o-17").Outcome; got != "expired" {
			t.Errorf("the order is %q", got)
		}
	})
}

func TestPaidOrderGetsReceipt(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[Receipt]
		define(f.Fleet, 2*time.Hour, mails.Publish)
		f.Send("order", "o-17", "placed", teapot)
		f.Send("order", "o-17", "paid", Payment{At: time.Now()})
		if got := mails.Messages(); !slices.Equal(got, []Receipt{{"o-17", "ann@example.com"}}) {
			t.Errorf("mails: %v", got)
		}
		if left := f.Waiting("o-17"); len(left) != 0 {
			t.Errorf("still waiting: %v", left) // the timer should be gone
		}
	})
}

func TestReceiptArrivesAfterAnOutage(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[Receipt]
		define(f.Fleet, 2*time.Hour, mails.Publish)
		mails.Fail(errors.New("the mail server is down"))
		f.Send("order", "o-17", "paid", Payment{At: time.Now()})
		f.Advance(10 * time.Minute)
		mails.Fail(nil)
		f.Advance(5 * time.Minute)
		if got := mails.Messages(); len(got) != 1 {
			t.Errorf("mails: %v", got)
		}
	})
}

func TestRoutes(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var mails fleettest.Target[Receipt]
		define(f.Fleet, 2*time.Hour, mails.Publish)
		mux := routes(f.Fleet)
		for _, c := range []struct {
			method, path string
			code         int
			body         string
		}{
			{"GET", "/orders/a", http.StatusNotFound, ""},
			{"POST", "/orders/a", http.StatusAccepted, ""},
			{"GET", "/orders/a", http.StatusOK, `"item":"teapot"`},
			{"POST", "/orders/a/payment", http.StatusAccepted, ""},
			{"GET", "/orders/a", http.StatusOK, `"outcome":"paid"`},
		} {
			w := httptest.NewRecorder()
			mux.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), c.method, c.path, strings.NewReader(`{"item":"teapot"}`)))
			if w.Code != c.code || !strings.Contains(w.Body.String(), c.body) {
				t.Errorf("%s %s: %d %s", c.method, c.path, w.Code, w.Body)
			}
			f.Wait()
		}
	})
}
