package schema

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// repairedVersion is the first whose rows need no repair, which reads whole tables.
const repairedVersion = 5

// dropOutdated removes what version 1 had for its lists. On PostgreSQL its triggers
// would keep ours from running.
var dropOutdated = [...][]string{
	engine.SQLite: {
		`DROP TRIGGER IF EXISTS quorate_list_inserted`,
		`DROP TRIGGER IF EXISTS quorate_list_updated`,
		`DROP INDEX IF EXISTS quorate_executions_status`,
		`DROP INDEX IF EXISTS quorate_executions_definition`,
	},
	engine.PostgreSQL: {
		`DROP FUNCTION IF EXISTS quorate_list() CASCADE`, // with its triggers
		`DROP INDEX IF EXISTS quorate_executions_status`,
		`DROP INDEX IF EXISTS quorate_executions_definition`,
	},
}

// columnOfVersion1 is unused, and shows that a database began with version 1.
const columnOfVersion1 = "executions.quorate_status"

// upgradeMarker is an empty table that is there from the start of an upgrade with repairs to its end.
// Some work follows the new version's record, and the next process must know if that was interrupted.
const upgradeMarker = "quorate_upgrading"

// changes returns the statements that complete the schema. For an upgrade they also replace
// the triggers, functions and views, since a name does not tell which version made one.
func (c catalog) changes(traits engine.Traits, upgrade bool) []string {
	var ddl []string
	if upgrade && c.has[columnOfVersion1] {
		ddl = slices.Clone(dropOutdated[traits.Dialect])
	}
	if upgrade && c.version > 0 && c.version < repairedVersion {
		ddl = append(ddl, `CREATE TABLE IF NOT EXISTS `+upgradeMarker+`(id INTEGER)`)
	}
	needsStampTrigger := nature.IsEmbedded(traits)
	objects := schemaOf(traits.Dialect)
	if needsStampTrigger {
		objects = append(slices.Clone(objects), stampTrigger)
	} else if c.has[stampTrigger.name] { // a file was loaded into a cluster
		ddl = append(ddl, `DROP TRIGGER IF EXISTS `+stampTrigger.name)
	}
	// New objects must go into the schema of the existing tables, which need not be the first on the search_path.
	extendsPostgresSchema := traits.Dialect == engine.PostgreSQL && c.has["quorate_inbox"]
	var added []string
	for _, o := range objects {
		switch {
		case c.lacks(o) && extendsPostgresSchema && o.standsAlone():
			ddl = append(ddl, inPlace(o))
			added = append(added, o.name)
		case c.lacks(o):
			ddl = append(ddl, o.ddl)
		case upgrade && o.isReplaceable():
			ddl = append(ddl, replace(traits.Dialect, o)...)
		}
	}
	if len(added) > 0 {
		ddl = append(ddl, migration.SettleRights(added)...)
	}
	if c.has[movedFunctions] && !upgrade {
		ddl = append(ddl, mendFunctions()...)
	}
	return ddl
}

const (
	// Of many workers that upgrade the same tables, the first does the work and the others
	// find the version on record.
	unlessRecorded  = ` AND NOT EXISTS(SELECT 1 FROM quorate_schema s WHERE s.id=1 AND s.version>=?1)`
	sqlSchemaRecord = `INSERT INTO quorate_schema(id,version) VALUES(1,?) ON CONFLICT(id) DO UPDATE SET version=excluded.version WHERE excluded.version>quorate_schema.version`

	relist = `UPDATE executions SET quorate_listed=-1`
	// Version 3 read a date as a time in 1970, and milliseconds as one in the far future.
	isMisread = ` NOT BETWEEN 100000000000000 AND 100000000000000000`
)

