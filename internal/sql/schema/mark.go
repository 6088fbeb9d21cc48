package schema

import (
	"context"
	"fmt"
	"strconv"
	"strings"
)

// A dump of the schema alone lacks the row with the version. So the version is also in the name of an index, which is
// made after all else. Unlike a comment, an index is kept by each engine's dump and by tools that compare schemas.

const markPrefix = "quorate_schema_v"

var versionMark = markOf(Version)

func markOf(version int) object {
	name := markPrefix + strconv.Itoa(version)
	return object{name, `CREATE INDEX IF NOT EXISTS ` + name + ` ON quorate_schema(version)`}
}

// markedVersion returns the highest that has a mark, or 0. Versions before 8 have none.
func (c catalog) markedVersion() (highest int64) {
	for name := range c.has {
		if number, isMark := strings.CutPrefix(name, markPrefix); isMark {
			version, _ := strconv.ParseInt(number, 10, 64) // another name counts as 0
			highest = max(highest, version)
		}
	}
	return highest
}

// IsOnlyMarked reports whether the database is such a dump, which has the mark but no version on record.
func (m *Migrator) IsOnlyMarked(ctx context.Context) (bool, error) {
	there, err := m.readNames(ctx)
	if err != nil {
		return false, fmt.Errorf("read schema: %w", err)
	}
	if (catalog{has: there}).markedVersion() == 0 {
		return false, nil
	}
	version, err := m.readVersion(ctx)
	return err == nil && version == 0, err
}
