package fleethttp

import (
	"context"
	"encoding/json"
	"errors"
	"net/http"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// problem is the body of an error response.
type problem struct {
	Title   string `json:"title"`
	Status  int    `json:"status"`
	Detail  string `json:"detail"`
	Code    string `json:"code,omitempty"`
	Outcome string `json:"outcome"`
}

const notApplied = "not_applied"

var outcomes = map[engine.Outcome]string{engine.NotApplied: notApplied, engine.Applied: "applied", engine.Unknown: "unknown"}

func (p problem) Error() string { return p.Detail }

// maxDetail bounds the text of a refusal, since decoders quote their input, some of them twice.
const maxDetail = 500

func refusal(status int, detail string) problem {
	return problem{Status: status, Detail: errortext.Storable(detail, maxDetail), Outcome: notApplied}
}

// callErrors are shown without the handler's own error, which may hold anything.
var callErrors = []struct {
	err    error
	status int
	code   string
}{
	{fleet.ErrStray, http.StatusConflict, "stray"},
	{fleet.ErrDiscarded, http.StatusConflict, "discarded"},
	{fleet.ErrNoReply, http.StatusGone, "no_reply"},
	{fleet.ErrParked, http.StatusInternalServerError, "parked"},
	{fleet.ErrFailed, http.StatusInternalServerError, "failed"},
}

func problemOf(err error) problem {
	if p, ok := errors.AsType[problem](err); ok {
		return p
	}
	if r, ok := errors.AsType[*fleet.RejectedError](err); ok {
		p := problem{Status: http.StatusUnprocessableEntity, Detail: r.Message, Code: r.Code, Outcome: notApplied}
		if errors.Is(err, fleet.ErrFailed) { // a run has failed with the rejection of one of its calls
			p.Outcome = outcomes[engine.Applied]
		}
		return p
	}
	if errors.Is(err, plan.ErrOtherRequest) {
		return problem{Status: http.StatusUnprocessableEntity, Detail: "the Idempotency-Key was used for a request with another body", Code: "key_reused", Outcome: notApplied}
	}
	if invalid, ok := errors.AsType[*store.InvalidError](err); ok {
		if invalid.TooLarge {
			return refusal(http.StatusRequestEntityTooLarge, invalid.Error())
		}
		return refusal(http.StatusBadRequest, invalid.Error())
	}
	outcome := outcomes[engine.OutcomeOf(err)]
	for _, known := range callErrors {
		if errors.Is(err, known.err) {
			return problem{Status: known.status, Detail: known.err.Error(), Code: known.code, Outcome: outcome}
		}
	}
	switch {
	case errors.Is(err, store.ErrNotFound):
		return refusal(http.StatusNotFound, "there is no such execution")
	case outcome == notApplied:
		return refusal(http.StatusServiceUnavailable, "the request cannot be served now")
	case errors.Is(err, store.ErrOutcomeUnknown), errors.Is(err, context.DeadlineExceeded):
		return problem{Status: http.StatusGatewayTimeout, Detail: "there is no answer yet; a request with an Idempotency-Key is safe to repeat", Outcome: outcome}
	}
	return problem{Status: http.StatusInternalServerError, Detail: "the server's log has the error", Outcome: outcome}
}

func (p problem) write(w http.ResponseWriter) {
	p.Title = http.StatusText(p.Status)
	if p.Status == http.StatusServiceUnavailable {
		w.Header().Set("Retry-After", "1")
	}
	body, _ := json.Marshal(p) // texts and a number always encode
	respond(w, p.Status, "application/problem+json", string(body))
}
