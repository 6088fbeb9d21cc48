// Package database lets the examples of the store run on any engine.
package database

import (
	"flag"
	"strings"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/sqlite"
)

var db = flag.String("db", "", "a database to throw away: the URLs of an rqlite cluster, that of a PostgreSQL server, or a SQLite file")

// FromFlags returns the database that -db names, or else this SQLite file.
func FromFlags(file string) engine.Source {
	flag.Parse()
	switch {
	case *db == "":
		return sqlite.File(file)
	case strings.HasPrefix(*db, "http://"), strings.HasPrefix(*db, "https://"):
		return client.Cluster([]string{*db})
	case strings.HasPrefix(*db, "postgres://"), strings.HasPrefix(*db, "postgresql://"):
		return postgres.Server(*db)
	}
	return sqlite.File(*db)
}
