package fleethttp

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strings"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/store"
)

// Route is an operation that the handler exposes. Create one with [Send], [Call], [Read], [ReadJob] or [Follow]. Each
// of these functions takes a path pattern in the syntax of [http.ServeMux], such as "/orders/{n}/paid", and a template
// for the execution's id that uses the path's wildcards, such as "order/{n}".
type Route struct {
	method, path, id string
	status           int // of a success
	serve            func(context.Context, request) (any, error)
}

// Send returns a POST route that sends the request's body to m as an event. It responds with 202 once the event is
// stored durably.
func Send[In, Out any](path, id string, m *fleet.Method[In, Out]) Route {
	return Route{http.MethodPost, path, id, http.StatusAccepted, func(ctx context.Context, r request) (any, error) {
		ctx, in, opts, err := eventOf[In](ctx, r)
		if err != nil {
			return nil, err
		}
		_, err = m.Send(ctx, r.id, in, opts...).Await(ctx)
		return map[string]string{"id": r.id}, err
	}}
}

// Call returns a POST route that calls m with the request's body. It responds with 200 and the method's reply.
func Call[In, Out any](path, id string, m *fleet.Method[In, Out]) Route {
	return Route{http.MethodPost, path, id, http.StatusOK, func(ctx context.Context, r request) (any, error) {
		ctx, in, opts, err := eventOf[In](ctx, r)
		if err != nil {
			return nil, err
		}
		return m.Call(ctx, r.id, in, opts...).Await(ctx)
	}}
}

// Read returns a GET route that reports an execution's "id", "status", "outcome" and "state". For load, pass
// [fleet.Definition.Load], or [fleet.Method.Load] for a job or a workflow. Either one exposes the whole state. To
// expose less, pass a function that wraps Load and returns only what clients may see.
//
// An execution that was accepted but has not started is reported with [fleet.StatusQueued] and a null state, even if
// its id was used before. For that to work, a wrapper must pass its context and id to Load, and return Load's error. A
// wrapper cannot base an access check on the state of a queued execution, because there is none yet. So decide in
// [Config.Authorize] who may learn that the id exists.
func Read[S any](path, id string, load func(ctx context.Context, id string) (S, *store.Execution, error)) Route {
	type view struct {
		ID      string       `json:"id"`
		Status  store.Status `json:"status,omitempty"`
		Outcome string       `json:"outcome,omitempty"`
		State   *S           `json:"state"`
	}
	return Route{http.MethodGet, path, id, http.StatusOK, func(ctx context.Context, r request) (any, error) {
		state, x, err := load(queued.WithQueuedCheck(ctx, r.id), r.id)
		loadedQueued := err == nil && x != nil && x.Status == fleet.StatusQueued
		if errors.Is(err, queued.ErrQueued) || loadedQueued {
			return view{ID: r.id, Status: fleet.StatusQueued}, nil
		}
		v := view{ID: r.id, State: &state}
		if x != nil {
			v.Status, v.Outcome = x.Status, x.Outcome
		}
		return v, err
	}}
}

var wildcard = regexp.MustCompile(`\{\w+\}`)

func (r Route) check() error {
	if !strings.HasPrefix(r.path, "/") || strings.HasSuffix(r.path, "/") {
		return errors.New("the path has to begin with a slash, and must not end with one")
	}
	if r.id == "" || strings.ContainsAny(wildcard.ReplaceAllString(r.id, ""), "{}") {
		return errors.New("the id is empty, or has a wildcard that is not like {name}")
	}
	for _, name := range wildcard.FindAllString(r.id, -1) {
		if !strings.Contains(r.path, name) {
			return fmt.Errorf("the id has the wildcard %s, which the path lacks", name)
		}
	}
	return nil
}

// execution returns the id that a request is for. A slash in a wildcard could name another route's.
func (r Route) execution(req *http.Request) (id string, err error) {
	id = wildcard.ReplaceAllStringFunc(r.id, func(name string) string {
		value := req.PathValue(name[1 : len(name)-1])
		if strings.Contains(value, "/") {
			err = refusal(http.StatusBadRequest, name+" contains a slash")
		}
		return value
	})
	return id, err
}
