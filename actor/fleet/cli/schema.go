package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/changes"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/schemafiles"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// migrate creates or upgrades all tables. With -down it returns them to the format of the previous release.
func migrate(c *call) error {
	if c.db == "" {
		return errWhichDatabase
	}
	if c.down && len(c.watch)+len(c.unwatch)+c.keys.count() > 0 {
		return usagef("-down cannot be combined with the flags for keys and watches")
	}
	a, change, done := creating, c.migrateUp, "The tables are up to date."
	if c.down {
		a, change, done = writing, store.MigrateDown, "Release "+migration.PreviousNumber+" can open the tables."
	}
	source, err := c.loggingSourceOf(c.db, a, c.warnings())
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

func (c *call) migrateUp(ctx context.Context, eng engine.Engine) error {
	plan, err := c.planKeys(ctx, eng)
	if err != nil {
		return err
	}
	// Migrate would check the keys in silence, and could fail at one that is to be dropped.
	if err := c.dropKeys(ctx, eng, plan.drop); err != nil {
		return err
	}
	if err := c.declareKeys(ctx, eng, plan.check); err != nil {
		return err
	}
	if err := store.Migrate(ctx, eng); err != nil {
		return err
	}
	for _, definition := range c.unwatch {
		watched, err := declared.Watch.Definitions(ctx, eng)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(watched, func(d declared.Definition) bool { return d.ID == definition }) {
			c.note("The definition %q was not watched.", definition)
		}
		if err := changes.Disable(ctx, eng, definition); err != nil {
			return fmt.Errorf("unwatch %q: %w", definition, err)
		}
	}
	for _, definition := range c.watch {
		if err := changes.Enable(ctx, eng, definition, "" /* command */); err != nil {
			return fmt.Errorf("watch %q: %w", definition, err)
		}
	}
	return c.declareKeys(ctx, eng, plan.declare)
}

// addDefinition returns the function of a flag that names a definition, and may be repeated.
func addDefinition(to *[]string) func(string) error {
	return func(name string) error {
		*to = append(*to, name)
		return names.Check("definition", name, names.Longest)
	}
}

// printSchema prints the SQL that creates all tables. With -tool it writes migration files instead.
func printSchema(c *call) error {
	name := strings.ToLower(c.args[0])
	switch name {
	case "postgresql", "pg":
		name = "postgres"
	case "sqlite3":
		name = "sqlite"
	}
	if c.tool != "" || len(c.args) > 1 {
		return addMigrationFiles(c, name)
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

// addMigrationFiles adds to a folder the files for a migration tool that it lacks.
func addMigrationFiles(c *call, engineName string) error {
	tool := schemafiles.Tool(c.tool)
	switch {
	case !slices.Contains(schemafiles.Tools, tool):
		return usagef("to write files into a folder, give -tool goose, golang-migrate or atlas")
	case len(c.args) < 2:
		return usagef("-tool needs the folder of the migrations: %s schema -tool %s postgres FOLDER", c.self, tool)
	case engineName != "postgres":
		return usagef(`migration files are for postgres only: on other engines use "quorate migrate"`)
	}
	report, err := schemafiles.Add(c.args[1], tool, time.Now())
	for _, path := range report.Different {
		c.note("%s differs from what this release would write. It was left as it is.", path)
	}
	for _, path := range report.Added {
		err = errors.Join(err, c.done("Added %s", path))
	}
	switch {
	case err != nil:
		return err
	case len(report.Added) == 0:
		return c.done("No file is missing.")
	case tool == schemafiles.Atlas:
		c.note(`Now run "atlas migrate hash".`)
	}
	return nil
}
