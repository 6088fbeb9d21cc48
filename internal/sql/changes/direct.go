package changes

import (
	"context"
	"errors"
	"maps"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// maxUnproven bounds the records that may change between a mark and its read. With more, both are repeated.
const maxUnproven = 1 << 16

// direct is the source whose reads are linearizable, and start at once. Its pages of changes grow until one is complete,
// so that writers cannot outpace them.
type direct struct{ reader }

func (d direct) next(ctx context.Context, at cursor, last *lastRead) (*read, error) {
	r := &read{at: at}
	if last != nil {
		r.at.doublings = min(last.nextDoublings, maxRowDoublings)
	}
	expectsNews := last != nil && (last.hasNews || !last.isComplete)
	isQuiet := at.stage == following && len(at.unproven) == 0 && !expectsNews
	err := Persist(ctx, func() error {
		if isQuiet { // Probably nothing has changed, which a small statement can confirm.
			changed, err := d.withNews(enginectx.Brief.Mark(ctx), []*read{r})
			if err != nil {
				return err
			}
			if len(changed) == 0 {
				r.page = page{next: at, isComplete: true}
				return nil
			}
		}
		if d.db.Engine().Traits().Dialect == engine.SQLite {
			r.page = d.serveAfterMark(ctx, r.at)
		} else {
			d.serve(ctx, []*read{r}, false /* isPoll */)
		}
		return r.page.err
	})
	return r, err
}

// serveAfterMark is like [reader.serve], but writes the mark first: see "Marks" in the package's documentation.
func (d direct) serveAfterMark(ctx context.Context, at cursor) page {
	p := d.markAndRead(ctx, at)
	if isRefusedForGood(p.err) { // The tables may be missing, or have been created just now.
		switch exists, err := declared.Watch.Exists(ctx, d.db.Engine()); {
		case err != nil:
			p.err = err
		case !exists:
			p.err = ErrPositionLost
		default:
			p = d.markAndRead(ctx, at)
		}
	}
	if p.err == ErrPositionLost {
		d.markers.Clear() // The mark may be gone too.
	}
	return p
}

// markAndRead writes a new mark, and then reads the cursor's page under that mark. If the database refuses the mark because
// its history has changed, the position is lost.
func (d direct) markAndRead(ctx context.Context, at cursor) page {
	marked := page{next: at}
	d.mark(ctx, map[string][]*page{at.Definition: {&marked}})
	switch {
	case errors.Is(marked.err, errNotMarked):
		return page{err: ErrPositionLost}
	case marked.err != nil:
		return marked
	}
	// A snapshot that has the new mark has all earlier writes, so a weak read is enough. A weak read that reports a lost
	// position may only be stale, so a linearizable read decides.
	p := d.readMarked(ctx, engine.Weak, marked.next)
	if p.err == ErrPositionLost {
		p = d.readMarked(ctx, engine.Linearizable, marked.next)
	}
	return p
}

// readMarked reads a page, and which records have changed since the cursor's mark.
func (d direct) readMarked(ctx context.Context, level engine.Consistency, at cursor) page {
	sinceMark := engine.Statement{
		Name: "watch unproven",
		SQL: `SELECT c.execution_id AS id,m.high AS high FROM quorate_marks m CROSS JOIN quorate_changes c` +
			` WHERE m.definition_id=?1 AND m.token=?2 AND c.definition_id=?1 AND c.seq>m.high LIMIT ?3`,
		Args: []engine.Value{engine.Text(at.Definition), engine.Text(at.Mark.Token), engine.Int(maxUnproven)},
	}
	d.onRequest()
	results, err := query.AllAt(ctx, d.db, level, append(at.statements(engine.SQLite, responseBytes), sinceMark)...)
	if err != nil {
		return page{err: err}
	}
	p := at.pageOf(engine.SQLite, query.FirstOf(results[0]), query.RowsOf(results[1]))
	if p.err != nil {
		return p
	}
	return at.withUnproven(p, query.RowsOf(results[2]))
}

// withUnproven returns the page with the unproven changes of its next cursor. A change is unproven if it is later than the
// mark under which it was read, so a restore could undo it unnoticed. The next cursor stays before the changes in sinceMark,
// and each is proven when a later page has it again.
func (c cursor) withUnproven(p page, sinceMark []query.Row) page {
	unproven := make(map[string]bool)
	maps.Copy(unproven, c.unproven)
	if c.stage == following {
		for _, row := range p.rows {
			delete(unproven, row.ID)
		}
	}
	switch {
	case p.isComplete && len(unproven) > 0: // The database no longer has a change that was read earlier.
		return page{err: ErrPositionLost}
	case len(sinceMark) == maxUnproven: // The list may be cut off. This error makes the caller mark and read again.
		return page{err: errNotMarked}
	}
	for _, row := range sinceMark {
		id, seqAtMark := row.Text(0), row.Int(1)
		unproven[id] = true
		p.next.Seq = min(p.next.Seq, seqAtMark)
	}
	p.next.unproven = unproven
	return p
}
