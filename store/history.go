package store

import "github.com/quorate/quorate/internal/sql/plan"

// KeepEarlierJob makes a commit add a job to the history of its id. The job does not count towards
// [Limits.MaxCommit], because one large job would then keep all later jobs with its id from finishing.
func (bridge) KeepEarlierJob(c *Commit, job *plan.EarlierJob) { c.earlierJob = job }

// HasEarlierJob reports whether KeepEarlierJob was called for c. A commit holds only one such job, so two of these
// commits must not be joined.
func (bridge) HasEarlierJob(c *Commit) bool { return c.earlierJob != nil }
