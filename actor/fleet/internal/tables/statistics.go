package tables

import (
	"context"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// sampledTables selects the library's tables of whose values the planner has samples. It goes by their prefix, so that a
// new table cannot be forgotten.
const sampledTables = `SELECT c.oid::regclass::text AS name FROM pg_class c JOIN pg_namespace n ON n.oid=c.relnamespace` +
	` WHERE (c.relname IN ('executions','outbox','processed_events','spawns','timers','trace') OR starts_with(c.relname::text,'quorate_'))` +
	` AND c.relkind IN ('r','p') AND pg_table_is_visible(c.oid)` +
	` AND EXISTS(SELECT 1 FROM pg_stats s WHERE s.schemaname=n.nspname AND s.tablename=c.relname` +
	` AND (s.most_common_vals IS NOT NULL OR s.histogram_bounds IS NOT NULL) OFFSET 0) ORDER BY 1`

// Sampled returns the tables whose statistics may still have ids and data that were erased. Only PostgreSQL has such.
func Sampled(ctx context.Context, s query.Store) ([]string, error) {
	if s.Engine().Traits().Dialect != engine.PostgreSQL {
		return nil, nil
	}
	rows, err := query.Rows(ctx, s, "", sampledTables) // without a name, as all reads of the schema
	return each(rows, firstText), err
}
