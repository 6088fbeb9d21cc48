package cli

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

const (
	// How many of the latest failed events are searched, for a list and for a change.
	searchedToShow   = 10_000
	searchedToChange = 1_000_000

	eventsPerRequest = 500
)

func parked(c *call) error { return c.showFailed(true) }

func retrying(c *call) error {
	c.retrying = true
	runs, err := c.retryingRuns()
	if err != nil {
		return err
	}
	if len(runs) == 0 {
		return c.showFailed(true)
	}
	if err := c.showRetrying(runs); err != nil {
		return err
	}
	return c.showFailed(false)
}

// showFailed shows events that have failed, or counts them by error. first tells that nothing was shown before.
func (c *call) showFailed(first bool) error {
	q := c.eventQuery()
	q.Limit, q.ByText = max(searchedToShow, c.limit), q.Error != ""
	groups, more, err := tables.Inbox{Store: c.Store().Sync()}.FailedEvents(c, q)
	if err != nil {
		return err
	}
	if more {
		defer c.note("Only the latest %s events were searched; there are more. Add -limit all.", words.Thousands(q.Limit))
	}
	if !first && len(groups) > 0 && !c.json {
		fmt.Fprintln(c.out)
	}
	switch {
	case len(groups) == 0 && !first:
		return nil
	case len(groups) == 0:
		return c.noneFound("There is no such event.")
	case c.by != "":
		return c.showGroups(groups)
	}
	seqs := selection.Seqs(groups)
	t := newTable("", " SEQ", "DEFINITION", "EXECUTION", "KIND", " WAITS SINCE", " FAILED", "LAST ERROR")
	for part := range slices.Chunk(seqs[:min(c.limit, len(seqs))], eventsPerRequest) {
		entries, err := c.Store().Inbox(c, store.InboxQuery{Parked: !c.retrying, Seqs: part, Limit: len(part)}).Await(c)
		if err != nil {
			return err
		}
		if c.json {
			if err := printEach(c, entriesJSON(entries)); err != nil {
				return err
			}
			continue
		}
		for _, e := range entries {
			t.add(fmt.Sprint(e.Seq), line(e.DefinitionID, 30), line(e.ExecutionID, idWidth), line(words.Kind(&e), 30), words.Ago(words.WaitsSince(&e)), fmt.Sprint(e.Attempts), errorLine(e.Error, 80))
		}
	}
	if !c.json {
		t.print(c.out)
	}
	if len(seqs) > c.limit {
		c.footer("These are the first %d of %s: add -limit all. To group them: %s %s -by error%s", c.limit, words.Count(store.Count{N: len(seqs), More: more}), c.self, c.name, c.sameFilters())
	}
	return nil
}

func (c *call) showGroups(groups []tables.FailedGroup) error {
	captions := selection.Captions(groups) // A filter also reaches the groups that -limit leaves out.
	groups = firstGroups(c, groups)
	if c.json {
		return printEach(c, groups)
	}
	t := newTable("", " EVENTS", "DEFINITION", "ERROR")
	for i, g := range groups {
		t.add(fmt.Sprint(len(g.Seqs)), line(g.DefinitionID, 30), captionLine(captions[i], 120))
	}
	t.print(c.out)
	first, text := groups[0], selection.ErrorFilter(groups[0])
	if c.exact {
		text = c.errorText
	} else if first.Filter != "" || captions[0].SharesFirstLine {
		text = captions[0].Filter(first.Pattern)
	}
	filter := " -definition " + quote(first.DefinitionID) + " -error " + quote(text) + c.sameFilters("definition", "error")
	if first.DefinitionID == "" { // another service's row, which no filter can name
		filter = " " + strings.Trim(fmt.Sprint(first.Seqs), "[]")
	}
	eventFilter := filter
	if c.retrying {
		eventFilter = " -retrying" + filter
	}
	if isStray(first.Error) {
		c.footer("To remove the first ones: %s discard%s", c.self, eventFilter)
		return nil
	}
	latest, err := c.Store().Inbox(c, store.InboxQuery{Parked: !c.retrying, Seqs: first.Seqs[:1], Limit: 1}).Await(c)
	if err != nil {
		return err
	}
	if len(latest) > 0 {
		id := latest[0].ExecutionID
		if x, _ := c.Store().Load(c, id).Await(c); selection.Clashes(&latest[0], x) { // only for a better hint
			c.footer("Trying the first ones again will not help. See: %s show %s", c.self, argument(id))
			return nil
		}
	}
	canMend, err := c.canMend(first, latest)
	if err != nil {
		return err
	}
	if canMend {
		c.footer("To try the first ones again: %s mend%s", c.self, filter)
	} else {
		c.footer("To try the first ones again: %s replay%s", c.self, eventFilter)
	}
	return nil
}

