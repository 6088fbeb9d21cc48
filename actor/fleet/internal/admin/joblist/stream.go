package joblist

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/jobrows"
)

// stream yields the rows of one table in the order of their keys, the greatest first. It reads in batches that double,
// so a page reads little more than it holds, and a search takes few requests.
type stream struct {
	load func(context.Context, []tables.JobKey) (tables.JobRows, error)
	// ranges are the index ranges that may have more keys. keys are the keys read from them whose rows are not loaded
	// yet, in order.
	ranges []tables.RangeBelow
	keys   []tables.JobKey
	// passed holds the keys to skip, because another stream yields them.
	passed map[tables.JobKey]bool
	// floor is the lowest order that a key may have.
	floor int64
	batch int

	// matches are the loaded rows that match, and that the page has not taken yet.
	matches []match
	// loaded is the last key that was loaded, and backTo the time of the last row.
	loaded tables.JobKey
	backTo time.Time
	// read and bytes count the rows and bytes loaded so far. mostRead is the limit for read.
	read, bytes, mostRead int
}

// match is a row for the page. before is the key of the row that its stream has read just before.
type match struct {
	Row
	before tables.JobKey
}

func descending(a, b tables.JobKey) int {
	return cmp.Or(cmp.Compare(b.Order, a.Order), cmp.Compare(b.ID, a.ID), cmp.Compare(b.Place, a.Place))
}

// add adds keys, except for those that are before the cursor, in s.passed or below the floor.
func (s *stream) add(keys []tables.JobKey) {
	for _, k := range keys {
		if descending(s.loaded, k) < 0 && !s.passed[k] && k.Order >= s.floor {
			s.keys = append(s.keys, k)
		}
	}
	slices.SortFunc(s.keys, descending)
	s.keys = slices.Compact(s.keys) // a row may be in two indexes
}

func (s *stream) addRange(r tables.JobRange) {
	s.ranges = append(s.ranges, tables.RangeBelow{Range: r, Below: s.loaded})
}

func (s *stream) hasUnread() bool { return len(s.keys) > 0 || len(s.ranges) > 0 }

// hasStopped reports whether the stream has no matches left, and has reached a limit before its end.
func (s *stream) hasStopped() bool {
	return len(s.matches) == 0 && s.hasUnread() && (s.read >= s.mostRead || s.bytes >= mostBytes)
}

// place returns the key after which the next page continues.
func (s *stream) place() tables.JobKey {
	if len(s.matches) > 0 {
		return s.matches[0].before
	}
	return s.loaded
}

// needsBatch reports whether the stream has no matches left, and may read more.
func (s *stream) needsBatch() bool { return len(s.matches) == 0 && s.hasUnread() && !s.hasStopped() }

func (r *reader) readBatch(ctx context.Context, s *stream) error {
	keys, err := r.nextKeys(ctx, s, min(s.batch, s.mostRead-s.read))
	if err != nil || len(keys) == 0 {
		return err
	}
	read, err := s.load(ctx, keys)
	if err != nil {
		return err
	}
	if err := correctAttempts(ctx, r.table.Store, read.Rows); err != nil {
		return err
	}
	turns, err := failedTurnsAmong(ctx, r.table.Store, read.Rows)
	if err != nil {
		return err
	}
	for i, it := range read.Rows {
		r.judge(s, it, turns)
		s.loaded = keys[i]
	}
	s.keys = s.keys[len(read.Rows):]
	s.read += len(read.Rows)
	s.bytes += read.Bytes
	s.batch = min(2*len(read.Rows), tables.MostJobRows)
	return nil
}

func (r *reader) judge(s *stream, it *tables.JobRow, turns []jobrows.FailedTurn) {
	if it == nil {
		return
	}
	row, isListed := rowOf(it)
	row.noteFailedTurn(turns)
	s.backTo = cmp.Or(row.At, s.backTo)
	if isListed && r.selects(&row) {
		s.matches = append(s.matches, match{row, s.loaded})
	}
}

// nextKeys returns the n greatest remaining keys, or all if there are fewer. It reads more of each range that may hold
// one of them.
func (r *reader) nextKeys(ctx context.Context, s *stream, n int) ([]tables.JobKey, error) {
	for {
		var short, others []tables.RangeBelow
		for _, rest := range s.ranges {
			if len(s.keys) < n || descending(rest.Below, s.keys[n-1]) < 0 {
				short = append(short, rest)
			} else {
				others = append(others, rest)
			}
		}
		if len(short) == 0 {
			return s.keys[:min(n, len(s.keys))], nil
		}
		more, err := r.table.Keys(ctx, short, n)
		if err != nil {
			return nil, err
		}
		for i, keys := range more {
			if len(keys) == n && keys[n-1].Order >= s.floor {
				others = append(others, tables.RangeBelow{Range: short[i].Range, Below: keys[n-1]})
			}
		}
		s.ranges = others
		s.add(slices.Concat(more...))
	}
}
