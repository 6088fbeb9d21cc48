package compat

import (
	"context"
	"crypto/rand"
	"fmt"
	"net/url"
	"testing"
)

// Roles is an empty PostgreSQL schema as two roles see it, with the rights that docs/schema.md
// recommends. The schema itself belongs to neither.
type Roles struct {
	Owner Database // may create tables
	App   Database // may only read and write the owner's
}

// NewRoles creates the schema and the roles. It skips the test without a superuser.
func NewRoles(t testing.TB) Roles {
	t.Helper()
	db := NewDatabase(t, Postgres)
	admin := db.Open(t)
	if Texts(t, admin, "SELECT current_setting('is_superuser')")[0] != "on" {
		t.Skip("creating roles needs a superuser")
	}
	u, err := url.Parse(db.Address)
	check(t, err)
	schema, password := u.Query().Get("search_path"), rand.Text()
	owner, app := schema+"_owner", schema+"_app"
	db.Script(t, fmt.Sprintf(`CREATE ROLE %[1]s LOGIN PASSWORD '%[4]s';
		CREATE ROLE %[2]s LOGIN PASSWORD '%[4]s';
		GRANT USAGE, CREATE ON SCHEMA %[3]s TO %[1]s;
		GRANT USAGE ON SCHEMA %[3]s TO %[2]s;
		ALTER DEFAULT PRIVILEGES FOR ROLE %[1]s IN SCHEMA %[3]s GRANT SELECT, INSERT, UPDATE, DELETE ON TABLES TO %[2]s;
		ALTER DEFAULT PRIVILEGES FOR ROLE %[1]s IN SCHEMA %[3]s GRANT USAGE ON SEQUENCES TO %[2]s`, owner, app, schema, password))
	t.Cleanup(func() {
		both := owner + "," + app
		check(t, db.scriptPostgres(context.Background(), "DROP SCHEMA "+schema+" CASCADE; DROP ROLE "+both))
	})
	as := func(role string) string {
		u.User = url.UserPassword(role, password)
		return u.String()
	}
	return Roles{Database{Postgres, as(owner)}, Database{Postgres, as(app) + "&trusted_owners=" + owner}}
}
