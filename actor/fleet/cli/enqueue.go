package cli

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/store"
)

// setEnqueueFlags adds the flags for the options that only enqueue takes.
func (f *flags) setEnqueueFlags(s *flag.FlagSet) {
	withText := func(option func(string) fleet.SendOption) func(string) error {
		return func(text string) error {
			if text == "" {
				return errors.New("it is empty; is a shell variable unset?")
			}
			f.sendOptions = append(f.sendOptions, option(text))
			return nil
		}
	}
	s.Func("under", "begin its id with this `PREFIX`, such as acme/", withText(fleet.Under))
	s.Func("once", "enqueue nothing if this `KEY` was used within a day", withText(fleet.Once))
	s.Func("for", "enqueue nothing if this `SUBJECT` has an unfinished job, or a stored run", withText(fleet.For))
	s.Func("at", "run it after this `TIME` (90m, 2d), or at a date (2026-01-31T09:00, in UTC)", func(text string) (err error) {
		f.due, err = selection.ParseDue(text, time.Now())
		f.sendOptions = append(f.sendOptions, fleet.At(f.due))
		return err
	})
}

// enqueue starts a job or a run.
func enqueue(c *call) error {
	if c.isGiven("for") && c.isGiven("once") {
		return usageError("give -for or -once, not both")
	}
	name := c.args[0]
	data, err := c.eventData(c.args[1:])
	if err != nil {
		return err
	}
	if err := c.checkJobName(name); err != nil {
		return err
	}
	c.warnOfOpenPrefix()
	job := fleet.NewMethod[json.RawMessage, struct{}](c.Fleet, name, fleet.Start)
	c.progress.show("enqueuing")
	c.beginChange(c.args[:1], nil)
	receipt, err := overtime.SubmitAlone(c, func(ctx context.Context) *actor.Future[store.Receipt] {
		return job.Enqueue(ctx, json.RawMessage(record.Unpack(data)), c.sendOptions...)
	})
	if err != nil {
		return err
	}
	c.audit.Executions = []string{receipt.ID}
	if !receipt.Duplicate {
		c.audit.Changed++
		c.noteDueTime()
		c.warnIfUnserved(name)
	}
	switch {
	case c.json:
		return c.print(receipt)
	case receipt.Duplicate && c.isGiven("for"):
		return c.done("Nothing was enqueued: the subject already has a job or run. To see it: %s show %s", c.self, argument(receipt.ID))
	case receipt.Duplicate:
		return c.done("Nothing was enqueued: the key belongs to %s", argument(receipt.ID))
	}
	return c.done("Enqueued %s. To see how it stands: %s show %s", name, c.self, argument(receipt.ID))
}

// warnOfOpenPrefix points out a value of -under that does not end with a separator.
func (c *call) warnOfOpenPrefix() {
	for _, g := range c.given {
		last, _ := utf8.DecodeLastRuneInString(g.value)
		lacksSeparator := unicode.IsLetter(last) || unicode.IsDigit(last)
		if g.name == "under" && lacksSeparator {
			c.note("Warning: -under %s does not end with a slash, so -prefix %s will not find this job.", quote(g.value), quote(g.value+"/"))
		}
	}
}

// noteDueTime shows how -at was understood, since a date without a zone is easily taken for local time.
func (c *call) noteDueTime() {
	switch {
	case !c.isGiven("at"):
	case c.due.Before(time.Now()):
		c.note("Warning: %s is in the past, so the job is due now.", words.Stamp(c.due))
	default:
		c.note("The job is due at %s (%s).", words.Stamp(c.due), words.Ago(c.due))
	}
}

// checkJobName refuses a definition that takes no jobs, and asks about one that is unknown.
func (c *call) checkJobName(name string) error {
	if isPublisher(name) {
		return usagef("nothing was enqueued: %q is a publisher, not a job", name)
	}
	isPeriodic, err := c.isPeriodic(name)
	if err != nil {
		return fmt.Errorf("nothing was enqueued: %w", err)
	}
	if isPeriodic {
		return usagef("nothing was enqueued: %q is a periodic job; use %s run-now %s", name, c.self, argument(name))
	}
	return c.isKnown(name, "Enqueue")
}

func (c *call) isPeriodic(definition string) (bool, error) {
	x, err := c.Store().Sync().Load(c, record.PeriodicID(definition))
	if errors.Is(err, store.ErrNotFound) {
		return false, nil
	}
	_, isPeriodic := record.PeriodicStateOf(x)
	return isPeriodic, err
}
