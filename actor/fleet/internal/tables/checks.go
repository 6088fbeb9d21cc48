package tables

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/sql/sequences"
	"github.com/quorate/quorate/store/engine"
)

// Why a check can have exceptions, and what to do about them.
const (
	causeBug      = "Keep a copy of the database (quorate backup) and report this: it should never happen."
	causeTriggers = "Rows were written while Quorate's triggers were missing or disabled. With the triggers in place, run:\n  UPDATE executions SET quorate_listed=-1 WHERE quorate_listed<>version"
	causeNoTime   = "Another service saved these without a readable finished_at. That is allowed, but purge and retention keep them."
	causeOrphans  = "Another service deleted executions without these rows, or added rows for missing executions."
	causeStray    = "A sender used the wrong definition for an id. A fleet parks such events: see quorate parked -by error."
	causeNoJSON   = "Another program wrote these. quorate list shows them as unreadable: repair them, or use quorate delete ID."
	causeBehind   = "Rows were copied here without their sequences, as logical replication does. Run quorate migrate as the tables' owner."
	causeHidden   = "This role may not read them, so they were not checked. Grant it USAGE or SELECT on the sequences."
	causeReused   = "Rows were copied here without their sequences, and new events of these executions count as cancelled. As the tables' owner, run:\n" +
		"  SELECT setval(pg_get_serial_sequence('quorate_inbox','seq'),(extract(epoch FROM now())*1000000)::bigint+60000000)"
	CausePublic = "Every role that may use the schema can run these with their owner's rights, as after a restore without rights. As that owner, run:\n" +
		"  REVOKE ALL ON FUNCTION quorate_send,quorate_receive,quorate_deleted,quorate_drop_stream FROM PUBLIC"
	CauseUncounted = "Jobs of quorate_send wait for the next poll if the workers may not read it. As its owner, run:\n" +
		"  GRANT SELECT ON SEQUENCE quorate_send_calls TO PUBLIC"
	causeDamage = "The file is damaged. Keep a copy of it, and restore a backup."
)

// Check is what should hold in a database, as a query for the number of exceptions.
type Check struct {
	What     string
	sql      string
	Cause    string
	Harmless bool // exceptions raise no alarm
}

// Exceptions counts them. It may read whole tables.
func (k Check) Exceptions(ctx context.Context, eng engine.Engine) (int64, error) {
	results, err := eng.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, []engine.Statement{{Name: "check", SQL: k.sql}})
	if err != nil {
		return 0, err
	}
	return query.FirstOf(results[0]).Int(0), nil
}

// Checks returns those that apply to a database, and what surrounds its tables.
func Checks(ctx context.Context, eng engine.Engine) ([]Check, migration.Surroundings, error) {
	ofSequences, err := sequenceChecks(ctx, eng)
	if err != nil {
		return nil, migration.Surroundings{}, err
	}
	ofTimers, err := timerCheck(ctx, eng)
	if err != nil {
		return nil, migration.Surroundings{}, err
	}
	ofDeclarations, err := declarationChecks(ctx, eng)
	if err != nil {
		return nil, migration.Surroundings{}, err
	}
	common := slices.Concat(checks, []Check{ofTimers}, ofDeclarations)
	around, err := migration.LookAround(ctx, eng)
	switch {
	case eng.Traits().Dialect == engine.PostgreSQL:
		return slices.Concat(common, ofSequences, rightChecks, surroundingChecks(around)), around, err
	case nature.IsEmbedded(eng.Traits()):
		return slices.Concat(common, fileChecks), around, err
	}
	return common, around, err
}

