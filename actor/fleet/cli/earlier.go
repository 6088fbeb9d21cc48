package cli

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/words"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
)

// earlierJobs are the finished jobs of an id before the one that show is about, the newest first.
type earlierJobs struct {
	jobs []fleet.JobInfo
	more bool
}

// readEarlier applies -limit. shown is nil if the id has no job any more.
func (c *call) readEarlier(id string, shown *fleet.JobInfo) (earlierJobs, error) {
	jobs, err := hidden.Of(c.Fleet).JobHistory(c, "", id, c.limit+2)
	if errors.Is(err, store.ErrInvalidData) || errors.Is(err, store.ErrInvalid) {
		c.note("Its earlier jobs cannot be read: %v", err)
		return earlierJobs{}, nil
	}
	jobs = selection.Beside(jobs, shown)
	return earlierJobs{jobs[:min(len(jobs), c.limit)], len(jobs) > c.limit}, err
}

// mustWaitForLaterJob reports whether the last failed job of an id cannot be mended just now: see [fleet.Fleet.MendJob].
func mustWaitForLaterJob(in *fleet.Inspection) bool {
	if in.Job == nil || in.Execution == nil || in.Execution.Status != store.StatusFailed {
		return false
	}
	return in.Job.State == fleet.JobRunning || in.Job.State == fleet.JobQueued && !in.Definition.Paused
}

func (c *call) showEarlier(id string, earlier earlierJobs, mustWait bool) {
	if len(earlier.jobs) == 0 {
		return
	}
	fmt.Fprintln(c.out, "\nEarlier jobs of this id")
	t := newTable("  ", "STATE", "FINISHED", "KEY", "INPUT", "ERROR")
	for _, job := range earlier.jobs {
		t.add(string(job.State), words.Stamp(job.FinishedAt), line(job.Key, idWidth), inputCell(&job), errorLine(job.Error, 80))
	}
	t.print(c.out)
	if earlier.more {
		fmt.Fprintln(c.out, "  … and earlier ones: add -limit all")
	}
	if i := slices.IndexFunc(earlier.jobs, func(job fleet.JobInfo) bool { return job.Key != "" }); i >= 0 {
		when := ""
		if mustWait && i == 0 {
			when = "once the job above has ended: "
		}
		fmt.Fprintf(c.out, "  → %s%s retry -job %s %s\n", when, c.self, quote(earlier.jobs[i].Key), argument(id))
		risks, _ := selection.RisksOfRetryByKey(c, c.Fleet, id, earlier.jobs[i].Key) // A hint is not worth a failed command.
		c.warn(risks)
	}
}

// hintEarlierFailures keeps a filter for failed jobs from reading as if it had found them all. It finds only an id's last job.
func (c *call) hintEarlierFailures() {
	asksForFailed := c.state == selection.State(fleet.JobFailed) || slices.Contains(c.statuses, store.StatusFailed)
	if !asksForFailed {
		return
	}
	if exist, _ := joblist.HasEarlierFailures(c, c.Store().Sync(), c.definition); exist { // a hint is not worth a failed command
		c.note("Left out: failed jobs that later ones have followed at their ids. \"%s jobs -state failed\" lists them, and with -retry runs them again.", c.self)
	}
}

// showOutlived prints the failed jobs that have outlived the execution at their id. It returns notFound if there are none.
// It does with -json too, since scripts take a success to mean that there is an execution or an event.
func (c *call) showOutlived(id string, notFound error) error {
	earlier, err := c.readEarlier(id, nil)
	if err != nil || len(earlier.jobs) == 0 {
		return errors.Join(notFound, err)
	}
	if c.json {
		c.note("This id has no execution any more, but earlier jobs of it are kept. See: %s jobs -json -prefix %s", c.self, quote(id))
		return notFound
	}
	fmt.Fprintln(c.out, "The latest job of this id is no longer kept.")
	c.showEarlier(id, earlier, false)
	return nil
}

// oldJobsOf returns the earlier jobs that a purge takes by their own ends. There are none if it has a filter that only executions can meet.
func oldJobsOf(q store.ListQuery) cleanup.OldJobs {
	old := cleanup.OldJobs{Definition: q.DefinitionID, Before: q.FinishedBefore}
	byFamily := q.ParentID != "" || q.RootsOnly
	byLastCommit := !q.MovedSince.IsZero() || !q.NotMovedSince.IsZero()
	if byFamily || byLastCommit || q.IDPrefix != "" || q.Error != "" || len(q.Labels) > 0 {
		return old
	}
	selects := func(s store.Status) bool { return q.Status == nil || slices.Contains(q.Status, s) }
	if selects(store.StatusDone) && selects(store.StatusCancelled) { // the history has them as one ending
		old.Endings = append(old.Endings, cleanup.Done)
	}
	if selects(store.StatusFailed) {
		old.Endings = append(old.Endings, cleanup.Failed)
	}
	return old
}

// purgeOldJobs ends a purge that has removed so many executions. It takes the earlier jobs that have not gone with those.
func (c *call) purgeOldJobs(old cleanup.OldJobs, executions int) error {
	n, err := old.Remove(c, c.cleanupTables())
	c.audit.Changed += n
	removed := number(executions, "execution")
	if n > 0 {
		removed += " and " + number(n, "earlier job")
	}
	if err != nil {
		return fmt.Errorf("after %s: %w", removed, err)
	}
	return c.done("Removed: %s", removed)
}

func (c *call) cleanupTables() cleanup.DB {
	s := c.Store().Sync()
	return cleanup.Over(s.Engine(), s.TimeLimit(), func(bool, time.Duration, error) {})
}

// mendJob is mend with -job.
func (c *call) mendJob() error {
	if len(c.args) != 1 || c.filtered() || c.retrying {
		return usageError("-job needs one id, and no filter")
	}
	id := c.args[0]
	c.name = string(fleet.ActionMend)
	risks, err := selection.RisksOfRetryByKey(c, c.Fleet, id, c.job)
	if err != nil {
		return err
	}
	if err := c.warnBeforeRetry(risks); err != nil {
		return err
	}
	c.beginChange([]string{"-job", c.job, id}, c.args)
	err = c.MendJob(c, id, c.job)
	if errors.Is(err, store.ErrNotFound) {
		c.audit = nil // A refused command leaves no entry.
		return fmt.Errorf("%w: %q has no failed job with that key; see: %s show %s", errNoMatch, id, c.self, argument(id))
	}
	if err != nil {
		return err
	}
	c.audit.Changed++
	return c.done("To be retried: the job %s of %s", c.job, id)
}
