package storetest

import (
	"errors"
	"fmt"
	"strings"
	"sync"

	"github.com/quorate/quorate/store"
)

// handling returns the function of an update that handles an event, and emits a message for it.
func handling(event string) func(*store.Commit) error {
	return func(c *store.Commit) error {
		c.Execution.ProcessedEvents++
		c.ProcessedEvent = event
		c.Emits = []store.Emit{emit(c.Execution.ID + "/" + event)}
		return nil
	}
}

var repeatCases = []storeCase{
	{promise: "a repeated event is gone, even if its function now fails", run: func(e *env) {
		e.create("wallet")
		errNoFunds := errors.New("no funds")
		withdraw := func(event string) error {
			_, err := e.api.Update(e.ctx, "wallet", func(c *store.Commit) error {
				c.ProcessedEvent = event
				if c.Execution.ProcessedEvents > 0 {
					return errNoFunds
				}
				c.Execution.ProcessedEvents++
				return nil
			})
			return err
		}
		if err := withdraw("first"); err != nil {
			e.Fatal(err)
		}
		if err := withdraw("first"); !errors.Is(err, store.ErrGone) || errors.Is(err, errNoFunds) {
			e.Errorf("the repeat gave %v", err)
		}
		e.wantErr(withdraw("second"), errNoFunds)
	}},
	{promise: "an event takes effect once, however many updates handle it", ownPace: true, run: func(e *env) {
		const executions, callers = 8, 5
		stores := []api{e.api, e.another()}
		var wg sync.WaitGroup
		errs := make([][callers]error, executions)
		for i := range executions {
			e.create(fmt.Sprint("x", i))
		}
		for i := range executions {
			for caller := range callers {
				wg.Go(func() { _, errs[i][caller] = stores[caller%2].Update(e.ctx, fmt.Sprint("x", i), handling("paid")) })
			}
		}
		wg.Wait()
		for i := range executions {
			applied := 0
			for _, err := range errs[i] {
				if err == nil {
					applied++
				} else {
					e.wantErr(err, store.ErrGone)
				}
			}
			if x := e.load(fmt.Sprint("x", i)); applied != 1 || x.ProcessedEvents != 1 || x.Version != 2 {
				e.Errorf("%d updates succeeded, and left %+v", applied, x)
			}
		}
		if n := e.count("outbox"); n != executions {
			e.Errorf("%d messages were emitted for %d events", n, executions)
		}
		e.ok(e.Update(e.ctx, "x0", handling("refunded")))
	}},
	{promise: "an update whose request arrives twice does not take its own event for a repeat", run: func(e *env) {
		e.create("x")
		for i, f := range []fault{answerLost, requestLost, twiceSecond} {
			e.tap.play(f)
			e.ok(e.Update(e.ctx, "x", handling(fmt.Sprint(i))))
			e.tap.play(f)
			_, err := e.Update(e.ctx, "x", handling(fmt.Sprint(i)))
			e.wantErr(err, store.ErrGone)
		}
		e.wantOutbox("x/0", "x/1", "x/2")
	}},
	{promise: "an update that skips removes the timers that it fires, and changes nothing else", run: func(e *env) {
		e.ok(e.Commit(e.ctx, &store.Commit{Execution: execution("x"), Timers: []store.TimerOp{store.Schedule("a", atSecond(1)), store.Schedule("b", atSecond(2))}}))
		due, err := e.DueTimers(e.ctx, store.TimerQuery{})
		e.must(err)
		fireFirst := func(result error) func(*store.Commit) error {
			return func(c *store.Commit) error {
				c.Fires = due[:1]
				c.Emits = []store.Emit{emit("skipped")}
				return result
			}
		}
		_, err = e.Update(e.ctx, "x", fireFirst(errPlayed))
		e.wantErr(err, errPlayed)
		if n := e.count("timers"); n != 2 {
			e.Errorf("%d timers are left after a failed update", n)
		}
		done := e.ok(e.Update(e.ctx, "x", fireFirst(store.ErrSkip)))
		left, err := e.DueTimers(e.ctx, store.TimerQuery{})
		if err != nil || len(left) != 1 || left[0].Path != "b" || done.Version != 0 || e.load("x").Version != 2 {
			e.Errorf("the update gave %+v, and left the timers %+v, %v", done, left, err)
		}
		e.wantOutbox()
	}},
	{promise: "a creation under the id of another definition is no conflict", run: func(e *env) {
		user, order := execution("42"), execution("42")
		user.DefinitionID, order.DefinitionID = "user", "order"
		first, second := e.start(e.ctx, &store.Commit{Execution: user}), e.start(e.ctx, &store.Commit{Execution: order})
		e.ok(first.wait())
		_, queued := second.wait()
		_, later := e.Save(e.ctx, order)
		e.tap.play(requestLost)
		_, resent := e.Save(e.ctx, order)
		for _, err := range []error{queued, later, resent} {
			namesBoth := strings.Contains(fmt.Sprint(err), `"user"`) && strings.Contains(fmt.Sprint(err), `"order"`)
			if !errors.Is(err, store.ErrInvalid) || errors.Is(err, store.ErrConflict) || !namesBoth {
				e.Errorf("got %v, want invalid input that names both definitions", err)
			}
		}
		_, err := e.Save(e.ctx, user)
		e.wantConflict(err, "42", 0, 1)
	}},
}
