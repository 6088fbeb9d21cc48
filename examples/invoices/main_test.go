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

	"github.com/quorate/quorate/actor"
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

// recipient stands for the system that gets the messages of the outbox.
type recipient struct {
	got []store.Event
	err error
}

func (r *recipient) deliver(_ context.Context, e store.Event) error {
	if r.err == nil {
		r.got = append(r.got, e)
	}
	return r.err
}

func TestUnpaidInvoiceBecomesOverdue(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, s := t.Context(), newService(f.Store(), nil)
		id := must(s.create(ctx, "ann", 1200))
		f.Advance(31 * 24 * time.Hour) // takes milliseconds
		err := s.fireTimers(ctx)
		if invoice := must(s.invoices.Load(ctx, id).Await(ctx)).Value; err != nil || invoice.State != "overdue" {
			t.Errorf("%+v, %v", invoice, err)
		}
	})
}

func TestOnlyUnpaidInvoicesGetOneReminder(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		customers := &recipient{}
		ctx, s := t.Context(), newService(f.Store(), customers.deliver)
		paid := must(s.create(ctx, "ann", 1))
		must(s.create(ctx, "bob", 2))
		for range 2 {
			if invoice := must(s.pay(ctx, paid)); invoice.State != "paid" {
				t.Errorf("after a payment: %+v", invoice)
			}
		}
		pollFor := func(d time.Duration) {
			limited, cancel := context.WithTimeout(ctx, d)
			defer cancel()
			s.poll(limited, 24*time.Hour)
		}
		pollFor(paymentTerm - time.Hour)
		if len(customers.got) != 0 {
			t.Fatalf("early reminders: %+v", customers.got)
		}

		f.Advance(2 * time.Hour)
		var processes sync.WaitGroup
		for range 3 {
			processes.Go(func() {
				if err := s.fireTimers(ctx); err != nil {
					t.Error(err)
				}
			})
		}
		processes.Wait()
		customers.err = errors.New("unreachable")
		if err := s.deliverOutbox(ctx); !errors.Is(err, customers.err) {
			t.Errorf("a failed delivery gave %v", err)
		}
		customers.err = nil
		pollFor(100 * time.Hour)
		if len(customers.got) != 1 || !strings.Contains(customers.got[0].Data.Raw(), "bob") {
			t.Errorf("the reminders are %+v", customers.got)
		}
	})
}

func TestTimersThatSkipOrFailDoNotBlockLaterOnes(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, s := t.Context(), newService(f.Store(), nil)
		for i := range 300 {
			commit := must(s.invoices.NewCommit(actor.Record[Invoice]{Value: Invoice{State: "paid"}}))
			if i%2 == 0 {
				commit = must(s.counters.NewCommit(actor.Record[Counter]{}))
			}
			commit.Timers = []store.TimerOp{store.Schedule("due", time.Now())}
			must(f.Store().Commit(ctx, commit).Await(ctx))
		}
		id := must(s.create(ctx, "ann", 1))
		f.Advance(2 * paymentTerm)
		if err := s.fireTimers(ctx); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("the timers of counters gave %v", err)
		}
		if invoice := must(s.invoices.Load(ctx, id).Await(ctx)).Value; invoice.State != "overdue" {
			t.Errorf("the last timer left %+v", invoice)
		}
		if due := must(f.Store().DueTimers(ctx, store.TimerQuery{Limit: 300}).Await(ctx)); len(due) != 150 {
			t.Errorf("%d timers are due, want only the 150 of counters", len(due))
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
		s := newService(f.Store(), nil)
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
		s := newService(f.Store(), nil)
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
