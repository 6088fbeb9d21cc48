package plan

import "math/rand/v2"

const (
	// minFirstVersion is above the versions that executions reach in practice if they count from 1.
	minFirstVersion = 1 << 20
	// maxFirstVersion leaves room for a billion changes in the 32-bit column of a table that another service has made.
	maxFirstVersion = 1 << 30
)

// FirstVersion returns a random version for a new record. A client that knows a version of the id's previous record
// thus cannot use it for this one. A time would not do, because clocks differ, and stand still in tests.
func FirstVersion() int32 { return minFirstVersion + rand.Int32N(maxFirstVersion-minFirstVersion) }

// CountsChanges reports whether a version began at 1, so that it is the number of its execution's changes.
func CountsChanges(version int64) bool { return version < minFirstVersion }
