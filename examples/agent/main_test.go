//go:build extra

package main

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// The model fails every second time. Whether or not the customer answers, he gets one question and
// one reply.
func TestTicket(t *testing.T) {
	for answer, reply := range map[string]string{"": "re: reply to: help", " yes": "re: reply to: help yes"} {
		fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
			var calls atomic.Int64 // the checkers work side by side
			model := func(_ context.Context, _, prompt string) (string, error) {
				if calls.Add(1)%2 == 1 {
					return "", errors.New("overloaded")
				}
				return "re: " + prompt, nil
			}
			var mails fleettest.Target[Mail]
			define(f.Fleet, model, time.Hour, mails.Publish)
			f.Send("ticket", "t-1", "opened", Ticket{Text: "help"})
			f.Advance(time.Minute)
			if answer != "" {
				f.Send("ticket", "t-1", "answered", Answer{answer})
			}
			f.Advance(2 * time.Hour)
			if got := f.Execution("t-1").Outcome; got != "replied" {
				t.Errorf("the ticket is %q, waiting are %v", got, f.Waiting("t-1"))
			}
			if got := mails.Messages(); !slices.Equal(got, []Mail{{"re: help"}, {reply}}) {
				t.Errorf("mails: %v", got)
			}
		})
	}
}
