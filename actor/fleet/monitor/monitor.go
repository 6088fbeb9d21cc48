package monitor

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"embed"
	"errors"
	"fmt"
	"hash/fnv"
	"html/template"
	"log/slog"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/option"
	"github.com/quorate/quorate/store"
)

// Each view is a query, and each link begins with "?", so no prefix or proxy can break a link. The script
// refreshes what has changed, and all works without it. The page calls the same methods as the CLI, and the bulk actions of both are in package
// fleet.

// Handler is an [http.Handler] that serves the web UI. Create one with [New].
type Handler struct {
	options
	fleet   *fleet.Fleet
	recent  *recent[*overview]
	census  *recent[joblist.CountsByDefinition]
	exact   joblist.ExactCounts
	traffic traffic
	pacer   pacer

	submissions submissions

	hidesData bool // it has WithData
}

// Option configures a [Handler]. A nil Option is skipped.
type Option func(*options)

type options struct {
	access   func(*http.Request) Access
	data     func(r *http.Request, definition, data string) string
	operator func(*http.Request) string
	log      *slog.Logger
}

// WithAccess sets the function that decides each request's level of access. The function must authenticate the user
// itself, for example by a session, a header from your proxy, or a client certificate.
//
// The function replaces the default rule, under which a request has [Read] access if [OnLoopback] is true for it, and
// [None] otherwise. No request has [Change] access by default.
func WithAccess(access func(*http.Request) Access) Option {
	return func(o *options) { o.access = access }
}

// WithData sets a function that filters the application data that the UI displays: the states of executions and the
// data of events. show receives each value as JSON. It returns the value, a part of the value, or "" to hide it. By
// default, all data is displayed.
//
// These values also pass through show:
//
//   - A message that an execution has published. Its definition is "publisher:" followed by the message's target.
//   - A message in the outbox, with the definition of the record that has emitted it. It is hidden if that is unknown.
//   - An execution's labels, as one JSON object. Users can still search for a label that show hides.
//   - For a search or filter by a key, an invented record with only that key's fields. Users can use the key only if show
//     returns those fields unchanged. A record's page displays the keys whose fields it displays.
//   - The values of a workflow's steps and of a stream, one at a time. They need not be JSON objects.
//   - A result on the page of a parent or a caller. It passes through show twice: first with its own definition, and
//     then with the definition of that page's execution.
//
// A search calls show for each row that it reads, and matches only the part of an input that show returns.
//
// WithData cannot hide ids, errors, outcomes, the kinds of events, the names of steps or the audit log.
func WithData(show func(r *http.Request, definition, data string) string) Option {
	return func(o *options) { o.data = show }
}

// WithLogger sets the logger for the handler's errors. The default is [slog.Default].
func WithLogger(l *slog.Logger) Option { return func(o *options) { o.log = l } }

// New returns a handler that serves the web UI for f. The fleet need not have any definitions, and need not be running,
// but it must stay open for as long as the handler is in use. New starts a goroutine that counts the fleet's events
// every few seconds, until [Handler.Close] is called. If f is nil, the error matches [store.ErrInvalid].
func New(f *fleet.Fleet, opts ...Option) (*Handler, error) {
	if f == nil {
		return nil, &store.InvalidError{Field: "fleet", Reason: "is nil"}
	}
	h := &Handler{fleet: f, recent: newRecent[*overview](), census: newRecent[joblist.CountsByDefinition]()}
	h.submissions.owner, h.submissions.byTicket = rand.Text(), make(map[ticket]*submission)
	option.Apply(&h.options, opts)
	if h.access == nil {
		h.access = readOnLoopback
	}
	h.hidesData = h.data != nil
	if h.data == nil {
		h.data = func(_ *http.Request, _, data string) string { return data }
	}
	h.log = cmp.Or(h.log, slog.Default())
	// A first look opens the connections that the first viewer would have to wait for.
	look := func(ctx context.Context) { _, _ = h.recent.get(ctx, keptFor, h.look) }
	h.traffic.start(look, tables.Inbox{Store: f.Store().Sync()}.Accepted)
	return h, nil
}

// Close stops the goroutine that counts events, and any rate-limited bulk action that is running. It waits until both
// have ended. The handler continues to serve requests, but refuses to start another rate-limited action.
func (h *Handler) Close() error {
	h.pacer.close()
	h.traffic.stop()
	return nil
}

