package joblist

import (
	"cmp"
	"context"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// mostFound is how many keys are taken from an index that is not in the order of the list.
const mostFound = 1000

// reader reads one page.
type reader struct {
	*source
	streams [streams]*stream
}

func (r *reader) page(ctx context.Context, at cursor) (page Page, err error) {
	limit := min(cmp.Or(r.filter.Limit, defaultLimit), math.MaxInt32-1) // One more must fit a 32-bit int.
	if err := r.open(ctx, at, limit); err != nil {
		return page, err
	}
	for {
		newest, err := r.newest(ctx)
		if err != nil {
			return page, err
		}
		if newest == nil || len(page.Rows) == limit {
			break
		}
		page.Rows = append(page.Rows, newest.matches[0].Row)
		newest.matches = newest.matches[1:]
	}
	hasMore := false
	for i, s := range r.streams {
		at[i] = s.place()
		hasMore = hasMore || len(s.matches) > 0 || s.hasUnread()
		page.Read += s.read
		// A full page lacks nothing that is older than its last row.
		isBeyondPage := len(page.Rows) == limit && s.backTo.Before(page.Rows[limit-1].At)
		if s.hasStopped() && !isBeyondPage {
			page.Stopped = true
			if s.backTo.After(page.BackTo) {
				page.BackTo = s.backTo
			}
		}
	}
	if hasMore {
		page.Next = at.String()
	}
	return page, nil
}

// newest returns the stream whose next match is the newest, or nil if none has one. No stream reads further back than that match.
func (r *reader) newest(ctx context.Context) (*stream, error) {
	for {
		var newest *stream
		for _, s := range r.streams {
			if len(s.matches) > 0 && (newest == nil || s.matches[0].At.After(newest.matches[0].At)) {
				newest = s
			}
		}
		hasRead := false
		for _, s := range r.streams {
			isPast := newest != nil && !s.backTo.IsZero() && s.backTo.Before(newest.matches[0].At)
			if isPast || !s.needsBatch() {
				continue
			}
			if err := r.readBatch(ctx, s); err != nil {
				return nil, err
			}
			hasRead = true
		}
		if !hasRead {
			return newest, nil
		}
	}
}

// open creates the streams, positioned at a cursor.
func (r *reader) open(ctx context.Context, at cursor, limit int) error {
	mostRead := max(mostListed, limit+1)
	if r.filter.isSearch() {
		mostRead = max(mostSearched, mostRead)
	}
	hits, isAll, err := r.findByIndex(ctx)
	if err != nil {
		return err
	}
	loaders := [tables.JobTables]func(context.Context, []tables.JobKey) (tables.JobRows, error){
		tables.AmongStarts: r.table.Starts, tables.AmongExecutions: r.table.Executions, tables.AmongEarlierJobs: r.table.EarlierJobs,
	}
	for table, load := range loaders {
		for _, i := range []int{scanned(table), found(table)} {
			r.streams[i] = &stream{load: load, loaded: at[i], batch: min(limit+1, tables.MostJobRows), mostRead: cmp.Or(r.filter.MostRead, mostRead)}
			if table != tables.AmongStarts {
				r.streams[i].floor = r.filter.movedSince().UnixMicro()
			}
		}
		r.streams[found(table)].add(hits[table])
		r.streams[scanned(table)].passed = setOf(hits[table])
	}
	if isAll {
		r.openUnindexedLabels()
		return nil
	}
	r.openEarlierJobs(r.streams[scanned(tables.AmongEarlierJobs)])
	if err := r.openStarts(ctx, r.streams[scanned(tables.AmongStarts)]); err != nil {
		return err
	}
	return r.openExecutions(ctx, r.streams[scanned(tables.AmongExecutions)])
}

func setOf(keys []tables.JobKey) map[tables.JobKey]bool {
	set := make(map[tables.JobKey]bool, len(keys))
	for _, k := range keys {
		set[k] = true
	}
	return set
}

// findByIndex returns the keys that indexes find for the prefix and the labels. It also tries the terms of the search
// as prefixes and as labels. isAll is true if no other row can match, except by labels that no index has.
func (r *reader) findByIndex(ctx context.Context) (all tables.JobKeys, isAll bool, _ error) {
	if r.filter.namesIDs() {
		ids, err := r.namedIDs(ctx)
		if err == nil {
			all, err = r.table.KeysAt(ctx, ids)
		}
		return all, true, err
	}
	type indexQuery struct {
		prefix     string
		label      store.Label
		isRequired bool
	}
	queries := []indexQuery{{prefix: r.filter.Prefix, isRequired: true}}
	for _, label := range r.filter.Labels {
		queries = append(queries, indexQuery{label: label, isRequired: true})
	}
	const mostTerms = 4
	texts := []string{r.filter.Search}
	var labels []store.Label
	for _, t := range r.filter.terms[:min(len(r.filter.terms), mostTerms)] {
		texts = append(texts, t.indexed())
		labels = append(labels, t.labels...)
	}
	if name, value, _ := strings.Cut(r.filter.Search, "="); name != "" && value != "" && !slices.Contains(labels, store.Label{Name: name, Value: value}) {
		labels = append(labels, store.Label{Name: name, Value: value})
	}
	for _, text := range slices.Compact(texts) {
		queries = append(queries, indexQuery{prefix: text})
	}
	for _, label := range labels {
		queries = append(queries, indexQuery{label: label})
	}
	for _, l := range queries {
		var hits tables.JobKeys
		var err error
		switch {
		case l.prefix != "":
			hits, err = r.table.WithPrefix(ctx, l.prefix, mostFound)
		case l.label.Name != "":
			hits, err = r.table.WithLabel(ctx, l.label, mostFound)
		default:
			continue
		}
		mayBeMore := slices.ContainsFunc(hits[:], func(keys []tables.JobKey) bool { return len(keys) == mostFound })
		if err != nil || l.isRequired && !mayBeMore {
			return hits, true, err
		}
		for table, keys := range hits {
			all[table] = append(all[table], keys...)
		}
	}
	if labels = append(labels, r.filter.Labels...); len(labels) == 0 || !r.filter.wants(jobrows.Parked) {
		return all, false, nil
	}
	parked, err := r.table.ParkedWithLabel(ctx, r.catalog.definitions, labels, mostFound)
	all[tables.AmongStarts] = append(all[tables.AmongStarts], parked...)
	return all, false, err
}

// openUnindexedLabels adds scans of the earlier jobs and the parked jobs if the filter has labels, because no index has
// the labels of these jobs.
func (r *reader) openUnindexedLabels() {
	if len(r.filter.Labels) == 0 || r.filter.namesIDs() {
		return
	}
	r.openEarlierJobs(r.streams[scanned(tables.AmongEarlierJobs)])
	if !r.filter.wants(jobrows.Parked) {
		return
	}
	s := r.streams[scanned(tables.AmongStarts)]
	for _, name := range r.catalog.definitions {
		for _, events := range jobrows.RangesOf(name, jobrows.Parked) {
			s.addRange(tables.RangeOfEvents(events))
		}
	}
}

func (r *reader) openEarlierJobs(s *stream) {
	for _, ended := range r.catalog.ended {
		if r.filter.wants(ended.States()...) {
			s.addRange(ended.Range())
		}
	}
}

// openStarts adds to s the ranges of the inbox that hold the wanted states.
func (r *reader) openStarts(ctx context.Context, s *stream) error {
	needsAll := len(r.filter.States) == 0
	if slices.Contains(r.filter.States, jobrows.Queued) {
		// The index by definition mixes the starts that have fallen due with all scheduled ones.
		overdue, err := r.table.Overdue(ctx, mostFound)
		if err != nil {
			return err
		}
		if needsAll = len(overdue) == mostFound; !needsAll {
			s.add(overdue)
		}
	}
	for _, name := range r.catalog.definitions {
		ranges := jobrows.RangesOf(name, r.filter.States...)
		if needsAll {
			ranges = jobrows.AllEvents(name)
		}
		for _, events := range ranges {
			s.addRange(tables.RangeOfEvents(events))
		}
	}
	return nil
}

// openExecutions adds to s the shelves that hold the wanted states.
func (r *reader) openExecutions(ctx context.Context, s *stream) error {
	needsRunning := r.filter.wants(jobrows.Running)
	if !needsRunning && r.filter.wants(jobrows.Retrying) {
		// Retrying runs are on the same shelf as all running ones, which must be scanned only if too many are retrying.
		retrying, more, err := r.catalog.retryingRuns(ctx, r.table.Store)
		if err != nil {
			return err
		}
		if err := r.addRuns(ctx, s, slices.Sorted(maps.Keys(retrying))); err != nil {
			return err
		}
		needsRunning = more
	}
	for _, shelf := range r.catalog.shelves {
		if needsRunning && shelf.Status == store.StatusRunning || r.filter.wants(shelf.States()...) {
			s.addRange(shelf.Range())
		}
	}
	return nil
}

func (r *reader) addRuns(ctx context.Context, s *stream, ids []string) error {
	keys, err := r.table.KeysOf(ctx, ids)
	s.add(keys)
	return err
}
