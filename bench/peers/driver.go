//go:build sqlite

package main

// This links modernc.org/sqlite, for River too. It is behind a tag because it would take most of
// the time of linting and testing this module.
import _ "github.com/dbos-inc/dbos-transact-golang/dbos/driver/sqlite"