// repairs returns the statements that update the rows which were written without this version's triggers. relist makes the
// triggers compute a row's list columns again, including each time that the statement resets to 0.
//
// The statements do nothing if another process has recorded this version meanwhile.
func (m *Migrator) repairs(found catalog) []engine.Statement {
	skipFromVersion := engine.Int(Version)
	if found.version == Version {
		skipFromVersion = engine.Int(math.MaxInt64) // The version is on record already, so it cannot show that the rows are repaired.
	}
	var stmts []engine.Statement
	add := func(sql string, args ...engine.Value) {
		stmts = append(stmts, engine.Statement{SQL: sql + unlessRecorded, Args: append([]engine.Value{skipFromVersion}, args...)})
	}
	if found.version >= 4 {
		add(relist + `,quorate_moved=0 WHERE quorate_listed<>version`)
		return stmts
	}
	if found.version < 3 {
		add(relist + ` WHERE true`)
		// Quorate kept no times then, so its executions count as moving now.
		add(`UPDATE executions SET quorate_moved=?2 WHERE quorate_moved=0 AND commit_token<>''`, engine.Int(clock.Now(m.Engine).UnixMicro()))
	} else {
		add(relist + `,quorate_created=0 WHERE quorate_created<>0 AND quorate_created` + isMisread)
		add(relist + `,quorate_moved=0 WHERE (quorate_listed<>version OR commit_token='' OR quorate_moved` + isMisread + `)`)
		if found.has[columnOfVersion1] && m.dialect() == engine.PostgreSQL {
			// The old triggers kept version 3 from listing what it had not written itself.
			add(relist + `,quorate_moved=CASE WHEN quorate_list='' OR rtrim(quorate_list,'+')=quorate_json(data,'status') THEN quorate_moved ELSE 0 END WHERE true`)
		}
	}
	// Events that another program has inserted have no slot yet. Quorate itself sets due to 1 (urgent) or 2 (delegated).
	const isForeignEventRow = `slot<0 AND parked=0 AND due NOT IN (1,2)`
	if m.dialect() == engine.SQLite {
		add(convertEvents + isForeignEventRow)
	}
	add(parkEvents + isForeignEventRow)
	add(`UPDATE quorate_inbox SET arrived=?2 WHERE arrived=0 AND `+isForeignEventRow, engine.Int(clock.Now(m.Engine).UnixMilli()))
	return stmts
}

// needsRepair reports whether rows may have been written without today's triggers for lists.
func (c catalog) needsRepair() bool {
	return c.version < repairedVersion || slices.ContainsFunc(c.missing, func(o object) bool {
		return strings.HasPrefix(o.name, "quorate_others") || o.name == "executions.quorate_listed"
	})
}

// recordVersion stores the version of the schema, and may repair the rows in the same transaction.
func (m *Migrator) recordVersion(ctx context.Context, found catalog, repair bool) error {
	stmts := []engine.Statement{{SQL: sqlSchemaRecord, Args: []engine.Value{engine.Int(Version)}}}
	if repair {
		stmts = append(m.repairs(found), stmts...)
	}
	for pause := retry.Pauses(); ; {
		_, err := m.Engine.Exec(enginectx.ByIndex.Mark(ctx), stmts)
		if err == nil {
			return nil
		}
		isFinal := engine.OutcomeOf(err) == engine.NotApplied && !errors.Is(err, engine.ErrLocked)
		if isFinal || !retry.Sleep(ctx, pause.NextBackOff()) {
			return fmt.Errorf("record schema version: %w", needsMigration(err))
		}
	}
}

// needsMigration says what to do if a change of the schema was refused for lack of rights.
func needsMigration(err error) error {
	if errors.Is(err, engine.ErrUnauthorized) {
		return fmt.Errorf("%w: %s: %w", engine.ErrSchema, migration.Hint, err)
	}
	return err
}

func (m *Migrator) finishUpgrade(ctx context.Context) error {
	err := m.GroupErrors(ctx)
	if err == nil {
		err = m.Engine.Define(ctx, []string{`DROP TABLE IF EXISTS ` + upgradeMarker})
	}
	if err != nil {
		return fmt.Errorf("finish the upgrade: %w", needsMigration(err))
	}
	return nil
}
