// Package fleethttp exposes a fleet as JSON over HTTP. Webhooks and programs in other languages can use it to send
// events, call methods, read executions and follow streams. It serves only the routes that the application lists, and
// only requests that [Config.Authorize] allows.
//
// The Idempotency-Key header is used as the key for [fleet.Once]. Error responses have the content type
// application/problem+json.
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

// Config configures the handler that [New] returns. A field with its zero value takes its default.
type Config struct {
	// Authorize reports whether a request may access the execution with the given id. It is required, and applies to
	// every route, including those that only read. If it returns false, the response is 403.
	//
	// Authorize is called after the request's body has been read, and before the body is decoded. It may read r.Body to
	// verify a signature, and may set the Idempotency-Key header.
	Authorize func(r *http.Request, id string) bool
	// MaxBody is the maximum size of a request's body in bytes. The default is 1 MiB.
	MaxBody int64
	// Timeout is how long a request waits for the fleet. The default is 30 seconds.
	Timeout time.Duration
	// AllowUnknownFields makes the handler ignore JSON fields that the payload's type does not declare. By default, a
	// request with such a field is rejected.
	AllowUnknownFields bool
	// Logger receives the errors whose text is hidden from clients. The default is [slog.Default].
	Logger *slog.Logger
}

// New returns a handler that serves the given routes. It panics if the configuration or a route is invalid.
//
// The handler sets no timeout for reading a request, so set one on the [http.Server].
//
// # Requests
//
// A request is rejected if a path wildcard that is part of the execution's id contains a slash. If the body is invalid,
// the response names the line and column of the error, or the field. A byte order mark at the start of the body is
// ignored.
//
// A method whose payload is struct{} needs no body. The request must still have a JSON Content-Type. A form on another
// site cannot send that type, so this rule prevents cross-site request forgery.
//
// # Repeated requests
//
// An Idempotency-Key may be up to 1,024 bytes long, and is scoped to the execution and the method. A request with a used key
// is a repetition if it has the same body as the first, or one that decodes to the same payload. Any other request is refused
// with the status 422 and the code "key_reused". If the key was used only with [fleet.Once] or from SQL, there is no first body,
// and the request counts as a repetition.
//
// A repeated call gets the first call's reply, with two exceptions. If a workflow rejected the call as "too_early" or
// "too_late", the repeated call is evaluated again. If a failed job or run has since been mended or restarted, the
// repeated call gets the new result.
//
// # Outcomes of errors
//
// The "outcome" field of an error response says whether the request took effect: "not_applied", "applied" or "unknown".
// In two cases it is "applied" although the work did not succeed:
//
//   - The status is 500 and the code is "failed". The request was handled, and ended in a failure. What took effect is
//     the changes of the [fleet.OnFailure] handler, the job's end as failed, or the steps that the workflow run had
//     already taken.
//   - The status is 422, because a workflow run failed with a rejection that one of its own calls had received. The run
//     had started, so its earlier steps may have taken effect. Any other rejection is "not_applied".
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
