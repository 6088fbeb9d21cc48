// Package schemafiles writes Quorate's schema for PostgreSQL as the numbered files of migration tools.
//
// The steps are texts in the folder released, a pair for each version of the store. Those of a release never change.
//
// Each direction of a step is one DO statement. So it is atomic whether or not a tool begins a transaction, and it
// can look at the version on record first, since a process or "quorate migrate" may have taken the step already.
package schemafiles

import (
	"embed"
	"fmt"
	"io/fs"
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

// allSteps returns the steps in their order.
func allSteps() ([]step, error) {
	paths, err := fs.Glob(released, "released/*.up.sql")
	if err != nil {
		return nil, err
	}
	steps := make([]step, len(paths))
	for i := range steps {
		if steps[i], err = releasedStep(firstVersion + i); err != nil {
			return nil, err
		}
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