//go:embed web
var web embed.FS

// version changes with what browsers keep.
var version = func() string {
	sum := fnv.New64a()
	for _, name := range slices.Sorted(maps.Keys(files)) {
		text, _ := web.ReadFile("web/" + name)
		sum.Write(text)
	}
	return strconv.FormatUint(sum.Sum64(), 36)
}()

// request is one request, and what all pages show.
type request struct {
	*http.Request
	h      *Handler
	values url.Values
	access Access
	// submission is nil unless the request is the first with its ticket.
	submission *submission
	// result is the id of the long change that has led to the page, or "".
	result string

	Title string
	Page  string // the part of the menu
	Did   string // what was done just now
	Note  string // a hint about the filters
	Hints []hint
	Body  any
	// Invalid says what is wrong with the input of the form that the page shows again.
	Invalid string

	// age is that of the figures on the page, and ageOfCounts that of the counts above a thousand.
	age, ageOfCounts time.Duration
}

// CanChange reports whether there are buttons.
func (r *request) CanChange() bool { return r.access >= Change }

// Get returns a value of the query, or of the form.
func (r *request) Get(name string) string { return r.values.Get(name) }

// ServeHTTP checks the request's access, and then serves a page or performs an action.
func (h *Handler) ServeHTTP(w http.ResponseWriter, hr *http.Request) {
	for name, value := range headers {
		w.Header().Set(name, value)
	}
	r := &request{Request: hr, h: h, access: h.access(hr)}
	err := r.check()
	if err == nil {
		err = r.answer(w)
	}
	if err != nil {
		r.fail(w, err)
	}
}

var headers = map[string]string{
	"Content-Security-Policy":      "default-src 'none'; style-src 'self'; script-src 'self'; connect-src 'self'; img-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
	"X-Content-Type-Options":       "nosniff",
	"Referrer-Policy":              "same-origin", // without any, forms have no Origin
	"Cross-Origin-Opener-Policy":   "same-origin",
	"Cross-Origin-Resource-Policy": "same-origin",
	"Cache-Control":                "no-store",
}

// files are those that browsers load. Their types are not the machine's to say.
var files = map[string]string{"monitor.css": "text/css; charset=utf-8", "monitor.js": "text/javascript; charset=utf-8", "icon.svg": "image/svg+xml"}

func serveFile(w http.ResponseWriter, name string) error {
	text, err := web.ReadFile("web/" + name)
	if err != nil || files[name] == "" {
		return &refusal{http.StatusNotFound, "There is no such file."}
	}
	w.Header().Set("Content-Type", files[name])
	w.Header().Set("Cache-Control", "max-age=31536000, immutable") // their links have a version
	_, _ = w.Write(text)
	return nil
}

const (
	// maxQuery is more than any link of a page has. Each link repeats the filters of its page.
	maxQuery = 64 << 10
	// maxErrorText bounds what a page shows of an error, which may quote the request.
	maxErrorText = 4 << 10
)

// answer finds what the request is for. All is under one path, so that no link can be wrong.
func (r *request) answer(w http.ResponseWriter) error {
	switch r.Method {
	case http.MethodGet, http.MethodHead:
	case http.MethodPost:
		return r.submit(w)
	default:
		w.Header().Set("Allow", "GET, HEAD, POST")
		return &refusal{http.StatusMethodNotAllowed, "This page takes GET and POST."}
	}
	if len(r.URL.RawQuery) > maxQuery {
		return &refusal{http.StatusRequestURITooLong, "The address is too long."}
	}
	values, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return badRequest("The address cannot be read: %v.", err)
	}
	r.values = unquoted(values)
	r.readResult()
	if r.Did = r.did(); r.Did != "" && r.values.Has("unrecorded") {
		r.Did += " This may be missing from the audit log."
	}
	switch {
	case r.values.Has("file"):
		return serveFile(w, r.Get("file"))
	case r.values.Has("find"):
		return r.find(w)
	case r.values.Has("search"):
		return r.filteredJobs(w, r.search)
	case r.Get("id") != "":
		return r.execution(w)
	case r.Get("view") == "executions":
		return r.filteredExecutions(w)
	case r.Get("view") == "jobs":
		return r.throughput(w)
	case r.Get("view") == "list":
		return r.filteredJobs(w, r.listJobs)
	case r.Get("view") == "events":
		return r.filteredEvents(w)
	case r.Get("view") == "outbox":
		return r.outbox(w)
	case r.Get("view") == "steps":
		return r.steps(w)
	case r.Get("view") == "workers":
		return r.workers(w)
	case r.Get("view") == "schedules":
		return r.schedules(w)
	case r.Get("view") == "limits":
		return r.limits(w)
	case r.Get("view") == "audit":
		return showTable(r, w, oncall.Audit, "execution")
	}
	return r.overview(w)
}

