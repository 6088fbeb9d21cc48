package cli

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/fanout"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/timeline"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// status shows how each definition stands, and what to look at first.
func status(c *call) error {
	all, err := c.Status(c)
	if err != nil {
		return err
	}
	wantsAlarm := c.isGiven("late")
	tolerated := time.Minute
	if wantsAlarm {
		tolerated = c.late
	}
	queues, err := hidden.Of(c.Fleet).StoreQueues(c, all)
	if err != nil {
		return err
	}
	isLate := slices.ContainsFunc(all, func(s fleet.Status) bool { return s.Late() > tolerated }) ||
		slices.ContainsFunc(queues.ByName.All(), func(q fleet.StoreQueue) bool { return q.Late() > tolerated })
	if c.json {
		if err := printEach(c, all); err != nil {
			return err
		}
	} else {
		resting, err := oncall.CountResting(c, c.Fleet)
		if err != nil {
			return err
		}
		jobs, err := countJobs(c, c.Fleet, new(joblist.ExactCounts))
		if err != nil {
			return err
		}
		if err := jobs.countRest(c, c.Fleet, all); err != nil {
			return err
		}
		printStatus(c.out, c.self, all, jobs, resting, tolerated)
		printStoreQueues(c.out, c.self, oncall.StoreQueues(queues, tolerated))
	}
	if wantsAlarm && isLate {
		return errAlarm
	}
	return nil
}

