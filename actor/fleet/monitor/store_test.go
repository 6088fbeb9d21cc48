//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

type subscriber struct {
	Email string `json:"email"`
}

// service uses only records.
type service struct {
	t           *testing.T
	f           *fleet.Fleet
	subscribers *actor.Records[subscriber]
}

func newService(t *testing.T, f *fleet.Fleet) service {
	return service{t, f, actor.RecordsOf[subscriber](f.Store(), "subscriber")}
}

// change upserts a record, and lets add complete its commit.
func (s service) change(id string, add func(*store.Commit)) {
	s.t.Helper()
	_, err := s.subscribers.Upsert(s.t.Context(), id, func(v *subscriber, c *store.Commit) error {
		v.Email = id + "@example.com"
		add(c)
		return nil
	}).Await(s.t.Context())
	harness.Must(s.t, err)
}

func (s service) emit(id, target, kind string) {
	s.t.Helper()
	event, err := store.NewEvent(kind, confidential)
	harness.Must(s.t, err)
	s.change(id, func(c *store.Commit) { c.Emits = []store.Emit{{Target: target, Event: event}} })
}

func (s service) schedule(id, name string) {
	s.t.Helper()
	s.change(id, func(c *store.Commit) { c.Timers = []store.TimerOp{store.Schedule(name, time.Now())} })
}

// run runs a loop until the test ends.
func (s service) run(loop func(context.Context) error) {
	var running sync.WaitGroup
	running.Go(func() { _ = loop(s.t.Context()) })
	s.t.Cleanup(running.Wait)
}

// relay delivers all messages except those of the kind "poison".
func (s service) relay(target string) {
	s.run(func(ctx context.Context) error {
		return s.f.Store().Relay(ctx, target, func(ctx context.Context, page []store.OutboxEntry) error {
			for _, entry := range page {
				switch entry.Event.Kind {
				case "poison":
					return errors.New("413 message too large")
				case "hang":
					<-ctx.Done()
					return ctx.Err()
				}
			}
			return nil
		})
	})
}

// haveTroubles makes a bad message, a hung delivery, a forgotten Relay, a failing timer and a forgotten RunTimers.
func (s service) haveTroubles() {
	s.emit("ann", "mail", "poison")
	s.emit("ann", "mail", "welcome")
	s.emit("bob", "mail", "welcome")
	s.emit("bob", "crm", "hang")
	s.emit("bob", "ledger", "paid")
	s.schedule("cy", "renew")
	s.schedule("dee", "remind")
	s.relay("mail")
	s.relay("crm")
	s.run(func(ctx context.Context) error {
		return s.subscribers.RunTimers(ctx, "renew", func(*subscriber, *store.Commit) error { return errors.New("the plan is unknown") })
	})
}

// rowWith returns the item of a list that has a text.
func rowWith(t *testing.T, page, text string) string {
	t.Helper()
	for row := range strings.SplitSeq(page, "<li>") {
		if row, _, _ = strings.Cut(row, "</li>"); strings.Contains(row, text) {
			return row
		}
	}
	t.Fatalf("no row has %q:\n%s", text, page)
	return ""
}

// pressFirst clicks the first button with a label, and returns the status and the next page.
func (v *visitor) pressFirst(page, label string) (int, string) {
	v.t.Helper()
	forms := formsWith(page, label)
	if len(forms) == 0 {
		v.t.Fatalf("there is no button %q:\n%s", label, page)
	}
	return v.submit(v.t.Context(), forms[0])
}

func TestOverviewOfAStoreSaysWhatIsStuckAndWhy(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		s := newService(t, harness.Open(t, eng))
		harness.Must(t, s.subscribers.EnsureUnique(t.Context(), "email"))
		s.haveTroubles()
		time.Sleep(62 * time.Second)
		page := newVisitor(t, eng).get("")
		wants(t, page, "5 stuck queues", "email (unique)")
		lacks(t, page, "fleet", "Events sent")
		wants(t, rowWith(t, page, "outbox mail"), `class="bad"`, "2 waiting, the oldest for 1m", "?id=ann", "413 message too large")
		wants(t, rowWith(t, page, "outbox crm"), "has not returned")
		wants(t, rowWith(t, page, "outbox ledger"), "no process runs Relay")
		wants(t, rowWith(t, page, "subscriber renew"), "1 overdue", "?id=cy", "the plan is unknown")
		wants(t, rowWith(t, page, "subscriber remind"), "no process runs RunTimers")
	})
}

