package keys

import (
	"fmt"
	"strconv"

	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// fillSQL has the statements about the next page of records. Their parameters are the declaration's name, its instructions,
// the cursor's list key and id, and whether gaps are refused.
type fillSQL struct {
	form    Form
	dialect engine.Dialect
}

// isUnique tells that the declaration is unique.
const isUnique = `?1>='` + declared.UniqueMark + `'`

// page selects the records after the cursor. It is empty once the declaration is gone, or another process has checked it.
// If gaps are refused, only a check that has found none counts.
func (s fillSQL) page() string {
	column := "definition_id"
	if s.dialect == engine.PostgreSQL {
		column += ` COLLATE "default"` // The column of executions then decides the collation, as its index needs.
	}
	const hasNoRefusedGaps = `c.has_gaps*?5=0` // ?5 is 1 if gaps are refused, and otherwise 0.
	const isUnchecked = `(SELECT 1 FROM quorate_keys_checked c WHERE c.name=?1 AND ` + hasNoRefusedGaps + `) IS NULL`
	definition := `(SELECT ` + column + ` FROM ` + s.form.Set().List + ` WHERE name=?1 AND ` + isUnchecked + `)`
	id := query.InByteOrder(s.dialect, "x.id")
	isAfterCursor := `(x.quorate_list,` + id + `)>(?3,substr(?4,2))` // ?4 is a [query.Bound].
	sql := `SELECT x.quorate_list AS list,` + id + ` AS id,x.data AS data FROM executions x` + query.NoSortOn(s.dialect) +
		` WHERE x.definition_id=` + definition + ` AND ` + isAfterCursor
	if s.dialect == engine.SQLite {
		sql += ` AND typeof(x.id)='text'` // A cursor cannot hold a blob, and no record with such an id can be loaded.
	}
	return sql + ` ORDER BY x.quorate_list,` + id + ` LIMIT ` + strconv.Itoa(pageSize)
}

// lockedPage keeps a concurrent write on PostgreSQL from leaving the keys of the old state.
func (s fillSQL) lockedPage() string {
	if s.dialect == engine.PostgreSQL {
		return s.page() + ` FOR SHARE OF x`
	}
	return s.page()
}

// wanted returns a table w with the columns list, id, value and verdict, for the keys that the records of a page should have.
// A record without a key has a row without a value.
func (s fillSQL) wanted(page string) string {
	rows := [...]func(engine.Dialect, string, string) string{Plain: declared.PlainRows, Sorted: declared.SortedRows}[s.form](s.dialect, "d.source", "?2")
	records := `(SELECT list,id,` + declared.KeySource(s.dialect, "data") + ` AS source FROM (` + page + `) x` + query.Unmerged(s.dialect) + `) d`
	if s.dialect == engine.PostgreSQL {
		return `(SELECT d.list,d.id,j.value COLLATE "C" AS value,j.verdict FROM ` + records + ` LEFT JOIN LATERAL (` + rows + `) j ON true OFFSET 0) w`
	}
	return `(SELECT d.list AS list,d.id AS id,j.key AS value,j.value AS verdict FROM ` + records + ` LEFT JOIN json_each(` + declared.AsObject(rows) + `) j LIMIT -1 OFFSET 0) w`
}

// insert stores the page's keys, except those that violate the declaration.
func (s fillSQL) insert() string {
	columns := `w.id,?1,w.value`
	if s.form == Sorted {
		columns += `,CASE WHEN ` + isUnique + ` THEN w.verdict ELSE 0 END`
	}
	return fmt.Sprintf(`INSERT INTO %s SELECT %s FROM %s WHERE w.verdict<=%d ON CONFLICT DO NOTHING`, s.form.Table(), columns, s.wanted(s.lockedPage()), declared.Exclusive)
}

// deleteStale deletes all keys of the page's records that have one which they should not have.
func (s fillSQL) deleteStale() string {
	stale := `SELECT w.id FROM ` + s.wanted(s.lockedPage()) + ` GROUP BY w.id HAVING ` + s.countMatching() + `<` + s.countStored()
	return `DELETE FROM ` + s.form.Table() + ` WHERE name||''=?1 AND execution_id` + query.In(s.dialect, stale)
}

// verify returns a row for each record of the page. It has the worst verdict, another record that has one of its unique keys,
// the numbers of its wanted, matching and stored keys, and whether it is a gap.
func (s fillSQL) verify() string {
	holder := fmt.Sprintf(`min(CASE WHEN %s AND w.verdict=%d THEN nullif(%s,w.id) END)`, isUnique, declared.Exclusive, s.form.HolderOf("?1", "w.value"))
	// Work that has not begun has no state yet, and gets its first one as a whole.
	isBegun := `(SELECT CASE WHEN ` + facts.SQLMayLackFirstEvent(s.dialect, "e") + ` THEN 0 ELSE 1 END FROM executions e WHERE ` + query.InByteOrder(s.dialect, "e.id") + `=w.id)`
	isGap := fmt.Sprintf(`CASE WHEN %s AND coalesce(max(w.verdict),%d)=%[2]d THEN %s ELSE 0 END`, isUnique, declared.Shared, isBegun)
	return fmt.Sprintf(`SELECT w.list AS list,w.id AS id,coalesce(max(w.verdict),%d) AS verdict,%s AS holder,count(DISTINCT w.value) AS wanted,%s AS matching,%s AS stored,%s AS gap`+
		` FROM %s GROUP BY w.list,w.id ORDER BY w.list,w.id`, declared.Shared, holder, s.countMatching(), s.countStored(), isGap, s.wanted(s.page()))
}

func (s fillSQL) storedKeys() string {
	return s.form.Table() + ` k WHERE k.execution_id=w.id AND k.name||''=?1`
}

func (s fillSQL) countStored() string { return `(SELECT count(*) FROM ` + s.storedKeys() + `)` }

func (s fillSQL) countMatching() string {
	return `count(DISTINCT (SELECT k.value FROM ` + s.storedKeys() + ` AND k.value||''=w.value))`
}