func printStatus(out io.Writer, self string, all []fleet.Status, counted counted, resting store.Count, late time.Duration) {
	if len(all) == 0 {
		fmt.Fprintln(out, "There is nothing yet: no execution, no event, and no process that runs a fleet.")
		return
	}
	if resting.N > 0 {
		defer fmt.Fprintf(out, "\nNot moved for a day: %s. See: %s steps, or %s list -idle 1d\n", words.Number(resting, "execution"), self, self)
	}
	t := newTable("", "DEFINITION", " LATE", " DUE", " RETRYING", " PARKED", " DELAYED", " RUNNING", " FAILED", "RUN BY")
	jobs := newJobTable()
	var notes [4]table      // the most urgent first
	var retryingSteps table // They need no person, so they follow notes[1].
	harmless := 0           // of them
	for _, s := range oncall.Recount(all, counted.census) {
		runBy := "nobody"
		switch {
		case s.Paused:
			runBy = "paused"
		case s.Resuming:
			runBy = "resuming"
		case s.Processes == 1:
			runBy = "1 process"
		case s.Processes > 1:
			runBy = fmt.Sprintf("%d processes", s.Processes)
		}
		if s.Processes > 0 && s.Slots < store.Slots {
			runBy += fmt.Sprintf(", %d%% of it", 100*s.Slots/store.Slots)
		}
		lateness := "-"
		if s.Late() >= time.Second {
			lateness = words.Short(s.Late())
		}
		name := line(s.DefinitionID, 30)
		// Only the table of jobs tells how deep the queue of a workflow is, or that of a job which no worker has announced.
		if s.Jobs != nil || counted.isLong(s.DefinitionID) {
			counts := *cmp.Or(s.Jobs, oncall.ByState(counted.census[s.DefinitionID]))
			counts.Running = oncall.Without(counts.Running, counted.unattended[s.DefinitionID])
			jobs.add(slices.Concat([]string{name, lateness}, jobCells(&counts), []string{runBy})...)
		}
		s.Running = oncall.Without(s.Running, counted.unattended[s.DefinitionID])
		if s.Jobs == nil && !counted.records.IsAllOf(&s) {
			t.add(name, lateness, words.Count(s.Due), words.Count(s.Retrying), words.Count(s.Parked), words.Count(s.Delayed), words.Count(s.Running), words.Count(s.Failed), runBy)
		}

		listing := func(otherwise string, states ...jobrows.State) string {
			return self + " " + counted.listCommand(s.DefinitionID, otherwise, states)
		}
		only := " -definition " + quote(s.DefinitionID)
		if stranded := oncall.Stranded(&s); stranded != "" {
			notes[0].add(name, stranded, self+" show "+argument(s.Stranded.Example))
			notes[0].add("", line(s.Stranded.Reason, 600))
		}
		switch why, detail := s.Stuck(late); {
		case why == "":
		case s.Paused:
			notes[1].add(name, why, self+" unpause "+argument(s.DefinitionID))
		case s.Full:
			notes[0].add(name, why, "make room on its disk")
		case s.Processes == 0 && !s.Resuming:
			notes[0].add(name, why, "start one that defines it")
		case oncall.HasHungHandler(&s):
			advice := self + " mend -definition " + quote(s.DefinitionID)
			if s.Limited != "" {
				advice = "restart its process: hung handlers keep their permits"
			}
			notes[0].add(name, why, advice)
			notes[0].add("", line(detail, 300))
		case s.Limited != "":
			notes[0].add(name, why, self+" limits -definition "+quote(s.DefinitionID))
			notes[0].add("", line(detail, 300))
		case s.DueExecution != "":
			notes[0].add(name, why, self+" show "+argument(s.DueExecution))
		default:
			notes[0].add(name, why, listing("list"+only+" -idle 1m", jobrows.Queued, jobrows.Running))
		}
		if runs := counted.unattended.Describe(s.DefinitionID); runs != "" {
			notes[1].add(name, runs, self+" steps"+only)
		}
		for i, step := range s.FailingSteps.All()[:min(len(s.FailingSteps.All()), 4)] {
			to := &retryingSteps
			if step.Hung {
				to = &notes[1]
			}
			if i == 3 {
				to.add(name, "more steps fail", listing("steps"+only, jobrows.Retrying, jobrows.Parked))
				break
			}
			state := string(oncall.StateOf(step))
			stateOfRuns := jobrows.State(state)
			if step.Hung {
				stateOfRuns = jobrows.Running
			}
			to.add(name, fmt.Sprintf("%s %s at %s %s", words.Number(step.Runs, "run"), state, line(step.Step, 30), oncall.Outlook(step)),
				listing("list"+only+" -step "+quote(step.Step)+" -state "+state, stateOfRuns))
			to.add("", errorLine(step.Error, 120))
		}
		if runs := oncall.RetryingRuns(&s); s.Retrying.N > runs {
			notes[3].add(name, words.Number(store.Count{N: s.Retrying.N - runs, More: s.Retrying.More}, countedAs(&s, s.Retrying, fleet.JobRetrying, "event"))+" retrying", listing("retrying -by error"+only, jobrows.Retrying))
		}
		if s.Parked.N > 0 {
			ofEvents := "parked -by error" + only
			advice := self + " " + ofEvents
			if counted.hasAtLeast(s.DefinitionID, jobrows.Parked, s.Parked.N) { // Otherwise a list of jobs would hide some, such as strays.
				advice = listing(ofEvents, jobrows.Parked)
			}
			notes[1].add(name, words.Number(s.Parked, countedAs(&s, s.Parked, fleet.JobParked, "event"))+" parked", advice)
		}
		if s.Suspended.N > 0 {
			notes[2].add(name, words.Number(s.Suspended, "execution")+" suspended", listing("list -status suspended"+only, jobrows.Parked, joblist.Suspended))
		}
		if s.Failed.N > 0 {
			to, what := &notes[2], words.Number(s.Failed, countedAs(&s, s.Failed, fleet.JobFailed, "execution"))+" failed"
			if s.OftenFails() {
				to, what = &notes[1], what+"; "+oncall.FailureShare(&s)
			} else {
				harmless++
			}
			to.add(name, what, listing("list -by error -status failed"+only, jobrows.Failed))
		}
	}
	for _, counts := range []*table{jobs, t, counted.recordTable()} {
		if len(counts.rows) > 1 {
			counts.print(out)
			fmt.Fprintln(out)
		}
	}
	counted.printDoubts(out)
	var first, remarks table
	for _, f := range oncall.Cleanup(all) {
		to := &remarks
		if f.Alarm {
			to = &notes[1]
		}
		to.add(line(f.Subject, 30), line(f.What, 100), line(f.Advice, 100))
	}
	if len(remarks.rows) > 0 {
		defer func() { fmt.Fprintln(out); remarks.print(out) }()
	}
	notes[1].rows = append(notes[1].rows, retryingSteps.rows...)
	for _, urgency := range notes {
		first.rows = append(first.rows, urgency.rows...)
	}
	const most = 20
	n := len(first.rows)
	if n == 0 {
		verdict := "All is well: nothing is late or has failed."
		if slices.ContainsFunc(all, func(s fleet.Status) bool { return s.Late() >= time.Second }) {
			verdict = fmt.Sprintf("Nothing has failed, and nothing is late by more than %s.", words.Short(late))
		} else if resting.N > 0 {
			verdict = "Nothing is late or has failed."
		}
		if queues := oncall.StoreQueues(all[0].StoreQueues, late); oncall.CountStuck(queues) > 0 {
			verdict = "Work of the store is stuck."
		} else if len(queues) > 0 {
			verdict = "Nothing is known to be stuck."
		}
		fmt.Fprintln(out, verdict)
		return
	}
	if n == harmless {
		fmt.Fprint(out, "Nothing is stuck, and few executions have failed lately.\n\n")
	}
	first.rows = first.rows[:min(n, most)]
	first.print(out)
	if n > most {
		fmt.Fprintf(out, "… and %d less urgent ones\n", n-most)
	}
}

