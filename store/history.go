package store

import "github.com/quorate/quorate/internal/sql/plan"

// KeepEarlierJob lets a commit add a job to the history of its id. The job does not count against [Limits.MaxCommit],
// or a large one would keep all later ones of its id from ending.
func (bridge) KeepEarlierJob(c *Commit, job *plan.EarlierJob) { c.earlierJob = job }

// HasEarlierJob reports whether a commit does. It has room for one, so no other such commit may join it.
func (bridge) HasEarlierJob(c *Commit) bool { return c.earlierJob != nil }
