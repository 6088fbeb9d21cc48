package changes

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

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
		err := request()
		if !mayPass(err) {
			return err
		}
		if !retry.Sleep(ctx, pauses.NextBackOff()) {
			return fmt.Errorf("%w, after: %v", retry.Ended(ctx), failure.Why(err))
		}
	}
}

// reader sends the requests of reads. It is safe for concurrent use.
type reader struct {
	db        query.Store
	markers   *sync.Map // a [marker] for each definition
	onRequest func()
}

// withNews takes reads that have caught up, and returns those that may have new changes. It sends one small statement
// for all of them.
func (rd reader) withNews(ctx context.Context, reads []*read) ([]*read, error) {
	if len(reads) == 0 {
		return nil, nil
	}
	sql, args := rd.sql().probeFor(reads)
	rd.onRequest()
	rows, err := query.Rows(ctx, rd.db, "watch probe", sql, args...)
	if err != nil && !mayPass(err) {
		return reads, nil // The read of their pages will meet the same error, and report it to each watcher.
	}
	if err != nil {
		return nil, err
	}
	changed := make([]*read, len(rows))
	for i, row := range rows {
		n, ok := row.At(0).Int()
		if !ok || n < 0 || n >= int64(len(reads)) {
			return nil, fmt.Errorf("watch probe: %w", engine.ErrProtocol)
		}
		changed[i] = reads[n]
	}
	return changed, nil
}

// probeFor returns the query of [reader.withNews] and its arguments. It selects the indexes of the reads that may have news.
func (sql *statements) probeFor(reads []*read) (string, []engine.Value) {
	if len(reads) == 1 && sql.probeOne != "" {
		at := reads[0].at
		return sql.probeOne, []engine.Value{engine.Text(at.Definition), engine.Text(at.Mark.Token), engine.Int(at.Mark.Writes), engine.Int(at.Seq)}
	}
	positions := make([][]any, len(reads))
	for i, r := range reads {
		positions[i] = r.at.probed()
	}
	text, _ := json.Marshal(positions) // cannot fail for these types
	return sql.probe, []engine.Value{engine.Text(string(text))}
}

func (rd reader) sql() *statements { return &dialects[rd.db.Engine().Traits().Dialect] }

// serve sets the page of each read, or its error. That takes one request, and a second if a page needs a mark. A poll
// adds no entry to rqlite's log, but may miss the latest writes.
func (rd reader) serve(ctx context.Context, reads []*read, isPoll bool) {
	err := rd.readPages(ctx, reads, isPoll)
	switch {
	case isRefusedForGood(err):
		err = rd.rereadIfTablesExist(ctx, reads)
	case err == nil && isPoll && anyLost(reads):
		err = rd.rereadWithProof(ctx, reads)
	}
	rd.markPages(ctx, reads, err)
}

func isRefusedForGood(err error) bool { return failure.Refused(err) && !mayPass(err) }

func anyLost(reads []*read) bool {
	return slices.ContainsFunc(reads, func(r *read) bool { return r.page.err == ErrPositionLost })
}

// rereadIfTablesExist follows a refusal. The tables may be missing, or have been created just now.
func (rd reader) rereadIfTablesExist(ctx context.Context, reads []*read) error {
	exists, err := declared.Watch.Exists(ctx, rd.db.Engine())
	if err != nil {
		return err
	}
	if !exists {
		return ErrPositionLost
	}
	return rd.rereadWithProof(ctx, reads)
}

// rereadWithProof rules out a leader that has been replaced, and so lacks a mark or a table.
func (rd reader) rereadWithProof(ctx context.Context, reads []*read) error {
	return rd.readPages(ctx, reads, false /* isPoll */)
}

// readPages sets the page of each read, all from one snapshot.
func (rd reader) readPages(ctx context.Context, reads []*read, isPoll bool) error {
	dialect := rd.db.Engine().Traits().Dialect
	if isPoll {
		ctx = enginectx.Poll.Mark(ctx)
	}
	var stmts []engine.Statement
	for _, r := range reads {
		stmts = append(stmts, r.at.statements(dialect, responseBytes/len(reads))...)
	}
	rd.onRequest()
	results, err := query.All(ctx, rd.db, stmts...)
	if err != nil {
		return err
	}
	for i, r := range reads {
		state, rows := results[2*i], results[2*i+1] // Each read has two statements.
		r.page = r.at.pageOf(dialect, query.FirstOf(state), query.RowsOf(rows))
	}
	return nil
}

// markPages gives all pages the error of their request, if there is one. Otherwise it marks those that need it.
func (rd reader) markPages(ctx context.Context, reads []*read, readErr error) {
	unmarked := make(map[string][]*page)
	for _, r := range reads {
		if readErr != nil {
			r.page = page{err: readErr}
		}
		if r.page.needsMark() {
			unmarked[r.at.Definition] = append(unmarked[r.at.Definition], &r.page)
		}
	}
	if len(unmarked) > 0 {
		rd.mark(ctx, unmarked)
	}
}

// mark writes a mark for each definition, and sets that mark, or the error, in the definition's pages. A failed write is never
// repeated: after a failover, it could mark a database other than the one that was read. The pages are read again instead.
func (rd reader) mark(ctx context.Context, pages map[string][]*page) {
	eng := rd.db.Engine()
	definitions := slices.Sorted(maps.Keys(pages))
	markers, stmts := make([]marker, len(definitions)), make([]engine.Statement, len(definitions))
	for i, definition := range definitions {
		before, _ := rd.markers.LoadOrStore(definition, marker{})
		markers[i], stmts[i] = before.(marker).next(eng.Traits().Dialect, clock.Now(eng), pages[definition])
	}
	rd.onRequest()
	results, writeErr := write(ctx, rd.db, stmts...)
	for i, definition := range definitions {
		m, err := markers[i], writeErr
		if err == nil && results[i].RowsAffected != 1 {
			err = errNotMarked
		}
		if err != nil {
			m = marker{}
		}
		rd.markers.Store(definition, m)
		for _, page := range pages[definition] {
			page.next.Mark, page.err = m.mark, err
		}
	}
}

// write runs a transaction within the store's time limit.
func write(ctx context.Context, db query.Store, stmts ...engine.Statement) ([]engine.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, db.TimeLimit())
	defer cancel()
	return db.Engine().Exec(enginectx.ByIndex.Mark(ctx), stmts)
}
