// Package sequences finds and mends PostgreSQL sequences that are behind their tables.
//
// Logical replication, and other tools that copy rows, leave the sequences of the new database where they
// were. New events would then overtake waiting ones, collide with them, or count as cancelled.
//
// The rows do not tell how far the old database had counted: most numbers belong to rows that are gone,
// and are remembered elsewhere, by cancellations and by consumers. So sequences go on from the present in
// microseconds, which no database has reached that started earlier, and which a float still holds.
// A row of quorate_migrations records that number. It travels with the tables, and exposes the sequences
// of the next database even if its inbox is empty.
package sequences

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Run runs statements in one transaction.
type Run func(...engine.Statement) ([]engine.Result, error)

// The record is in the name of a component, since earlier releases accept an unknown one only at version 0.
const (
	recordPrefix = `'sequences from '`
	recorded     = `(SELECT max(substr(component,length(` + recordPrefix + `)+1)::bigint) FROM quorate_migrations WHERE component~('^'||` + recordPrefix + `||'[0-9]{1,18}$'))`
	present      = `(extract(epoch FROM clock_timestamp())*1000000)::bigint`

	// lead is a minute. Processes that found the same sequence behind at about the same time see that one has moved it.
	lead = 60_000_000
)

// catalog lists the sequences of the tables that the role may read. An unfinished copy sets its own.
const catalog = `SELECT w.tab,w.col,s.seqrelid::regclass::text,has_sequence_privilege(s.seqrelid,'SELECT'),has_sequence_privilege(s.seqrelid,'USAGE'),` +
	`has_sequence_privilege(s.seqrelid,'UPDATE'),w.jumps AND a.atttypid='int8'::regtype AND s.seqmax>1e17,` +
	`has_table_privilege(to_regclass('quorate_migrations'),'SELECT'),has_table_privilege(to_regclass('quorate_migrations'),'INSERT'),` +
	`has_table_privilege(to_regclass('quorate_sent'),'SELECT'),` +
	`has_table_privilege(to_regclass('executions'),'SELECT') AND has_table_privilege(to_regclass('quorate_locks'),'SELECT')` +
	// quorate_received keeps the rows within a distance of its last number, so a jump would empty it.
	` FROM (VALUES('quorate_inbox','seq',true),('outbox','seq',true),('spawns','seq',true),('quorate_received','n',false)) w(tab,col,jumps)` +
	` JOIN pg_attribute a ON a.attrelid=to_regclass(w.tab) AND a.attname=w.col` +
	` JOIN pg_sequence s ON s.seqrelid=pg_get_serial_sequence(a.attrelid::regclass::text,a.attname)::regclass` +
	` WHERE has_table_privilege(a.attrelid,'SELECT') AND to_regclass('quorate_inbox') IS NOT NULL AND to_regclass('quorate_copy') IS NULL ORDER BY w.tab`

const inbox = "quorate_inbox"

// sequence numbers the rows of one table.
type sequence struct {
	table, column, name          string
	maySelect, mayUse, mayUpdate bool
	jumps                        bool // it can go on from the present

	last int64 // the highest number that it has given out
	need int64 // a higher one that is known to have been given out, or 0
}

// lastSQL yields 0 for a sequence that was set without being used, unless the role may select from it.
func (q *sequence) lastSQL() string {
	if q.maySelect {
		return `(SELECT last_value-(NOT is_called)::int FROM ` + q.name + `)`
	}
	return `(SELECT coalesce(pg_sequence_last_value(` + q.literal() + `),0))`
}

func (q *sequence) literal() string {
	return `'` + strings.ReplaceAll(q.name, `'`, `''`) + `'::regclass`
}

func (q *sequence) isBehind() bool { return q.need > q.last }

// State is how the sequences of a database stand.
type State struct {
	// Unreadable names the tables whose sequences the role may not read.
	Unreadable []string

	sequences []*sequence
	mayRecord bool
	// suspect says that a fleet has worked on executions here, although no event was ever numbered.
	// That has innocent causes too.
	suspect bool
	now     int64
}

