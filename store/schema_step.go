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

// versioned says where the store's version is on record. It has no step down, since the release [migration.Previous] has the same version.
func versioned() migration.Versioned {
	return migration.Versioned{Name: "store", Version: schemaVersion, Table: "quorate_schema", Where: "id=1"}
}
