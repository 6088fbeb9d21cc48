//go:build extra

package cli

import (
	"bytes"
	"context"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
)

type member struct {
	Email string `json:"email"`
	Team  string `json:"team"`
}

// declareMembers stores ann and bob, who share a team. Only ann expires.
func declareMembers(t *testing.T, s *actor.Store) *actor.Records[member] {
	ctx, members := t.Context(), actor.RecordsOf[member](s, "member")
	harness.Must(t, members.EnsureUnique(ctx, "email"))
	harness.Must(t, members.EnsureIndex(ctx, "team"))
	for id, expiry := range map[string]time.Time{"ann": time.Date(2100, 1, 2, 3, 4, 5, 0, time.UTC), "bob": {}} {
		_, err := members.Save(ctx, actor.Record[member]{ID: id, Value: member{id + "=1@secret.example", "secret team"}, ExpiresAt: expiry}).Await(ctx)
		harness.Must(t, err)
	}
	return members
}

func (o operator) withMembers() {
	s, err := actor.New(o.store)
	harness.Must(o.T, err)
	defer s.Close(context.Background())
	declareMembers(o.T, s)
}

// refuse runs a command that must fail without quoting a key.
func (o operator) refuse(code int, want string, args ...string) {
	o.Helper()
	var out bytes.Buffer
	got := run(o.Context(), args, o.db, strings.NewReader(""), &out, &out)
	if text := out.String(); got != code || !strings.Contains(text, want) || strings.Contains(text, "secret") {
		o.Errorf("quorate %q: exit code %d, want %d and %q without the key:\n%s", args, got, code, want, text)
	}
}

func TestRecordsAreShownFoundAndErasedWithTheirKeys(t *testing.T) {
	testkit.Slow(t)
	operateEverywhere(t, func(o operator) {
		const ann, team = "member:email=ann=1@secret.example", "member:team=secret team"
		o.refuse(exitMissing, "EnsureIndex", "show", "-key", ann)
		o.withMembers()
		o.expect(0, "Keys\n  email=ann=1@secret.example\n  team=secret team\n", "show", "ann")
		o.expect(0, "Its expiry: 2100-01-02 03:04:05 UTC (in ", "show", "-key", ann)
		o.expect(0, `"Keys":{"email":"ann=1@secret.example","team":"secret team"}`, "show", "-json", "-key", ann)
		o.objects(2, `"member"`, "list", "-key", team)
		if shown := o.expect(0, "Keys", "show", "bob"); strings.Contains(shown, "expiry") {
			o.Errorf("bob does not expire:\n%s", shown)
		}

		o.refuse(exitUsage, "several records", "show", "-key", team)
		o.refuse(exitUsage, "not both", "show", "-key", ann, "bob")
		o.refuse(exitUsage, "DEFINITION:KEY=VALUE", "show", "-key", "email=secret")
		o.refuse(exitUsage, "once", "list", "-key", ann, "-key", team)
		o.refuse(exitUsage, "means nothing", "erase", "-key", ann)
		o.refuse(exitMissing, `migrate -index member:other`, "list", "-key", "member:other=secret")
		o.refuse(exitUsage, "key", "list", "-key", "member:email="+strings.Repeat("secret", 200))
		o.refuse(0, "no such execution", "list", "-key", "member:email=secret")

		o.expect(0, "Erased: 1 execution", "erase", "-yes", "ann")
		o.refuse(exitMissing, "nothing matches this key", "show", "-key", ann)
		rows, err := query.Rows(o.Context(), o.store, "", "SELECT DISTINCT execution_id AS id FROM quorate_keys")
		if err != nil || len(rows) != 1 || rows[0].Text(0) != "bob" {
			o.Errorf("the records %v have keys: %v", rows, err)
		}
	})
}

func TestCheckFindsBrokenDeclarations(t *testing.T) {
	testkit.Slow(t)
	operateEverywhere(t, func(o operator) {
		o.withMembers()
		o.expect(0, "declared keys are complete", "check")

		o.sql(`UPDATE quorate_fields SET ready=0 WHERE field='team'`)
		o.refuse(exitAlarm, "quorate migrate -index member:team\n", "check")
		o.expect(0, "", "migrate", "-index", "member:team")
		o.expect(0, "declared keys are complete", "check")

		drop := `DROP TRIGGER quorate_keys_deleted`
		if o.store.Traits().Dialect == engine.PostgreSQL {
			drop += ` ON executions`
		}
		harness.Must(o.T, o.store.Engine().Define(o.Context(), []string{drop}))
		o.sql(`DELETE FROM executions WHERE id='bob'`)
		o.refuse(exitAlarm, `miss the writes to "member"`, "check")
		o.expect(exitAlarm, `"exceptions":2,"holds":"keys belong to executions"`, "check", "-json")
		o.expect(exitAlarm, `quorate migrate -unique member:email -index member:team`, "check")
		o.expect(0, "", "migrate", "-unique", "member:email", "-index", "member:team")
		o.expect(0, "have their triggers", "check")
	})
}

func TestKeysAreDeclaredAfterTheMigrationFilesForARoleWithoutDDLRights(t *testing.T) {
	testkit.Slow(t)
	roles := compat.NewRoles(t)
	applyGooseFiles(t, roles.Owner)
	f, err := fleet.Open(t.Context(), postgres.Server(roles.App.Address), fleet.WithoutMigration(), fleet.WithLogger(slog.New(slog.DiscardHandler)))
	harness.Must(t, err)
	defer f.Close(context.Background())
	err = actor.RecordsOf[member](f.Store(), "member").EnsureUnique(t.Context(), "email")
	testkit.WantErr(t, err, store.ErrSchema)
	wantTexts(t, err.Error(), "quorate migrate -unique member:email")

	expectOutput(t, roles.Owner.Address, "migrate -unique member:email -index member:team -watch member", 0, "")
	members := declareMembers(t, f.Store())
	_, err = members.Save(t.Context(), actor.Record[member]{Value: member{Email: "bob=1@secret.example"}}).Await(t.Context())
	testkit.WantErr(t, err, store.ErrTaken)
	expectOutput(t, roles.App.Address, "show -key member:email=bob=1@secret.example", 0, "member bob")
	expectOutput(t, roles.App.Address, "check", 0, "declared keys are complete")
	expectOutput(t, roles.App.Address, "check", 0, "quorate_watched have their triggers")
	roles.Owner.Script(t, "ALTER TABLE executions DISABLE TRIGGER USER")
	expectOutput(t, roles.App.Address, "check -json", exitAlarm, `"exceptions":1,"holds":"the definitions in quorate_watched`)
}

// applyGooseFiles runs what "goose up" would.
func applyGooseFiles(t *testing.T, db compat.Database) {
	dir := t.TempDir()
	do(t, "", "", 0, "schema", "-tool", "goose", "postgres", dir)
	files, err := os.ReadDir(dir)
	harness.Must(t, err)
	for _, file := range files {
		text, err := os.ReadFile(filepath.Join(dir, file.Name()))
		harness.Must(t, err)
		up, _, _ := strings.Cut(string(text), "-- +goose Down")
		db.Script(t, up)
	}
}
