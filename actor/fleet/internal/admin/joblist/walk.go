package joblist

import (
	"cmp"
	"context"
	"fmt"
	"iter"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// A job's place in a list by time changes when it ends or is retried, so a reader of that list may miss it or meet it
// twice. But its id never changes. A reader that needs each job once therefore walks through the ids, and reads the
// jobs of each id in one snapshot. Only an id with over a thousand jobs, or megabytes of them, takes several reads.

// walker reads jobs in descending order of their ids and ranks.
type walker struct {
	*idFinder
	withoutDone bool
	// unread holds the spans of jobs still to be read at the ids found so far.
	unread []tables.JobSpan
	// width is how many ids the next read takes, and mostIDs bounds that.
	width, mostIDs int
}

// visited is a job at an id that a walker has reached.
type visited struct {
	Row
	isSelected bool
}

func newWalker(ctx context.Context, s *store.Store, q Query, width int) (*walker, error) {
	from, err := openSource(ctx, s, q)
	if err != nil {
		return nil, err
	}
	width = min(width, tables.MostJobRows)
	return &walker{
		idFinder:    newIDFinder(from, width),
		withoutDone: !from.filter.wants(jobrows.Done, jobrows.Cancelled),
		width:       width,
		mostIDs:     tables.MostJobRows,
	}, nil
}

func (w *walker) hasMore() bool { return len(w.unread) > 0 || !w.isAtEnd }

// read returns more jobs. The result may be empty even if hasMore is still true.
func (w *walker) read(ctx context.Context) ([]visited, error) {
	rows, err := w.readRows(ctx)
	if err == nil {
		err = correctAttempts(ctx, w.table.Store, rows)
	}
	if err != nil {
		return nil, fmt.Errorf("list jobs: %w", err)
	}
	turns, err := failedTurnsAmong(ctx, w.table.Store, rows)
	if err != nil {
		return nil, fmt.Errorf("list jobs: %w", err)
	}
	jobs := make([]visited, 0, len(rows))
	for _, it := range rows {
		if row, isListed := rowOf(it); isListed {
			row.noteFailedTurn(turns)
			isSelected := w.selects(&row)
			jobs = append(jobs, visited{row, isSelected})
		}
	}
	return jobs, nil
}

func (w *walker) readRows(ctx context.Context) (_ []*tables.JobRow, err error) {
	if len(w.unread) == 0 {
		ids, err := w.next(ctx)
		w.unread = tables.WholeSpans(ids)
		return nil, err
	}
	at := tables.JobsAt{Spans: w.unread[:min(w.width, len(w.unread))], WithoutDone: w.withoutDone}
	if at.Spans, err = w.table.Fitting(ctx, at); err != nil {
		return nil, err
	}
	if first := at.Spans[0]; first.From > 0 {
		w.unread[0].To = first.From - 1
	} else {
		w.unread = w.unread[len(at.Spans):]
	}
	w.width = min(2*len(at.Spans), w.mostIDs)
	return w.table.RowsAt(ctx, at)
}

// ReadByID is [Read] in descending order of ids, with the latest job of each id first. It never stops early. A page ends
// between two ids, unless one id fills it.
func ReadByID(ctx context.Context, s *store.Store, q Query) (page Page, _ error) {
	at, err := ParseIDCursor(q.Cursor)
	if err != nil {
		return page, err
	}
	limit := cmp.Or(q.Limit, defaultLimit)
	w, err := newWalker(ctx, s, q, min(limit, tables.MostJobRows)+1)
	if err != nil {
		return page, err
	}
	if q.Cursor != "" {
		if !w.unseen.Has(at.ID) {
			return page, errBadCursor
		}
		w.unread = []tables.JobSpan{{ID: at.ID, To: at.Rank}}
		w.unseen.Below = at.ID
		w.isAtEnd = at.ID == "" // another service can send to the empty id, and no id is below it
	}
	for row, err := range w.selected(ctx) {
		if err != nil {
			return Page{}, err
		}
		if len(page.Rows) == limit {
			return page.endingBefore(row), nil
		}
		page.Rows = append(page.Rows, row)
	}
	return page, nil
}

// endingBefore returns a full page with the cursor for a row that follows it.
func (p Page) endingBefore(next Row) Page {
	at := idCursor{ID: next.ID, Rank: next.Rank}
	if p.Rows[0].ID != next.ID {
		p.Rows = slices.DeleteFunc(p.Rows, func(row Row) bool { return row.ID == next.ID })
		at.Rank = tables.TopRank
	}
	p.Next = at.String()
	return p
}

// All yields the rows of all pages of [ReadByID], or an error last.
func All(ctx context.Context, s *store.Store, q Query) iter.Seq2[Row, error] {
	w, err := newWalker(ctx, s, q, tables.MostJobRows)
	if err != nil {
		return func(yield func(Row, error) bool) { yield(Row{}, err) }
	}
	return w.selected(ctx)
}

func (w *walker) selected(ctx context.Context) iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		for w.hasMore() {
			jobs, err := w.read(ctx)
			if err != nil {
				yield(Row{}, err)
				return
			}
			for _, job := range jobs {
				if job.isSelected && !yield(job.Row, nil) {
					return
				}
			}
		}
	}
}

// Group holds the jobs of one id, the latest first, without their inputs.
type Group struct {
	ID string
	// Selected are the jobs that a query selects, and Others the rest.
	Selected, Others []Row
}

// Grouping says how [Groups] reads.
type Grouping struct {
	// MostIDs is how many ids it reads at a time.
	MostIDs int
	// WithAllOthers includes in [Group.Others] the earlier jobs that have not failed.
	WithAllOthers bool
	// WithRecords keeps [Row.Record], and with it the inputs of finished jobs.
	WithRecords bool
}

// Groups passes the rows of [All] to visit, grouped by id and in batches, until visit fails. It reads no job before the
// previous batch has been visited.
func Groups(ctx context.Context, s *store.Store, q Query, how Grouping, visit func([]Group) error) error {
	w, err := newWalker(ctx, s, q, how.MostIDs)
	if err != nil {
		return err
	}
	w.mostIDs = w.width
	w.withoutDone = w.withoutDone && !how.WithAllOthers
	var groups []Group
	for w.hasMore() {
		jobs, err := w.read(ctx)
		if err != nil {
			return err
		}
		for _, job := range jobs {
			if !how.WithRecords {
				job.Record = nil
			}
			groups = addToGroups(groups, job)
		}
		if isAmidID := len(w.unread) > 0 && w.unread[0].To < tables.TopRank; isAmidID {
			continue
		}
		groups = slices.DeleteFunc(groups, func(g Group) bool { return len(g.Selected) == 0 })
		if len(groups) == 0 {
			continue
		}
		if err := visit(groups); err != nil {
			return err
		}
		groups = nil
	}
	return nil
}

func addToGroups(groups []Group, job visited) []Group {
	if len(groups) == 0 || groups[len(groups)-1].ID != job.ID {
		groups = append(groups, Group{ID: job.ID})
	}
	g := &groups[len(groups)-1]
	job.Input, job.Output = nil, nil
	if job.isSelected {
		g.Selected = append(g.Selected, job.Row)
	} else {
		g.Others = append(g.Others, job.Row)
	}
	return groups
}
