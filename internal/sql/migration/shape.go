package migration

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// A dump of the schema alone lacks the rows with the versions. Tables without a version count as current if they have
// just the columns of this one, and its indexes.

var errOtherShape = fmt.Errorf("%w: no version is on record, and the tables are not those of this release", engine.ErrSchema)

var (
	createdIndex   = regexp.MustCompile(`^CREATE (?:UNIQUE )?INDEX IF NOT EXISTS (\w+)`)
	declaredColumn = regexp.MustCompile(`[(,]\s*(\w+) (?:TEXT|BIGINT)`)
)

// selectShape gives table.column for some tables, and the names of some indexes. It takes a list of each.
var selectShape = [...]string{
	engine.SQLite: `SELECT m.name||'.'||p.name AS name FROM sqlite_master m JOIN pragma_table_info(m.name) p WHERE m.name IN ('%s')` +
		` UNION ALL SELECT name FROM sqlite_master WHERE type='index' AND name IN ('%s')`,
	engine.PostgreSQL: `SELECT t||'.'||a.attname AS name FROM unnest(ARRAY['%s']) t JOIN pg_attribute a ON a.attrelid=to_regclass(nullif(t,'')) AND a.attnum>0 AND NOT a.attisdropped` +
		` UNION ALL SELECT i FROM unnest(ARRAY['%s']) i WHERE to_regclass(nullif(i,'')) IS NOT NULL`,
}

// checkShape returns errOtherShape, with one difference, unless the tables are as the component's DDL makes them.
func (c Component) checkShape(ctx context.Context, eng engine.Engine) error {
	var tables, indexes, columns []string
	for _, sql := range c.DDL {
		if table := created.FindStringSubmatch(sql); table != nil {
			tables = append(tables, table[1])
			for _, column := range declaredColumn.FindAllStringSubmatch(sql, -1) {
				columns = append(columns, table[1]+"."+column[1])
			}
		}
		if index := createdIndex.FindStringSubmatch(sql); index != nil {
			indexes = append(indexes, index[1])
		}
	}
	rows, err := read(ctx, eng, fmt.Sprintf(selectShape[eng.Traits().Dialect], strings.Join(tables, "','"), strings.Join(indexes, "','")))
	if err != nil {
		return err
	}
	missing := append(columns, indexes...)
	for _, row := range rows {
		i := slices.Index(missing, row.Text(0))
		if i < 0 {
			return fmt.Errorf("%w: this release does not know the column %s", errOtherShape, row.Text(0))
		}
		missing = slices.Delete(missing, i, i+1)
	}
	if len(missing) > 0 {
		return fmt.Errorf("%w: %s is missing", errOtherShape, missing[0])
	}
	return nil
}
