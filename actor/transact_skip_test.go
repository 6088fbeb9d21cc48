package actor

import (
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/store"
)

func TestSkipsOnEachEngine(t *testing.T) {
	runOnEachEngine(t, map[string]func(*recordsCase){
		"event":                 (*recordsCase).everyCallRemembersASkippedEvent,
		"event of a new record": (*recordsCase).aSkipCreatesNoRecord,
		"events in one commit":  (*recordsCase).skippedEventsShareACommit,
		"rescheduled timer":     (*recordsCase).aSkipSparesATimerOfALaterVersion,
		"discarded transaction": (*recordsCase).aDiscardedTransactionRemembersNothing,
	})
}

// setNumber returns the function of a webhook, which skips if the number is already right.
func setNumber(event string, n int) func(*invoice, *store.Commit) error {
	return func(v *invoice, c *store.Commit) error {
		c.ProcessedEvent = event
		c.Emits = []store.Emit{{Target: c.Execution.DefinitionID, Event: store.Event{ID: event}}}
		if v.Number == n {
			v.Lines = []invoiceLine{{"discarded"}}
			return store.ErrSkip
		}
		v.Number = n
		return nil
	}
}

// updateCalls returns each call that can apply a function to an existing record.
func (c *recordsCase) updateCalls() map[string]func(id string, fn func(*invoice, *store.Commit) error) error {
	ctx := c.Context()
	untyped := func(fn func(*invoice, *store.Commit) error) func(*store.Commit) error {
		return func(commit *store.Commit) error {
			var v invoice
			_, err := commit.Execution.Context.Get("Number", &v.Number)
			return errors.Join(err, fn(&v, commit), commit.Execution.Context.Set("Number", v.Number))
		}
	}
	return map[string]func(string, func(*invoice, *store.Commit) error) error{
		"Update": func(id string, fn func(*invoice, *store.Commit) error) error {
			return errOf(c.invoices.Update(ctx, id, fn).Await(ctx))
		},
		"Upsert": func(id string, fn func(*invoice, *store.Commit) error) error {
			return errOf(c.invoices.Upsert(ctx, id, fn).Await(ctx))
		},
		"Transact": func(id string, fn func(*invoice, *store.Commit) error) error {
			return errOf(c.s.Transact(ctx, func(tx *Tx) error { return c.invoices.In(tx).Update(id, fn) }).Await(ctx))
		},
		"untyped": func(id string, fn func(*invoice, *store.Commit) error) error {
			return errOf(c.s.Update(ctx, id, untyped(fn)).Await(ctx))
		},
		"synchronous": func(id string, fn func(*invoice, *store.Commit) error) error {
			return errOf(c.s.Sync().Update(ctx, id, untyped(fn)))
		},
	}
}

func (c *recordsCase) everyCallRemembersASkippedEvent() {
	var emitted []string
	for name, update := range c.updateCalls() {
		id := c.create(name, invoice{}).ID
		if err := errors.Join(update(id, setNumber("e1", 1)), update(id, setNumber("e2", 1))); err != nil {
			c.Errorf("%s: %v", name, err)
		}
		c.wantStored(name, `{"Number":1}`)
		checkErr(c, update(id, setNumber("e2", 1)), store.ErrGone)
		if err := update(id, setNumber("e3", 2)); err != nil {
			c.Errorf("%s: %v", name, err)
		}
		checkErr(c, update(id, setNumber("e2", 1)), store.ErrGone)
		c.wantStored(name, `{"Number":2}`)
		emitted = append(emitted, "e1", "e3")
	}
	c.wantEmitted(emitted...)
}

func (c *recordsCase) aSkipCreatesNoRecord() {
	ctx := c.Context()
	await(c, c.invoices.Upsert(ctx, c.id("0"), setNumber("e1", 0)))
	await(c, c.s.Transact(ctx, func(tx *Tx) error { return c.invoices.In(tx).Upsert(c.id("1"), setNumber("e1", 0)) }))
	for _, name := range []string{"0", "1"} {
		wantErr(c, c.invoices.Load(ctx, c.id(name)), store.ErrNotFound)
	}
}

func (c *recordsCase) skippedEventsShareACommit() {
	ctx, id := c.Context(), c.createNumbers(1)[0]
	release := c.holdReads()
	skipped := c.invoices.Upsert(ctx, id, setNumber("e2", 1))
	untyped := c.s.Update(ctx, id, func(commit *store.Commit) error {
		commit.ProcessedEvent = "untyped"
		return store.ErrSkip
	})
	changed := c.invoices.Upsert(ctx, id, setNumber("e3", 2))
	repeated := c.invoices.Upsert(ctx, id, setNumber("e2", 1))
	release()
	if v := await(c, skipped); v.Number != 1 || v.Lines != nil {
		c.Errorf("the typed skip gave %+v", v)
	}
	if done := await(c, untyped); done.Version != 0 {
		c.Errorf("the untyped skip gave %+v", done)
	}
	await(c, changed)
	wantErr(c, repeated, store.ErrGone)
	c.wantNumbers(2)
}

// A bill is on hold while its number is 0. Another process resumes it, and schedules the same time again.
func (c *recordsCase) aSkipSparesATimerOfALaterVersion() {
	ctx, at := c.Context(), time.Unix(1, 0)
	rivals := RecordsOf[invoice](c.rival, c.definition)
	schedule := func(id string, n int) {
		await(c, rivals.Upsert(ctx, id, func(v *invoice, commit *store.Commit) error {
			v.Number, commit.Timers = n, []store.TimerOp{store.Schedule("due", at)}
			return nil
		}))
	}
	charge := func(id string) func(*invoice, *store.Commit) error {
		schedule(id, 0)
		resume := sync.OnceFunc(func() { schedule(id, 1) })
		return func(v *invoice, commit *store.Commit) error {
			if len(commit.Fires) == 0 { // RunTimers has set it.
				commit.Fires = []store.Timer{{ExecutionID: id, Path: "due", FireAt: at}}
			}
			if v.Number == 0 {
				resume()
				return store.ErrSkip
			}
			return nextNumber(v, commit)
		}
	}
	for name, update := range c.updateCalls() {
		if err := update(c.id(name), charge(c.id(name))); err != nil {
			c.Errorf("%s: %v", name, err)
		}
		c.wantStored(name, `{"Number":2}`)
	}
	stop := runTimers(c.T, c.invoices, charge(c.id("RunTimers")))
	waitUntil(c.T, "the timer is gone", func() bool { return c.countRows("timers") == 0 })
	stop()
	c.wantStored("RunTimers", `{"Number":2}`)
}

func (c *recordsCase) aDiscardedTransactionRemembersNothing() {
	ctx, id := c.Context(), c.createNumbers(0)[0]
	await(c, c.s.Transact(ctx, func(tx *Tx) error {
		return errors.Join(c.invoices.In(tx).Update(id, setNumber("e1", 1)), store.ErrSkip)
	}, id))
	await(c, c.invoices.Update(ctx, id, setNumber("e1", 1)))
	c.wantNumbers(1)
}
