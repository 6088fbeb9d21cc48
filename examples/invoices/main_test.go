//go:build extra

package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// runFor runs a loop for a few seconds of fake time. It would poll all through an Advance.
func runFor(t *testing.T, loop func(context.Context) error) {
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Second)
	defer cancel()
	if err := loop(ctx); !errors.Is(err, context.DeadlineExceeded) {
		t.Error(err)
	}
}

func TestUnpaidInvoiceBecomesOverdue(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, s := t.Context(), newService(f.Fleet)
		id := must(s.create(ctx, "ann", 1200))
		f.Advance(31 * 24 * time.Hour) // takes milliseconds
		runFor(t, s.markOverdue)
		if invoice := must(s.invoices.Load(ctx, id).Await(ctx)).Value; invoice.State != "overdue" {
			t.Errorf("%+v", invoice)
		}
	})
}

func TestOnlyUnpaidInvoicesGetOneReminder(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, s := t.Context(), newService(f.Fleet)
		paid := must(s.create(ctx, "ann", 1))
		must(s.create(ctx, "bob", 2))
		for range 2 {
			if invoice := must(s.pay(ctx, paid)); invoice.State != "paid" {
				t.Errorf("after a payment: %+v", invoice)
			}
		}
		var sent []store.Event
		send := func(_ context.Context, reminder store.Event) error {
			sent = append(sent, reminder)
			return nil
		}
		runProcesses := func() {
			var loops sync.WaitGroup
			for range 3 {
				loops.Go(func() { runFor(t, s.markOverdue) })
				loops.Go(func() { runFor(t, func(ctx context.Context) error { return s.sendReminders(ctx, send) }) })
			}
			loops.Wait()
		}
		f.Advance(paymentTerm - time.Hour)
		runProcesses()
		if len(sent) != 0 {
			t.Fatalf("early reminders: %+v", sent)
		}
		f.Advance(2 * time.Hour)
		runProcesses()
		if len(sent) != 1 || !strings.Contains(sent[0].Data.Raw(), "bob") {
			t.Errorf("the reminders are %+v", sent)
		}
	})
}

func call(s *service, method, path, ifMatch, body string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, path, strings.NewReader(body))
	r.Header.Set("If-Match", ifMatch)
	w := httptest.NewRecorder()
	s.routes().ServeHTTP(w, r)
	return w
}

func TestConcurrentInvoicesGetDistinctNumbers(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		s := newService(f.Fleet)
		must(0, s.declareKeys(t.Context()))
		var clients sync.WaitGroup
		for client := range 16 {
			clients.Go(func() {
				for range 10 {
					if w := call(s, "POST", "/invoices", "", fmt.Sprintf(`{"Customer":"c%d"}`, client%2)); w.Code != http.StatusOK {
						t.Errorf("%d %s", w.Code, w.Body)
					}
				}
			})
		}
		clients.Wait()
		numbers := make(map[int]bool)
		for _, customer := range []string{"c0", "c1"} {
			var records []struct{ Value Invoice }
			if err := json.Unmarshal(call(s, "GET", "/customers/"+customer+"/invoices", "", "").Body.Bytes(), &records); err != nil || len(records) != 80 {
				t.Errorf("%s has %d invoices: %v", customer, len(records), err)
			}
			for _, record := range records {
				numbers[record.Value.Number] = true
			}
		}
		if len(numbers) != 160 {
			t.Errorf("160 invoices have %d numbers", len(numbers))
		}
	})
}

func TestOneEditWinsPerETag(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		s := newService(f.Fleet)
		path := "/invoices/" + must(s.create(t.Context(), "ann", 1))
		etag := call(s, "GET", path, "", "").Header().Get("ETag")
		codes := make([]int, 5)
		var clients sync.WaitGroup
		for i := range codes {
			clients.Go(func() { codes[i] = call(s, "PUT", path+"/note", etag, fmt.Sprintf(`"note %d"`, i)).Code })
		}
		clients.Wait()
		stored := call(s, "GET", path, "", "").Body.String()
		if !strings.Contains(stored, fmt.Sprint("note ", slices.Index(codes, http.StatusOK))) {
			t.Errorf("after the responses %v, the invoice is %s", codes, stored)
		}
		codes = append(codes, call(s, "PUT", path+"/note", "", `""`).Code, call(s, "POST", "/invoices/invoice-numbers/payment", "", "").Code)
		slices.Sort(codes)
		if !slices.Equal(codes, []int{200, 404, 412, 412, 412, 412, 428}) {
			t.Errorf("the responses are %v", codes)
		}
	})
}

func TestTheListPassesAnInvoiceThatDoesNotDecode(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, s := t.Context(), newService(f.Fleet)
		must(0, s.declareKeys(ctx))
		broken, whole := must(s.create(ctx, "ann", 1)), must(s.create(ctx, "ann", 2))
		x := must(f.Store().Load(ctx, broken).Await(ctx))
		x.Context = must(store.ParseObject(`{"Customer":"ann","Number":9,"Total":"one"}`))
		must(f.Store().Save(ctx, x).Await(ctx))
		if found := must(s.invoicesOf(ctx, "ann")); len(found) != 1 || found[0].ID != whole {
			t.Errorf("got %+v", found)
		}
	})
}
