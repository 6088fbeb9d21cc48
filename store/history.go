package store

import "github.com/quorate/quorate/internal/sql/plan"

// KeepEarlierJob makes a commit add a job to the history of its id. The job does not count towards
// [Limits.MaxCommit], because one large job would then keep all later jobs with its id from finishing.
func (bridge) KeepEarlierJob(c *Commit, job *plan.EarlierJob) { c.earlierJob = job }