func TestAFailingTargetIsFoundInALongOutbox(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		s := newService(t, harness.Open(t, eng))
		const others = `INSERT INTO outbox(target_id,event) WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<1100) SELECT '%s','{}' FROM n`
		harness.ByHand(t, s.f, fmt.Sprintf(others, "early"))
		s.emit("ann", "mail", "poison")
		harness.ByHand(t, s.f, fmt.Sprintf(others, "late"))
		s.relay("mail")
		time.Sleep(6 * time.Second)
		page := newVisitor(t, eng).get("")
		wants(t, rowWith(t, page, "outbox mail"), "413 message too large")
		wants(t, page, "outbox early", "outbox late")
	})
}

func TestAnOperatorDiscardsABadMessage(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		s := newService(t, harness.Open(t, eng))
		s.emit("ann", "mail", "poison")
		s.emit("ann", "mail", "welcome")
		s.emit("bob", "other", "paid")
		s.relay("mail")
		time.Sleep(6 * time.Second)

		v := newVisitor(t, eng)
		reader := newVisitor(t, eng, monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Read }),
			monitor.WithData(func(_ *http.Request, definition, data string) string {
				if definition == "subscriber" {
					return ""
				}
				return data
			}))
		for _, address := range []string{"?view=outbox&target=mail", "?id=ann"} {
			wants(t, v.get(address), "1 poison", "2 welcome", "413 message too large", confidential.To)
			lacks(t, v.get(address), "3 paid")
			wants(t, reader.get(address), "1 poison")
			lacks(t, reader.get(address), confidential.To, "Discard")
		}
		reader.ask(form("/", "do=discard-message&seq=1&sure=yes"), http.StatusForbidden)
		v.ask(form("/", "do=discard-message&seq=1&sure=another"), http.StatusConflict)

		const yes = "Yes, discard message 1 (&#34;poison&#34;) to &#34;mail&#34;"
		_, question := v.pressFirst(v.get("?view=outbox&target=mail"), "Discard")
		_, secondQuestion := v.pressFirst(v.get("?id=ann"), "Discard")
		_, result := v.pressFirst(question, yes)
		wants(t, result, "Discarded: 1 message.")
		if status, page := v.pressFirst(secondQuestion, yes); status != http.StatusConflict {
			t.Errorf("a second discard has the status %d:\n%s", status, page)
		}
		time.Sleep(2 * time.Second)
		wants(t, v.get("?view=outbox&target=mail"), "No such message waits")
		wants(t, v.get("?view=audit&execution=ann"), "discard-message")

		harness.Must(t, errOf(s.subscribers.Remove(t.Context(), "bob").Await(t.Context())))
		lacks(t, reader.get("?view=outbox"), confidential.To)
	})
}

func errOf[T any](_ T, err error) error { return err }

func TestAnOperatorDeletesTheConfirmedVersionOfARecord(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		s := newService(t, harness.Open(t, eng))
		harness.Must(t, s.subscribers.EnsureUnique(t.Context(), "email"))
		s.schedule("ann", "renew")
		v := newVisitor(t, eng)
		reader := newVisitor(t, eng, monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Read }))
		lacks(t, reader.get("?id=ann"), "Delete")
		reader.ask(form("/", "do=remove&id=ann&sure=yes"), http.StatusForbidden)

		discreet := newVisitor(t, eng, monitor.WithData(func(*http.Request, string, string) string { return "" }))
		_, hiding := discreet.pressFirst(discreet.get("?id=ann"), "Delete")
		lacks(t, hiding, "ann@example.com")

		const yes = "Yes, delete subscriber ann"
		_, question := v.pressFirst(v.get("?id=ann"), "Delete")
		stored, err := s.f.Store().Sync().Load(t.Context(), "ann")
		harness.Must(t, err)
		wants(t, question, fmt.Sprintf("still has version %d.", stored.Version))
		s.emit("ann", "mail", "welcome")
		_, refusal := v.pressFirst(question, yes)
		wants(t, refusal, "has changed since you were asked")

		_, question = v.pressFirst(v.get("?id=ann"), "Delete")
		_, result := v.pressFirst(question, yes)
		wants(t, result, "Deleted: 1 record.")
		for table, want := range map[string]int{"executions": 0, "timers": 0, "quorate_keys": 0, "outbox": 1} {
			if n := harness.Count(t, s.f, table); n != want {
				t.Errorf("%s has %d rows, want %d", table, n, want)
			}
		}
		wants(t, v.get("?view=audit&execution=ann"), "remove")
	})
}

