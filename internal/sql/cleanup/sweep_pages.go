package cleanup

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/store/engine"
)

// Keys are hashes, and PostgreSQL stores rows as they come. In the order of the index, each row that goes
// would be on another page, and put that whole page into the log. So keys go page by page instead. That leaves
// their entries in the index until a vacuum, so a sample of the pages tells where some have expired.

func (e expiring) isScattered(db DB) bool { return e.name == keys.name && db.isPostgres() }

const (
	keysPerPage = 100

	// A table of up to 64 pages is read whole.
	pagesPerSample = `greatest(1,pg_relation_size('quorate_sent')/current_setting('block_size')::float8/64)`
	// The concatenation keeps the planner from the index.
	isExpiredKey = `token||''>=?1 AND token||''<?2`
)

// sampleKeys estimates how many rows a range has, and reads the number of a page with one.
func sampleKeys(from, to engine.Value) engine.Statement {
	return engine.Statement{Name: "sample of keys", Args: []engine.Value{from, to}, SQL: `SELECT (count(*)*` + pagesPerSample + `)::bigint AS n,` +
		`(min(ctid)::text::point)[0]::bigint AS page FROM quorate_sent TABLESAMPLE SYSTEM(100/` + pagesPerSample + `) WHERE ` + isExpiredKey}
}

// sweepKeyPages removes up to most rows of a range, from a page on until it comes to some that have none.
// It returns the page from which it removed the last ones, or null.
func sweepKeyPages(ctx context.Context, db DB, from, to engine.Value, page int64, most int) (removed int, last engine.Value, err error) {
	const remove = `DELETE FROM quorate_sent WHERE ctid=ANY(ARRAY(SELECT ctid FROM quorate_sent` +
		` WHERE ` + isExpiredKey + ` AND ctid>=CAST(?3 AS tid) AND ctid<CAST(?4 AS tid) FOR UPDATE SKIP LOCKED))`
	start := func() engine.Value { return engine.Text(fmt.Sprintf("(%d,0)", page)) }
	empty := 0
	removed, err = paced(ctx, db, most, func(size int) (int, bool, error) {
		first, at := start(), page
		page += int64(size / keysPerPage)
		results, err := db.Exec(ctx, []engine.Statement{{Name: "sweep pages", SQL: remove, Args: []engine.Value{from, to, first, start()}}})
		if err != nil {
			return 0, false, err
		}
		n := int(results[0].RowsAffected)
		empty += size
		if n > 0 {
			empty, last = 0, engine.Int(at)
		}
		return n, empty < maxSweep, nil
	})
	return removed, last, err
}
