package erasure

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/store"
)

// candidate is an id that may have data to erase, with what the scan has found there.
type candidate struct {
	id string
	// whole is false while the only evidence is that a parent names the id. It stays false if another execution has the
	// id. Then only the events by which that parent would start its child are removed.
	whole bool
	// listed is true if an index has rows for the id. fresh is true if this call knows only the id, and has not removed
	// it yet.
	listed, fresh bool

	// chosen is true if a parent has chosen the id, and shared if other work uses it too. For a chosen id, occupied is
	// true if the stored execution is the erased child, and writers lists the erased parents whose children have
	// entries in the id's stream.
	chosen, shared, occupied bool
	writers                  []string

	examined bool
	row      *row // nil without an execution
	events   []event
}

func (v *candidate) isRemovedWhole() bool { return v.whole && !v.shared }

// hasRows reports whether the scan has seen something at the id that must be removed.
func (v *candidate) hasRows() bool {
	if len(v.events)+len(v.writers) > 0 || v.occupied {
		return true
	}
	return v.isRemovedWhole() && (v.listed || v.row != nil)
}

func (v *candidate) needsRemoval() bool { return v.hasRows() || v.isRemovedWhole() && v.fresh }

// scan holds what one pass finds.
type scan struct {
	*Erasure
	candidates []*candidate // parents before their children
	byID       map[string]*candidate
	named      []string          // the ids that parents have chosen for their children
	namedBy    map[string]string // by child id, the parent that names the child, if that parent has a chosen id
	roots      int               // how many candidates the target covers directly
	scanned    int               // how many events of the inbox were read
	full       bool              // more is left for the next pass
}

const (
	// maxRoots bounds the memory of a pass, at about 150 MB.
	maxRoots = 500_000
	// idsAtOnce is the maximum number of ids in one request.
	idsAtOnce = tables.IDsAtOnce
)

// MinRoots is how many ids a pass takes from the indexes at least. Tests lower it.
var MinRoots = 10_000

// roomForListed returns how many ids a pass takes from the indexes. Each pass reads the inbox and the notes again, so
// it takes as many ids as those have rows, which keeps the total work linear. For the same reason a pass takes all
// covered ids that it meets in the inbox.
func (s *scan) roomForListed() int { return min(max(MinRoots, s.overhead), maxRoots) }

// pending returns the candidates that must be removed now.
func (s *scan) pending(candidates []*candidate) []*candidate {
	return slices.DeleteFunc(slices.Clone(candidates), func(v *candidate) bool { return !v.needsRemoval() || s.caller.isSpared(v.id) })
}

func newScan(e *Erasure) *scan {
	s := &scan{Erasure: e, byID: make(map[string]*candidate), namedBy: make(map[string]string)}
	for _, id := range slices.Sorted(maps.Keys(e.noted)) {
		v := s.add(id)
		v.whole, v.fresh, v.chosen = true, !e.noted[id].removed, e.noted[id].chosen
	}
	return s
}

func (s *scan) add(id string) *candidate {
	v := s.byID[id]
	if v == nil {
		v = &candidate{id: id}
		s.byID[id], s.candidates = v, append(s.candidates, v)
	}
	return v
}

// addRoot adds an id that the target covers. It returns nil if the id is new and the scan already has room roots.
func (s *scan) addRoot(id string, room int) *candidate {
	if s.byID[id] == nil {
		if s.roots >= room {
			s.full = true
			return nil
		}
		s.roots++
	}
	v := s.add(id)
	v.whole = true
	return v
}

func (s *scan) covers(id string) bool {
	v := s.byID[id]
	return v != nil && v.whole || s.Target.covers(id)
}

// collect runs the scan, and returns the candidates whose events are all known.
//
// It reads the executions both before and after the inbox, so as not to miss one whose first event is handled in
// between. Executions that only the second read finds wait for the next pass. So do chosen ids that only the inbox
// reveals, because the scan may already have passed events that other work has sent to them.
func (s *scan) collect(ctx context.Context) ([]*candidate, error) {
	if err := s.findStored(ctx); err != nil {
		return nil, err
	}
	known := len(s.candidates)
	if err := s.scanInbox(ctx, s.addScanned); err != nil {
		return nil, err
	}
	ready := slices.Clone(s.candidates)
	if err := s.findStored(ctx); err != nil {
		return nil, err
	}
	ready = append(ready[:known], slices.DeleteFunc(ready[known:], func(v *candidate) bool { return v.chosen && v.whole })...)
	for some := range slices.Chunk(ready, idsAtOnce) {
		if err := s.findLasting(ctx, some); err != nil {
			return nil, err
		} else if err := s.excludeOtherWork(ctx, some); err != nil {
			return nil, err
		}
	}
	return ready, s.warnOfReused(ctx)
}

