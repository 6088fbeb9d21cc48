//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// line is the connection of a web UI to its database.
type line struct {
	engine.Engine
	isDown atomic.Bool
	// onWrite, if set, stands in for each write.
	onWrite atomic.Pointer[func(name string, write func() error) error]
}

var errDown = &engine.Error{Op: "exec", Outcome: engine.NotApplied, Err: engine.ErrUnavailable}

func (l *line) Exec(ctx context.Context, stmts []engine.Statement) (results []engine.Result, _ error) {
	if l.isDown.Load() {
		return nil, errDown
	}
	write := func() (err error) {
		results, err = l.Engine.Exec(ctx, stmts)
		return err
	}
	if hook := l.onWrite.Load(); hook != nil && len(stmts) > 0 {
		err := (*hook)(stmts[0].Name, write)
		return results, err
	}
	err := write()
	return results, err
}

func (l *line) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	if l.isDown.Load() {
		return nil, errDown
	}
	return l.Engine.Query(ctx, level, stmts)
}

func (l *line) intercept(hook func(name string, write func() error) error) { l.onWrite.Store(&hook) }

// firstForm waits for the button of an action.
func (v *visitor) firstForm(a action, name string) (found filled) {
	v.t.Helper()
	harness.Until(v.t, "the button "+a.button+" of "+name, func() bool {
		all := slices.DeleteFunc(formsWith(v.get(a.page), a.button), func(f filled) bool {
			return !strings.Contains(f.with(a.typed).fields.Encode(), name)
		})
		if len(all) == 0 {
			return false
		}
		found = all[len(all)-1]
		if a.isFirst() {
			found = all[0]
		}
		return true
	})
	return found
}

const moreThanOnce = "submitted more than once"

// Each form is sent by a reader, in an outage, twice at once, again from the browser's history, and to another replica. Every
// other form comes from a second replica, and so does its question.
func TestEachFormTakesEffectOnce(t *testing.T) {
	testkit.SlowConcurrent(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		d, db := newDesk(t, eng), &line{Engine: eng}
		for i := range actions {
			a, name := named(i)
			a.of.define(d.worker, name)
		}
		harness.Run(t, d.worker)
		var access atomic.Uint32
		replica := func(operator string) *visitor {
			return newVisitor(t, db,
				monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Access(access.Load()) }),
				monitor.WithOperator(func(*http.Request) string { return operator }),
				monitor.WithData(func(_ *http.Request, _, data string) string { return strings.ReplaceAll(data, confidential.To, "***") }))
		}
		v := replica("ann")
		askers := []*visitor{v, replica("bo")}
		refuseOthers := func(f filled) {
			for _, level := range []monitor.Access{monitor.None, monitor.Read} {
				access.Store(uint32(level))
				v.press(f, http.StatusForbidden)
			}
			access.Store(uint32(monitor.Change))
		}
		for i := range actions {
			a, name := named(i)
			t.Log(name, a.page, a.button)
			a.of.make(d, name)
			time.Sleep(time.Second) // A question does not cover what arrives in the same instant.
			access.Store(uint32(monitor.Change))
			asker := askers[i%len(askers)]
			first := asker.firstForm(a, name)
			last := first.with(a.typed)
			if a.asks {
				question := asker.press(first, http.StatusOK)
				lacks(t, question, confidential.To)
				last = v.formWith(question, "").with(a.typed)
			} else {
				first = last
			}
			before := d.changes()
			refuseOthers(last)

			db.isDown.Store(true)
			v.press(last, http.StatusServiceUnavailable)
			db.isDown.Store(false)

			var clicks sync.WaitGroup
			for range 2 {
				clicks.Go(func() {
					_, page := v.submit(t.Context(), last)
					wants(t, page, a.result)
					lacks(t, page, confidential.To)
				})
			}
			clicks.Wait()
			for _, f := range []filled{last, first} {
				wants(t, v.press(f, http.StatusSeeOther), a.result, moreThanOnce)
			}
			refuseOthers(last)
			if status, page := d.submit(t.Context(), last); status == http.StatusSeeOther {
				t.Errorf("another replica has accepted the form:\n%s", page)
			}
			if n := d.changes() - before; n != 1 || t.Failed() {
				t.Fatalf("%s was carried out %d times, want once", name, n)
			}
			if n := harness.Count(t, d.worker, `trace WHERE execution_id='quorate/fleet' AND entry LIKE '%"who":"ann"%'`); n != i+1 {
				t.Fatalf("after %s, the audit log names the operator in %d of %d changes", name, n, i+1)
			}
		}
	})
}

