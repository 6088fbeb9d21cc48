package main

import (
	"errors"
	"io"
	"io/fs"
	"strings"

	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store"
)

// migrate creates or upgrades all tables. With -down it returns them to the format of the previous release.
func migrate(c *call) error {
	if c.db == "" {
		return errWhichDatabase
	}
	a, change, done := creating, store.Migrate, "The tables are up to date."
	if c.down {
		a, change, done = writing, store.MigrateDown, "Release "+migration.PreviousNumber+" can open the tables."
	}
	source, err := sourceOf(c.db, a)
	if err != nil {
		return err
	}
	eng, err := source(c)
	if c.down && errors.Is(err, fs.ErrNotExist) {
		return noDatabase(c.db)
	}
	if err != nil {
		return err
	}
	if err := errors.Join(change(c, eng), eng.Close()); err != nil {
		return err
	}
	return c.done("%s", done)
}

// printSchema prints the SQL that creates all tables.
func printSchema(c *call) error {
	name := strings.ToLower(c.args[0])
	switch name {
	case "postgresql", "pg":
		name = "postgres"
	case "sqlite3":
		name = "sqlite"
	}
	script, err := store.SchemaSQL(name)
	if err != nil {
		return err
	}
	if c.json {
		return c.print(map[string]string{"engine": name, "sql": script})
	}
	_, err = io.WriteString(afterProgress{c.progress, c.stdout}, script) // c.out would replace its tabs
	return err
}
