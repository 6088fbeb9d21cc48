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

// ReadJob returns a GET route that reports a job's state. The response has the fields "id", "state" (a
// [fleet.JobState]) and "attempts". It also has "attempts_left", "next_attempt" and "result" if they apply to the job.
// See [fleet.Method.Info].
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

// JobOption configures the response of a [ReadJob] route.
type JobOption func(*jobOptions)

type jobOptions struct{ showsError bool }

// WithError adds the field "error" to the response, with the first line of the job's last error. The field is omitted
// by default, because an error's text may contain information that clients must not see.
func WithError() JobOption { return func(o *jobOptions) { o.showsError = true } }
