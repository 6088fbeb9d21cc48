package fleet

import (
	"cmp"
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/internal/sql/jobrows"
)

// JobQuery selects jobs and workflow runs for [Fleet.Jobs], [Fleet.RetryJobs] and [Fleet.CancelJobs]. A job
// must match every filter that is set. "quorate jobs" and the web UI offer the same filters.
type JobQuery struct {
	// Prefix selects jobs whose id begins with this string, such as a tenant's prefix from [Under].
	Prefix string
	// RawPrefix lets [Fleet.CancelJobs] accept a Prefix that ends with a letter or digit. "customer/7" then also
	// cancels the jobs of "customer/70".
	RawPrefix bool
	// States selects jobs that are in any of these states.
	States []JobState
	// Definition is the name of the job or workflow.
	Definition string
	// ID selects all jobs with this id, including earlier jobs in the id's history.
	ID string
	// Parent selects the children of the execution with this id. Each page reads the ids of all its children.
	Parent string
	// Since selects jobs whose last attempt or end was at or after this time. For a workflow run, the time of its
	// last step is used. The enqueue time is used for a job without attempts, and for a job that a worker of
	// release 0.6 has parked or is retrying.
	Since time.Time
	// Text is a list of words separated by spaces, all of which must match. A word matches if it occurs in the id,
	// the definition, an error or the input, ignoring case, or if it names a label as name=value. If a word is a
	// number of up to five digits, it is not looked for in the generated part of an id. The search uses no index, so
	// it reads every job that the other filters select.
	//
	// A phrase in quotes matches only those whole words, in that order. "customer: ann" matches only a field of the
	// input, or a label, with exactly that value. The value ends at the next field or phrase. If the input has no such
	// field, the text is looked for as a phrase. "..." stands for text that was cut.
	Text string

	// NewestFirst sorts by time instead of by id, using the end time of finished jobs and the enqueue time of
	// other jobs. A job that changes state while you page through such a list may be missed or listed twice.
	NewestFirst bool
	// Limit is the page size, 50 by default. [Fleet.RetryJobs] and [Fleet.CancelJobs] change all matching jobs,
	// and so refuse a query with a Limit.
	Limit int
	// Cursor is the [JobPage.Next] of the previous page, or "" for the first page. Keep the rest of the query the
	// same.
	Cursor string
}

// JobPage is one page of the results of [Fleet.Jobs].
type JobPage struct {
	Jobs []ListedJob
	// Next is the [JobQuery.Cursor] for the next page, or "" if this is the last page.
	Next string
}

// ListedJob is a job or workflow run in a [JobPage].
type ListedJob struct {
	ID, Definition string
	// Parent is the id of the execution that spawned this job or run, if any.
	Parent string `json:",omitempty"`
	// JobInfo describes the job, except that Result is not set. Use [Method.Info] to read the result. For a
	// workflow run, SentAt is when the run began, and the attempts refer to the step that is blocking it.
	JobInfo
	// Step is the name of a workflow run's current step.
	Step string `json:",omitempty"`
}

// Jobs returns one page of the jobs and workflow runs that match q. It works in any process, without a
// running worker and without registering the definitions.
//
// Results are in descending order of id, and jobs that share an id are listed newest first. The ids that
// [Method.Enqueue] generates begin with a timestamp, so a tenant's newest jobs come first. Ids from [For]
// sort by definition and subject instead, so set NewestFirst to list those by time.
//
// In the default order, paging returns each job exactly once, even while jobs are running, unless the jobs of
// a single id fill a whole page.
//
// The error matches [store.ErrInvalid] if the query is invalid. See [store.Store.List] for the other errors.
func (f *Fleet) Jobs(ctx context.Context, q JobQuery) (JobPage, error) {
	read := joblist.ReadByID
	if q.NewestFirst {
		read = joblist.ReadFullPage
	}
	found, err := read(ctx, f.store.Sync(), q.list())
	page := JobPage{Next: found.Next}
	var stranded joblist.Stranded
	for _, row := range found.Rows {
		if row.State == jobrows.Running && err == nil {
			err = stranded.Mark(ctx, f.store.Sync(), &row)
		}
		row.Error = cmp.Or(row.AwaitedCode, row.Error)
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