// canMend reports whether mend takes the filters of a group, and would try its latest event again.
func (c *call) canMend(g tables.FailedGroup, latest []store.InboxEntry) (bool, error) {
	hasOnlyEventFilter := g.DefinitionID == "" || c.exec != ""
	if hasOnlyEventFilter || len(latest) == 0 {
		return false, nil
	}
	mended, err := selection.MendedEvents(c, c.Fleet, g.DefinitionID, latest[0].ExecutionID)
	return slices.Contains(mended, latest[0].Seq), err
}

// printLongError prints the first error of which a table shows only a line, such as a panic with its stack.
func (c *call) printLongError(entries []store.InboxEntry, onlyWithLines bool) {
	for _, e := range entries {
		text := strings.TrimSpace(inboxrow.Readable(e.Error))
		if strings.Contains(text, "\n") || !onlyWithLines && len(text) > errorWidth {
			fmt.Fprintf(c.out, "\nThe error of event %d\n  %s\n", e.Seq, indented(text))
			return
		}
	}
}

// entriesJSON returns entries for printing. An event that cannot be decoded is null, and Err says why.
func entriesJSON(entries []store.InboxEntry) (out []any) {
	type unreadable struct {
		store.InboxEntry
		Event *store.Event
	}
	if entries != nil {
		out = make([]any, len(entries))
	}
	for i, e := range entries {
		out[i] = e
		if e.Event.ID == "" {
			out[i] = unreadable{InboxEntry: e}
		}
	}
	return out
}

func replay(c *call) error {
	return c.eachFailed("To be handled again", selection.Replaying(c.Fleet, len(c.args) > 0 || c.exec != ""))
}

func discard(c *call) error { return c.eachFailed("Removed", selection.Discarding(c.Fleet)) }

// eachFailed changes the events that were named, or those that the filters select.
func (c *call) eachFailed(done string, change selection.Change[int64]) error {
	var seqs []int64
	var err error
	switch {
	case len(c.args) > 0 && c.filtered():
		return usageError("give sequence numbers or filters, not both")
	case len(c.args) > 0:
		seqs, err = c.namedEvents()
	case c.filtered():
		seqs, err = c.selectedEvents()
	default:
		return usagef(`%s what? Give the sequence numbers that "quorate parked" shows, filters, or -all`, c.name)
	}
	switch {
	case err != nil:
		return err
	case len(seqs) == 0 && c.retrying:
		return c.noneChanged("No such event is tried again.")
	case len(seqs) == 0:
		return c.noneChanged("No such event is parked.")
	}
	scheduled := 0
	if len(c.args) > 0 && c.name != "discard" {
		if scheduled, err = c.nameScheduled(seqs); err != nil {
			return err
		}
	}
	ids, err := oncall.Receivers(c, c.Store().Sync(), seqs)
	if err != nil {
		return err
	}
	c.cutsExecutions = len(seqs) > mostNamed
	c.beginBulkChange(c.args, ids)
	if len(c.args) == 0 {
		c.audit.Target += oncall.Numbers(seqs)
		change = selection.WhileFailed(c.Fleet, c.retrying, change)
	}
	n, err := change.All(c, seqs, c.rate, c.progressOf(len(seqs)))
	c.audit.Changed = max(0, n-scheduled)
	if err != nil {
		return fmt.Errorf("after %d of %d events: %w", n, len(seqs), err)
	}
	if n < len(seqs) {
		c.note("%s", jobaction.MissedRemark(len(seqs)-n))
	}
	if scheduled == len(seqs) {
		return c.done("Nothing was retried.")
	}
	return c.done("%s: %s", done, number(c.audit.Changed, "event"))
}

