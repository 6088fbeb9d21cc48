//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"fmt"
	"html"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/store/engine"
)

// action is a form that changes something. In its texts, NAME is the definition and the id of what it changes.
type action struct {
	of     subject
	page   string
	button string
	ticks  bool
	asks   bool
	// A label may be on two buttons. These choose that of the whole list instead of a row's, and that of an event in the mailbox.
	isOfList, isOfEvent bool
	typed               url.Values // into the last form
	result              string
}

// actions has each form of each page.
var actions = []action{
	{of: parkedJob, page: "?view=list&definition=NAME", button: "Retry", result: "To be retried: 1 job."},
	{of: parkedJob, page: "?view=list&definition=NAME", button: "Retry", ticks: true, result: "To be retried: 1 job."},
	{of: parkedJob, page: "?view=list&definition=NAME", button: "Cancel", ticks: true, asks: true, result: "Cancellation requested: 1 job."},
	{of: parkedJob, page: "?view=list&definition=NAME", button: "Delete", ticks: true, asks: true, result: "Deleted: 1 job."},
	{of: doneJob, page: "?view=list&definition=NAME", button: "Run again", ticks: true, asks: true, result: "Enqueued again: 1 job."},
	{of: cancelledJob, page: "?view=list&definition=NAME", button: "Run again", asks: true, result: "Enqueued again: 1 job."},
	{of: scheduledJob, page: "?view=list&definition=NAME", button: "Run now", result: "To run now: 1 job."},
	{of: scheduledJob, page: "?view=list&definition=NAME&state=scheduled", button: "Run now", ticks: true, result: "To run now: 1 job."},
	{of: parkedJob, page: "?view=list&definition=NAME", button: "Retry all", asks: true, result: "1 changed, finished"},
	{of: parkedJob, page: "?view=list&definition=NAME", button: "Cancel all", asks: true, result: "1 changed, finished"},
	{of: parkedJob, page: "?view=list&definition=NAME", button: "Delete all", asks: true, result: "1 changed, finished"},
	{of: doneJob, page: "?view=list&definition=NAME&state=done", button: "Run all again", asks: true, result: "1 changed, finished"},

	{of: parkedJob, page: "?id=NAME", button: "Retry", result: "To be retried."},
	{of: doneJob, page: "?id=NAME", button: "Run again", asks: true, result: "Enqueued again."},
	{of: earlierJob, page: "?id=NAME", button: "Retry", asks: true, result: "To be retried."},
	{of: scheduledJob, page: "?id=NAME", button: "Run now", result: "To run now."},
	{of: doneJob, page: "?id=NAME", button: "Delete", asks: true, result: "Deleted: 1 job."},
	{of: outlivedJob, page: "?id=NAME", button: "Delete", asks: true, result: "Deleted: 1 job."},
	{of: failedRun, page: "?id=NAME", button: "Restart", asks: true, result: "Restarted."},
	{of: account, page: "?id=NAME", button: "Suspend", result: "Suspended."},
	{of: suspendedAccount, page: "?id=NAME", button: "Resume", result: "Resumed."},
	{of: account, page: "?id=NAME", button: "Cancel", asks: true, result: "Cancellation requested."},
	{of: account, page: "?id=NAME", button: "Terminate", asks: true, result: "Terminated."},
	{of: account, page: "?id=NAME", button: "Send a message", asks: true, typed: url.Values{"kind": {"open"}}, result: "Sent."},
	{of: parkedDeposit, page: "?id=NAME", button: "Retry", isOfEvent: true, result: "To be retried."},
	{of: parkedDeposit, page: "?id=NAME", button: "Discard", asks: true, result: "Discarded."},
	{of: unreadableAccount, page: "?id=NAME", button: "Terminate", asks: true, result: "Terminated."},
	{of: unreadableAccount, page: "?id=NAME", button: "Delete", asks: true, result: "Deleted: 1 execution."},

	{of: account, page: "?view=executions&definition=NAME", button: "Suspend", asks: true, result: "Suspended: 1 execution."},
	{of: account, page: "?view=executions&definition=NAME", button: "Send a message", asks: true, typed: url.Values{"kind": {"open"}}, result: "Sent: 1 execution."},
	{of: parkedDeposit, page: "?view=events&definition=NAME", button: "Retry", result: "To be retried: 1 event."},
	{of: parkedDeposit, page: "?view=events&definition=NAME", button: "Retry", isOfList: true, asks: true, result: "To be retried: 1 event."},
	{of: parkedDeposit, page: "?view=events&definition=NAME", button: "Discard", asks: true, result: "Discarded: 1 event."},
	{of: periodicJob, page: "?view=schedules", button: "Run now", asks: true, result: "The job is due now"},
	{of: limitedJob, page: "?view=limits", button: "Set", typed: url.Values{"limit": {"NAME"}, "numbers": {"running=7"}}, result: "The limit changes"},
	{of: setLimit, page: "?view=limits", button: "Reset", typed: url.Values{"limit": {"NAME"}}, result: "The limit is reset"},

	// The overview merges equal errors, so these have their own.
	{of: subject{parkedJob.define, starting("mailbox full", "parked")}, page: "?errors=all", button: "Retry all", asks: true, result: "To be retried: 1 job."},
	{of: subject{failedJob.define, starting("gone", "failed")}, page: "?errors=all", button: "Retry all", asks: true, result: "1 changed, finished"},
	{of: retryingRun, page: "?errors=all", button: "Retry all", asks: true, result: "To be retried: 1 execution."},
	{of: hungJob, page: "?", button: "Retry all", asks: true, result: "To be retried: 1 execution."},
	{of: doneJob, page: "?", button: "Pause", asks: true, result: "Paused"},
	{of: pausedJob, page: "?", button: "Unpause", result: "Unpaused"},
}

