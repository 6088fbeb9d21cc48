package fleet

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/internal/sql/jobrows"
)

// JobQuery selects jobs and the runs of workflows, for [Fleet.Jobs], [Fleet.RetryJobs] and [Fleet.CancelJobs]. Each field that is
// set narrows it. "quorate jobs" and the web UI have the same filters.
type JobQuery struct {
	// Prefix begins the id, as one that [Under] was given does.
	Prefix string
	// States are those of which a job has one.
	States []JobState
	// Definition is the name of the job or workflow.
	Definition string
	// ID selects all jobs of an id, also the earlier ones that it keeps.
	ID string
	// Parent selects the children of an execution. Each page reads the ids of them all.
	Parent string
	// Since selects the jobs whose last attempt or end was at that time or later. A job that has had no attempt counts by when it was
	// sent, and so does one that a worker of release 0.6 has parked or retries. A run counts by its last step.
	Since time.Time
	// Text is words that must each be a part of the id, the definition, an error or the input, in any case, or be a label as
	// name=value. No index helps with that, so it reads all that the other fields select.
	// A number of up to five digits does not match the generated part of an id.
	Text string

	// NewestFirst orders a list by time instead of by id: by when a job has ended, or else when it was sent. That changes, so such
	// pages may miss or repeat a job that moves meanwhile.
	NewestFirst bool
	// Limit is the most jobs that a page has, 50 by default. It does not bound [Fleet.RetryJobs] or [Fleet.CancelJobs].
	Limit int
	// Cursor is the [JobPage.Next] of the page before, which had the same query.
	Cursor string
}

// JobPage is a part of a list of jobs.
type JobPage struct {
	Jobs []ListedJob
	// Next is the [JobQuery.Cursor] for the rest, or "" if there is none.
	Next string
}

// ListedJob is a job or a run in a list.
type ListedJob struct {
	ID, Definition string
	// Parent is the id of the execution that has spawned it, if any.
	Parent string `json:",omitempty"`
	// JobInfo has no Result: see [Method.Info]. For a run, SentAt is when it began, and the attempts are those of a step that
	// holds it up.
	JobInfo
	// Step is where a run stands.
	Step string `json:",omitempty"`
}

// Jobs returns a page of the jobs and runs that q selects. It needs neither a worker nor their definitions.
//
// They come in descending order of their ids, with the latest job of an id first. The ids of [Method.Enqueue] begin with the time, so
// a tenant's newest jobs are on its first page. The pages have each job once, also while jobs run, unless one id fills a page.
//
// The error matches [store.ErrInvalid] for a query that cannot be used. The others are those of [store.Store.List].
func (f *Fleet) Jobs(ctx context.Context, q JobQuery) (JobPage, error) {
	read := joblist.ReadByID
	if q.NewestFirst {
		read = joblist.ReadOn
	}
	found, err := read(ctx, f.store.Sync(), q.list())
	page := JobPage{Next: found.Next}
	for _, row := range found.Rows {
		page.Jobs = append(page.Jobs, ListedJob{
			ID:         row.ID,
			Definition: row.Definition,
			Parent:     row.Parent,
			JobInfo:    JobInfo(joblist.Convert[JobState](row.Info)),
			Step:       row.Step.Step,
		})
	}
	return page, err
}

func (q JobQuery) list() joblist.Query {
	list := joblist.Query{Definition: q.Definition, Prefix: q.Prefix, Parent: q.Parent, Since: q.Since, Search: q.Text, Limit: q.Limit, Cursor: q.Cursor}
	for _, state := range q.States {
		list.States = append(list.States, jobrows.State(state))
	}
	if q.ID != "" {
		list.IDs = []string{q.ID}
	}
	return list
}
