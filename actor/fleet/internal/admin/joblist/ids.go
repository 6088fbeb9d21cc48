package joblist

import (
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// mostScanned is the maximum number of index rows that one request scans.
const mostScanned = 1000

// idFinder finds the ids that may have jobs of a query, the greatest first.
type idFinder struct {
	*source
	sources []*idSource
	// unseen is the range of ids not yet reached. It has no meaning once isAtEnd is true.
	unseen  tables.IDBounds
	isAtEnd bool
	window  int
}

// idSource has two ways to find candidates in one table. Its indexes are in the order of ids, but may have many
// unwanted rows. Its probes return only the wanted rows, and are used instead of the indexes as long as those rows are
// few.
type idSource struct {
	indexes []tables.IDIndex
	probes  []tables.IDProbe
}

func newIDFinder(s *source, window int) *idFinder {
	f := &idFinder{source: s, window: window}
	f.sources = []*idSource{f.amongStarts(), f.amongExecutions(), f.amongEarlierJobs()}
	if labels := s.filter.Labels; len(labels) > 0 {
		f.sources = []*idSource{{indexes: []tables.IDIndex{s.table.LabelledByID(labels[0])}}, f.amongParked(), f.amongEarlierJobs()}
	}
	if prefix := s.filter.Prefix; prefix != "" {
		f.unseen = tables.IDBounds{From: prefix, Below: names.PrefixEnd(prefix)}
		for _, from := range f.sources {
			from.probes = nil // they would read the rows of other tenants
		}
	}
	return f
}

func (f *idFinder) amongParked() *idSource {
	from := new(idSource)
	if f.filter.wants(jobrows.Parked) {
		for _, name := range f.catalog.definitions {
			from.indexes = append(from.indexes, f.table.ParkedByID(name))
		}
	}
	return from
}

func (f *idFinder) amongStarts() *idSource {
	if !f.filter.wants(jobrows.Scheduled, jobrows.Queued, jobrows.Running, jobrows.Retrying) {
		return f.amongParked()
	}
	from := &idSource{indexes: []tables.IDIndex{f.table.StartsByID()}}
	for _, name := range f.catalog.definitions {
		ranges := jobrows.RangesOf(name, f.filter.States...)
		if f.filter.wants(jobrows.Queued) {
			ranges = jobrows.AllEvents(name)
		}
		for _, events := range ranges {
			from.probes = append(from.probes, f.table.ProbeEvents(events))
		}
	}
	return from
}

// amongExecutions returns the source for the table of executions. It includes the empty shelves, since a job may move
// there.
func (f *idFinder) amongExecutions() *idSource {
	from := new(idSource)
	for _, name := range f.catalog.definitions {
		for _, shelf := range tables.ShelvesOf(name) {
			mayRetry := shelf.Status == store.StatusRunning && f.filter.wants(jobrows.Retrying)
			if !mayRetry && !f.filter.wants(shelf.States()...) {
				continue
			}
			from.indexes = append(from.indexes, f.table.ShelfByID(shelf))
			if since := f.filter.movedSince(); !since.IsZero() {
				from.probes = append(from.probes, f.table.ProbeShelf(shelf, since))
			}
		}
	}
	return from
}

func (f *idFinder) amongEarlierJobs() *idSource {
	from := new(idSource)
	for _, name := range f.catalog.definitions {
		for _, ended := range tables.EndedOf(name) {
			if f.filter.wants(ended.States()...) {
				from.probes = append(from.probes, f.table.ProbeEnded(ended, f.filter.Since))
			}
		}
	}
	if from.probes != nil {
		from.indexes = []tables.IDIndex{f.table.EarlierJobsByID()}
	}
	return from
}

// next returns more ids, the greatest first. The result may be empty before the end is reached.
func (f *idFinder) next(ctx context.Context) (ids []string, err error) {
	within := f.unseen
	if f.filter.namesIDs() {
		f.isAtEnd = true
		ids, err = f.namedIDs(ctx)
	} else {
		ids, err = f.scan(ctx)
	}
	ids = slices.DeleteFunc(ids, func(id string) bool { return !within.Has(id) })
	slices.Sort(ids)
	slices.Reverse(ids)
	return slices.Compact(ids), err
}

// scan reads a window of each index. It returns only the ids down to the point that all windows have reached, since
// lower ids have been seen in only some of the tables.
func (f *idFinder) scan(ctx context.Context) (ids []string, _ error) {
	var indexes []tables.IDIndex
	var probes []tables.IDProbe
	for _, from := range f.sources {
		if from.probes == nil {
			indexes = append(indexes, from.indexes...)
		}
		probes = append(probes, from.probes...)
	}
	indexed, probed, err := f.table.Candidates(ctx, indexes, f.unseen, f.window, probes)
	if err != nil || f.dropFullProbes(probed) {
		return nil, err
	}
	reached := ""
	for _, found := range indexed {
		if len(found) == f.window {
			reached = max(reached, found[f.window-1].ID)
		}
	}
	for _, found := range slices.Concat(indexed, probed) {
		for _, c := range found {
			// A window may end amid the rows of an id.
			if c.ID == reached || c.ID > reached && f.mayMatch(c) {
				ids = append(ids, c.ID)
			}
		}
	}
	f.unseen.Below = reached
	f.isAtEnd = reached == ""
	f.window = min(2*f.window, mostScanned)
	return ids, nil
}

// dropFullProbes switches a source to its indexes if its probes may have missed rows, and reports whether it has
// switched any.
func (f *idFinder) dropFullProbes(probed [][]tables.Candidate) (hasDropped bool) {
	isFull := func(found []tables.Candidate) bool { return len(found) == tables.MostProbed }
	for _, from := range f.sources {
		own := probed[:len(from.probes)]
		probed = probed[len(own):]
		if slices.ContainsFunc(own, isFull) {
			from.probes = nil
			hasDropped = true
		}
	}
	return hasDropped
}

func (f *idFinder) mayMatch(c tables.Candidate) bool {
	switch {
	case c.Definition != "" && !f.catalog.has(c.Definition):
		return false
	case !c.MovedAt.IsZero() && c.MovedAt.Before(f.filter.movedSince()):
		return false
	case c.State == jobrows.Done:
		return f.filter.wants(jobrows.Done, jobrows.Cancelled)
	}
	return c.State == "" || f.filter.wants(c.State)
}

// namedIDs returns the query's IDs, or else the ids of the children of its Parent.
func (s *source) namedIDs(ctx context.Context) ([]string, error) {
	if len(s.filter.IDs) > 0 {
		return slices.Clone(s.filter.IDs), nil
	}
	ids, err := s.table.StoredChildren(ctx, s.filter.Parent)
	if err != nil {
		return nil, err
	}
	// Only the parent knows the children that have not begun.
	parent, err := s.table.Store.Load(ctx, s.filter.Parent)
	if errors.Is(err, store.ErrNotFound) {
		return ids, nil
	}
	if err != nil {
		return nil, err
	}
	family := effects.NewFamily(ctx, s.table.Store, parent)
	children, err := family.All(nil)
	for _, child := range children {
		ids = append(ids, child.ID)
	}
	return ids, err
}
