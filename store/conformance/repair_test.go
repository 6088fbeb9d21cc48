package conformance

import (
	"crypto/rand"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func storeOn(t *testing.T, eng engine.Engine) *store.Store {
	t.Helper()
	st, err := store.New(t.Context(), eng)
	if err != nil {
		t.Fatal(err)
	}
	return st
}

func defineEach(t *testing.T, eng engine.Engine, statements ...string) {
	t.Helper()
	for _, sql := range statements {
		if err := eng.Define(t.Context(), []string{sql}); err != nil {
			t.Fatalf("%s: %v", sql, err)
		}
	}
}

func wantListed(t *testing.T, st *store.Store, q store.ListQuery, want string) {
	t.Helper()
	page, err := st.List(t.Context(), q)
	var got []string
	for _, it := range page.Items {
		got = append(got, it.ID)
	}
	if err != nil || strings.Join(got, " ") != want {
		t.Errorf("%+v: %v, %v; want %q", q, got, err, want)
	}
}

func TestUpgradeRepairsWhatVersion3Stored(t *testing.T) {
	for name, open := range map[string]func(t *testing.T) engine.Engine{
		"sqlite":     func(t *testing.T) engine.Engine { return openSQLite(t, ":memory:") },
		"rqlitetest": func(t *testing.T) engine.Engine { return openClient(t, rqlitetest.Start(t).URLs()) },
		"postgres":   func(t *testing.T) engine.Engine { return openPostgres(t, postgrestest.Schema(t)) },
	} {
		t.Run(name, func(t *testing.T) {
			eng := open(t)
			defer eng.Close()
			storeOn(t, eng)
			// Triggers of the right names that do the wrong thing.
			if name == "postgres" {
				defineEach(t, eng, `DROP TRIGGER quorate_inbox_received ON quorate_inbox`,
					`CREATE OR REPLACE FUNCTION quorate_others() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN NEW; END'`)
			} else {
				defineEach(t, eng, `DROP TRIGGER quorate_inbox_received`, `DROP TRIGGER quorate_others_updated`,
					`CREATE TRIGGER quorate_others_updated AFTER UPDATE ON executions BEGIN SELECT 1; END`)
			}
			defineEach(t, eng, `UPDATE quorate_schema SET version=3`,
				`INSERT INTO executions(id,definition_id,version,quorate_listed,commit_token,quorate_list,quorate_moved,data) VALUES`+
					`('date','d',2,2,'t','DONE',2026000000,'{"status":"DONE","finished_at":"2026-12-24T23:00:00Z"}'),`+
					`('ours','d',1,1,'t','DONE',1600000000000000,'{"status":"DONE"}'),`+
					`('theirs','d',1,1,'','DONE',1600000000000000,'{"status":"DONE","finished_at":1600000000}')`,
				`INSERT INTO quorate_inbox(definition_id,execution_id,due,event) VALUES('d','x',1700000000,'{"id":"seconds"}'),('d','x',2,'{"id":"passed"}')`)

			st := storeOn(t, eng)
			wantListed(t, st, store.ListQuery{FinishedBefore: time.Unix(1600000001, 0)}, "ours theirs")
			parked, err := st.Inbox(t.Context(), store.InboxQuery{Parked: true})
			if err != nil || len(parked) != 1 || parked[0].Event.ID != "seconds" {
				t.Errorf("parked: %+v, %v", parked, err)
			}
		})
	}
}

// Version 3 left the triggers of version 1 in place, which ran first and marked each row as listed.
func TestPostgresUpgradeRemovesTheTriggersOfVersion1(t *testing.T) {
	eng := openPostgres(t, postgrestest.Schema(t))
	defer eng.Close()
	storeOn(t, eng)
	defineEach(t, eng, `UPDATE quorate_schema SET version=3`, `ALTER TABLE executions ADD COLUMN quorate_status text`,
		`CREATE FUNCTION quorate_list() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NEW.quorate_listed:=NEW.version; RETURN NEW; END'`,
		`CREATE TRIGGER quorate_list_updated BEFORE INSERT OR UPDATE ON executions FOR EACH ROW EXECUTE FUNCTION quorate_list()`,
		`INSERT INTO executions(id,definition_id,version,commit_token,quorate_moved,data)`+
			` VALUES('x','d',1,'t',1600000000000000,'{"status":"FAILED","parent_id":"p","error":"order 17 is gone"}')`)
	wantListed(t, storeOn(t, eng), store.ListQuery{ParentID: "p", Error: "order 18 is gone", FinishedBefore: time.Now()}, "x")
}

func TestPostgresSenderNeedsOnlyTheRightToInsert(t *testing.T) {
	address := postgrestest.Schema(t)
	eng := openPostgres(t, address)
	defer eng.Close()
	st := storeOn(t, eng)
	u, err := url.Parse(address)
	if err != nil {
		t.Fatal(err)
	}
	role := "quorate_sender_" + strings.ToLower(rand.Text()[:12])
	defineEach(t, eng, "CREATE ROLE "+role+" LOGIN PASSWORD 'sender'")
	defer defineEach(t, eng, "DROP OWNED BY "+role, "DROP ROLE "+role)
	defineEach(t, eng, "GRANT USAGE ON SCHEMA "+u.Query().Get("search_path")+" TO "+role, "GRANT INSERT ON quorate_inbox TO "+role)

	u.User = url.UserPassword(role, "sender")
	sender := openPostgres(t, u.String())
	defer sender.Close()
	send := engine.Statement{SQL: `INSERT INTO quorate_inbox(definition_id,execution_id,event) VALUES('d','x','{"id":"a"}')`}
	if _, err := sender.Exec(t.Context(), []engine.Statement{send, send}); err != nil {
		t.Fatal(err)
	}
	if got, err := st.Inbox(t.Context(), store.InboxQuery{}); err != nil || len(got) != 1 {
		t.Errorf("%+v, %v; want one event", got, err)
	}
}