// show writes a page; for a script that brings the one on the screen up to date, its body alone.
func (r *request) show(w http.ResponseWriter, status int, name string) error {
	var page bytes.Buffer
	part := "layout.html"
	if r.Get("part") == "body" {
		part = "body"
	}
	if err := pages()[name].ExecuteTemplate(&page, part, r); err != nil {
		return err
	}
	if status == http.StatusOK && r.Invalid != "" {
		status = http.StatusBadRequest
	}
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.WriteHeader(status)
	_, err := w.Write(page.Bytes())
	if err != nil {
		r.h.log.Debug("monitor: a page was not sent", "error", err)
	}
	return nil
}

// goTo sends the browser to another view. The address is relative to the one that it knows, which
// may be another than the handler sees.
func (r *request) goTo(w http.ResponseWriter, to url.Values) error {
	if r.submission != nil {
		r.submission.to = to
	}
	w.Header().Set("Location", "?"+to.Encode())
	w.WriteHeader(http.StatusSeeOther)
	return nil
}

// refusal is an error that is the request's fault.
type refusal struct {
	status int
	text   string
}

func (e *refusal) Error() string { return e.text }

// fail shows an error.
func (r *request) fail(w http.ResponseWriter, err error) {
	status, text := http.StatusInternalServerError, errortext.Storable(err.Error(), maxErrorText)
	var refused *refusal
	switch {
	case errors.As(err, &refused):
		status = refused.status
	case errors.Is(r.Context().Err(), context.Canceled):
		return // Nobody listens. After a deadline somebody may, and would take an empty answer for a success.
	case errors.Is(err, store.ErrNotFound):
		status = http.StatusNotFound
	case errors.Is(err, store.ErrInvalid):
		status = http.StatusBadRequest
	case errors.Is(err, store.ErrOutcomeUnknown):
		text = "It may have been applied: check before you retry. " + text
	case errors.Is(err, store.ErrConflict):
		status = http.StatusConflict
	case errors.Is(err, store.ErrUnavailable), errors.Is(err, store.ErrClosed):
		status = http.StatusServiceUnavailable
		text = "The database is unreachable. " + text
	}
	if status >= 500 {
		r.h.log.Error("monitor: a request has failed", "error", err)
	}
	if r.access < Read {
		http.Error(w, text, status)
		return
	}
	r.Title, r.Page, r.Body = http.StatusText(status), "", text
	if err := r.show(w, status, "problem.html"); err != nil {
		http.Error(w, text, status)
	}
}

// pages returns the templates, each with the layout around it.
var pages = sync.OnceValue(func() map[string]*template.Template {
	all := make(map[string]*template.Template)
	layout := template.Must(template.New("").Funcs(functions).Funcs(formFunctions).ParseFS(web, "web/layout.html", "web/parts.html", "web/timeline.html", "web/journal.html", "web/job.html", "web/store.html"))
	for _, name := range []string{
		"overview.html", "list.html", "jobs.html", "executions.html", "events.html", "execution.html", "steps.html", "workers.html",
		"table.html", "outbox.html", "unreadable.html", "confirm.html", "problem.html",
	} {
		all[name] = template.Must(template.Must(layout.Clone()).ParseFS(web, "web/"+name))
	}
	return all
})

// link returns the relative address of a view from names and values.
func link(pairs ...any) template.URL {
	v := make(url.Values)
	for i := 0; i+1 < len(pairs); i += 2 {
		if value := fmt.Sprint(pairs[i+1]); value != "" {
			v.Set(fmt.Sprint(pairs[i]), value)
		}
	}
	return template.URL("?" + strings.ReplaceAll(v.Encode(), "+", "%20"))
}
