package guest

import (
	"os"
	"slices"
	"testing"
	"time"

	atlas "ariga.io/atlas/sql/migrate"
	"github.com/golang-migrate/migrate/v4"
	migratepgx "github.com/golang-migrate/migrate/v4/database/pgx/v5"
	_ "github.com/golang-migrate/migrate/v4/source/file"
	"github.com/pressly/goose/v3"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/sql/schemafiles"
)

// migrator is a tool with Quorate's files. up runs all that are left, and down takes back the last one.
type migrator struct{ up, down func() error }

func filesFor(t *testing.T, tool schemafiles.Tool) string {
	dir := t.TempDir()
	_, err := schemafiles.Add(dir, tool, time.Now())
	must(t, err)
	return dir
}

func newGoose(t *testing.T, db database) migrator {
	return gooseIn(t, db, filesFor(t, schemafiles.Goose))
}

func gooseIn(t *testing.T, db database, dir string) migrator {
	provider, err := goose.NewProvider(goose.DialectPostgres, db.newPool(t), os.DirFS(dir))
	must(t, err)
	return migrator{
		up: func() error {
			_, err := provider.Up(t.Context())
			return err
		},
		down: func() error {
			_, err := provider.Down(t.Context())
			return err
		},
	}
}

func newGolangMigrate(t *testing.T, db database) migrator {
	driver, err := migratepgx.WithInstance(db.newPool(t), &migratepgx.Config{})
	must(t, err)
	m, err := migrate.NewWithDatabaseInstance("file://"+filesFor(t, schemafiles.GolangMigrate), "pgx", driver)
	must(t, err)
	t.Cleanup(func() { m.Close() })
	return migrator{up: m.Up, down: func() error { return m.Steps(-1) }}
}

func eachTool(t *testing.T, test func(t *testing.T, newTool func(*testing.T, database) migrator)) {
	t.Run("goose", func(t *testing.T) { test(t, newGoose) })
	t.Run("golang-migrate", func(t *testing.T) { test(t, newGolangMigrate) })
}

func TestToolsTakeThePreviousReleaseUpAndBack(t *testing.T) {
	current := currentCatalog(t)
	eachTool(t, func(t *testing.T, newTool func(*testing.T, database) migrator) {
		const rowsQuery = `SELECT e::text FROM executions e UNION ALL SELECT seq||event FROM quorate_inbox ORDER BY 1`
		db := previousDatabase(t)
		previous := db.catalog(t)
		rows := db.texts(t, rowsQuery)
		tool := newTool(t, db)
		for range 2 {
			must(t, tool.up())
			db.wantCatalog(t, "after up", current)
			must(t, tool.down())
			db.wantCatalog(t, "after down", previous)
		}
		for _, after := range []string{"back at the first file", "below the first file"} {
			must(t, tool.down())
			db.wantCatalog(t, after, databaseOf(t, firstRelease).catalog(t))
		}
		if left := db.texts(t, rowsQuery); len(rows) == 0 || !slices.Equal(left, rows) {
			t.Errorf("%d rows have become %d others", len(rows), len(left))
		}
	})
}

func TestToolsSetUpAnEmptyDatabase(t *testing.T) {
	current := currentCatalog(t)
	previous := previousDatabase(t).catalog(t)
	eachTool(t, func(t *testing.T, newTool func(*testing.T, database) migrator) {
		db := emptyDatabase(t)
		tool := newTool(t, db)
		must(t, tool.up())
		db.wantCatalog(t, "after up", current)
		db.openFleet(t, fleet.WithoutMigration())
		must(t, tool.down())
		db.wantCatalog(t, "after down", previous)
	})
}

// Atlas's driver for PostgreSQL would bring HCL into the build. So its scanner cuts the files here, with that driver's options.
func TestAtlasTakesEachFileAsOneStatement(t *testing.T) {
	db := emptyDatabase(t)
	dir, err := atlas.NewLocalDir(filesFor(t, schemafiles.Atlas))
	must(t, err)
	files, err := dir.Files()
	must(t, err)
	for _, file := range files {
		scanner := atlas.Scanner{ScannerOptions: atlas.ScannerOptions{MatchBegin: true, MatchBeginAtomic: true, MatchDollarQuote: true, EscapedStringExt: true}}
		statements, err := scanner.Scan(string(file.Bytes()))
		must(t, err)
		if len(statements) != 1 {
			t.Fatalf("%s has %d statements", file.Name(), len(statements))
		}
		db.exec(t, statements[0].Text)
	}
	db.wantCatalog(t, "after all files", currentCatalog(t))
}

func TestGooseRunsTheMigrationsOfTheBillingExample(t *testing.T) {
	db := emptyDatabase(t)
	must(t, gooseIn(t, db, "../../../examples/billing/migrations").up())
	db.exec(t, "DROP TABLE invoices,subscriptions,customers")
	db.wantCatalog(t, "without the service's tables", currentCatalog(t))
}
