package fleethttp

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"net/http"
	"net/url"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/data/stream"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Follow returns a GET route that sends an execution's stream as server-sent events: see [fleet.Follow]. Each message
// contains a [fleet.Entry] as JSON, and has the entry's cursor as its id. The stream starts after the cursor in the
// Last-Event-ID header or, without that header, in the query parameter "after".
//
// Three named events end a response:
//
//   - "end" means that the execution has finished. Unless it succeeded, the event's data has a "code" of "failed" or
//     "discarded". The code is "not_found" if the id has had no work for 30 seconds, or for [Config.Timeout] if that is
//     shorter: the work was removed, or is yet to be sent. The client should close its EventSource.
//   - "gap" means that the stream cannot continue from the cursor: see [fleet.ErrGap]. The client should close its
//     EventSource.
//   - "parked" means that the execution cannot continue until an operator acts. A browser then reconnects every 5
//     seconds.
//
// A response also ends after [Config.Timeout], or when its server begins to shut down. A browser then reconnects and
// continues from its last cursor. [Config.Authorize] is called again for each reconnection.
func Follow(path, id string, f *fleet.Fleet) Route {
	servers := new(shutdowns)
	return Route{http.MethodGet, path, id, http.StatusOK, func(ctx context.Context, r request) (any, error) {
		query, err := url.ParseQuery(r.query)
		if err != nil {
			return nil, refusal(http.StatusBadRequest, "the query cannot be read")
		}
		after := cmp.Or(r.header.Get("Last-Event-ID"), query.Get("after"))
		events := func(yield func(fleet.Entry[json.RawMessage], error) bool) {
			ctx, release := servers.bind(ctx)
			defer release()
			for e, err := range fleet.Follow[json.RawMessage](ctx, f, r.id, after) {
				// The request may time out before Follow gives up, and the next request would begin the wait anew.
				if errors.Is(err, context.DeadlineExceeded) && lacksWork(ctx, f, r.id) {
					err = &store.NotFoundError{ID: r.id}
				}
				if !yield(e, err) {
					return
				}
			}
		}
		// The server has to know of the route before the client gets a byte, or a shutdown might begin unnoticed.
		_, release := servers.bind(ctx)
		release()
		return eventSource(events), stream.Check(r.id, after)
	}}
}

// lacksWork reports whether an id is known to have no execution and no event. ctx may have ended.
func lacksWork(ctx context.Context, f *fleet.Fleet, id string) bool {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	exists, err := hidden.Of(f).Operator().Exists(ctx, id)
	return err == nil && !exists
}

// eventSource is the result of a route that answers with server-sent events.
type eventSource iter.Seq2[fleet.Entry[json.RawMessage], error]

// serveEvents returns when the stream, the client or the request's context has ended.
func (c *Config) serveEvents(w http.ResponseWriter, r *http.Request, route Route, events eventSource) {
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Accel-Buffering", "no") // for nginx
	if r.Method == http.MethodHead {
		return
	}
	control := http.NewResponseController(w)
	if deadline, ok := r.Context().Deadline(); ok { // a client that does not read must not keep the request
		_ = control.SetWriteDeadline(deadline.Add(time.Second))
	}
	send := func(format string, args ...any) bool {
		_, err := fmt.Fprintf(w, format+"\n\n", args...)
		if err == nil {
			err = control.Flush()
		}
		if errors.Is(err, http.ErrNotSupported) {
			c.Logger.Warn("fleethttp: a stream cannot be sent, since a wrapper of the ResponseWriter has neither Flush nor Unwrap", "route", route.path)
		}
		return err == nil
	}
	if !send("retry: 500") {
		return
	}
	for e, err := range events {
		var text []byte
		if err == nil {
			text, err = json.Marshal(e) // which leaves no line break
		}
		switch {
		case errors.Is(err, fleet.ErrGap):
			send("event: gap\ndata: {}")
		case errors.Is(err, fleet.ErrParked):
			send("event: parked\ndata: {}\nretry: 5000")
		case errors.Is(err, fleet.ErrFailed):
			send("event: end\ndata: %s", `{"code":"failed"}`)
		case errors.Is(err, fleet.ErrDiscarded):
			send("event: end\ndata: %s", `{"code":"discarded"}`)
		case errors.Is(err, store.ErrNotFound):
			_ = control.SetWriteDeadline(time.Now().Add(time.Second)) // The search for work may have outlasted the request.
			send("event: end\ndata: %s", `{"code":"not_found"}`)
		case err != nil && r.Context().Err() == nil && !errors.Is(err, context.Canceled):
			c.Logger.Warn("fleethttp: a stream has failed", "route", route.path, "error", err)
		}
		if err != nil || !send("id: %s\ndata: %s", e.Cursor, text) {
			return
		}
	}
	send("event: end\ndata: {}")
}
