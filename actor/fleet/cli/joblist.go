package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/sql/jobrows"
)

// listedJob is a job or a run as jobs prints it in JSON.
type listedJob struct {
	ID, DefinitionID string
	fleet.JobInfo
	Step string `json:",omitempty"`
	// AwaitedCode says which other code a run waits for.
	AwaitedCode string `json:",omitempty"`
	// FailedAt is when the last attempt of a parked or retrying job has ended.
	FailedAt time.Time `json:",omitzero"`
}

// jobs lists jobs and runs, the newest first, or acts on them.
func jobs(c *call) error {
	defer c.nameUnlistedTicks()
	c.hintAtFlags()
	switch {
	case c.acceptedLoss != "" && !c.retries:
		return usageError("-accept-loss needs -retry")
	case len(c.verbs()) > 0:
		return c.changeJobs()
	case c.rate > 0, c.yes:
		return usageError("-rate and -yes need -retry, -cancel, -delete or -rerun")
	case c.limit == many:
		return c.listAllJobs()
	}
	return c.listNewestJobs()
}

// hintAtFlags points out a word that was probably meant as a state or an action, as in "jobs failed". The word is still searched for.
func (c *call) hintAtFlags() {
	isNoState := func(name string) bool {
		_, err := selection.ParseState(name)
		return err != nil
	}
	var states []string
	for _, state := range c.states {
		states = append(states, string(state))
	}
	for _, arg := range c.args {
		word := strings.Trim(strings.ToLower(arg), ",")
		_, isAction := doneToJobs[jobaction.Verb(word)]
		switch {
		case !slices.ContainsFunc(strings.Split(word, ","), isNoState):
			c.note("This searches for the word %q. To select jobs by their state, use -state %s.", arg, word)
			if !slices.Contains(states, word) {
				states = append(states, word)
			}
		case isAction:
			c.note("This searches for the word %q. To %s jobs, use -%[2]s.", arg, word)
		}
	}
	if len(states) > max(1, len(c.states)) {
		c.note("Separate several states with commas: -state %s", strings.Join(states, ","))
	}
}

// hintAtPunctuation follows a search that has found nothing.
func (c *call) hintAtPunctuation() {
	search := strings.Join(c.args, " ")
	if plain, differs := joblist.WithoutPunctuation(search); differs {
		c.note("Phrases and fields must match exactly, and other punctuation is searched for. To search for the words alone: %s jobs%s %s", c.self, c.repeatFlags(joblist.FilterFlags()), argument(plain))
	}
}

// hintAtJobs leads to the jobs that a filter of executions matches but does not select. q may be nil, and a is empty for a list.
func (c *call) hintAtJobs(q *joblist.Query, a fleet.Action) {
	if q != nil {
		c.note("Left out: jobs that have not ended. %s", c.wayToJobs(q, a))
	}
}

// verbsOnJobs has the flag of the command jobs that does to a waiting job what an action does to an execution.
var verbsOnJobs = map[fleet.Action]jobaction.Verb{
	fleet.ActionMend:      jobaction.Retry,
	fleet.ActionCancel:    jobaction.Cancel,
	fleet.ActionTerminate: jobaction.Cancel,
	fleet.ActionDelete:    jobaction.Delete,
}

// wayToJobs says how to apply an action to the jobs of [selection.Executions.Jobs]. It offers a line for a change only if
// that line has every filter that was given.
func (c *call) wayToJobs(q *joblist.Query, a fleet.Action) string {
	carried := append(joblist.FilterFlags(), "all", "status") // The states of q stand for the statuses.
	var lacking []string
	for name := range strings.FieldsSeq(filters) {
		if c.isGiven(name) && !slices.Contains(carried, name) {
			lacking = append(lacking, "-"+name)
		}
	}
	advice := "To list them:"
	if len(lacking) > 0 {
		advice = fmt.Sprintf(`"quorate jobs" has no %s, so this line may list other jobs too. Use it only to find their ids:`, strings.Join(lacking, " or "))
	} else if verb := verbsOnJobs[a]; verb != "" {
		advice = fmt.Sprintf("Add -%s to:", verb)
	}
	if a == fleet.ActionSuspend {
		advice = fmt.Sprintf("To hold all work of a definition: %s pause %s\n%s", c.self, argument(cmp.Or(c.definition, "NAME")), advice)
	}
	return fmt.Sprintf("%s\n  → %s jobs -state %s%s", advice, c.self, q.StateList(), c.repeatFlags(joblist.FilterFlags(), "state"))
}

func (c *call) noJobFound() error {
	if len(c.args) > 0 {
		defer c.hintAtPunctuation()
		return c.noneFound(fmt.Sprintf("The search for %q in ids, definitions, errors, inputs and labels found no such job or run.", strings.Join(c.args, " ")))
	}
	return c.noneFound("There is no such job or run.")
}

