package schema

import (
	"context"
	"fmt"
	"log/slog"
	"strings"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// citusCatalog lists the tables that Citus manages. Other servers do not have it, and so are not asked.
const citusCatalog = "pg_dist_partition"

// Citus commits a write to a single worker before the coordinator's plain tables, unless the transaction also writes
// a table that it manages there. The manual has such a table, and two triggers that write it with each step. They are
// the operator's to make, since they need a coordinator that is registered as a node.
const (
	twoPhaseTable   = "quorate_two_phase"
	twoPhaseTrigger = "quorate_commit_in_two_phases"
)

// sqlCitusTables names the tables of ours that Citus manages, and tells whether they stay on the coordinator. Those have
// no method of partitioning, are not replicated as reference tables are, and belong to no group of shards, as the
// tables of a distributed schema do.
const sqlCitusTables = `SELECT c.relname::text AS name,(p.partmethod='n' AND p.repmodel<>'t' AND p.colocationid=0)::int AS stays` +
	` FROM ` + citusCatalog + ` p JOIN pg_class c ON c.oid=p.logicalrelid` +
	` WHERE (c.relname IN ` + ownTables + ` OR starts_with(c.relname::text,'quorate_')) AND pg_table_is_visible(c.oid) ORDER BY 1`

// sqlCitusCommits tells whether any table has shards that lie on one worker each, and counts the triggers that are at work.
const sqlCitusCommits = `SELECT EXISTS(SELECT 1 FROM ` + citusCatalog + ` WHERE repmodel<>'t' AND colocationid<>0)::int AS has_shards,` +
	`(SELECT count(*) FROM pg_trigger WHERE tgrelid IN (to_regclass('executions'),to_regclass('quorate_inbox'))` +
	` AND tgname='` + twoPhaseTrigger + `' AND tgenabled IN ('O','A')) AS triggers`

// citusRisks is what can go wrong on Citus, but does not for every program.
type citusRisks struct {
	// commitsApart tells that a worker can commit a step's statements without the coordinator.
	commitsApart bool
	// managed are the tables of ours that Citus manages on the coordinator. It refuses some statements on them.
	managed []string
}

// checkCitus returns the risks to warn of on a Citus server. there is the result of [Migrator.readNames]. It fails with
// [engine.ErrSchema] if one of our tables is distributed or replicated, because Citus would then refuse many statements,
// and could lose a send without an error.
func (m *Migrator) checkCitus(ctx context.Context, there map[string]bool) (citusRisks, error) {
	if m.dialect() != engine.PostgreSQL || !there[citusCatalog] {
		return citusRisks{}, nil
	}
	results, err := m.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: sqlCitusTables}, {SQL: sqlCitusCommits}})
	if err != nil {
		return citusRisks{}, err
	}
	var risks citusRisks
	var spread []string
	hasTwoPhaseTable := false
	for _, row := range query.RowsOf(results[0]) {
		table, stays := row.Text(0), row.Int(1) == 1
		switch {
		case table == twoPhaseTable:
			hasTwoPhaseTable = true
		case !there[table]: // It is the application's, and only shares a name with one of ours.
		case stays:
			risks.managed = append(risks.managed, table)
		default:
			spread = append(spread, table)
		}
	}
	if len(spread) > 0 {
		return citusRisks{}, fmt.Errorf("%w: Citus has distributed or replicated %s, but Quorate's tables must stay on the coordinator: call undistribute_table for each",
			engine.ErrSchema, strings.Join(spread, ", "))
	}
	for _, row := range query.RowsOf(results[1]) {
		hasShards := row.Int(0) == 1
		hasBothTriggers := row.Int(1) == 2 // on executions and on quorate_inbox
		hasTwoPhases := hasTwoPhaseTable && hasBothTriggers
		risks.commitsApart = hasShards && !hasTwoPhases
	}
	return risks, nil
}

func (r citusRisks) report(log *slog.Logger) {
	if r.commitsApart {
		log.Warn("quorate: Citus commits a write to one worker before Quorate's tables, so a failure in between can apply a step's SQL twice:" +
			" create the table and the triggers that the manual's page on Citus gives")
	}
	if len(r.managed) > 0 {
		log.Warn("quorate: Citus manages tables of Quorate, and refuses some statements on those, so a fleet may not run:"+
			` move them into a new schema with "quorate copy"`, "tables", strings.Join(r.managed, ", "))
	}
}