// listed is an execution as list prints it in JSON.
type listed struct {
	store.Summary
	State string `json:",omitempty"`
}

// list shows executions, or counts them by error.
func list(c *call) error {
	q := c.query()
	c.hintEarlierFailures()
	defer c.hintAtJobs(q.Jobs(c, c.Fleet), "")
	if c.by != "" {
		return countErrors(c, q)
	}
	t := newTable("", "ID", "DEFINITION", "STATUS", "STEP", " MOVED", "OUTCOME OR ERROR")
	shown, steps, missing := 0, false, ""
	add := func(items []store.Summary) error {
		standings, err := selection.Standings(c, c.Fleet, items)
		if err != nil {
			return err
		}
		for _, it := range items {
			if c.json {
				if err := c.print(listed{it, standings[it.ID].State()}); err != nil {
					return err
				}
				continue
			}
			t.add(line(it.ID, idWidth), line(it.DefinitionID, 30), standings[it.ID].String(), line(standings[it.ID].Step(), 60), words.Ago(it.MovedAt),
				errorLine(cmp.Or(standings[it.ID].At.Error, it.Error, it.Outcome), 80))
		}
		steps = steps || selection.HaveSteps(standings)
		shown += len(items)
		return nil
	}
	stored, more := q.WithQueued(), true
	for more && shown < c.limit {
		stored.Limit = stored.PageSize()
		if !stored.Refined() {
			stored.Limit = min(stored.Limit, c.limit-shown)
		}
		page, remark, err := stored.Glance(c, c.Fleet, max(1000, c.limit))
		if err != nil {
			return err
		}
		missing = cmp.Or(missing, remark)
		items := page.Items[:min(len(page.Items), c.limit-shown)]
		if err := add(items); err != nil {
			return err
		}
		stored.Cursor, more = page.Next, page.Next != "" || len(items) < len(page.Items)
	}
	if missing != "" {
		defer c.note("%s Add -limit all.", missing)
	}
	if shown == 0 {
		return c.noneFound("There is no such execution.")
	}
	if !steps {
		t.dropColumn(3)
	}
	if !c.json {
		t.print(c.out)
	}
	if more {
		c.footer("These are the first %d: add filters, or -limit %d.", shown, 10*c.limit)
	}
	return nil
}

func countErrors(c *call, q selection.Executions) error {
	counts, err := q.Errors(c, c.Fleet)
	if err != nil {
		return err
	}
	if len(counts) == 0 {
		return c.noneFound(c.whereElseErrorsAre())
	}
	counts = firstGroups(c, counts)
	if c.json {
		return printEach(c, counts)
	}
	t := newTable("", " EXECUTIONS", "ERROR")
	var texts []string
	for _, n := range counts {
		texts = append(texts, n.Error)
	}
	for i, caption := range errortext.Captions(texts) {
		t.add(words.Count(counts[i].Count), captionLine(caption, 120))
	}
	t.print(c.out)
	c.footer("To see them: %s list%s -error %s", c.self, c.sameFilters("error"), quote(cmp.Or(c.errorText, counts[0].Error)))
	return nil
}

// whereElseErrorsAre is the text for a count without errors. The error of a handler is with its
// event, so such a count does not mean that all is well.
func (c *call) whereElseErrorsAre() string {
	flags := "-by error"
	if c.definition != "" {
		flags += " -definition " + quote(c.definition)
	}
	return "No such execution has an error of its own, but events may be parked or retrying. See:\n" +
		"  " + c.self + " parked " + flags + "\n" +
		"  " + c.self + " retrying " + flags
}

