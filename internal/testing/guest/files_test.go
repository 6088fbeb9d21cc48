package guest

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
)

func TestFilesAcceptTablesThatAProcessHasMade(t *testing.T) {
	db := emptyDatabase(t)
	db.openFleet(t) // It makes only the tables that it needs.
	must(t, newGoose(t, db).up())
	db.wantCatalog(t, "after up", currentCatalog(t))
}

func TestFilesRefuseTablesBeforeTheFirstFile(t *testing.T) {
	for _, age := range []string{"UPDATE quorate_schema SET version=5", "UPDATE quorate_migrations SET version=1 WHERE component='coordination'"} {
		db := previousDatabase(t)
		db.exec(t, age)
		before := db.catalog(t)
		wantError(t, newGoose(t, db).up(), `run "quorate migrate" first`)
		db.wantCatalog(t, "after the refusal", before)
	}
}

func TestFilesRefuseATableOfTheApplicationWithTheSameName(t *testing.T) {
	db := emptyDatabase(t)
	db.exec(t, "CREATE TABLE outbox(message text)")
	wantError(t, newGoose(t, db).up(), `"outbox" already exists`)
}

func TestTheStepDownRefusesTablesOfANewerRelease(t *testing.T) {
	db := emptyDatabase(t)
	tool := newGoose(t, db)
	must(t, tool.up())
	db.exec(t, "UPDATE quorate_schema SET version=version+1")
	wantError(t, tool.down(), "newer release")
}

func TestTheStepDownRefusesWhileAWorkerRuns(t *testing.T) {
	db := emptyDatabase(t)
	tool := newGoose(t, db)
	must(t, tool.up())
	f := db.openFleet(t, fleet.WithoutMigration())
	job := fleet.Job(f, "echo", func(_ context.Context, n int) (int, error) { return n, nil })
	stop := start(t, f)
	_, err := job.Call(t.Context(), "first", 1).Await(t.Context())
	must(t, err)

	wantError(t, tool.down(), "stop the workers")
	stop()
	await(t, "the step is taken", func() bool { return tool.down() == nil })
}

func TestTheIndexesOfALargeInboxAreLeftToMigrate(t *testing.T) {
	db := databaseOf(t, firstRelease)
	db.exec(t, `INSERT INTO quorate_inbox(definition_id,execution_id,slot,event) SELECT 'd','e'||n,0,repeat('x',1800) FROM generate_series(1,9000) n`)
	must(t, newGoose(t, db).up())
	if built := db.texts(t, `SELECT 'built' WHERE to_regclass('quorate_inbox_starts') IS NOT NULL`); len(built) > 0 {
		t.Error("the file has built an index while it kept all writers out")
	}
	db.openFleet(t, fleet.WithoutMigration())
	db.migrate(t)
	db.wantCatalog(t, "after quorate migrate", currentCatalog(t))
}

func TestSendsGoOnWhileAFileWaitsForATable(t *testing.T) {
	db := databaseOf(t, firstRelease)
	dump, err := db.pool.BeginTx(t.Context(), nil)
	must(t, err)
	defer dump.Rollback()
	_, err = dump.Exec("LOCK TABLE quorate_inbox IN ACCESS SHARE MODE")
	must(t, err)
	tool := newGoose(t, db)
	ended := make(chan error, 1)
	go func() { ended <- tool.up() }()
	await(t, "the file waits", func() bool {
		return len(db.texts(t, `SELECT mode FROM pg_locks WHERE relation='quorate_inbox'::regclass AND NOT granted`)) > 0
	})

	db.exec(t, `SET LOCAL lock_timeout='1min'; INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('d','e','{"id":"1"}')`)
	must(t, dump.Rollback())
	must(t, <-ended)
	db.wantCatalog(t, "after up", currentCatalog(t))
}

func TestWithoutMigrationChangesNoTable(t *testing.T) {
	outdated := previousDatabase(t)
	partial := emptyDatabase(t)
	partial.migrate(t)
	partial.exec(t, "DROP TABLE quorate_locks")
	const tables = `SELECT table_name||'.'||column_name FROM information_schema.columns WHERE table_schema=current_schema() ORDER BY 1`
	for name, db := range map[string]database{"empty": emptyDatabase(t), "outdated": outdated, "without locks": partial} {
		before := db.texts(t, tables)
		f, err := fleet.Open(t.Context(), postgres.Server(db.url), fleet.WithoutMigration())
		if err == nil {
			must(t, f.Close(t.Context()))
		}
		if !errors.Is(err, store.ErrSchema) {
			t.Errorf("%s: the error is %v", name, err)
		}
		if !slices.Equal(db.texts(t, tables), before) {
			t.Errorf("%s: the tables have changed", name)
		}
	}
}

func TestWithoutMigrationIsRefusedForAStoreThatIsOpen(t *testing.T) {
	_, err := fleet.New(emptyDatabase(t).openFleet(t).Store(), fleet.WithoutMigration())
	wantError(t, err, "goes with Open")
}
