package main

import (
	"context"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/client/rqlited"
)

// missing returns the variable that has to name an engine's program, if that is not given.
func missing(engine string) (variable string) {
	if _, found := rqlited.Find(); engine == "rqlite" && !found {
		return rqlited.EnvBinary
	}
	return ""
}

// createDatabase returns an empty database. The URL is that of PostgreSQL.
func createDatabase(ctx context.Context, engine, url string) (*database.Database, error) {
	if engine != "postgres" {
		url = ""
	}
	return database.Create(ctx, database.Options{Engine: engine, URL: url})
}