// show shows one execution.
func show(c *call) error {
	id, err := c.idToShow()
	if err != nil {
		return err
	}
	in, err := c.Inspect(c, id)
	if bad, ok := errors.AsType[*store.InvalidDataError](err); ok && bad.ID == id {
		return fmt.Errorf("%w\n  → repair its row in the table executions, or: %s delete %s", err, c.self, argument(id))
	}
	if errors.Is(err, store.ErrNotFound) {
		return c.showOutlived(id, err)
	}
	if err != nil {
		return err
	}
	var earlier earlierJobs
	if in.Job != nil {
		if earlier, err = c.readEarlier(id, in.Job); err != nil {
			return err
		}
	}
	if err := c.limitJournal(in); err != nil {
		return err
	}
	h, err := c.readHistory(id)
	if err != nil {
		return err
	}
	var parkedLabels map[string]string
	if h.labels, parkedLabels, err = selection.OwnLabels(c, c.Fleet, in, h.labels); err != nil {
		return err
	}
	messages := c.messagesOf(id, in)
	if c.json {
		if h.timeline.Omitted > 0 || h.moreChanges {
			c.note("Earlier events or changes are left out: add -limit all.")
		}
		if earlier.more {
			c.note("Earlier jobs are left out: add -limit all.")
		}
		if in.Journal != nil && in.Journal.Omitted > 0 {
			c.note("Some steps are left out: add -limit all.")
		}
		return c.print(struct {
			*fleet.Inspection
			Waiting      []any
			Labels       map[string]string      `json:",omitempty"`
			Keys         map[string]string      `json:",omitempty"`
			ParkedLabels map[string]string      `json:",omitempty"`
			Timeline     []timeline.Row         `json:",omitempty"`
			Changes      []oncall.Change        `json:",omitempty"`
			Earlier      []fleet.JobInfo        `json:",omitempty"`
			Outbox       []tables.OutboxMessage `json:",omitempty"`
		}{in, entriesJSON(in.Waiting), h.labels, h.keys, parkedLabels, h.timeline.Rows, h.changes, earlier.jobs, messages})
	}
	times, err := selection.TimesOf(c, c.Fleet, in)
	if err != nil {
		return err
	}
	standing := selection.StandingOf(in)
	x := in.Execution
	if standing.Status == fleet.StatusQueued {
		c.printStanding(in.Definition.DefinitionID, id, standing)
		fmt.Fprintln(c.out)
		if x != nil && x.Status.Finished() {
			fmt.Fprintf(c.out, "The run before it is %s; the state and history below are that run's.\n", statusName(x.Status))
		}
	} else if x != nil {
		c.printStanding(x.DefinitionID, id, standing)
		if !times.CreatedAt.IsZero() {
			fmt.Fprintf(c.out, ", created %s (%s)", words.Stamp(times.CreatedAt), words.Ago(times.CreatedAt))
		}
		if plan.CountsChanges(x.Version) {
			fmt.Fprintf(c.out, ", %s\n", number(int(x.Version), "commit"))
		} else {
			fmt.Fprintf(c.out, ", version %d\n", x.Version)
		}
		if !x.ExpiresAt.IsZero() {
			fmt.Fprintf(c.out, "Its expiry: %s (%s)\n", words.Stamp(x.ExpiresAt), words.Ago(x.ExpiresAt))
		}
		if x.ParentID != "" {
			fmt.Fprintf(c.out, "Its parent: %s show %s\n", c.self, argument(x.ParentID))
		}
	} else {
		fmt.Fprintf(c.out, "%s %s: not there yet\n", in.Waiting[0].DefinitionID, line(id, idWidth))
	}
	fmt.Fprintln(c.out, line(in.Why, 500))
	if err := c.suggest(id, in); err != nil {
		return err
	}
	c.explainClash(id, in)
	c.showJob(id, in.Job, times.FailedAt)
	if in.Job == nil {
		c.showLongError(x)
	}
	family, err := fanout.Read(c, c.Fleet, id, in)
	if err != nil {
		return err
	}
	c.printJournal(in.Journal, family)
	if len(in.Waiting) > 0 {
		mended, err := c.mendedEvents(id, in)
		if err != nil {
			return err
		}
		fmt.Fprintln(c.out, "\nWaiting")
		t := newTable("  ", " SEQ", "KIND", "DUE", " FAILED", "NEXT TRY", "LAST ERROR")
		for _, e := range in.Waiting[:min(len(in.Waiting), 50)] {
			due, next := "now", words.Ago(e.RetryAt)
			if e.At.After(time.Now()) {
				due = words.Ago(e.At)
			}
			if e.Parked {
				due, next = "parked", c.cureOf(&e, in, mended)
			}
			t.add(fmt.Sprint(e.Seq), line(words.Kind(&e), 30), due, fmt.Sprint(e.Attempts), next, errorLine(inboxrow.Readable(e.Error), 100))
		}
		t.print(c.out)
		if n := len(in.Waiting); n > 50 {
			fmt.Fprintf(c.out, "  … and %d more\n", n-50)
		}
		c.printLongError(in.Waiting, in.Job != nil)
	}
	if len(in.Replies) > 0 {
		fmt.Fprintln(c.out, "\nReplies (up to 10)")
		t := newTable("  ", "CALL", "EXPIRES", "REPLY")
		for _, r := range in.Replies {
			t.add(line(r.CallID, 32), words.Ago(r.Expires), line(r.Data.Raw(), 80))
		}
		t.print(c.out)
	}
	if len(messages) > 0 {
		fmt.Fprintln(c.out, "\nMessages in the outbox")
		c.printMessages("  ", messages)
	}
	c.showTimers(in)
	c.showCheckpoints(in)
	c.showStream(in)
	c.showChildren(id, family)
	c.showEarlier(id, earlier, mustWaitForLaterJob(in))
	c.printHistory(id, h)
	c.printPairs("Keys", h.keys)
	c.printPairs("Labels", h.labels)
	c.printPairs("Labels of the last attempt", parkedLabels)
	c.printPairs("Carried values", record.ValuesFor(in.Execution, in.Waiting))
	if x := in.Execution; x != nil {
		c.showState(id, x)
	}
	return nil
}

