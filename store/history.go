package store

import "github.com/quorate/quorate/internal/sql/plan"

// KeepEarlierJob lets a commit add a job to the history of its id. The job does not count against [Limits.MaxCommit],
// or a large one would keep all later ones of its id from ending.
func (bridge) KeepEarlierJob(c *Commit, job *plan.EarlierJob) { c.earlier = job }
