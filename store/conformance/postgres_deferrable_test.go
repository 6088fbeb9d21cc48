package conformance

import (
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres"
)

// deferredKeys returns a statement that creates tables with a deferred foreign key each, as Django does.
func deferredKeys(tables int) string {
	return fmt.Sprintf(`DO $$BEGIN FOR i IN 1..%d LOOP
		EXECUTE format('CREATE TABLE keyed_%%1$s(id int PRIMARY KEY,parent int REFERENCES keyed_%%1$s INITIALLY DEFERRED)',i);
	END LOOP; END$$`, tables)
}

// deferredTriggerOn returns a statement that gives a table a deferred trigger which does nothing.
func deferredTriggerOn(table string) string {
	return `DO $do$BEGIN CREATE FUNCTION idle() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN RETURN NULL; END$$;
		CREATE CONSTRAINT TRIGGER idle AFTER INSERT ON ` + table + ` INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION idle(); END$do$`
}

// batchOf returns four commits with the same statements, whose parameter is the commit's id.
func batchOf(name string, statements ...string) []script {
	batch := make([]script, 4)
	for i := range batch {
		batch[i].id = fmt.Sprint(name, " ", i)
		for _, sql := range statements {
			batch[i].calls = append(batch[i].calls, callOf(sql, batch[i].id))
		}
	}
	return batch
}

const (
	noteLook = "SELECT app.note($1,'look')"
	// setOffLate has the deferred trigger of chores write to a table with deferred triggers.
	setOffLate = "INSERT INTO app.chores VALUES($1::text,format('INSERT INTO app.late VALUES(%L)',$1::text))"
)

func TestPostgresANewDeferrableTriggerFiresOnTimeAtOnce(t *testing.T) {
	t.Parallel()
	const newTrigger = "CREATE TABLE app.fresh(id text); CREATE CONSTRAINT TRIGGER fresh AFTER INSERT ON app.fresh %s FOR EACH ROW EXECUTE FUNCTION app.audit()"
	writeFresh := batchOf("fresh", "INSERT INTO app.fresh VALUES($1)", noteLook)
	for _, c := range []struct {
		name, before, migration string
		batch                   []script
		shares                  bool
	}{
		{"immediate", "", fmt.Sprintf(newTrigger, "DEFERRABLE"), writeFresh, true},
		{"the first deferred one", "DROP TABLE app.late; ALTER TABLE app.children DROP CONSTRAINT children_id_fkey", fmt.Sprintf(newTrigger, "INITIALLY DEFERRED"), writeFresh, true},
		{"one that sets off another", "DROP TRIGGER late ON app.late; DROP TRIGGER leave ON app.late",
			chores + ";CREATE CONSTRAINT TRIGGER late AFTER INSERT ON app.late INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION app.audit()",
			batchOf("chore", setOffLate)[:1], false},
	} {
		for _, way := range []string{"direct", "PgBouncer"} {
			t.Run(c.name+", "+way, func(t *testing.T) {
				j, url, _ := newTenants(t)
				must(j.app.Exec(j.ctx, c.before))(j)
				s := must(store.Open(j.ctx, j.preparedSource(way, url, []postgres.Option{postgres.WithSessionSettings("app.region")})))(j)
				defer s.Close()
				j.applyAll(s, "before", "SELECT", "SELECT")
				must(j.app.Exec(j.ctx, c.migration))(j)
				j.compareStoreWithPgx(s, c.shares, [][]script{c.batch})
			})
		}
	}
}

func TestPostgresATriggerOfATemporaryTableFiresOnTime(t *testing.T) {
	t.Parallel()
	const create = `CREATE FUNCTION app.prepare(timing text,action text) RETURNS void LANGUAGE plpgsql AS $$BEGIN
		CREATE TEMP TABLE errands(id text,statement text);
		EXECUTE format('CREATE CONSTRAINT TRIGGER errand AFTER INSERT ON errands %s FOR EACH ROW EXECUTE FUNCTION app.%s()',timing,action); END$$`
	immediate := batchOf("immediate", "SELECT app.prepare('DEFERRABLE','audit'),$1::text", "INSERT INTO errands VALUES($1)", noteLook)
	settingOff := batchOf("deferred", "SELECT app.prepare('INITIALLY DEFERRED','chore'),$1::text", strings.Replace(setOffLate, "app.chores", "errands", 1))
	for _, way := range []string{"direct", "PgBouncer"} {
		t.Run(way, func(t *testing.T) {
			j, url, _ := newTenants(t)
			must(j.app.Exec(j.ctx, chores+";"+create))(j)
			source := j.preparedSource(way, url, []postgres.Option{postgres.WithSessionSettings("app.region")})
			j.compareWithPgx(source, false, [][]script{immediate, settingOff})
		})
	}
}

