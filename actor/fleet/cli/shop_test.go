//go:build extra

package cli

import (
	"context"
	"errors"
	"fmt"
	"html"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/monitor"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// shop is an application in fake time, with the CLI and the web UI beside it.
type shop struct {
	*testing.T
	db     engine.Source
	fleet  *fleet.Fleet // runs nothing
	page   *monitor.Handler
	access monitor.Access

	down    atomic.Bool // the payment service
	mu      sync.Mutex
	charged []time.Time
}

func inShop(t *testing.T, test func(s *shop)) {
	faketime.Test(t, func(t *testing.T) {
		s := &shop{T: t, access: monitor.Change}
		s.connect()
		s.serve()
		test(s)
	})
}

// connect gives the shop an empty database.
func (s *shop) connect() {
	eng, err := sqlite.File(":memory:")(s.Context())
	s.must(err)
	s.Cleanup(func() { s.must(eng.Close()) })
	s.db = func(context.Context) (engine.Engine, error) { return leftOpen{eng}, nil }
}

// serve opens the web UI on it.
func (s *shop) serve() {
	s.fleet = s.open()
	page, err := monitor.New(s.fleet, monitor.WithAccess(func(*http.Request) monitor.Access { return s.access }))
	s.must(err)
	s.page = page
	s.Cleanup(func() { s.must(page.Close()) })
}

func (s *shop) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s *shop) open(opts ...fleet.Option) *fleet.Fleet {
	f, err := fleet.Open(s.Context(), s.db, append(opts, fleet.WithLogger(slog.New(slog.DiscardHandler)))...)
	s.must(err)
	s.Cleanup(func() { s.must(f.Close(context.Background())) })
	return f
}

// deploy starts a process, and returns what stops it.
func (s *shop) deploy(define func(f *fleet.Fleet), opts ...fleet.Option) (stop func()) {
	f := s.open(opts...)
	define(f)
	go func() { _ = f.Run(context.Background()) }() // until Close
	time.Sleep(2 * time.Second)
	return func() { s.must(f.Close(context.Background())) }
}

func (s *shop) charge(_ context.Context, key string) (string, error) {
	if s.down.Load() {
		return "", errors.New("payments: connection refused")
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.charged = append(s.charged, time.Now())
	return key, nil
}

func nothing(context.Context, string) (string, error) { return "", nil }

// checkout defines the workflow "order", whose step "charge" has these options.
func (s *shop) checkout(opts ...fleet.Option) func(*fleet.Fleet) {
	return func(f *fleet.Fleet) {
		flow.Define(f, "order", func(r *flow.Run, _ struct{}) (string, error) {
			_, _ = flow.Do(r, "reserve", nothing)
			r.Undo("reserve", func(context.Context, string) error { return nil })
			if strings.HasPrefix(r.ID(), "gift/") {
				if _, err := flow.Expect(r, flow.Message[string]("approval")).Await(); err != nil {
					return "", err
				}
			}
			return flow.Do(r, "charge", s.charge, opts...)
		})
	}
}

// start starts n executions whose ids begin with prefix, and lets some seconds pass.
func (s *shop) start(definition, prefix string, n int) {
	var sent []*actor.DoneFuture
	for i := range n {
		sent = append(sent, s.fleet.Send(s.Context(), definition, fmt.Sprint(prefix, i), fleet.Start, nil))
	}
	_, err := actor.AwaitAll(s.Context(), sent...)
	s.must(err)
	time.Sleep(3 * time.Second)
}

// has checks, after some seconds, how many executions have a status.
func (s *shop) has(n int, status store.Status) {
	s.Helper()
	time.Sleep(5 * time.Second)
	if c, err := s.fleet.Count(s.Context(), store.ListQuery{Status: []store.Status{status}, Limit: n + 1}); c.N != n {
		s.Errorf("%d are %s, not %d: %v", c.N, status, n, err)
	}
}

// cli runs a command and answers y. Its output and error have to match the patterns.
func (s *shop) cli(command string, want ...string) string {
	s.Helper()
	return s.cliReading(strings.NewReader("y\n"), command, want...)
}

// cliReading is like cli, with the given standard input.
func (s *shop) cliReading(in io.Reader, command string, want ...string) string {
	s.Helper()
	var out strings.Builder
	c := &call{Context: s.Context(), self: "quorate", in: in, out: &out, stdout: &out, stderr: &out}
	args := strings.Fields(command)
	for i := range args {
		args[i] = strings.ReplaceAll(args[i], "_", " ")
	}
	if complain(&out, c.self, c.runOn(s.db, args)) == exitAlarm {
		out.WriteString("alarm")
	}
	return s.matches("quorate "+command, out.String(), want)
}

// matches checks patterns, of which those after ! must not match.
func (s *shop) matches(what, text string, want []string) string {
	s.Helper()
	for _, pattern := range want {
		if expr, not := strings.CutPrefix(pattern, "!"); regexp.MustCompile(expr).MatchString(text) == not {
			s.Errorf("%s: want %s in\n%.3000s", what, pattern, text)
		}
	}
	return text
}

var hiddenField = regexp.MustCompile(`<input type="hidden" name="([\w-]+)" value="([^"]*)">`)

// browse gets a view, or posts a form and follows where that leads. The patterns are for the page's text.
func (s *shop) browse(query string, want ...string) (page string) {
	s.Helper()
	r := httptest.NewRequest(http.MethodGet, "/"+query, nil)
	if !strings.HasPrefix(query, "?") {
		r = httptest.NewRequest(http.MethodPost, "/", strings.NewReader(query))
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	}
	w := httptest.NewRecorder()
	if s.page.ServeHTTP(w, r); w.Code == http.StatusSeeOther {
		return s.browse(w.Header().Get("Location"), want...)
	}
	s.matches(query, html.UnescapeString(tagsAndSpace.ReplaceAllString(w.Body.String(), " ")), want)
	return w.Body.String()
}

// submit posts the hidden fields of a page, and others.
func (s *shop) submit(page, others string, want ...string) string {
	s.Helper()
	fields := make(url.Values)
	for _, m := range hiddenField.FindAllStringSubmatch(page, -1) {
		fields.Add(m[1], html.UnescapeString(m[2]))
	}
	return s.browse(fields.Encode()+"&"+others, want...)
}
