package erasure

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
)

// MaxChildren is how many children one request returns. Tests lower it.
var MaxChildren = 5000

// findChildrenBetween adds the started children of all parents whose ids are in the range [from, end).
func (s *scan) findChildrenBetween(ctx context.Context, from, end string) error {
	for after := (tables.Link{Parent: from}); ; {
		links, err := s.tables().LinksBehind(ctx, after, end, MaxChildren)
		if err != nil {
			return err
		}
		if err := s.addChildren(ctx, links); err != nil || len(links) < MaxChildren {
			return err
		}
		after = links[len(links)-1]
	}
}

// findChildrenOf adds the started children of at most idsAtOnce parents.
func (s *scan) findChildrenOf(ctx context.Context, parents []string) error {
	links, err := s.tables().LinksOf(ctx, parents, MaxChildren)
	if err != nil {
		return err
	}
	if len(links) < MaxChildren {
		return s.addChildren(ctx, links)
	}
	for _, parent := range parents {
		if err := s.findChildrenBetween(ctx, parent, Target{Text: parent}.end()); err != nil {
			return err
		}
	}
	return nil
}

// addChildren adds the children in links that must be erased. If the parent has a chosen id, other work may have used
// that id too, so the child's own row decides.
func (s *scan) addChildren(ctx context.Context, links []tables.Link) error {
	var uncertain []tables.Link
	for _, l := range links {
		if s.ownsAllChildrenOf(l.Parent) || s.covers(l.Child) {
			s.addChild(l.Child)
		} else {
			uncertain = append(uncertain, l)
		}
	}
	for some := range slices.Chunk(uncertain, idsAtOnce) {
		ids := make([]string, len(some))
		for i, l := range some {
			ids[i] = l.Child
		}
		rows, err := s.readRows(ctx, ids)
		if err != nil {
			return err
		}
		for _, l := range some {
			r := rows[l.Child]
			switch {
			case r == nil:
			case s.owns(l.Child, r.origin):
				s.addChild(l.Child)
			default:
				s.reportIfUnknown(r.origin)
			}
		}
	}
	return nil
}

func (s *scan) addChild(id string) {
	v := s.add(id)
	v.whole, v.listed = true, true
}

// findChildren adds the candidates' children that have started or have emitted to a stream.
func (s *scan) findChildren(ctx context.Context, of []*candidate) error {
	var parents []string
	for _, v := range of {
		if v.whole && !s.Target.covers(v.id) { // listCovered finds the children of covered ids
			parents = append(parents, v.id)
		}
	}
	if err := s.findChildrenOf(ctx, parents); err != nil {
		return err
	}
	written, err := s.tables().WrittenByParents(ctx, parents)
	s.addWriters(written)
	return err
}

// findOrphans adds the descendants of children whose chosen ids have since been taken by other work.
func (s *scan) findOrphans(ctx context.Context, named []string) error {
	taken := slices.DeleteFunc(slices.Clone(named), s.covers)
	for some := range slices.Chunk(taken, idsAtOnce) {
		if err := s.findChildrenOf(ctx, some); err != nil {
			return err
		}
	}
	return nil
}

// claimRows calls claim for the children that a parent stores in separate rows.
func (s *scan) claimRows(ctx context.Context, parent, prefix string) error {
	return s.tables().ChildRows(ctx, parent, func(child string) { s.claim(parent, prefix, child) })
}