// isFirst reports whether its button is the first with that label. Otherwise it is the last.
func (a action) isFirst() bool {
	return a.ticks || a.isOfList || strings.HasPrefix(a.page, "?id=") && !a.isOfEvent
}

// named returns the action at a place in [actions] with its name filled in.
func named(i int) (a action, name string) {
	a, name = actions[i], fmt.Sprintf("case%02d", i)
	a.page = strings.ReplaceAll(a.page, "NAME", name)
	a.typed, _ = url.ParseQuery(strings.ReplaceAll(a.typed.Encode(), "NAME", name))
	return a, name
}

// desk is a worker, and a web UI in another process.
type desk struct {
	*visitor
	eng    engine.Engine
	worker *fleet.Fleet
}

var mayChange = monitor.WithAccess(func(*http.Request) monitor.Access { return monitor.Change })

// newDesk does not run the worker yet.
func newDesk(t *testing.T, eng engine.Engine) *desk {
	return &desk{visitor: newVisitor(t, eng), eng: eng, worker: harness.Open(t, eng)}
}

// newVisitor starts a process with a web UI.
func newVisitor(t *testing.T, eng engine.Engine, opts ...monitor.Option) *visitor {
	page, err := monitor.New(harness.Open(t, eng), append([]monitor.Option{mayChange, monitor.WithLogger(slog.New(slog.DiscardHandler))}, opts...)...)
	harness.Must(t, err)
	t.Cleanup(func() { harness.Must(t, page.Close()) })
	return &visitor{t, page, "/"}
}

func (d *desk) send(definition, id, kind string, data any, opts ...fleet.SendOption) {
	d.t.Helper()
	_, err := d.worker.Send(d.t.Context(), definition, id, kind, data, opts...).Await(d.t.Context())
	harness.Must(d.t, err)
}

// await waits until a page has a text.
func (d *desk) await(address, text string) {
	d.t.Helper()
	harness.Until(d.t, text+" on "+address, func() bool { return strings.Contains(d.load(address), text) })
}

// changes returns how many actions the audit log has.
func (d *desk) changes() int {
	return harness.Count(d.t, d.worker, "trace WHERE execution_id='quorate/fleet'")
}

// subject is what an action changes. It is defined before the worker runs, and made afterwards.
type subject struct {
	define func(f *fleet.Fleet, name string)
	make   func(d *desk, name string)
}

var confidential = letter{To: "secret"}

func deliver(_ context.Context, l letter) (string, error) {
	if l.Template != "" {
		return "", fleet.Permanent(errors.New(l.Template))
	}
	return "", nil
}

func jobWith(opts ...fleet.Option) func(*fleet.Fleet, string) {
	return func(f *fleet.Fleet, name string) { fleet.Job(f, name, deliver, opts...) }
}

// start sends a job or run that fails with a text, unless that is empty, and waits for its state.
func (d *desk) start(name, failure, state string, opts ...fleet.SendOption) {
	d.send(name, name, fleet.Start, letter{To: confidential.To, Template: failure}, opts...)
	d.await("?view=list&definition="+name+"&state="+state, `href="?id=`+name)
}

