package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"path"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
)

// Endpoint is where a customer wants its events.
type Endpoint struct{ URL string }

// plans are the deliveries a second that a customer pays for. Without a plan it gets one.
var plans = map[string]int{"team": 10, "enterprise": 100}

// Service delivers events to the endpoints of customers.
type Service struct {
	f         *fleet.Fleet
	client    *http.Client
	endpoints *fleet.Definition[Endpoint]
	setURL    *fleet.Method[string, struct{}]
	deliver   *fleet.Method[string, int] // returns the status of the answer
	ping      *fleet.Method[string, int]
}

// NewService adds the definitions to a fleet.
func NewService(f *fleet.Fleet, client *http.Client) *Service {
	s := &Service{f: f, client: client}

	// The URL has an execution of its own, so that a correction does not wait behind a delivery that fails.
	s.endpoints = fleet.Define[Endpoint](f, "endpoint")
	s.setURL = fleet.OnCall(s.endpoints, "set", func(_ context.Context, step *fleet.Step[Endpoint], url string) (struct{}, error) {
		step.State.URL = url
		return struct{}{}, nil
	})

	// All deliveries to a customer have one id, which keeps them in order. When one runs out of attempts, WithHalt
	// disables the endpoint: that delivery and the later ones wait until Enable.
	const month = 30 * 24 * time.Hour
	s.deliver = fleet.Job(f, "deliver", s.deliverEvent,
		fleet.WithLimit(fleet.Limit{Name: "deliveries", Rate: 1, By: path.Base}),
		fleet.WithBackoff(backoff),
		fleet.WithMaxAttempts(25), // with that backoff, a little over three days
		fleet.WithTimeout(10*time.Second),
		fleet.WithHistory(100), fleet.WithRetention(month, month), // the customer's log
		fleet.WithHalt())

	// A ping tries out a URL once. It needs no order, and so no id of ours.
	s.ping = fleet.Job(f, "ping", func(ctx context.Context, url string) (int, error) { return s.post(ctx, url, "ping") },
		fleet.WithMaxAttempts(1),
		fleet.WithTimeout(10*time.Second),
		fleet.WithRetention(time.Hour, time.Hour),
		fleet.WithoutParking())
	return s
}

// retryAfter is the error of an endpoint that has said when to come back.
type retryAfter time.Duration

func (d retryAfter) Error() string { return "the endpoint is busy for " + time.Duration(d).String() }

// backoff doubles from 10 seconds up to 6 hours, so that a short outage delays little and a long one costs few requests.
func backoff(attempt int, err error) time.Duration {
	const longest = 6 * time.Hour
	if asked, ok := errors.AsType[retryAfter](err); ok {
		return min(time.Duration(asked), longest)
	}
	return min(10*time.Second<<min(attempt-1, 20), longest)
}

// deliverEvent is one attempt. It reads the URL anew, since that may have been corrected.
func (s *Service) deliverEvent(ctx context.Context, event string) (status int, err error) {
	customer := path.Base(fleet.Current(ctx).ID)
	endpoint, _, err := s.endpoints.Load(ctx, "endpoint/"+customer)
	if err != nil {
		return 0, err
	}
	return s.post(ctx, endpoint.URL, event)
}

func (s *Service) post(ctx context.Context, url, event string) (status int, err error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, url, strings.NewReader(event))
	if err != nil {
		return 0, fleet.Permanent(err)
	}
	request.Header.Set("Webhook-Id", fleet.Current(ctx).Key) // the same in each attempt
	response, err := s.client.Do(request)
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	return response.StatusCode, errorOf(response)
}

func errorOf(response *http.Response) error {
	seconds, _ := strconv.ParseUint(response.Header.Get("Retry-After"), 10, 31)
	err := fmt.Errorf("the endpoint has answered %d", response.StatusCode)
	switch {
	case response.StatusCode < 300:
		return nil
	case response.StatusCode == http.StatusGone:
		return fleet.Permanent(err)
	case seconds > 0:
		return retryAfter(time.Duration(seconds) * time.Second)
	}
	return err
}

// Send stores an event for a customer.
func (s *Service) Send(ctx context.Context, customer, event string) error {
	_, err := s.deliver.Send(ctx, "webhook/"+customer, event).Await(ctx)
	return err
}

// Status tells how the delivery stands whose turn it is. A disabled endpoint shows as parked.
func (s *Service) Status(ctx context.Context, customer string) (fleet.JobInfo, error) {
	return s.deliver.Info(ctx, "webhook/"+customer)
}

// Log returns a customer's latest deliveries, the newest first, each with its event, answer, duration and errors.
func (s *Service) Log(ctx context.Context, customer string) ([]fleet.JobInfo, error) {
	return s.deliver.History(ctx, "webhook/"+customer)
}

// Ping tries out a URL, and returns the id for PingStatus.
func (s *Service) Ping(ctx context.Context, url string) (id string, err error) {
	receipt, err := s.ping.Enqueue(ctx, url).Await(ctx)
	return receipt.ID, err
}

// PingStatus tells how a ping stands. It ends as done or failed.
func (s *Service) PingStatus(ctx context.Context, id string) (fleet.JobInfo, error) {
	return s.ping.Info(ctx, id)
}

// SetPlan changes a customer's rate in all processes.
func (s *Service) SetPlan(ctx context.Context, customer, plan string) error {
	rate, isPaid := plans[plan]
	if !isPaid {
		return s.f.ResetLimit(ctx, "deliveries", customer)
	}
	return s.f.SetLimit(ctx, "deliveries", customer, fleet.Limit{Rate: rate, Per: time.Second})
}

// SetURL registers or corrects an endpoint, and tries at once what has failed at the old one.
func (s *Service) SetURL(ctx context.Context, customer, url string) error {
	if _, err := s.setURL.Call(ctx, "endpoint/"+customer, url).Await(ctx); err != nil {
		return err
	}
	return s.Enable(ctx, customer)
}

// Enable replays the delivery that has failed, and the later ones follow it.
func (s *Service) Enable(ctx context.Context, customer string) error {
	err := s.f.Do(ctx, fleet.ActionMend, store.Summary{DefinitionID: "deliver", ID: "webhook/" + customer})
	if errors.Is(err, store.ErrConflict) { // nothing has failed
		return nil
	}
	return err
}
