package fleettest_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// Labels in stack traces are the default in a module that requires Go 1.27.
func TestSlowHandlerIsFoundWithLabelsInStacks(t *testing.T) {
	testkit.Slow(t)
	t.Setenv("GODEBUG", "tracebacklabels=1")
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		done := false
		fleet.On(fleet.Define[order](f.Fleet, "order"), "placed", func(context.Context, *fleet.Step[order], order) error {
			time.Sleep(2 * time.Minute)
			done = true
			return nil
		})
		if _, err := f.Fleet.Send(t.Context(), "order", "1", "placed", order{}).Await(t.Context()); err != nil {
			t.Fatal(err)
		}
		f.Advance(3 * time.Minute)
		if !done {
			t.Error("the handler has not finished")
		}
	})
}

func TestStackHeaders(t *testing.T) {
	for line, isInBubble := range map[string]bool{
		`goroutine 8 [select (durable), synctest bubble 7]:`:                   true,
		`goroutine 8 [sleep, synctest bubble 7 labels:{"definition": "a"}]:`:   true,
		`goroutine 8 [sleep, 2 minutes, synctest bubble 7] {definition: a}:`:   true,
		`goroutine 8 gp=0xc0001 m=nil [chan receive, synctest bubble 7]:`:      true,
		`goroutine 8 [select] {definition: "a, synctest bubble 7"}:`:           false,
		`goroutine 8 [select labels:{"definition": "a, synctest bubble 7]:"}]`: false,
		`task 8 in bubble 7:`: false,
	} {
		err := fleettest.CheckHeader(line + "\nmain.main()")
		if isInBubble != (err == nil) || err != nil && !strings.Contains(err.Error(), "cannot parse the stack header") {
			t.Errorf("%s: %v", line, err)
		}
	}
}