func (s *scan) addScanned(e event) {
	s.scanned++
	v := s.byID[e.ID]
	switch {
	case s.Target.covers(e.ID):
		v = s.addRoot(e.ID, maxRoots)
	case s.owns(e.ID, e.origin):
		v = s.add(e.ID)
		v.chosen = v.chosen || e.chosen || e.isMessage()
	default:
		s.reportIfUnknown(e.origin)
	}
	if v != nil {
		v.events = append(v.events, e)
	}
}

// findStored adds the ids that the target covers, and all descendants that have begun or that a parent names.
func (s *scan) findStored(ctx context.Context) error {
	if err := s.listCovered(ctx); err != nil {
		return err
	}
	for i := 0; i < len(s.candidates); {
		some := s.candidates[i:min(i+idsAtOnce, len(s.candidates))]
		i += len(some)
		named := len(s.named)
		if err := s.examine(ctx, some); err != nil {
			return err
		}
		if err := s.findChildren(ctx, some); err != nil {
			return err
		}
		if err := s.findOrphans(ctx, s.named[named:]); err != nil {
			return err
		}
	}
	return nil
}

// examine reads the rows of the candidates that have not been examined, and claims the children that they name.
func (s *scan) examine(ctx context.Context, some []*candidate) error {
	some = slices.DeleteFunc(slices.Clone(some), func(v *candidate) bool { return v.examined })
	rows, err := s.readRows(ctx, idsOf(some))
	if err != nil {
		return err
	}
	var parents []*candidate
	for _, v := range some {
		v.row = rows[v.id]
		v.chosen = v.chosen || v.row != nil && v.row.chosen
		switch {
		case v.row == nil && !v.whole:
			v.whole, v.fresh = true, true
		case v.row == nil, !v.row.hasChildren, !v.whole:
		case v.chosen && !s.owns(v.id, v.row.origin) && !s.Target.covers(v.id): // other work has the id now, and the children are its own
			v.whole = false
		default:
			parents = append(parents, v)
		}
		v.examined = v.whole
	}
	for some := range slices.Chunk(parents, 16) { // states may be large
		for i, load := range process.LoadAll(ctx, s.Store, some, func(v *candidate) string { return v.id }) {
			var prefix string
			if x, err := load.Await(ctx); err == nil {
				prefix = record.PrefixOf(x)
				s.claim(x.ID, prefix, x.Children.Keys()...)
			} else if !errors.Is(err, store.ErrNotFound) && !errors.Is(err, store.ErrInvalidData) {
				return err
			}
			if err := s.claimRows(ctx, some[i].id, prefix); err != nil {
				return err
			}
		}
	}
	return nil
}

// claim adds the children that a parent names. Retention may have removed such a child, but left its children or its
// parked events. Only ids generated by Spawn become candidates, since an id that the application chose may belong to
// other work by now. Generated ids begin with the prefix that the parent passes on. prefix is the parent's stored
// prefix, which is the only one that release 0.12 passed on.
func (s *scan) claim(parent, prefix string, children ...string) {
	for _, id := range children {
		if s.byID[parent].chosen {
			s.namedBy[id] = parent
		}
		if ids.IsUnder(id, prefix) || ids.IsUnder(id, record.PrefixOfGenerated(parent, prefix)) {
			s.add(id)
		} else if !s.Target.covers(id) {
			s.named = append(s.named, id)
		}
	}
}

// findLasting adds to the candidates the events that an index finds by id, and drops the events that must not be
// erased.
func (s *scan) findLasting(ctx context.Context, some []*candidate) error {
	var whole []string
	scanned := make(map[int64]bool)
	for _, v := range some {
		if v.whole {
			whole = append(whole, v.id)
		} else {
			v.events = slices.DeleteFunc(v.events, func(e event) bool { return !s.owns(e.ID, e.origin) })
		}
		for _, e := range v.events {
			scanned[e.Seq] = true
		}
	}
	events, err := s.lastingOf(ctx, whole)
	for _, e := range events {
		if v := s.byID[e.ID]; v != nil && !scanned[e.Seq] {
			v.events = append(v.events, e)
		}
	}
	return err
}

func idsOf(candidates []*candidate) []string {
	ids := make([]string, len(candidates))
	for i, v := range candidates {
		ids[i] = v.id
	}
	return ids
}