func TestNoTemplateWritesAFormWithoutATicket(t *testing.T) {
	paths, _ := filepath.Glob("web/*.html")
	for _, path := range paths {
		text, err := os.ReadFile(path)
		harness.Must(t, err)
		if strings.Contains(string(text), `method="post"`) {
			t.Errorf("%s has a form that does not begin with <form {{changes}}>", path)
		}
	}
	if len(paths) == 0 {
		t.Error("there are no templates")
	}
}

// nightly runs a test with the confirmation of Run now, and a check of how often the job has run.
func nightly(t *testing.T, test func(d *desk, db *line, yes filled, hasRun func(times int64))) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		d, db := newDesk(t, eng), &line{Engine: eng}
		d.visitor = newVisitor(t, db)
		var runs atomic.Int64
		fleet.Periodic(d.worker, "nightly", "0 0 29 2 *", func(context.Context, time.Time) error {
			runs.Add(1)
			return nil
		})
		harness.Run(t, d.worker)
		periodicJob.make(d, "nightly")
		test(d, db, d.confirmation(d.formWith(d.get("?view=schedules"), "Run now")), func(want int64) {
			t.Helper()
			time.Sleep(5 * time.Second)
			if n := runs.Load(); n != want {
				t.Errorf("the job has run %d times, want %d", n, want)
			}
		})
	})
}

func TestAFormWorksOnAnyReplicaButOnlyOnOne(t *testing.T) {
	nightly(t, func(d *desk, _ *line, yes filled, hasRun func(int64)) {
		wants(t, newVisitor(d.t, d.eng).press(yes, http.StatusSeeOther), "is due now")
		hasRun(1)
		for _, other := range []*visitor{d.visitor, newVisitor(d.t, d.eng)} {
			wants(t, other.press(yes, http.StatusConflict), "already submitted to another process")
		}
		hasRun(1)
		d.press(d.confirmation(d.formWith(d.get("?view=schedules"), "Run now")), http.StatusSeeOther)
		hasRun(2)
	})
}

// At a second click, a browser drops the connection of the first.
func TestASecondClickWaitsForTheFirst(t *testing.T) {
	for _, held := range []string{"the claim", "the change"} {
		nightly(t, func(d *desk, db *line, yes filled, hasRun func(int64)) {
			proceed := make(chan struct{})
			db.intercept(func(name string, write func() error) error {
				if (name == "claim form") == (held == "the claim") {
					<-proceed
				}
				return write()
			})
			ctx, drop := context.WithCancel(d.t.Context())
			var clicks sync.WaitGroup
			clicks.Go(func() { d.submit(ctx, yes) })
			synctest.Wait()
			drop()
			clicks.Go(func() {
				_, page := d.submit(d.t.Context(), yes)
				wants(t, page, "is due now", moreThanOnce)
			})
			time.Sleep(5 * time.Second)
			close(proceed)
			clicks.Wait()
			hasRun(1)
		})
	}
}

var errLostReply = &engine.Error{Op: "exec", Outcome: engine.Unknown, Err: errors.New("the connection was reset")}

func TestAFormCanBeSentAgainAfterALostClaim(t *testing.T) {
	nightly(t, func(d *desk, db *line, yes filled, hasRun func(int64)) {
		db.intercept(func(_ string, write func() error) error { return errors.Join(write(), errLostReply) })
		wants(t, d.press(yes, http.StatusServiceUnavailable), "Nothing was changed")
		hasRun(0)
		db.onWrite.Store(nil)
		wants(t, d.press(yes, http.StatusSeeOther), "is due now")
		hasRun(1)
	})
}

