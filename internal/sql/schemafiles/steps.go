// Package schemafiles writes Quorate's schema for PostgreSQL as the numbered files of migration tools.
//
// The steps of releases are texts in the folder released, and never change. The step from the last release to
// this tree is made from the store's objects, until "make baseline" adds it to that folder.
//
// Each direction of a step is one DO statement. So it is atomic whether or not a tool begins a transaction, and it
// can look at the version on record first, since a process or "quorate migrate" may have taken the step already.
package schemafiles

import (
	"embed"
	"fmt"
	"io/fs"

	"github.com/quorate/quorate/internal/sql/migration"
)

//go:embed released/*.sql
var released embed.FS

// firstVersion is the store's version in release 0.4. Its step creates all tables.
const firstVersion = 6

// step leads to a version of the store, and back to the one before.
type step struct {
	version  int
	up, down string
}

// name is that of the step's files, without a number and an ending.
func (s step) name() string { return fmt.Sprintf("quorate_v%d", s.version) }

// Schema describes the store's version and objects on PostgreSQL. The caller passes it, since the store lies above this package.
type Schema func() (migration.Versioned, []migration.Object)

// allSteps returns the steps in their order.
func allSteps(schema Schema) ([]step, error) {
	current, objects := schema()
	var steps []step
	for version := firstVersion; version <= current.Version; version++ {
		s, err := releasedStep(version)
		isUnreleased := err != nil && version == current.Version
		if isUnreleased {
			s = step{version, stepUp(current, objects, steps), stepDown(current)}
		} else if err != nil {
			return nil, err
		}
		steps = append(steps, s)
	}
	return steps, nil
}

func releasedStep(version int) (step, error) {
	s := step{version: version}
	up, err := fs.ReadFile(released, "released/"+s.name()+".up.sql")
	if err != nil {
		return s, err
	}
	down, err := fs.ReadFile(released, "released/"+s.name()+".down.sql")
	return step{version, string(up), string(down)}, err
}
