package store

import (
	"context"
	"fmt"
	"strconv"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// A dump of the schema alone lacks the row with the version. So the version is also in the name of an index, which is
// made after all else. Unlike a comment, an index is kept by each engine's dump and by tools that compare schemas.

const markPrefix = "quorate_schema_v"

var versionMark = markOf(schemaVersion)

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

// recordMarkedVersion gives such a dump the rows with its versions, which [MigrateDown] has to find.
func recordMarkedVersion(ctx context.Context, eng engine.Engine) error {
	s := Store{eng: eng, traits: eng.Traits()}
	there, err := s.readNames(ctx)
	if err != nil {
		return fmt.Errorf("read schema: %w", err)
	}
	if (catalog{has: there}).markedVersion() == 0 {
		return nil
	}
	if version, err := s.readVersion(ctx); version > 0 || err != nil {
		return err
	}
	return Migrate(ctx, eng)
}
