// Package fleethttp lets webhooks and programs in other languages send events to a fleet, call its
// methods, read its executions and follow their streams, as JSON over HTTP. It serves only the routes that the application
// lists, behind the application's access check.
//
// The header Idempotency-Key becomes the key of [fleet.Once]. Errors are application/problem+json.
package fleethttp

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/json/strictjson"
)

// Config sets up a handler. Zero fields take their defaults.
type Config struct {
	// Authorize decides about each request before its body is decoded. id is the execution. It may read
	// r.Body to check a signature, and set the header Idempotency-Key. Required.
	Authorize func(r *http.Request, id string) bool
	// MaxBody is the size of the largest body in bytes. Default 1 MiB.
	MaxBody int64
	// Timeout is how long a request waits for the fleet. Default 30 s.
	Timeout time.Duration
	// AllowUnknownFields ignores fields that a payload's type does not declare. By default they are refused.
	AllowUnknownFields bool
	// Logger gets the errors whose text clients must not see. Default [slog.Default].
	Logger *slog.Logger
}

// New returns a handler for the routes. It panics if the configuration or a route is wrong.
//
// A value of a wildcard that has a slash is refused. A byte order mark before a body is ignored. The answer to a bad body
// names the line and column, or the field. A method whose payload is struct{} needs no body, but still the Content-Type,
// which forms of other sites cannot send.
//
// An Idempotency-Key has at most 1,024 bytes. A repeated request is decided anew only after a workflow's "too_early" or
// "too_late", and after a failure that has been mended or restarted.
//
// The outcome of an error is "applied" if a workflow's run has failed with a rejection. With the code "failed", it refers
// to the step of [fleet.OnFailure], or to the run's steps.
//
// The handler sets no timeout for reading a request, so give the [http.Server] one.
//
// A repeated request is recognised by its Idempotency-Key alone, even if its body differs.
func New(c Config, routes ...Route) http.Handler {
	switch {
	case c.Authorize == nil:
		panic("fleethttp: Config.Authorize is nil")
	case c.MaxBody < 0:
		panic("fleethttp: Config.MaxBody is negative")
	case c.Timeout < 0:
		panic("fleethttp: Config.Timeout is negative")
	}
	c.MaxBody, c.Timeout, c.Logger = cmp.Or(c.MaxBody, 1<<20), cmp.Or(c.Timeout, 30*time.Second), cmp.Or(c.Logger, slog.Default())
	mux := http.NewServeMux()
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		refusal(http.StatusNotFound, "there is no such route").write(w)
	})
	resources := make(map[string]*resource)
	for _, route := range routes {
		if err := route.check(); err != nil {
			panic(fmt.Sprintf("fleethttp: route %q: %v", route.path, err))
		}
		if resources[route.path] == nil {
			resources[route.path] = &resource{config: &c, routes: make(map[string]Route)}
			mux.Handle(route.path, resources[route.path])
		}
		byMethod := resources[route.path].routes
		if _, twice := byMethod[route.method]; twice {
			panic(fmt.Sprintf("fleethttp: route %q is listed twice for %s", route.path, route.method))
		}
		byMethod[route.method] = route
		if route.method == http.MethodGet {
			byMethod[http.MethodHead] = route
		}
	}
	return mux
}

// resource is the routes of one path.
type resource struct {
	config *Config
	routes map[string]Route // by method
}

func (res *resource) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	route, ok := res.routes[r.Method]
	if !ok {
		w.Header().Set("Allow", strings.Join(slices.Sorted(maps.Keys(res.routes)), ", "))
		refusal(http.StatusMethodNotAllowed, "the route has no such method").write(w)
		return
	}
	err := res.config.serve(w, r, route)
	if err == nil {
		return
	}
	p := problemOf(err)
	if route.method == http.MethodGet {
		p.Outcome = notApplied
	}
	if p.Status >= http.StatusInternalServerError && r.Context().Err() == nil {
		res.config.Logger.Warn("fleethttp: a request has failed", "route", route.path, "status", p.Status, "error", err)
	}
	p.write(w)
}

// serve writes the response, unless it returns an error.
func (c *Config) serve(w http.ResponseWriter, r *http.Request, route Route) error {
	id, err := route.execution(r)
	if err != nil {
		return err
	}
	body, err := io.ReadAll(http.MaxBytesReader(w, cmp.Or[io.ReadCloser](r.Body, http.NoBody), c.MaxBody))
	if _, large := errors.AsType[*http.MaxBytesError](err); large {
		return refusal(http.StatusRequestEntityTooLarge, fmt.Sprintf("the body has more than %d bytes", c.MaxBody))
	} else if err != nil {
		return refusal(http.StatusBadRequest, "the body cannot be read")
	}
	ctx, cancel := context.WithTimeout(r.Context(), c.Timeout)
	defer cancel()
	r = r.Clone(ctx)
	r.Body = io.NopCloser(bytes.NewReader(body))
	if !c.Authorize(r, id) {
		return refusal(http.StatusForbidden, "access is denied")
	}
	result, err := route.serve(ctx, request{id: id, header: r.Header, query: r.URL.RawQuery, body: body, allowUnknown: c.AllowUnknownFields})
	if err != nil {
		return err
	}
	if events, ok := result.(eventSource); ok {
		c.serveEvents(w, r, route, events)
		return nil
	}
	text, err := strictjson.Marshal(result)
	if err == nil {
		respond(w, route.status, "application/json", text)
	}
	return err
}

func respond(w http.ResponseWriter, status int, contentType, body string) {
	w.Header().Set("Content-Type", contentType)
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Cache-Control", "no-store")
	w.WriteHeader(status)
	_, _ = io.WriteString(w, body+"\n") // fails if the client has left
}
