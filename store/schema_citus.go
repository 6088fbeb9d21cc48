package store

import (
	"context"
	"fmt"
	"strings"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// citusCatalog lists the tables that Citus manages. Other servers do not have it, and so are not asked.
const citusCatalog = "pg_dist_partition"

// sqlDistributed names the tables of ours that Citus keeps on its workers. Its catalog also has tables that stay on the
// coordinator. Those have no method of partitioning, are not replicated as reference tables are, and belong to no group
// of shards, as the tables of a distributed schema do.
const sqlDistributed = `SELECT c.relname::text AS name FROM ` + citusCatalog + ` p JOIN pg_class c ON c.oid=p.logicalrelid` +
	` WHERE (c.relname IN ` + ownTables + ` OR starts_with(c.relname::text,'quorate_')) AND pg_table_is_visible(c.oid)` +
	` AND NOT (p.partmethod='n' AND p.repmodel<>'t' AND p.colocationid=0) ORDER BY 1`

// refuseDistributed returns [ErrSchema] if Citus has spread one of the tables that are there. It would refuse many
// statements, and could lose a send without an error.
func (s *Store) refuseDistributed(ctx context.Context, there map[string]bool) error {
	if s.traits.Dialect != engine.PostgreSQL || !there[citusCatalog] {
		return nil
	}
	results, err := s.ask(ctx, engine.Linearizable, []engine.Statement{{SQL: sqlDistributed}})
	if err != nil {
		return err
	}
	var tables []string
	for _, row := range query.RowsOf(results[0]) {
		// A table of the application that only shares a name with one of ours does not count as being there.
		if there[row.Text(0)] {
			tables = append(tables, row.Text(0))
		}
	}
	if len(tables) == 0 {
		return nil
	}
	return fmt.Errorf("%w: Citus has distributed or replicated %s, but Quorate's tables must stay on the coordinator: call undistribute_table for each",
		ErrSchema, strings.Join(tables, ", "))
}
