package monitor

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"sync"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// A form takes effect once. Each action calls [request.claim] before its first write.
//
// The handler keeps the result of each claimed ticket, and shows it to whoever submits the ticket again. The claim is also
// in the database, so another replica, or this one after a restart, refuses the ticket. It does not know the result.
//
// A request without a ticket comes from a script, and is carried out each time.

const (
	// claimLimit is how long an operator waits for a database that does not answer.
	claimLimit = 10 * time.Second
	// changeLimit ends a change for which no browser waits any more.
	changeLimit = 10 * time.Minute
)

// submissions are the forms that a handler is working on, or has carried out.
type submissions struct {
	owner string // names this handler in the database

	mu       sync.Mutex
	byTicket map[ticket]*submission
}

// submission is the first request with a ticket. Other requests read it only after it has ended.
type submission struct {
	ticket ticket
	inputs string // what the operator has typed into the question
	ended  chan struct{}

	isClaimed bool
	release   context.CancelFunc // of the claim's context
	// The result is an error, or else the address that the browser was sent to.
	err error
	to  url.Values
}

// enter returns s if it is the first with its ticket. Otherwise it waits for the first, and returns that.
func (all *submissions) enter(ctx context.Context, s *submission) (*submission, error) {
	for {
		first := all.addIfAbsent(s)
		if first == s {
			return s, nil
		}
		select {
		case <-first.ended:
		case <-ctx.Done():
			return nil, &refusal{http.StatusServiceUnavailable, "This form was submitted before, and that request has not ended yet. Reload this page for its result."}
		}
		if first.isClaimed {
			return first, nil
		}
	}
}

func (all *submissions) addIfAbsent(s *submission) (first *submission) {
	all.mu.Lock()
	defer all.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(all.byTicket, func(t ticket, _ *submission) bool { return now.After(t.expiry()) })
	if all.byTicket[s.ticket] == nil {
		all.byTicket[s.ticket] = s
	}
	return all.byTicket[s.ticket]
}

// leave ends a submission. Unless it has claimed its ticket, it has changed nothing, and the form can be submitted again.
func (all *submissions) leave(s *submission) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if !s.isClaimed {
		delete(all.byTicket, s.ticket)
	}
	close(s.ended)
}

// changeOnce is [request.change], unless the form has been submitted before.
func (r *request) changeOnce(w http.ResponseWriter) error {
	address := r.URL.Query()
	if !address.Has("form") {
		return r.change(w)
	}
	t, err := r.readTicket(address.Get("form"))
	if err != nil {
		return err
	}
	s := &submission{ticket: t, inputs: r.keep(inputs).Encode(), ended: make(chan struct{}), release: func() {}}
	first, err := r.h.submissions.enter(r.Context(), s)
	if err != nil {
		return err
	}
	if first != s {
		return r.repeat(w, first, s.inputs)
	}
	r.submission = s
	original := r.Request
	defer func() {
		s.release()
		r.Request = original
		r.h.submissions.leave(s)
	}()
	s.err = errors.New("the request has ended abruptly, and may have been applied") // stays after a panic
	s.err = r.change(w)
	return s.err
}

const firstResult = "This form was submitted more than once. You see the result of the first time."

// repeat shows the result of an earlier submission.
func (r *request) repeat(w http.ResponseWriter, first *submission, inputs string) error {
	if r.values.Has("sure") && inputs != first.inputs {
		return &refusal{http.StatusConflict, "This form was already submitted with other values, so nothing was changed this time. Open the page of its button again."}
	}
	if first.err != nil {
		r.Hints = append(r.Hints, hint{Text: firstResult + " To try again, open the page of its button again."})
		return first.err
	}
	to := url.Values{"again": {"1"}}
	maps.Copy(to, first.to)
	return r.goTo(w, to)
}

// claim uses up the form's ticket. From then on, the request's context outlasts the connection: at a second click, the
// browser drops the first request, and waits for its result with the second.
func (r *request) claim() error {
	s := r.submission
	if err := r.Context().Err(); err != nil || s == nil {
		return err
	}
	deadline := time.Now().Add(changeLimit)
	if own, has := r.Context().Deadline(); has && own.Before(deadline) {
		deadline = own
	}
	lasting, release := context.WithDeadline(context.WithoutCancel(r.Context()), deadline)
	r.Request, s.release = r.WithContext(lasting), release

	ctx, cancel := context.WithTimeout(lasting, claimLimit)
	defer cancel()
	isOwn, err := tables.Forms{Store: r.h.fleet.Store().Sync()}.Claim(ctx, s.ticket.String(), r.h.submissions.owner, s.ticket.expiry())
	if err != nil {
		return &refusal{http.StatusServiceUnavailable, fmt.Sprintf("Nothing was changed, because the database has not accepted the form: %v", err)}
	}
	if !isOwn {
		return &refusal{http.StatusConflict, "This form was already submitted to another process of the web UI, so nothing was changed this time. The audit log has its result."}
	}
	s.isClaimed = true
	return nil
}
