package fleethttp

import (
	"context"
	"encoding/json"
	"net/http"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/option"
)

// ReadJob returns a route that answers a GET with how a job stands: its "id", its "state" (a [fleet.JobState]) and its
// "attempts", and where they apply its "attempts_left", its "next_attempt" and its "result". See [fleet.Method.Info].
func ReadJob[In, Out any](path, id string, job *fleet.Method[In, Out], opts ...JobOption) Route {
	type view struct {
		ID           string          `json:"id"`
		State        fleet.JobState  `json:"state"`
		Attempts     int             `json:"attempts"`
		AttemptsLeft int             `json:"attempts_left,omitempty"`
		NextAttempt  time.Time       `json:"next_attempt,omitzero"`
		Result       json.RawMessage `json:"result,omitempty"`
		Error        string          `json:"error,omitempty"`
	}
	var o jobOptions
	option.Apply(&o, opts)
	return Route{http.MethodGet, path, id, http.StatusOK, func(ctx context.Context, r request) (any, error) {
		info, err := job.Info(ctx, r.id)
		v := view{ID: r.id, State: info.State, Attempts: info.Attempts, AttemptsLeft: info.AttemptsLeft, NextAttempt: info.NextAttempt, Result: info.Result}
		if o.showsError {
			v.Error = errortext.FirstLine(info.Error) // a panic's stack follows
		}
		return v, err
	}}
}

// JobOption changes what [ReadJob] answers.
type JobOption func(*jobOptions)

type jobOptions struct{ showsError bool }

// WithError adds the first line of the job's last "error". By default clients do not get it, since it may hold anything.
func WithError() JobOption { return func(o *jobOptions) { o.showsError = true } }