// namedEvents returns the sequence numbers in the arguments, unless one of these events is missing.
func (c *call) namedEvents() ([]int64, error) {
	var seqs []int64
	for _, arg := range c.args {
		// "1,024" may be one number or two, so only a trailing comma is accepted.
		seq, err := strconv.ParseInt(strings.TrimSuffix(strings.TrimSpace(arg), ","), 10, 64)
		if err != nil {
			if j, _ := c.Journal(c, arg, 0); j != nil && c.name == "replay" { // only for a better hint
				return nil, usagef("%q is the run of a workflow, not a sequence number. Use: %s mend %s", arg, c.self, argument(arg))
			}
			return nil, usagef(`%q is not a sequence number: "quorate parked" shows them; to select by id, use -execution`, withoutPassword(arg))
		}
		seqs = append(seqs, seq)
	}
	slices.Sort(seqs)
	seqs = slices.Compact(seqs)
	found := make(map[int64]bool)
	for part := range slices.Chunk(seqs, eventsPerRequest) {
		for _, parked := range []bool{false, true} {
			entries, err := c.Store().Inbox(c, store.InboxQuery{Parked: parked, Seqs: part, Limit: len(part)}).Await(c)
			if err != nil {
				return nil, err
			}
			for _, e := range entries {
				if c.retrying && (parked || e.RetryAt.IsZero()) {
					return nil, fmt.Errorf("nothing was changed: event %d does not wait for a retry", e.Seq)
				}
				found[e.Seq] = true
			}
		}
	}
	gone := slices.DeleteFunc(slices.Clone(seqs), func(seq int64) bool { return found[seq] })
	if len(gone) > 0 {
		return nil, fmt.Errorf("nothing was changed: these events do not wait any more: %v", gone)
	}
	if c.name == "discard" {
		return seqs, nil
	}
	return seqs, c.checkReplay(seqs)
}

// checkReplay refuses to retry named events if no handler would get one of them, and warns of the jobs among them.
func (c *call) checkReplay(seqs []int64) error {
	if refusal, err := selection.RefusalOfReplay(c, c.Fleet, seqs); refusal != nil {
		return fmt.Errorf("nothing was changed: %w", refusal)
	} else if err != nil {
		return err
	}
	risks, err := selection.RisksOfReplay(c, c.Fleet, seqs)
	if err != nil {
		return err
	}
	return c.warnBeforeRetry(risks)
}

// selectedEvents returns the events that the filters select, after a confirmation.
func (c *call) selectedEvents() ([]int64, error) {
	q := c.eventQuery()
	q.Limit, q.ByText = searchedToChange, q.Error+q.Contains != ""
	groups, more, err := tables.Inbox{Store: c.Store().Sync()}.FailedEvents(c, q)
	if more {
		c.note("Only the latest %s events were searched; there are more.", words.Thousands(q.Limit))
	}
	if err != nil || len(groups) == 0 {
		return nil, err
	}
	seqs := selection.Seqs(groups)
	var risks jobaction.Risks
	if c.name != "discard" {
		var remarks []string
		seqs, remarks, err = selection.ToReplay(c, c.Fleet, seqs, c.exec != "")
		for _, remark := range remarks {
			c.note("%s", remark)
		}
		if len(seqs) == 0 {
			return nil, err
		}
		if risks, err = selection.RisksOfReplay(c, c.Fleet, seqs); err != nil {
			return nil, err
		}
	}
	c.nameErrors(selection.TextsAmong(groups, seqs))
	c.warn(risks)
	return seqs, c.confirm(fmt.Sprintf("%s %s%s?", capitalize(c.name), number(len(seqs), "event"), c.rate.For(len(seqs))))
}