// Look compares the sequences with their tables. It writes nothing, and reads a few rows by index.
func Look(run Run) (*State, error) {
	results, err := run(engine.Statement{SQL: catalog})
	if err != nil {
		return nil, err
	}
	s := new(State)
	var looks []engine.Statement
	for _, row := range query.RowsOf(results[0]) {
		is := func(i int) bool { return row.Int(i) == 1 }
		q := &sequence{table: row.Text(0), column: row.Text(1), name: row.Text(2), maySelect: is(3), mayUse: is(4), mayUpdate: is(5), jumps: is(6)}
		if !q.maySelect && !q.mayUse {
			s.Unreadable = append(s.Unreadable, q.table)
			continue
		}
		// The rows are those of the statement's snapshot, which is taken before the sequence is read.
		need, suspect := fmt.Sprintf(`(SELECT max(%[1]s) FROM %[2]s WHERE %[1]s>q.n)`, q.column, q.table), "false"
		if q.table == inbox {
			s.mayRecord = q.jumps && is(7) && is(8)
			if is(7) {
				need += `,` + recorded
			}
			if is(9) { // Each token has come with an event, except for those of deletions, which begin with x.
				need += `,CASE WHEN q.n=0 THEN (SELECT 1 FROM quorate_sent WHERE token<'x' OR token>='y' LIMIT 1) END`
			}
			if is(10) {
				suspect = `CASE WHEN q.n=0 THEN EXISTS(SELECT FROM executions) AND (SELECT min(name) FROM quorate_locks WHERE name>='~fleet/') LIKE '~fleet/%' END`
			}
		}
		s.sequences = append(s.sequences, q)
		looks = append(looks, engine.Statement{SQL: `SELECT q.n,greatest(` + need + `),` + suspect + `,` + present + ` FROM (SELECT ` + q.lastSQL() + ` AS n OFFSET 0) q`})
	}
	if len(looks) == 0 {
		return s, nil
	}
	if results, err = run(looks...); err != nil {
		return nil, err
	}
	for i, q := range s.sequences {
		row := query.FirstOf(results[i])
		q.last, q.need, s.now = row.Int(0), row.Int(1), row.Int(3)
		s.suspect = s.suspect || row.Int(2) == 1
	}
	return s, nil
}

// Behind names the tables whose sequences would give out a number again.
func (s *State) Behind() (tables []string) {
	for _, q := range s.sequences {
		if q.isBehind() {
			tables = append(tables, q.table)
		}
	}
	return tables
}

// Err returns an [engine.ErrSchema] if a sequence is behind.
func (s *State) Err() error {
	if behind := s.Behind(); behind != nil {
		return fmt.Errorf(`%w: the sequences of %s are behind their tables, as after logical replication: run "quorate migrate" as the tables' owner`,
			engine.ErrSchema, strings.Join(behind, ", "))
	}
	return nil
}

// LastEventSQL returns an expression for the highest number of the inbox's sequence, or "" if the role
// may not read that.
func (s *State) LastEventSQL() string {
	if i := slices.IndexFunc(s.sequences, func(q *sequence) bool { return q.table == inbox }); i >= 0 {
		return s.sequences[i].lastSQL()
	}
	return ""
}

// Mend moves all sequences on if one is behind, and reports whether it did. Several processes may call it at
// once, while others write. If the role may not move them, the error is [engine.ErrSchema].
func Mend(run Run) (moved bool, err error) {
	s, err := Look(run)
	if err != nil || s.Behind() == nil && !s.suspect {
		return false, err
	}
	if slices.ContainsFunc(s.sequences, func(q *sequence) bool { return !q.mayUpdate }) {
		return false, s.refuse(run)
	}
	stmts := []engine.Statement{{SQL: `SELECT pg_advisory_xact_lock(5791837264019283747)::text`}} // the number is arbitrary
	for _, q := range s.sequences {
		least, to := q.need, q.need
		if q.jumps {
			least = max(least, s.now)
			to = least + lead
		}
		stmts = append(stmts, engine.Statement{SQL: `SELECT setval(` + q.literal() + `,?) WHERE ` + q.lastSQL() + `<?`, Args: []engine.Value{engine.Int(to), engine.Int(least)}})
		if q.table == inbox && s.mayRecord {
			stmts = append(stmts, record(q.lastSQL()))
		}
	}
	_, err = run(stmts...)
	return err == nil, err
}

// refuse returns an error unless it turns out that no sequence is behind.
func (s *State) refuse(run Run) error {
	for _, q := range s.sequences {
		if !q.isBehind() || q.last > 0 || q.maySelect {
			continue
		}
		// An operator may have restarted it at the right number, which only taking one shows.
		results, err := run(engine.Statement{SQL: `SELECT nextval(` + q.literal() + `)-1`})
		if err != nil {
			return err
		}
		q.last = query.FirstOf(results[0]).Int(0)
		// A sequence that is behind must not pass the next check for having given out this number.
		if q.isBehind() && s.mayRecord {
			if _, err := run(record(present)); err != nil {
				return err
			}
		}
	}
	return s.Err()
}

func record(number string) engine.Statement {
	return engine.Statement{SQL: `INSERT INTO quorate_migrations(component,version) VALUES(` + recordPrefix + `||` + number + `,0) ON CONFLICT DO NOTHING`}
}

// Prompt makes an engine look at its sequences now, if it has any.
func Prompt(ctx context.Context, eng engine.Engine) error {
	if eng.Traits().Dialect != engine.PostgreSQL {
		return nil
	}
	_, err := eng.Query(enginectx.MendSequences.Mark(ctx), engine.Linearizable, []engine.Statement{{SQL: "SELECT 1"}})
	return err
}