func TestRecordsWithoutAWorkerGetNoMessage(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		s := newService(t, harness.Open(t, eng))
		s.change("ann", func(*store.Commit) {})
		v := newVisitor(t, eng)
		lacks(t, v.get("?id=ann"), "Send a message", "WithTrace")
		wants(t, v.get(""), "All is well", "the outbox is empty")
		v.ask(form("/", "do=send&id=ann&kind=k&sure=yes"), http.StatusConflict)
		wants(t, v.ask(form("/", "do=send&definition=subscriber"), http.StatusOK).Body.String(), "none handles them: 1 record")
	})
}

func TestAListShowsTheExpiry(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		s := newService(t, harness.Open(t, eng))
		s.change("bob", func(*store.Commit) {})
		v := newVisitor(t, eng)
		lacks(t, v.get("?view=executions"), "Expiry")
		expiry := time.Now().Add(72*time.Hour).AddDate(100, 0, 0).UTC()
		s.change("ann", func(c *store.Commit) { c.Execution.ExpiresAt = expiry })
		wants(t, v.get("?view=executions"), "Expiry", expiry.Format(time.DateOnly))
	})
}

func TestBrowserFindsARecordByItsAddress(t *testing.T) {
	b := browseByHand(t)
	eng := harness.OpenEngine(t, sqlite.File(":memory:"))
	s := newService(t, harness.Open(t, eng))
	harness.Must(t, s.subscribers.EnsureUnique(t.Context(), "email"))
	s.change("ann", func(c *store.Commit) { c.Execution.ExpiresAt = time.Now().Add(73 * time.Hour) })
	s.emit("bob", "mail", "welcome")
	visit := func(opts ...monitor.Option) *operator {
		server := httptest.NewServer(newVisitor(t, eng, opts...).page)
		t.Cleanup(server.Close)
		b.open(server.URL)
		return &operator{tab: b}
	}

	o := visit()
	o.picture("store-records")
	o.shows("subscriber", "email (unique)", "outbox mail")
	lacks(t, o.text(), "fleet", "Events sent")
	for _, pasted := range []string{"ann@example.com", "email=ann@example.com"} {
		o.search(pasted)
		o.shows("ann", "Expiry", "in 3d")
		lacks(t, o.text(), "bob")
	}
	o.accessible("found records")
	o.picture("store-found")
	o.click("ann")
	o.picture("store-keys")
	o.click("ann@example.com")
	o.shows("ann", "Expiry")

	o = visit(monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Read }),
		monitor.WithData(func(*http.Request, string, string) string { return "" }))
	o.click("outbox mail")
	o.click("bob")
	o.shows("welcome")
	lacks(t, fmt.Sprint(o.js("document.body.innerHTML")), "example.com", confidential.To, "Discard", "Delete")
	if complaints := b.complaints(); len(complaints) > 0 {
		t.Errorf("the browser has complained: %q", complaints)
	}
}

func TestBrowserGetsAStoreMoving(t *testing.T) {
	o := browseByHand(t).at(t, func(f *fleet.Fleet) { doneJob.define(f, "idle") })
	s := newService(t, o.desk.worker)
	s.haveTroubles()
	o.desk.await("?", "413 message too large")
	o.open(o.site)
	o.accessible("overview")
	o.picture("store-overview")
	o.click("outbox mail")
	o.accessible("outbox")
	o.picture("store-outbox")
	o.click("ann")
	o.accessible("record")
	o.picture("store-record")
	o.click("Discard")
	o.pressAt(o.pointAt(yesButton))
	wants(t, o.text(), "Discarded.")
	o.click("Delete")
	o.picture("store-delete")
	o.pressAt(o.pointAt(yesButton))
	wants(t, o.text(), "Deleted: 1 record.")
}