func (c *call) printStanding(definition, id string, s selection.Standing) {
	fmt.Fprintf(c.out, "%s %s: ", definition, line(id, idWidth))
	paint(c.out, styleOfState(s.String()), s.String())
}

// mendedEvents returns the events that a mend would try again. It reads nothing unless one is parked.
func (c *call) mendedEvents(id string, in *fleet.Inspection) ([]int64, error) {
	if !slices.ContainsFunc(in.Waiting, func(e store.InboxEntry) bool { return e.Parked }) {
		return nil, nil
	}
	return selection.MendedEvents(c, c.Fleet, in.Definition.DefinitionID, id)
}

// cureOf says what to do about a parked event. It names replay only for those that a mend leaves alone.
func (c *call) cureOf(e *store.InboxEntry, in *fleet.Inspection, mended []int64) string {
	x := in.Execution
	isMended := slices.Contains(mended, e.Seq)
	isUseless := isStray(e.Error) || e.Err != nil
	hasEnded := x != nil && record.PhaseOf(x) == record.Finished && x.DefinitionID == e.DefinitionID
	comesTooLate := hasEnded && !isMended
	switch {
	case selection.Clashes(e, x):
		return "not at this id"
	case isUseless || comesTooLate:
		return fmt.Sprint(c.self, " discard ", e.Seq)
	case isMended && isJobOrRun(in):
		return "after a retry"
	case isMended:
		return "after a mend"
	}
	return fmt.Sprint(c.self, " replay ", e.Seq)
}

// isStray reports whether an event was parked because it has no execution.
func isStray(errorText string) bool { return record.ReasonIn(errorText) == record.Stray }

// trace shows the steps that an execution has taken.
func trace(c *call) error {
	steps, unreadable := c.Store().ReadTrace(c, c.args[0]).Await(c) // those that can be read come beside the error
	for _, step := range steps {
		var err error
		if c.json {
			err = c.print(step)
		} else {
			_, err = fmt.Fprintf(c.out, "%6d  %s\n", step.Index, step.Entry.Raw())
		}
		if err != nil {
			return err
		}
	}
	if unreadable != nil {
		return unreadable
	}
	if len(steps) > 0 {
		return nil
	}
	return c.explainEmptyTrace(c.args[0])
}

// explainEmptyTrace tells an execution without steps from a mistyped id.
func (c *call) explainEmptyTrace(id string) error {
	_, err := c.Store().Load(c, id).Await(c)
	if errors.Is(err, store.ErrNotFound) {
		if _, err := c.Inspect(c, id); err != nil {
			return err
		}
		if !c.json { // The exit codes of both forms were released.
			return fmt.Errorf("%w: %q has not begun, so it has no trace yet", errNoMatch, id)
		}
		return nil
	}
	if c.json && errors.Is(err, store.ErrInvalidData) { // Its trace was read, and is empty.
		return nil
	}
	if err == nil && !c.json {
		fmt.Fprintln(c.out, "It has no trace: fleet.WithTrace records one.")
	}
	return err
}