func starting(failure, state string) func(*desk, string) {
	return func(d *desk, name string) { d.start(name, failure, state) }
}

// then returns the subject after a further step.
func (s subject) then(step func(d *desk, name string)) subject {
	return subject{s.define, func(d *desk, name string) {
		s.make(d, name)
		step(d, name)
	}}
}

func defineAccount(f *fleet.Fleet, name string) {
	accounts := fleet.Define[letter](f, name)
	fleet.On(accounts, "open", func(_ context.Context, s *fleet.Step[letter], l letter) error {
		s.State = l
		return nil
	})
	fleet.On(accounts, "deposit", func(context.Context, *fleet.Step[letter], letter) error {
		return fleet.Permanent(errors.New("the account is frozen"))
	})
}

var (
	parkedJob  = subject{jobWith(), starting("no route", "parked")}
	doneJob    = subject{jobWith(fleet.WithHistory(5)), starting("", "done")}
	failedJob  = subject{jobWith(fleet.WithoutParking(), fleet.WithHistory(5)), starting("bounced", "failed")}
	earlierJob = failedJob.then(func(d *desk, name string) {
		time.Sleep(time.Second) // In fake time, both jobs could be sent in the same instant, and neither would be newer.
		d.start(name, "", "done")
	})
	scheduledJob = subject{jobWith(), func(d *desk, name string) { d.start(name, "", "scheduled", fleet.At(time.Now().Add(time.Hour))) }}
	cancelledJob = parkedJob.then(func(d *desk, name string) {
		_, err := d.worker.CancelJobs(d.t.Context(), fleet.JobQuery{Definition: name})
		harness.Must(d.t, err)
	})
	pausedJob = doneJob.then(func(d *desk, name string) { harness.Must(d.t, d.worker.Pause(d.t.Context(), name)) })

	// outlivedJob has failed, and retention has removed the job that followed it.
	outlivedJob = earlierJob.then(func(d *desk, name string) {
		// Retention itself would take a minute of real time. A trigger deletes the history of an id with its execution.
		harness.ByHand(d.t, d.worker, `UPDATE quorate_history SET execution_id='aside' WHERE execution_id='`+name+`'`)
		harness.ByHand(d.t, d.worker, `DELETE FROM executions WHERE id='`+name+`'`)
		harness.ByHand(d.t, d.worker, `UPDATE quorate_history SET execution_id='`+name+`' WHERE execution_id='aside'`)
		d.await("?id="+name, "no longer kept")
	})
	// hungJob has a worker of its own, since its function needs the test, whose end releases it.
	hungJob = subject{func(f *fleet.Fleet, _ string) { doneJob.define(f, "idle") }, func(d *desk, name string) {
		worker := harness.Open(d.t, d.eng)
		fleet.Job(worker, name, func(context.Context, letter) (string, error) {
			<-d.t.Context().Done()
			return "", nil
		}, fleet.WithTimeout(time.Second))
		harness.Run(d.t, worker)
		d.send(name, name, fleet.Start, confidential)
		d.await("?", "ignores its timeout")
	}}

	limitedJob = subject{
		func(f *fleet.Fleet, name string) {
			fleet.Job(f, name, deliver, fleet.WithLimit(fleet.Limit{Name: name, Running: 2}))
		},
		func(d *desk, name string) { d.await("?view=limits", "the program, for "+name) },
	}
	setLimit = limitedJob.then(func(d *desk, name string) {
		harness.Must(d.t, d.worker.SetLimit(d.t.Context(), name, "", fleet.Limit{Running: 3}))
	})
	periodicJob = subject{
		func(f *fleet.Fleet, name string) {
			fleet.Periodic(f, name, "0 0 29 2 *", func(context.Context, time.Time) error { return nil })
		},
		func(d *desk, name string) { d.await("?view=schedules", "Run now: "+name) },
	}

	retryingRun = subject{func(f *fleet.Fleet, name string) {
		flow.Define(f, name, func(r *flow.Run, _ letter) (string, error) {
			return flow.Do(r, "charge", func(context.Context, string) (string, error) { return "", errors.New("declined") }, fleet.WithRetryPause(time.Hour))
		})
	}, starting("", "retrying")}
	failedRun = subject{func(f *fleet.Fleet, name string) {
		flow.Define(f, name, func(*flow.Run, letter) (string, error) { return "", errors.New("no stock") })
	}, starting("", "failed")}

	account = subject{defineAccount, func(d *desk, name string) {
		d.send(name, name, "open", confidential)
		d.await("?id="+name, `id="state"`)
	}}
	suspendedAccount = account.then(func(d *desk, name string) { harness.Must(d.t, d.worker.Suspend(d.t.Context(), name)) })
	parkedDeposit    = account.then(func(d *desk, name string) {
		d.send(name, name, "deposit", confidential)
		d.await("?view=events&execution="+name, "the account is frozen")
	})
	unreadableAccount = subject{defineAccount, func(d *desk, name string) {
		harness.ByHand(d.t, d.worker, `INSERT INTO executions(id,definition_id,version,data) VALUES('`+name+`','`+name+`',3,'[]')`)
	}}
)