func TestPostgresWhatTheTriggerOfAPartitionSetsOffRunsLast(t *testing.T) {
	t.Parallel()
	const errands = `CREATE TABLE app.errands(id text,statement text) PARTITION BY LIST(id);
		CREATE TABLE app.other_errands PARTITION OF app.errands DEFAULT;
		CREATE CONSTRAINT TRIGGER errand AFTER INSERT ON app.errands INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION app.chore()`
	j, url, _ := newTenants(t)
	must(j.app.Exec(j.ctx, chores+";"+errands))(j)
	batch := batchOf("errand", strings.Replace(setOffLate, "app.chores", "app.errands", 1))
	j.compareWithPgx(j.preparedSource("direct", url, nil), false, [][]script{batch})
}

// Partitions are the quickest way to many tables, and each gets its parent's keys and triggers.
const manyPartitions = `DO $$BEGIN FOR i IN 1..501 LOOP
	EXECUTE format('CREATE TABLE app.part_%1$s PARTITION OF app.many FOR VALUES IN (%1$s)',i);
END LOOP; END$$`

func TestPostgresDeferredTriggersAmongManyTables(t *testing.T) {
	t.Parallel()
	const childBeforeParent = "INSERT INTO app.chores VALUES($1::text,format('INSERT INTO app.children VALUES(%1$L); INSERT INTO app.parents VALUES(%1$L)',$1::text))"
	const createMany = "CREATE TABLE app.one(id int PRIMARY KEY); CREATE TABLE app.many(n int,id int %s) PARTITION BY LIST(n);"
	const auditMany = "CREATE CONSTRAINT TRIGGER audit AFTER INSERT ON app.many INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION app.audit();"
	for _, c := range []struct {
		name, ddl                      string
		triggeredShare, unrelatedShare bool
	}{
		{"some keys", deferredKeys(20), true, true},
		{"too many keys", fmt.Sprintf(createMany, "REFERENCES app.one INITIALLY DEFERRED") + manyPartitions, false, true},
		{"too many triggers", fmt.Sprintf(createMany, "") + auditMany + manyPartitions, false, false},
		{"too many names", strings.Replace(deferredKeys(101), "INITIALLY DEFERRED", "DEFERRABLE", 1), false, false},
	} {
		t.Run(c.name, func(t *testing.T) {
			j, url, _ := newTenants(t)
			must(j.app.Exec(j.ctx, chores+";"+c.ddl))(j)
			s := must(store.Open(j.ctx, j.preparedSource("direct", url, nil)))(j)
			defer s.Close()
			j.compareStoreWithPgx(s, c.unrelatedShare, [][]script{batchOf("unrelated", noteLook)})
			j.compareStoreWithPgx(s, c.triggeredShare, [][]script{batchOf("plain", "INSERT INTO app.late VALUES($1)", "INSERT INTO app.soon VALUES($1)", noteLook)})
			j.compareStoreWithPgx(s, false, [][]script{batchOf("trigger", setOffLate), batchOf("key", childBeforeParent)})
		})
	}
}

func TestPostgresACatalogThatIsHiddenIsReported(t *testing.T) {
	t.Parallel()
	j, url, role := newTenants(t)
	must(j.app.Exec(j.ctx, "GRANT ALL ON SCHEMA public TO "+role+"; REVOKE SELECT ON pg_constraint FROM PUBLIC"))(j)
	defer func() { must(j.app.Exec(j.ctx, "DROP OWNED BY "+role))(j) }()
	var log testkit.Buffer
	s := must(store.Open(j.ctx, sharingServer(url+"&role="+role, postgres.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))))(j)
	defer s.Close()
	outcomes := j.throughBatches(s, false, [][]script{batchOf("a", "INSERT INTO app.late VALUES($1)", "INSERT INTO app.soon VALUES($1)", noteLook)})
	for id, o := range outcomes {
		var order []string
		for _, seen := range o.seen {
			order = append(order, strings.Fields(seen)[0])
		}
		if got := strings.Join(order, " "); o.err != nil || got != "soon look late" {
			t.Errorf("%s: %q (%v)", id, got, o.err)
		}
	}
	if n := strings.Count(log.String(), "refuses to list deferrable constraints"); n != 1 {
		t.Errorf("%d warnings in %q", n, log.String())
	}
}
