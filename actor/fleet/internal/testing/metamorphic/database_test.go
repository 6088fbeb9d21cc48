//go:build extra

package metamorphic

import (
	"context"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// On PostgreSQL each row notes the tenant that its transaction was set to, as row-level security would see it.
var (
	sqliteTables = []string{
		"CREATE TABLE effects(tenant TEXT, name TEXT, setting TEXT DEFAULT '')",
		"CREATE TABLE logins(tenant TEXT)",
	}
	postgresTables = []string{
		"CREATE TABLE effects(tenant text, name text, setting text DEFAULT coalesce(current_setting('app.tenant',true),''))",
		"CREATE TABLE logins(tenant text)",
		"CREATE FUNCTION log_in() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN PERFORM set_config('app.tenant',NEW.tenant,true); RETURN NEW; END$$",
		"CREATE TRIGGER log_in BEFORE INSERT ON logins FOR EACH ROW EXECUTE FUNCTION log_in()",
	}
)

func createTables(db engine.Engine) error {
	if db.Traits().Dialect == engine.PostgreSQL {
		return db.Define(context.Background(), postgresTables)
	}
	return db.Define(context.Background(), sqliteTables)
}

// empty removes all rows but the versions of the schema. That is much quicker than a new database.
func empty(db engine.Engine) error {
	list := "SELECT name FROM sqlite_schema WHERE type='table' AND name NOT LIKE 'sqlite%'"
	if db.Traits().Dialect == engine.PostgreSQL {
		list = "SELECT tablename::text FROM pg_tables WHERE schemaname=current_schema()"
	}
	tables, err := texts(db, list)
	if err != nil {
		return err
	}
	var deletions []engine.Statement
	for _, table := range tables {
		if !strings.Contains(table, "schema") && !strings.HasSuffix(table, "migrations") {
			deletions = append(deletions, engine.Statement{SQL: "DELETE FROM " + table})
		}
	}
	_, err = db.Exec(context.Background(), deletions)
	return err
}

// texts returns the first column of a query.
func texts(db engine.Engine, sql string, args ...engine.Value) ([]string, error) {
	results, err := db.Query(context.Background(), engine.Linearizable, []engine.Statement{{SQL: sql, Args: args}})
	if err != nil {
		return nil, err
	}
	var all []string
	for i := range results[0].Len() {
		text, _ := results[0].Row(i)[0].Text()
		all = append(all, text)
	}
	return all, nil
}
