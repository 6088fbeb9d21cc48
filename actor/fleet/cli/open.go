package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"strings"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func noDatabase(db string) error {
	if name := strings.TrimSpace(db); sureAddress.MatchString(name) {
		return fmt.Errorf("%w at %s: %s", errNoDatabase, withoutPassword(db), likelyMeaning(name))
	}
	return fmt.Errorf("%w at %s", errNoDatabase, withoutPassword(db))
}

// open opens the database. A command that only reads needs no right to write.
func (c *call) open(writes bool) error {
	a := reading
	if writes {
		a = writing
	}
	log := slog.New(slog.DiscardHandler)
	if c.name == "backup" { // the engine warns if deleted rows may be in the copy
		log = c.warnings()
	}
	source, err := c.loggingSourceOf(c.db, a, log)
	if err != nil {
		return err
	}
	err = c.openSource(source)
	if named, _ := parseDatabase(c.db); named.file != "" && errors.Is(err, fs.ErrNotExist) { // a server's socket can be missing too
		return noDatabase(c.db)
	}
	return err
}

// warnings returns a log that shows the operator all from warnings up.
func (c *call) warnings() *slog.Logger {
	return slog.New(slog.NewTextHandler(c.stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))
}

func (c *call) openSource(source engine.Source) (err error) {
	quiet := slog.New(slog.DiscardHandler)
	log := quiet
	// The fleet warns if a second try may meet work that was compensated, if a suspension replaces a record, or if a rate lacks its unit.
	mayWarn := c.name == "restart" || c.name == "suspend" || c.name == "set-limit" || c.name == "serve"
	if mayWarn {
		log = c.warnings()
	}
	c.Fleet, err = fleet.Open(c, source, fleet.WithLogger(log),
		fleet.WithStore(actor.WithLogger(quiet), actor.WithStore(store.WithMustExist())))
	if err != nil {
		return err
	}
	c.engine = c.Store().Sync().Engine()
	return nil
}

func (c *call) close() error {
	patience := 5 * time.Second
	if c.wasInterrupted { // What is still pending has had its time, and the error has said so.
		patience = overtime.ForClose
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(c), patience)
	defer cancel()
	return c.Fleet.Close(ctx)
}

// backup copies a SQLite database.
func backup(c *call) error {
	e, ok := c.engine.(*sqlite.Engine)
	if !ok {
		return errors.New("backup copies SQLite files only: for rqlite use its /db/backup, for PostgreSQL pg_dump")
	}
	if err := checkNewFile(c.args[0]); err != nil {
		return err
	}
	if err := e.Backup(c, c.args[0]); err != nil {
		return err
	}
	return c.done("The copy is complete: %s", c.args[0])
}
