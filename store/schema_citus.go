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

// sqlHasShards returns a row if any table has shards that lie on one worker each.
const sqlHasShards = `SELECT 1 AS found FROM ` + citusCatalog + ` WHERE repmodel<>'t' AND colocationid<>0 LIMIT 1`

// twoPhaseTrigger is the name of the triggers of docs/citus.md. Without them, Citus commits a write to a single worker
// before the coordinator's plain tables. They are the operator's to make, since they change how the application's own
// transactions commit, and need a coordinator that is registered as a node.
const twoPhaseTrigger = "quorate_commit_in_two_phases"

// checkCitus returns [ErrSchema] if Citus has spread one of the tables that are there. It would refuse many statements,
// and could lose a send without an error. commitsApart tells that a worker can commit without the coordinator.
func (s *Store) checkCitus(ctx context.Context, there map[string]bool) (commitsApart bool, err error) {
	if s.traits.Dialect != engine.PostgreSQL || !there[citusCatalog] {
		return false, nil
	}
	results, err := s.ask(ctx, engine.Linearizable, []engine.Statement{{SQL: sqlDistributed}, {SQL: sqlHasShards}})
	if err != nil {
		return false, err
	}
	var tables []string
	for _, row := range query.RowsOf(results[0]) {
		// A table of the application that only shares a name with one of ours does not count as being there.
		if there[row.Text(0)] {
			tables = append(tables, row.Text(0))
		}
	}
	if len(tables) > 0 {
		return false, fmt.Errorf("%w: Citus has distributed or replicated %s, but Quorate's tables must stay on the coordinator: call undistribute_table for each",
			ErrSchema, strings.Join(tables, ", "))
	}
	hasShards := results[1].Len() > 0
	return hasShards && !there[twoPhaseTrigger], nil
}