// checks are the rules of every database. They have no joins, which PostgreSQL makes quadratic if it takes a table for small.
var checks = []Check{
	{"executions are listed as they are stored", `SELECT count(*) AS n FROM executions WHERE quorate_listed<>version`, causeTriggers, false},
	{"finished executions say when they finished", `SELECT count(*) AS n FROM executions WHERE quorate_moved=0 AND quorate_list IN ('DONE','DONE+','FAILED','FAILED+','CANCELLED','CANCELLED+')`, causeNoTime, true},
	{"labels belong to executions", `SELECT count(*) AS n FROM quorate_labels l WHERE (SELECT 1 FROM executions e WHERE e.id=l.execution_id LIMIT 1) IS NULL`, causeOrphans, false},
	{"timers belong to executions", `SELECT count(*) AS n FROM timers t WHERE (SELECT 1 FROM executions e WHERE e.id=t.execution_id LIMIT 1) IS NULL`, causeOrphans, false},
	{"a timer of an execution is set once", `SELECT count(*) AS n FROM (SELECT 1 AS one FROM quorate_inbox WHERE name IS NOT NULL AND parked=0 GROUP BY execution_id,name HAVING count(*)>1) q`, causeBug, false},
	{"events are for executions of their definition", `SELECT count(*) AS n FROM quorate_inbox i WHERE (SELECT e.definition_id FROM executions e WHERE e.id=i.execution_id LIMIT 1)<>i.definition_id AND i.definition_id NOT LIKE 'publisher:%'`, causeStray, false},
}

// fileChecks are the rules of a file of SQLite.
var fileChecks = []Check{
	{"states are JSON", `SELECT count(*) AS n FROM executions WHERE NOT json_valid(data)`, causeNoJSON, false},
	{"the file is whole", `SELECT count(*) AS n FROM pragma_quick_check WHERE quick_check<>'ok'`, causeDamage, false},
}

// rightChecks are the rules of PostgreSQL for the rights that a migration sets, and that pg_dump --no-acl leaves out.
var rightChecks = []Check{
	{"functions with their owner's rights are closed to PUBLIC", `SELECT count(*) AS n FROM unnest(ARRAY['quorate_send','quorate_receive','quorate_deleted','quorate_drop_stream']) name` +
		` WHERE has_function_privilege('public',to_regproc(name),'EXECUTE')`, CausePublic, false},
	{"every role can count the calls of quorate_send", `SELECT count(*) AS n WHERE NOT has_sequence_privilege('public',to_regclass('quorate_send_calls'),'SELECT')`, CauseUncounted, true},
}

// sequenceChecks are the rules of PostgreSQL, whose sequences lie outside of the tables.
func sequenceChecks(ctx context.Context, eng engine.Engine) ([]Check, error) {
	if eng.Traits().Dialect != engine.PostgreSQL {
		return nil, nil
	}
	found, err := sequences.Look(func(stmts ...engine.Statement) ([]engine.Result, error) {
		return eng.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, stmts)
	})
	if err != nil {
		return nil, fmt.Errorf("check the sequences: %w", err)
	}
	rules := []Check{
		{"sequences can be read", fmt.Sprint("SELECT ", len(found.Unreadable)), causeHidden, true},
		{"sequences are ahead of their tables", fmt.Sprint("SELECT ", len(found.Behind())), causeBehind, false},
	}
	if last := found.LastEventSQL(); last != "" && found.Behind() == nil {
		rules = append(rules, Check{"cancellations cover only events that were sent", `SELECT count(*) AS n FROM executions WHERE substring(data FROM '"withdrawn_up_to": *([0-9]{1,18})')::bigint>` +
			last, causeReused, false})
	}
	return rules, nil
}

// surroundingChecks raise no alarm, since a right program may have what they find.
func surroundingChecks(found migration.Surroundings) []Check {
	naming := func(what string, names []string, advice string) Check {
		return Check{what, fmt.Sprint("SELECT ", len(names)), strings.Join(names, ", ") + ": " + advice, true}
	}
	return []Check{
		naming("the views and quorate_send let in no role that the tables keep out", found.Outsiders, migration.AdviceOnOutsiders),
		naming("the search_path tells which tables are meant", found.OtherSchemas, migration.AdviceOnSchemas),
	}
}