func (c *call) jobQuery() joblist.Query {
	q := joblist.Query{
		States:     c.states,
		Definition: c.definition,
		Prefix:     c.prefix,
		Parent:     c.parent,
		Since:      c.since,
		Undo:       c.undo,
		Labels:     c.labels,
		Error:      c.contains,
		Search:     strings.Join(c.args, " "),
	}
	if c.id != "" {
		q.IDs = []string{c.id}
	}
	return q
}

func newListOfJobs() *table {
	return newTable("", "ID", "DEFINITION", "STATE", " ATTEMPTS", " WHEN", "INPUT", "ERROR")
}

// listAllJobs reads them by id, which finds each once although they move, and then sorts them.
func (c *call) listAllJobs() error {
	type line struct {
		at    time.Time
		seq   int64
		cells []string
		job   *listedJob
	}
	var lines []line
	var stranded joblist.Stranded
	for row, err := range joblist.All(c, c.Store().Sync(), c.jobQuery()) {
		if err != nil {
			return err
		}
		if err := stranded.Mark(c, c.Store().Sync(), &row); err != nil {
			return err
		}
		l := line{at: row.At, seq: row.Seq}
		if c.json {
			l.job = listedJobOf(&row)
		} else {
			l.cells = jobRow(&row)
		}
		lines = append(lines, l)
	}
	if len(lines) == 0 {
		return c.noJobFound()
	}
	slices.SortStableFunc(lines, func(a, b line) int { return cmp.Or(b.at.Compare(a.at), cmp.Compare(b.seq, a.seq)) })
	t := newListOfJobs()
	for _, l := range lines {
		if !c.json {
			t.add(l.cells...)
		} else if err := c.print(l.job); err != nil {
			return err
		}
	}
	if !c.json {
		t.print(c.out)
		c.suggestRetryOfList()
	}
	return nil
}

func (c *call) listNewestJobs() error {
	const mostPerPage = 1000
	q, t := c.jobQuery(), newListOfJobs()
	var page joblist.Page
	var stranded joblist.Stranded
	shown := 0
	for {
		q.Limit, q.Cursor = min(c.limit-shown, mostPerPage), page.Next
		var err error
		if page, err = joblist.Read(c, c.Store().Sync(), q); err != nil {
			return err
		}
		for _, row := range page.Rows {
			if err := stranded.Mark(c, c.Store().Sync(), &row); err != nil {
				return err
			}
			if !c.json {
				t.add(jobRow(&row)...)
			} else if err := c.print(listedJobOf(&row)); err != nil {
				return err
			}
		}
		shown += len(page.Rows)
		if page.Next == "" || shown >= c.limit || page.Stopped {
			break
		}
	}
	if shown == 0 && !page.Stopped {
		return c.noJobFound()
	}
	if shown > 0 && !c.json {
		t.print(c.out)
		c.suggestRetryOfList()
	}
	switch {
	case page.Next != "" && shown >= c.limit:
		c.footer("These are the newest %d: add filters, or -limit %d.", shown, 10*c.limit)
	case page.Stopped && !page.BackTo.IsZero():
		c.footer("The search has stopped at %s, with %d found. Add filters, or -limit all.", words.Stamp(page.BackTo), shown)
	case page.Stopped:
		c.footer("The search has stopped after %s, with %d found. Add filters, or -limit all.", number(page.Read, "row"), shown)
	}
	return nil
}

func listedJobOf(row *joblist.Row) *listedJob {
	return &listedJob{row.ID, row.Definition, infoOf(row), row.Step.Step, row.AwaitedCode, row.FailedAt}
}

func infoOf(row *joblist.Row) fleet.JobInfo {
	return fleet.JobInfo(joblist.Convert[fleet.JobState](row.Info))
}

func jobRow(row *joblist.Row) []string {
	attempts := "-"
	if row.Attempts > 0 {
		attempts = fmt.Sprint(row.Attempts)
	}
	when := row.When()
	if row.State == jobrows.Scheduled {
		when = row.NextAttempt
	}
	trouble := row.Error
	if row.AwaitedCode != "" {
		trouble = "waits for other code: " + row.AwaitedCode
	}
	trouble = errorLine(trouble, 60)
	if labels := pairsOf(row.LabelValues()); row.State == jobrows.Parked && len(labels) > 0 {
		trouble += " [" + line(strings.Join(labels, " "), 60) + "]"
	}
	return []string{line(row.ID, idWidth), line(row.Definition, 30), row.StateName(), attempts, words.Ago(when), inputCell(new(infoOf(row))), trouble}
}

// inputCell returns the beginning of a job's input.
func inputCell(job *fleet.JobInfo) string {
	return cmp.Or(line(strings.ReplaceAll(string(job.Input), "\n", " "), 40), "-")
}
