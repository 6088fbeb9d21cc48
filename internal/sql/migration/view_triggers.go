package migration

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// KeepViewTriggers returns ddl, followed by statements that recreate the triggers of the views among the named objects.
// SQLite can replace a view only by dropping it, which also drops the INSTEAD OF triggers that an application has added.
func KeepViewTriggers(ctx context.Context, eng engine.Engine, ddl, replaced []string) ([]string, error) {
	if eng.Traits().Dialect != engine.SQLite || len(ddl) == 0 {
		return ddl, nil
	}
	const triggersOfViews = `
		SELECT v.name AS view_name, t.name AS trigger_name, t.sql AS definition
		FROM sqlite_master t
		JOIN sqlite_master v ON v.name=lower(t.tbl_name)
		WHERE t.type='trigger' AND v.type='view'
		ORDER BY t.rowid`
	rows, err := read(ctx, eng, triggersOfViews)
	if err != nil {
		return nil, fmt.Errorf("read the triggers of views: %w", err)
	}
	for _, row := range rows {
		view, name, definition := row.Text(0), row.Text(1), row.Text(2)
		if slices.Contains(replaced, view) {
			quoted := `"` + strings.ReplaceAll(name, `"`, `""`) + `"`
			ddl = append(ddl, `DROP TRIGGER IF EXISTS `+quoted, definition)
		}
	}
	return ddl, nil
}