func TestAnUncertainResultStaysTheResult(t *testing.T) {
	nightly(t, func(d *desk, db *line, yes filled, hasRun func(int64)) {
		db.intercept(func(name string, write func() error) error {
			if name == "claim form" {
				return write()
			}
			return errLostReply
		})
		status, page := d.submit(d.t.Context(), yes)
		wants(t, page, "may have been applied")
		db.onWrite.Store(nil)
		wants(t, d.press(yes, status), "may have been applied", moreThanOnce)
		hasRun(0)
	})
}

func TestAnOldOrBrokenTicketIsRefused(t *testing.T) {
	nightly(t, func(d *desk, _ *line, yes filled, hasRun func(int64)) {
		for _, action := range []string{"?form=", "?form=x", yes.action + "0", yes.action + "00", yes.action[:len(yes.action)-2]} {
			d.press(filled{action, yes.fields}, http.StatusBadRequest)
		}
		hasRun(0)
	})
	atPost(t, func(t *testing.T, p post) {
		p.send("mail", "a", "bad")
		retry := p.formWith(p.get("?view=list"), "Retry")
		p.f.Advance(25 * time.Hour)
		wants(t, p.press(retry, http.StatusConflict), "more than a day old")
	})
}

func TestAConfirmationSendsOneMessage(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		d := newDesk(t, eng)
		defineAccount(d.worker, "account")
		harness.Run(t, d.worker)
		account.make(d, "account")
		d.send("account", "account", "open", nil, fleet.At(time.Now().Add(time.Hour)))
		harness.Must(t, d.worker.Suspend(t.Context(), "account"))
		send := d.confirmation(d.formWith(d.get("?id=account"), "Send a message"))
		first := send.with(url.Values{"kind": {"deposit"}, "data": {`{"order":1}`}})
		d.press(first, http.StatusSeeOther)
		d.press(first, http.StatusSeeOther)
		wants(t, d.press(first.with(url.Values{"data": {`{"order":2}`}}), http.StatusConflict), "with other values")
		if n := harness.Count(t, d.worker, "quorate_inbox WHERE event LIKE '%deposit%'"); n != 1 {
			t.Errorf("%d messages were sent, want 1", n)
		}
	})
}

func TestUndoOutlastsTimeAndOthersActions(t *testing.T) {
	atPost(t, func(t *testing.T, p post) {
		cancelAll := func(filters string) filled {
			return p.confirmation(p.formWith(p.get("?view=list&"+filters), "Cancel all"))
		}
		p.send("mail", "acme/mine", "bad")
		p.send("mail", "acme/theirs", "later", fleet.At(time.Now().Add(100*time.Hour)))
		mine := cancelAll("prefix=acme/&state=parked")
		result := p.ask(form("/"+mine.action, mine.fields.Encode()), http.StatusSeeOther).Header().Get("Location")
		undo := linkWith(t, p.get(result), "undo=")
		p.f.Advance(2 * time.Hour)
		p.press(cancelAll("prefix=acme/&state=scheduled"), http.StatusSeeOther)
		p.f.Advance(2 * time.Hour)

		for _, page := range []string{p.get(result), p.get("?view=list&state=cancelled"), p.press(mine, http.StatusSeeOther)} {
			if !slices.Contains(links(page), undo) {
				t.Errorf("the link %s is not on the page:\n%s", undo, page)
			}
		}
		lacks(t, p.get("?"), "To undo")
		list := p.get(undo)
		lacks(t, list, "acme/theirs")

		restarted, err := monitor.New(p.f.Fleet, mayChange)
		harness.Must(t, err)
		defer restarted.Close()
		other := &visitor{t, restarted, "/"}
		wants(t, other.get(result), "does not know the result")
		wants(t, other.get(undo), "acme/mine")
		lacks(t, other.get(undo), "acme/theirs")
		p.broken.Store(false)
		wants(t, other.press(other.confirmation(other.formWith(list, "Run all again")), http.StatusSeeOther), "1 changed")
	})
}
