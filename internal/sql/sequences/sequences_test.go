package sequences_test

import (
	"fmt"
	"log/slog"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
)

var quiet = slog.New(slog.DiscardHandler)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func openStore(t testing.TB, url string) error {
	s, err := store.Open(t.Context(), postgres.Server(url, postgres.WithLogger(quiet)))
	if err != nil {
		return err
	}
	return s.Close()
}

func migrated(t *testing.T) compat.Roles {
	roles := compat.NewRoles(t)
	must(t, store.Migrate(t.Context(), roles.Owner.Open(t)))
	return roles
}

// next takes a number from a table's sequence.
func next(t *testing.T, db compat.Database, table, column string) (n int64) {
	t.Helper()
	_, err := fmt.Sscan(compat.Texts(t, db.Open(t), fmt.Sprintf(`SELECT nextval(pg_get_serial_sequence('%s','%s'))::text`, table, column))[0], &n)
	must(t, err)
	return n
}

const (
	event     = `INSERT INTO quorate_inbox(seq,slot,definition_id,execution_id,event) VALUES(41,1,'d','x','{}')`
	execution = `INSERT INTO executions(id,definition_id,version,data) VALUES('x','d',1,'{}')`
	jumped    = 1e15
)

// A deletion stores a token, which has not come with an event.
func TestADeletionIsNoSignOfACopy(t *testing.T) {
	for _, mayUseSequence := range []bool{true, false} {
		roles := migrated(t)
		if !mayUseSequence {
			app := compat.Texts(t, roles.App.Open(t), `SELECT current_user::text`)[0]
			roles.Owner.Script(t, `REVOKE ALL ON SEQUENCE quorate_inbox_seq_seq FROM `+app)
		}
		s, err := store.Open(t.Context(), postgres.Server(roles.App.Address, postgres.WithLogger(quiet)))
		must(t, err)
		for range 2 {
			saved, err := s.Save(t.Context(), store.NewExecution("token"))
			must(t, err)
			must(t, s.Delete(t.Context(), saved.Execution()))
		}
		must(t, s.Close())
		must(t, openStore(t, roles.App.Address))
		must(t, openStore(t, roles.Owner.Address))
		if n := next(t, roles.Owner, "quorate_inbox", "seq"); n != 1 {
			t.Errorf("the inbox goes on at %d, want 1", n)
		}
	}
}

func TestEachSignOfACopy(t *testing.T) {
	signs := map[string]string{
		"quorate_inbox":    event,
		"outbox":           `INSERT INTO outbox(seq,event) VALUES(41,'{}')`,
		"spawns":           `INSERT INTO spawns VALUES(41,'','','','')`,
		"quorate_received": `INSERT INTO quorate_received VALUES(41,'x','k')`,
		"a token":          `INSERT INTO quorate_sent(token) VALUES('t')`,
	}
	for name, sql := range signs {
		t.Run(name, func(t *testing.T) {
			roles := migrated(t)
			roles.Owner.Script(t, sql)
			for range 2 {
				testkit.WantErr(t, openStore(t, roles.App.Address), store.ErrSchema)
			}
			var all sync.WaitGroup
			for range 3 {
				all.Go(func() {
					if err := openStore(t, roles.Owner.Address); err != nil {
						t.Error(err)
					}
				})
			}
			all.Wait()
			for _, table := range []string{"quorate_inbox", "outbox", "spawns"} {
				if n := next(t, roles.Owner, table, "seq"); n < jumped || n > 1<<53 {
					t.Errorf("%s goes on at %d", table, n)
				}
			}
			if n := next(t, roles.Owner, "quorate_received", "n"); n > 42 || name == "quorate_received" && n != 42 {
				t.Errorf("quorate_received goes on at %d", n)
			}
			before := next(t, roles.Owner, "quorate_inbox", "seq")
			must(t, openStore(t, roles.App.Address))
			must(t, openStore(t, roles.Owner.Address))
			if n := next(t, roles.Owner, "quorate_inbox", "seq"); n != before+1 {
				t.Errorf("moved again, from %d to %d", before, n)
			}
		})
	}
	t.Run("no table is left out", func(t *testing.T) {
		const owners = `SELECT table_name::text FROM information_schema.columns WHERE table_schema=current_schema() AND (is_identity='YES' OR column_default LIKE 'nextval%')`
		if tables := compat.Texts(t, migrated(t).Owner.Open(t), owners); len(tables) == 0 || slices.ContainsFunc(tables, func(name string) bool { return signs[name] == "" }) {
			t.Errorf("these tables have sequences: %v", tables)
		}
	})
}

func TestSequencesInOrderStay(t *testing.T) {
	for name, c := range map[string]struct {
		sql  string
		last int64
	}{
		"a store without a fleet":  {execution, 0},
		"set by an operator":       {event + `;SELECT setval('quorate_inbox_seq_seq',41)`, 41},
		"restarted by an operator": {event + `;ALTER TABLE quorate_inbox ALTER seq RESTART 42`, 42}, // one is taken to see that
	} {
		t.Run(name, func(t *testing.T) {
			roles := migrated(t)
			roles.Owner.Script(t, c.sql)
			must(t, openStore(t, roles.Owner.Address))
			must(t, openStore(t, roles.App.Address))
			if n := next(t, roles.Owner, "quorate_inbox", "seq"); n != c.last+1 {
				t.Errorf("goes on at %d, want %d", n, c.last+1)
			}
		})
	}
}

func TestAnIdleFleetIsOnlyASuspicion(t *testing.T) {
	roles := migrated(t)
	roles.Owner.Script(t, execution+`;INSERT INTO quorate_locks VALUES('~fleet/d/0','','',1,1,0,0)`)
	must(t, openStore(t, roles.App.Address))
	must(t, openStore(t, roles.Owner.Address))
	if n := next(t, roles.Owner, "quorate_inbox", "seq"); n < jumped {
		t.Errorf("goes on at %d", n)
	}
}

func TestANarrowSequenceGoesOnAfterItsRows(t *testing.T) {
	db := compat.NewDatabase(t, compat.Postgres)
	db.Script(t, `CREATE TABLE outbox(seq serial PRIMARY KEY,target_id text,event text NOT NULL);INSERT INTO outbox VALUES(41,'','{}')`)
	must(t, openStore(t, db.Address))
	if n := next(t, db, "outbox", "seq"); n != 42 {
		t.Errorf("goes on at %d", n)
	}
}

func TestARoleWithoutRightsOnSequencesWorks(t *testing.T) {
	roles := migrated(t)
	u, err := url.Parse(roles.App.Address)
	must(t, err)
	schema, _, _ := strings.Cut(u.User.Username(), "_app")
	roles.Owner.Script(t, event+`;SELECT setval('quorate_inbox_seq_seq',41);REVOKE ALL ON ALL SEQUENCES IN SCHEMA `+schema+` FROM `+u.User.Username())
	must(t, openStore(t, roles.App.Address))
}
