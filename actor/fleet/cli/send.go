package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
)

// send sends an event.
func send(c *call) error {
	switch {
	case c.filtered():
		return sendToSelected(c)
	case len(c.args) < 3:
		return usageError(`send needs DEFINITION ID KIND [JSON], or filters and KIND [JSON]: see "quorate help send"; to start a job, use "quorate enqueue"`)
	}
	definition, id, kind := c.args[0], c.args[1], c.args[2]
	if hasStray(kind) {
		return errStraySend(kind)
	}
	data, err := c.eventData(c.args[3:])
	if err != nil {
		return err
	}
	if err := c.checkReceiver(definition, id, kind); err != nil {
		return err
	}
	c.warnOfKind(definition, kind)
	c.progress.show("sending")
	c.beginChange(c.args[:3], []string{id})
	send := func(ctx context.Context) *actor.DoneFuture {
		return c.Send(ctx, definition, id, kind, data, c.sendOptions...)
	}
	if _, err := overtime.SubmitAlone(c, send); err != nil {
		return err
	}
	c.audit.Changed++
	c.warnIfUnserved(definition)
	return c.done("Sent %s to %s %s.", kind, definition, id)
}

func sendToSelected(c *call) error {
	switch {
	case len(c.args) == 0 || len(c.args) > 2:
		return usageError("with filters, send takes KIND [JSON]")
	case c.definition == "":
		return usageError("with filters, send needs -definition, since a kind of event belongs to one")
	case len(c.args) == 2 && c.args[1] == "-" && !c.yes:
		return usageError("standard input cannot supply both the data and the confirmation: add -yes")
	case hasStray(c.args[0]):
		return errStraySend(c.args[0])
	}
	data, err := c.eventData(c.args[1:])
	if err != nil {
		return err
	}
	targets, err := c.query().WithRecords().Receivers(c, c.Fleet, many)
	if err != nil {
		return err
	}
	kind := c.args[0]
	c.warnOfKind(c.definition, kind)
	c.warnIfUnserved(c.definition)
	return c.changeAll(targets, "", "send "+kind+" to", "Sent "+kind, c.query().Sending(c.Fleet, kind, data, c.sendOptions...))
}

// warnOfKind names an event that no handler is going to take, as far as the database tells. Such an event waits for a newer
// program, and holds up its id. It is sent all the same, since that program may be on its way.
func (c *call) warnOfKind(definition, kind string) {
	if strings.HasPrefix(kind, record.OwnPrefix) {
		return
	}
	// A warning is no reason to fail the send.
	isPeriodic, _ := c.isPeriodic(definition)
	posted, _ := cleanup.KindOf(c, c.Store().Sync(), definition)
	isForSchedule := kind == record.ScheduleKind || kind == record.TimerPrefix+record.PeriodicTimer
	name := argument(definition)
	switch {
	case isPeriodic && isForSchedule, posted.IsJob && kind == fleet.Start:
		return
	case isPeriodic:
		c.note("Warning: a periodic job has no handler for this event, which holds up its schedule. To run it: %s run-now %s", c.self, name)
	case strings.IndexAny(kind, `{["`) == 0:
		c.note("Warning: the KIND looks like JSON, and is not sent as data. To start a job: %s enqueue %s JSON", c.self, name)
	case kind == "-":
		c.note("Warning: the - is taken for the KIND. To read the data from standard input, put the KIND before it.")
	case posted.IsJob:
		c.note("Warning: a job takes only the kind start, so this event holds up its id. To start one: %s enqueue %s JSON", c.self, name)
	default:
		return
	}
	c.note(`To take the event back, find its SEQ with "%s show ID", and give that to "%[1]s discard".`, c.self)
}

// maxInput bounds what is read from standard input. It is above the store's limit for an event, to
// leave room for indentation.
const maxInput = 64 << 20

// eventData returns the JSON value in the argument behind the kind, if there is one, or for "-" the one on standard input.
func (c *call) eventData(rest []string) (store.Object, error) {
	if len(rest) == 0 {
		if c.hasRedirectedInput() {
			c.note("Warning: standard input is not used, so the data is {}. To read JSON from it, add - as the last argument.")
		}
		return store.Object{}, nil
	}
	text := rest[0]
	if text == "-" {
		c.progress.hide()
		// Windows tools write a byte order mark, and PowerShell writes UTF-16.
		in := transform.NewReader(c.in, unicode.BOMOverride(transform.Nop))
		input, err := interruptible(c, func() ([]byte, error) { return io.ReadAll(io.LimitReader(in, maxInput+1)) })
		switch text = string(input); {
		case err != nil:
			return store.Object{}, fmt.Errorf("read standard input: %w", err)
		case len(input) > maxInput:
			return store.Object{}, usagef("standard input is larger than %d MiB", maxInput>>20)
		case strings.TrimSpace(text) == "":
			return store.Object{}, usageError("standard input is empty: leave out the - to send an event without data")
		}
	}
	object, err := selection.ParseData(text)
	if err != nil {
		c.hintFile(rest[0])
		return object, usageError(err.Error())
	}
	return object, nil
}

// hintFile explains how to read a file whose name was given in place of JSON, with or without curl's @.
func (c *call) hintFile(arg string) {
	path, hasAt := strings.CutPrefix(arg, "@")
	info, err := os.Stat(path)
	if isFile := err == nil && info.Mode().IsRegular(); isFile || hasAt {
		c.note("To read the data from that file, end the command with: - < %s", quote(path))
	}
}

// checkReceiver refuses an event that no handler would get, and asks about one that looks like a mistake.
func (c *call) checkReceiver(definition, id, kind string) error {
	if isPublisher(definition) { // a message has the id of its sender
		return c.isKnown(definition, "Send")
	}
	in, err := c.Inspect(c, id)
	if errors.Is(err, store.ErrNotFound) {
		if hasStray(id) { // it would begin another execution than the one that is meant
			return errStraySend(id)
		}
		return c.isKnown(definition, "Send")
	}
	if err != nil {
		return fmt.Errorf("nothing was sent: %w", err)
	}
	switch x := in.Execution; {
	case x == nil:
		if i := slices.IndexFunc(in.Waiting, func(e store.InboxEntry) bool { return e.DefinitionID != definition && !isPublisher(e.DefinitionID) }); i >= 0 {
			return c.confirmDespite(fmt.Sprintf("An event for %q waits under the definition %q.", id, in.Waiting[i].DefinitionID), "Send")
		}
		return c.isKnown(definition, "Send")
	case x.DefinitionID != definition:
		return fmt.Errorf("nothing was sent: execution %q has the definition %q, not %q", id, x.DefinitionID, definition)
	case selection.IsCancelledRun(x) && !strings.HasPrefix(kind, record.OwnPrefix):
		return fmt.Errorf("nothing was sent: the run %q has been cancelled, and receives no message", id)
	case record.IsReuseUnknown(x):
		return c.confirmDespite(fmt.Sprintf("%q was terminated before it began. Unless it is a job or can be reused, it handles no more events.", id), "Send")
	case record.PhaseOf(x) == record.Finished:
		return fmt.Errorf("nothing was sent: execution %q is %s and handles no more events", id, strings.ToLower(string(x.Status)))
	}
	return nil
}

func errStraySend(word string) error { return usageError("nothing was sent: " + strayText(word)) }

func isPublisher(definition string) bool {
	return strings.HasPrefix(definition, record.PublisherPrefix)
}
