package erasure

import (
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// maxChildren is how many children one request returns. Tests lower it.
var maxChildren = 5000

// link is a child that has begun, as the index of labels has it.
type link struct{ child, parent string }

func selectLinks(by string) string {
	return fmt.Sprintf(`SELECT execution_id AS id,value AS parent FROM quorate_labels WHERE `+isParent+` AND %s ORDER BY value,execution_id LIMIT %d`, by, maxChildren)
}

func linksOf(rows []query.Row) []link {
	links := make([]link, len(rows))
	for i, row := range rows {
		links[i] = link{child: row.Text(0), parent: row.Text(1)}
	}
	return links
}

// findChildrenBetween adds the children that have begun of all ids from one text up to another.
func (s *survey) findChildrenBetween(ctx context.Context, from, end string) error {
	sql := selectLinks(`(value,execution_id)>(substr(?,2),substr(?,2)) AND value<substr(?,2)`)
	for after := (link{parent: from}); ; {
		rows, err := s.db.Rows(ctx, "erased children", sql, query.Args(query.Bound, after.parent, after.child, end)...)
		if err != nil {
			return err
		}
		links := linksOf(rows)
		if err := s.addChildren(ctx, links); err != nil || len(links) < maxChildren {
			return err
		}
		after = links[len(links)-1]
	}
}

// findChildrenOf adds the children that have begun of up to idsAtOnce ids.
func (s *survey) findChildrenOf(ctx context.Context, parents []string) error {
	rows, err := s.db.AllRows(ctx, s.forIDs(plan.NewText("erased children", selectLinks(`value IN ({?})`)), parents)...)
	if err != nil {
		return err
	}
	if len(rows) < maxChildren {
		return s.addChildren(ctx, linksOf(rows))
	}
	for _, parent := range parents {
		if err := s.findChildrenBetween(ctx, parent, Target{Text: parent}.end()); err != nil {
			return err
		}
	}
	return nil
}

// addChildren adds those that are the erasure's. Of the children of a chosen id, only their rows tell that.
func (s *survey) addChildren(ctx context.Context, links []link) error {
	var doubtful []link
	for _, l := range links {
		if s.ownsAllChildrenOf(l.parent) || s.covers(l.child) {
			s.addChild(l.child)
		} else {
			doubtful = append(doubtful, l)
		}
	}
	for some := range slices.Chunk(doubtful, idsAtOnce) {
		ids := make([]string, len(some))
		for i, l := range some {
			ids[i] = l.child
		}
		rows, err := s.readRows(ctx, ids)
		if err != nil {
			return err
		}
		for _, l := range some {
			r := rows[l.child]
			switch {
			case r == nil:
			case s.owns(l.child, r.origin):
				s.addChild(l.child)
			default:
				s.reportIfUnknown(r.origin)
			}
		}
	}
	return nil
}

func (s *survey) addChild(id string) {
	v := s.add(id)
	v.whole, v.listed = true, true
}

// findChildren adds the children of victims that have begun or emitted.
func (s *survey) findChildren(ctx context.Context, of []*victim) error {
	var parents []string
	for _, v := range of {
		if v.whole && !s.Target.covers(v.id) { // listCovered has the others
			parents = append(parents, v.id)
		}
	}
	if err := s.findChildrenOf(ctx, parents); err != nil {
		return err
	}
	return s.findWriters(ctx, s.forIDs(written, parents)...)
}

// findOrphans adds what children have spawned at chosen ids that others have taken since.
func (s *survey) findOrphans(ctx context.Context, named []string) error {
	taken := slices.DeleteFunc(slices.Clone(named), s.covers)
	for some := range slices.Chunk(taken, idsAtOnce) {
		if err := s.findChildrenOf(ctx, some); err != nil {
			return err
		}
	}
	return nil
}

// claimRows claims the children that a parent has in rows of their own.
func (s *survey) claimRows(ctx context.Context, parent string) error {
	sql := fmt.Sprint(`SELECT child_id AS id,place AS place FROM quorate_children WHERE parent_id=? AND place>? ORDER BY place LIMIT `, page)
	for after := int64(0); ; {
		rows, err := s.db.Rows(ctx, "erased children", sql, engine.Text(parent), engine.Int(after))
		for _, row := range rows {
			s.claim(parent, row.Text(0))
			after = row.Int(1)
		}
		if len(rows) < page {
			return err
		}
	}
}
