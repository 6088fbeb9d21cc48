package harness

import (
	"database/sql"
	"strings"
	"testing"

	_ "github.com/jackc/pgx/v5/stdlib" // for OpenSQL
	_ "github.com/ncruces/go-sqlite3/driver"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/store/engine"
)

var CreditTables = []string{
	"CREATE TABLE IF NOT EXISTS banks(id TEXT PRIMARY KEY)",
	"CREATE TABLE IF NOT EXISTS credits(id TEXT,amount INTEGER CHECK(amount>0),bank TEXT REFERENCES banks DEFERRABLE INITIALLY DEFERRED)",
}

const InsertCredit = "INSERT INTO credits(id,amount) VALUES($1,$2)"

func OpenEngine(t *testing.T, source engine.Source) engine.Engine {
	eng, err := source(t.Context())
	Must(t, err)
	t.Cleanup(func() { Must(t, eng.Close()) })
	return eng
}

func ByHand(t *testing.T, f *fleet.Fleet, sql string) {
	t.Helper()
	Surely(t, func() error {
		_, err := f.Store().Sync().Engine().Exec(t.Context(), []engine.Statement{{SQL: sql}})
		return err
	})
}

// CreditsIn counts the statements of a request that write credits.
func CreditsIn(stmts []engine.Statement) (n int) {
	for _, st := range stmts {
		if strings.HasPrefix(st.SQL, "INSERT INTO credits") {
			n++
		}
	}
	return n
}

func OpenSQL(t *testing.T, driver, name string) *sql.DB {
	db, err := sql.Open(driver, name)
	Must(t, err)
	t.Cleanup(func() { Must(t, db.Close()) })
	return db
}
