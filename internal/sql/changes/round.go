package changes

import (
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// errNotMarked says that the database may have lost its history between a read and its mark. The next read shows that.
var errNotMarked = errors.New("the database has changed since the read")

// mayPass reports whether a request that has failed may succeed when it is repeated.
func mayPass(err error) bool {
	is := func(target error) bool { return errors.Is(err, target) }
	passing := []error{errNotMarked, engine.ErrUnavailable, engine.ErrFull, engine.ErrOutcomeUnknown, engine.ErrApplied, engine.ErrProtocol, context.DeadlineExceeded}
	return slices.ContainsFunc(passing, is) && !is(engine.ErrClosed) && !is(engine.ErrSchema)
}

// Persist repeats a request until it succeeds, ctx ends, or the database gives an error that will not pass.
func Persist(ctx context.Context, request func() error) error {
	for pauses := retry.Pauses(); ; {
		if err := request(); !mayPass(err) {
			return err
		}
		if !retry.Sleep(ctx, pauses.NextBackOff()) {
			return retry.Ended(ctx)
		}
	}
}

// serve sets the page of each read, or its error. That takes one request, and a second if a page needs a mark.
func (p *poller) serve(reads []*read) {
	// A watcher's first read must see all acknowledged writes. Any snapshot that has its mark will do for the others.
	isPoll := !slices.ContainsFunc(reads, func(r *read) bool { return r.key.isFirst })
	err := p.readPages(reads, isPoll)
	isLost := slices.ContainsFunc(reads, func(r *read) bool { return r.page.err == ErrPositionLost })
	if failure.Refused(err) && !mayPass(err) {
		// The tables may be missing, or have been created just now.
		var exists bool
		if exists, err = declared.Watch.Exists(p.ctx, p.db.Engine()); exists {
			err = p.readPages(reads, false /* isPoll */)
		} else if err == nil {
			err = ErrPositionLost
		}
	} else if err == nil && isLost && isPoll { // A leader that has been replaced may lack a mark.
		err = p.readPages(reads, false /* isPoll */)
	}
	unmarked := make(map[string][]*page)
	for _, r := range reads {
		if err != nil {
			r.page = page{err: err}
		}
		if r.page.needsMark() {
			unmarked[r.at.Definition] = append(unmarked[r.at.Definition], &r.page)
		}
	}
	if len(unmarked) > 0 {
		p.mark(unmarked)
	}
}

// readPages reads from one snapshot. A poll adds no entry to rqlite's log.
func (p *poller) readPages(reads []*read, isPoll bool) error {
	ctx, dialect := p.ctx, p.db.Engine().Traits().Dialect
	if isPoll {
		ctx = enginectx.Poll.Mark(ctx)
	}
	var stmts []engine.Statement
	for _, r := range reads {
		stmts = append(stmts, r.at.statements(dialect, responseBytes/len(reads))...)
	}
	results, err := query.All(ctx, p.db, stmts...)
	if err != nil {
		return err
	}
	for i, r := range reads {
		r.page = r.at.pageOf(dialect, query.FirstOf(results[2*i]), query.RowsOf(results[2*i+1]))
	}
	return nil
}

// mark writes a mark for each definition, and puts it into that definition's pages. A write is never repeated, because it
// would then be later than the failure, which may have been a failover. The pages are read again instead.
func (p *poller) mark(pages map[string][]*page) {
	eng := p.db.Engine()
	// With one order for all processes, their trimming cannot deadlock.
	definitions := slices.Sorted(maps.Keys(pages))
	var stmts []engine.Statement
	var markers []marker
	bounds := []int{0}
	for _, definition := range definitions {
		before, _ := p.markers.LoadOrStore(definition, marker{})
		m, write := before.(marker).next(eng.Traits().Dialect, clock.Now(eng), pages[definition])
		markers = append(markers, m)
		stmts = append(stmts, write...)
		bounds = append(bounds, len(stmts))
	}
	ctx, cancel := context.WithTimeout(p.ctx, p.db.TimeLimit())
	defer cancel()
	results, writeErr := eng.Exec(enginectx.ByIndex.Mark(ctx), stmts)
	for i, definition := range definitions {
		m, err := markers[i], writeErr
		if err == nil && results[bounds[i]].RowsAffected != 1 {
			err = errNotMarked
		}
		if err == nil {
			m.isTrimming = m.isTrimming && results[bounds[i+1]-1].RowsAffected >= pageRows
		} else {
			m = marker{}
		}
		p.markers.Store(definition, m)
		for _, page := range pages[definition] {
			page.next.Mark, page.err = m.mark, err
		}
	}
}