// filled is a form as a browser sends it.
type filled struct {
	action string
	fields url.Values
}

var (
	formTag   = regexp.MustCompile(`(?s)<form ([^>]*method="post"[^>]*)>(.*?)</form>`)
	inputTag  = regexp.MustCompile(`<input ([^>]*)>`)
	buttonTag = regexp.MustCompile(`<button( [^>]*)?>([^<]*)</button>`)
)

func attribute(tag, name string) string {
	if m := regexp.MustCompile(`(?:^| )` + name + `="([^"]*)"`).FindStringSubmatch(tag); m != nil {
		return html.UnescapeString(m[1])
	}
	return ""
}

// formsWith returns what each button with a label sends, or any button if the label is "". The rows of a form are ticked.
func formsWith(page, label string) (all []filled) {
	for _, f := range formTag.FindAllStringSubmatch(page, -1) {
		isOutside := func(tag []string) bool { return strings.Contains(tag[1], ` form="`+attribute(f[1], "id")+`"`) }
		tags := func(kind *regexp.Regexp) [][]string {
			outside := slices.DeleteFunc(kind.FindAllStringSubmatch(page, -1), func(tag []string) bool { return !isOutside(tag) })
			return append(kind.FindAllStringSubmatch(f[2], -1), outside...)
		}
		for _, button := range tags(buttonTag) {
			if label != "" && button[2] != label {
				continue
			}
			fields := make(url.Values)
			for _, tag := range append(tags(inputTag), button) {
				if name := attribute(tag[1], "name"); name != "" {
					fields.Add(name, attribute(tag[1], "value"))
				}
			}
			all = append(all, filled{attribute(f[1], "action"), fields})
		}
	}
	return all
}

// formWith returns the last of [formsWith], which is that of a row if there is one.
func (v *visitor) formWith(page, label string) filled {
	v.t.Helper()
	all := formsWith(page, label)
	if len(all) == 0 {
		v.t.Fatalf("there is no button %q:\n%s", label, page)
	}
	return all[len(all)-1]
}

// with returns the form after somebody has typed into it.
func (f filled) with(typed url.Values) filled {
	fields, _ := url.ParseQuery(f.fields.Encode())
	for name, values := range typed {
		fields[name] = values
	}
	return filled{f.action, fields}
}

// load returns a page with any status.
func (v *visitor) load(address string) string {
	w := httptest.NewRecorder()
	v.page.ServeHTTP(w, httptest.NewRequest("GET", v.at+address, nil))
	return w.Body.String()
}

// submit sends a form, and returns the status of the answer and the page that the browser shows in the end.
func (v *visitor) submit(ctx context.Context, f filled) (status int, page string) {
	w := httptest.NewRecorder()
	v.page.ServeHTTP(w, form(v.at+f.action, f.fields.Encode()).WithContext(ctx))
	if w.Code == http.StatusSeeOther {
		return w.Code, v.load(w.Header().Get("Location"))
	}
	return w.Code, w.Body.String()
}

// press is submit for a known status.
func (v *visitor) press(f filled, want int) (page string) {
	v.t.Helper()
	status, page := v.submit(v.t.Context(), f)
	if status != want {
		v.t.Fatalf("%s: status %d, want %d\n%s", f.fields.Encode(), status, want, page)
	}
	return page
}

// confirmation presses a button, and returns the form of its question.
func (v *visitor) confirmation(f filled) filled {
	v.t.Helper()
	return v.formWith(v.press(f, http.StatusOK), "")
}
