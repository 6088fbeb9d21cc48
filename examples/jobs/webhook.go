package main

import (
	"context"
	"crypto/rand"
	"crypto/subtle"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/store"
)

// Bill is what has been paid, in one payment or in all.
type Bill struct{ Cents int }

func defineWebhook(f *fleet.Fleet, token string) (*fleet.Definition[Bill], http.Handler) {
	bills := fleet.Define[Bill](f, "bill")
	paid := fleet.OnCall(bills, "paid", func(_ context.Context, s *fleet.Step[Bill], payment Bill) (Bill, error) {
		s.State.Cents += payment.Cents
		return s.State, nil
	})
	hasToken := func(r *http.Request, id string) bool {
		return subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), []byte("Bearer "+token)) == 1
	}
	api := fleethttp.New(fleethttp.Config{Authorize: hasToken, AllowUnknownFields: true},
		fleethttp.Send("/bills/{n}/paid", "bill/{n}", paid),
		fleethttp.Read("/bills/{n}", "bill/{n}", bills.Load))
	return bills, api
}

// deliverPayment plays the payment provider, and returns the response's status.
func deliverPayment(api http.Handler, token, key string) int {
	r := httptest.NewRequest(http.MethodPost, "/bills/7/paid", strings.NewReader(`{"cents": 500, "method": "card"}`))
	r.Header = http.Header{"Content-Type": {"application/json"}, "Authorization": {"Bearer " + token}, "Idempotency-Key": {key}}
	w := httptest.NewRecorder()
	api.ServeHTTP(w, r)
	return w.Code
}

func init() {
	demos["webhook"] = func(ctx context.Context, f *fleet.Fleet, start func()) error {
		token := rand.Text()
		bills, api := defineWebhook(f, token)
		for range 3 {
			fmt.Println("payment 1 is delivered:", deliverPayment(api, token, "payment-1"))
		}
		start()
		bill, _, err := bills.Wait(ctx, "bill/7", func(b Bill, _ *store.Execution) bool { return b.Cents > 0 })
		fmt.Println(bill.Cents, "cents are paid")
		return err
	}
}
