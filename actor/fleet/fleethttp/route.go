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

// Route is an operation that a handler exposes: see [Send], [Call], [Read], [ReadJob] and [Follow]. Each takes a path
// as for [http.ServeMux], such as "/orders/{n}/paid", and the execution's id with the same wildcards, such as
// "order/{n}".
type Route struct {
	method, path, id string
	status           int // of a success
	serve            func(context.Context, request) (any, error)
}

// Send returns a route that sends the body of a POST, and answers 202 once the event is durable.
func Send[In, Out any](path, id string, m *fleet.Method[In, Out]) Route {
	return Route{http.MethodPost, path, id, http.StatusAccepted, func(ctx context.Context, r request) (any, error) {
		in, opts, err := eventOf[In](r)
		if err != nil {
			return nil, err
		}
		_, err = m.Send(ctx, r.id, in, opts...).Await(ctx)
		return map[string]string{"id": r.id}, err
	}}
}

// Call returns a route that calls a method with the body of a POST, and answers 200 with the reply.
func Call[In, Out any](path, id string, m *fleet.Method[In, Out]) Route {
	return Route{http.MethodPost, path, id, http.StatusOK, func(ctx context.Context, r request) (any, error) {
		in, opts, err := eventOf[In](r)
		if err != nil {
			return nil, err
		}
		return m.Call(ctx, r.id, in, opts...).Await(ctx)
	}}
}

// Read returns a route that answers a GET with an execution's id, status, outcome and state. load is
// [fleet.Definition.Load], [fleet.Method.Load] for a job or a workflow, or a function around one that returns
// only what clients may see.
//
// An execution that was accepted and has not begun has [fleet.StatusQueued] and the state null, also if its id was
// used before. For that, a function around Load has to pass on its context and id, and return its error. It has no
// state to check at that time, so decide in [Config.Authorize] who may learn that the id exists.
func Read[S any](path, id string, load func(ctx context.Context, id string) (S, *store.Execution, error)) Route {
	type view struct {
		ID      string       `json:"id"`
		Status  store.Status `json:"status,omitempty"`
		Outcome string       `json:"outcome,omitempty"`
		State   *S           `json:"state"`
	}
	return Route{http.MethodGet, path, id, http.StatusOK, func(ctx context.Context, r request) (any, error) {
		state, x, err := load(queued.Tell(ctx, r.id), r.id)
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
