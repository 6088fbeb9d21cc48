package guest

import (
	"compress/gzip"
	"context"
	"database/sql"
	"io"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func wantError(t *testing.T, err error, text string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), text) {
		t.Fatalf("the error is %.300v, want one with %q", err, text)
	}
}

func await(t *testing.T, what string, happened func() bool) {
	t.Helper()
	for deadline := time.Now().Add(2 * time.Minute); !happened(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("waited in vain until %s", what)
		}
	}
}

// database is a schema that lasts as long as a test.
type database struct {
	url, schema string
	pool        *sql.DB
}

func emptyDatabase(t *testing.T) database {
	db := database{url: postgrestest.Schema(t)}
	parsed, err := url.Parse(db.url)
	must(t, err)
	db.schema = parsed.Query().Get("search_path")
	db.pool = db.newPool(t)
	db.exec(t, "DROP VIEW sqlite_master; DROP FUNCTION json_extract,typeof(text),typeof(double precision)")
	return db
}

// previousDatabase returns the tables and rows of release 0.5, from which the last file upgrades.
func previousDatabase(t *testing.T) database { return databaseOf(t, "9717ccf") }

// firstRelease is the one whose tables the first file makes. The second changes the inbox.
const firstRelease = "1d8a329"

func databaseOf(t *testing.T, release string) database {
	db := emptyDatabase(t)
	file, err := os.Open("../compat/testdata/" + release + "/library.postgres.sql.gz")
	must(t, err)
	defer file.Close()
	reader, err := gzip.NewReader(file)
	must(t, err)
	dump, err := io.ReadAll(reader)
	must(t, err)
	db.exec(t, strings.ReplaceAll(string(dump), "fixture_schema", db.schema))
	return db
}

func (db database) newPool(t *testing.T) *sql.DB {
	pool, err := sql.Open("pgx", db.url)
	must(t, err)
	t.Cleanup(func() { must(t, pool.Close()) })
	return pool
}

func (db database) exec(t *testing.T, statements string) {
	t.Helper()
	_, err := db.pool.ExecContext(t.Context(), statements)
	must(t, err)
}

// texts returns the one column of a query.
func (db database) texts(t *testing.T, query string) (texts []string) {
	t.Helper()
	rows, err := db.pool.QueryContext(t.Context(), query)
	must(t, err)
	defer rows.Close()
	for rows.Next() {
		var text string
		must(t, rows.Scan(&text))
		texts = append(texts, text)
	}
	must(t, rows.Err())
	return texts
}

// migrate does what "quorate migrate" does.
func (db database) migrate(t *testing.T) {
	t.Helper()
	eng, err := postgres.Open(t.Context(), db.url)
	must(t, err)
	defer eng.Close()
	must(t, store.Migrate(t.Context(), eng))
}

func (db database) openFleet(t *testing.T, opts ...fleet.Option) *fleet.Fleet {
	t.Helper()
	f, err := fleet.Open(t.Context(), postgres.Server(db.url), opts...)
	must(t, err)
	t.Cleanup(func() { must(t, f.Close(context.Background())) })
	return f
}

// start runs a fleet until the test ends, or the function that it returns is called.
func start(t *testing.T, f *fleet.Fleet) (stop func()) {
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		if err := f.Run(ctx); ctx.Err() == nil {
			t.Errorf("the fleet has ended: %v", err)
		}
	}()
	stop = func() {
		cancel()
		<-ended
	}
	t.Cleanup(stop)
	return stop
}

const catalogQuery = `WITH own AS (SELECT * FROM pg_class WHERE relnamespace=current_schema()::regnamespace AND relname !~ '^(goose_|schema_migrations)')
SELECT concat_ws(' ',relname||'.'||attname,atttypid::regtype,attnotnull,attcollation,attidentity,pg_get_expr(adbin,adrelid),reloptions,relacl)
	FROM own JOIN pg_attribute ON attrelid=own.oid LEFT JOIN pg_attrdef ON (adrelid,adnum)=(attrelid,attnum)
	WHERE relkind IN ('r','v') AND attnum>0 AND NOT attisdropped
UNION ALL SELECT pg_get_indexdef(oid)||' '||indisvalid FROM own JOIN pg_index ON indexrelid=oid
UNION ALL SELECT relname||' '||pg_get_constraintdef(c.oid) FROM own JOIN pg_constraint c ON conrelid=own.oid
UNION ALL SELECT pg_get_triggerdef(t.oid) FROM own JOIN pg_trigger t ON tgrelid=own.oid
UNION ALL SELECT concat_ws(' ',pg_get_functiondef(oid),proacl) FROM pg_proc WHERE pronamespace=current_schema()::regnamespace
UNION ALL SELECT 'store '||version FROM quorate_schema
UNION ALL SELECT component||' '||max(version) FROM quorate_migrations WHERE version>0 GROUP BY component`

// catalog describes all that is in the schema, but for the tools' own tables. Of the views it has only the columns,
// and of quorate_send all but the guard and the key, since those have been rewritten after their files were released.
func (db database) catalog(t *testing.T) []string {
	t.Helper()
	lines := db.texts(t, catalogQuery)
	for i := range lines {
		lines[i] = compat.WithoutSendRewrites(strings.ReplaceAll(lines[i], db.schema, "SCHEMA"))
	}
	return lines
}

func (db database) wantCatalog(t *testing.T, when string, want []string) {
	t.Helper()
	got := db.catalog(t)
	for _, line := range want {
		if !slices.Contains(got, line) {
			t.Errorf("%s the catalog lacks %.400s", when, line)
		}
	}
	for _, line := range got {
		if !slices.Contains(want, line) {
			t.Errorf("%s the catalog also has %.400s", when, line)
		}
	}
}

// currentCatalog returns the one that "quorate migrate" makes.
func currentCatalog(t *testing.T) []string {
	db := emptyDatabase(t)
	db.migrate(t)
	return db.catalog(t)
}
