package store

import (
	"strings"

	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// PostgresSchema describes this version, for those who write it as SQL files. It needs no open store.
func (bridge) PostgresSchema() (migration.Versioned, []migration.Object) {
	var objects []migration.Object
	for _, o := range schemaOf(engine.PostgreSQL) {
		described := migration.Object{Name: o.name, DDL: o.ddl}
		if o.isReplaceable() || o.standsAlone() {
			described.Change = inPlace(o)
		}
		if isSearchIndex(o) {
			described.Unless = sqlLargeInbox[engine.PostgreSQL]
		}
		if strings.Contains(o.ddl, " ADD COLUMN ") {
			described.Table, described.Name, _ = strings.Cut(o.name, ".")
		}
		objects = append(objects, described)
	}
	return versioned(), objects
}

// versioned says where the store's version is on record, and how to take it back.
func versioned() migration.Versioned {
	return migration.Versioned{Name: "store", Version: schemaVersion, Down: stepDown, Table: "quorate_schema", Where: "id=1"}
}

// stepDown leads to the version of the release [migration.Previous]. It gives the functions and views that have changed
// since then their earlier definitions, and loses only the due times of delegated events, which that release never keeps.
var stepDown = &migration.Step{To: 7, Ready: migration.AwaitWorkers, Obstacles: []migration.Obstacle{earlierJobs}, SQL: func(traits engine.Traits) (ddl []string) {
	for _, previous := range migration.PreviousObjects(traits.Dialect) {
		ddl = append(ddl, restore(traits.Dialect, object{previous.Name, previous.DDL})...)
	}
	ddl = append(ddl, dropHistory(traits.Dialect)...)
	return append(ddl,
		`DROP INDEX IF EXISTS `+versionMark.name,
		`DROP INDEX IF EXISTS `+indexDelayed,
		`DROP INDEX IF EXISTS `+indexParkedJobs,
		`DROP INDEX IF EXISTS `+indexPriority,
		`ALTER TABLE quorate_inbox DROP COLUMN was_due`,
	)
}}
