//go:build extra

package examples

import (
	"context"
	"database/sql"
	"errors"
	"log"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/ncruces/go-sqlite3/driver"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleethttp"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/sqlite"
)

// The jobs with which the manual's pages on transactions, limits, clean-up, streams and testing begin.

func signUp(ctx context.Context, db *sql.DB, welcome *fleet.Method[string, string], user string) error {
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer tx.Rollback()
	if _, err := welcome.EnqueueTx(ctx, tx, user); err != nil {
		return err
	}
	if _, err := tx.ExecContext(ctx, "INSERT INTO users(name) VALUES($1)", user); err != nil {
		return err
	}
	return tx.Commit()
}

func TestManualJobInATransaction(t *testing.T) {
	file := filepath.Join(t.TempDir(), "app.db")
	fleettest.RunOn(t, sqlite.File(file), func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		db, err := driver.Open("file:" + url.PathEscape(file) + "?_pragma=synchronous(full)&_pragma=fullfsync(on)&_pragma=secure_delete(on)&vfs=quorate")
		must(t, err)
		defer db.Close()
		_, err = db.ExecContext(ctx, "CREATE TABLE users(name TEXT CHECK(name<>'root'))")
		must(t, err)
		welcomed := make(chan string, 2)
		welcome := fleet.Job(f.Fleet, "welcome", func(_ context.Context, user string) (string, error) {
			welcomed <- user
			return "", nil
		})

		must(t, signUp(ctx, db, welcome, "ann"))
		if signUp(ctx, db, welcome, "root") == nil {
			t.Fatal("the table has taken root")
		}
		f.Wait()
		if n := len(welcomed); n != 1 {
			t.Fatalf("%d jobs have run, but one was committed", n)
		}
		if user := <-welcomed; user != "ann" {
			t.Errorf("the job has run for %s", user)
		}
	})
}

func TestManualLimitsOfJobs(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, test *fleettest.Fleet) {
		f, ctx := test.Fleet, t.Context()
		started := make(chan string, 100)
		deliver := func(context.Context, string) (struct{}, error) { return struct{}{}, nil }
		render := func(ctx context.Context, _ string) (struct{}, error) {
			started <- tenantOf(fleet.Current(ctx).ID)
			time.Sleep(time.Minute)
			return struct{}{}, nil
		}
		texts := fleet.Job(f, "sms", deliver, fleet.WithLimit(fleet.Limit{Rate: 20, Per: time.Second}))
		reports := fleet.Job(f, "report", render, fleet.WithLimit(fleet.Limit{Running: 2, By: tenantOf}))
		test.Wait()

		began := time.Now()
		for range 61 {
			_, err := texts.Call(ctx, fleet.NewID(), "hello").Await(ctx)
			must(t, err)
		}
		if took := time.Since(began); took < 2*time.Second {
			t.Errorf("61 messages in %s of fake time", took)
		}

		for _, tenant := range []string{"acme", "acme", "acme", "globex"} {
			_, err := reports.Enqueue(ctx, "march", fleet.Under(tenant+"/")).Await(ctx)
			must(t, err)
		}
		time.Sleep(30 * time.Second)
		running := make(map[string]int)
		for len(started) > 0 {
			running[<-started]++
		}
		if running["acme"] != 2 || running["globex"] != 1 {
			t.Errorf("reports that run: %v", running)
		}
		test.Advance(5 * time.Minute)
	})
}

func TestManualRetention(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, test *fleettest.Fleet) {
		f, ctx := test.Fleet, t.Context()
		mail := func(context.Context, string) (struct{}, error) { return struct{}{}, nil }
		const day = 24 * time.Hour
		receipts := fleet.Job(f, "receipt", mail, fleet.WithRetention(30*day, 90*day))
		_, err := receipts.Send(ctx, "receipt/17", "ann").Await(ctx)
		must(t, err)

		test.Advance(29 * day)
		_, err = receipts.Info(ctx, "receipt/17")
		must(t, err)
		test.Advance(2 * day)
		if info, err := receipts.Info(ctx, "receipt/17"); !errors.Is(err, store.ErrNotFound) {
			t.Errorf("after 31 days the job is %q: %v", info.State, err)
		}
	})
}

func TestManualStreamInABrowser(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, test *fleettest.Fleet) {
		f, ctx := test.Fleet, t.Context()
		export := fleet.Job(f, "export", func(ctx context.Context, table string) (struct{}, error) {
			return struct{}{}, fleet.Emit(ctx, "exporting "+table)
		})
		allow := func(*http.Request, string) bool { return true }
		route := fleethttp.Follow("/streams/{tenant}/{job}", "{tenant}/{job}", f)
		handler := fleethttp.New(fleethttp.Config{Authorize: allow}, route)
		receipt, err := export.Enqueue(ctx, "orders", fleet.Under("acme/")).Await(ctx)
		must(t, err)
		test.Wait()

		var shown string
		show := func(text string) { shown += text }
		for entry, err := range fleet.Follow[string](ctx, f, receipt.ID, "") {
			if err != nil {
				log.Print(err)
				break
			}
			show(entry.Data)
		}
		if shown != "exporting orders" {
			t.Errorf("the stream has %q", shown)
		}

		response := httptest.NewRecorder()
		handler.ServeHTTP(response, httptest.NewRequestWithContext(ctx, "GET", "/streams/"+receipt.ID, nil))
		if events := response.Body.String(); !strings.Contains(events, "exporting orders") || !strings.Contains(events, "event: end") {
			t.Errorf("the response is %d: %s", response.Code, events)
		}
	})
}

func defineReminder(f *fleet.Fleet) *fleet.Method[string, string] {
	return fleet.Job(f, "remind", func(_ context.Context, user string) (string, error) { return "reminded " + user, nil })
}

func TestReminderComesAfterAMonth(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, month := t.Context(), 30*24*time.Hour
		remind := defineReminder(f.Fleet)
		receipt, err := remind.Enqueue(ctx, "ann", fleet.At(time.Now().Add(month))).Await(ctx)
		if err != nil {
			t.Fatal(err)
		}
		f.Advance(month + time.Minute)
		if info, err := remind.Info(ctx, receipt.ID); info.State != fleet.JobDone {
			t.Errorf("%+v, %v", info, err)
		}
	})
}

// tenantOf returns "acme" for every id that begins with "acme/".
func tenantOf(id string) string {
	tenant, _, _ := strings.Cut(id, "/")
	return tenant
}
