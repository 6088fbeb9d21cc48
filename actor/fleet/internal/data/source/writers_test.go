package source

import (
	"fmt"
	"net/url"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// The trigger stands for the time that a large event takes between its number and its first write.
func TestAWriterWithoutATransactionIDIsNotOvertaken(t *testing.T) {
	for name, through := range map[string]func(*testing.T, string) string{
		"direct":           func(_ *testing.T, url string) string { return url },
		"behind PgBouncer": func(t *testing.T, url string) string { return pgcluster.NewBouncer(t, url).URL },
	} {
		t.Run(name, func(t *testing.T) {
			url := postgrestest.Schema(t)
			r := newRig(t, through(t, url))
			slow, other := connect(t, url), connect(t, url)
			other.exec(insert, "first") // who takes a sequence's first number gets an id for that
			key := other.conn.PID()
			other.exec(`CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS $$BEGIN PERFORM pg_advisory_xact_lock(%d); RETURN NEW; END$$;`+
				`CREATE TRIGGER a BEFORE INSERT ON quorate_inbox FOR EACH ROW EXECUTE FUNCTION hold(); SELECT pg_advisory_lock(%[1]d)`, key)
			inserted := slow.conn.Exec(t.Context(), fmt.Sprintf(insert, "slow"))
			for other.exec(`SELECT last_value FROM quorate_inbox_seq_seq`) != "2" {
				time.Sleep(time.Millisecond)
			}
			r.run(30 * time.Second)
			other.exec(`SELECT pg_advisory_unlock(%d)`, key)
			must(t, inserted.Close())
			other.exec(insert, "later")
			r.run(5 * time.Second)
			r.wantDelivered(1, 2, 3)
		})
	}
}

// checkOrder lets a transaction insert an event, and end before and after the feed's MaxWriterWait has passed.
func checkOrder(r *rig, url, begin, end string) {
	r.Helper()
	long, other := connect(r.T, url), connect(r.T, url)
	var want []int64
	for i, lasts := range []time.Duration{20 * time.Second, 70 * time.Second} {
		long.exec(begin, fmt.Sprintf(insert, fmt.Sprint("long", i)))
		other.fill("order", 1, "0")
		r.run(lasts)
		long.exec("%s", end)
		if strings.HasPrefix(end, "PREPARE") {
			r.run(lasts)
			long.exec("COMMIT PREPARED 'p'")
		}
		other.fill("order", 1, "0")
		r.run(5 * time.Second)
		n := int64(3 * i)
		want = append(want, n+2, n+1, n+3)
	}
	r.wantDelivered(want...)
}

func TestLongWritersAreNotOvertaken(t *testing.T) {
	for name, c := range map[string]struct{ setUp, begin string }{
		"plain":          {"SELECT 1", "BEGIN; %s"},
		"in a savepoint": {"SELECT 1", "BEGIN; SAVEPOINT a; %s; RELEASE a; SAVEPOINT b; DELETE FROM quorate_inbox WHERE false; ROLLBACK TO b"},
		"the table does not own its sequence": {
			"ALTER TABLE quorate_inbox ALTER seq DROP IDENTITY; CREATE SEQUENCE s; ALTER TABLE quorate_inbox ALTER seq SET DEFAULT nextval('s')", "BEGIN; %s"},
	} {
		t.Run(name, func(t *testing.T) {
			url := postgrestest.Schema(t)
			r := newRig(t, url)
			connect(t, url).exec("%s", c.setUp)
			checkOrder(r, url, c.begin, "COMMIT")
		})
	}
}

func TestAPreparedWriterIsNotOvertaken(t *testing.T) {
	url := pgcluster.NewPrimary(t, "-c", "max_prepared_transactions=1").URL()
	checkOrder(newRig(t, url), url, "BEGIN; %s", "PREPARE TRANSACTION 'p'")
}

// asRole returns the URL for a new role that may use the tables, and nothing else.
func asRole(t *testing.T, admin string) string {
	u, err := url.Parse(admin)
	must(t, err)
	s := connect(t, admin)
	if s.exec(`SELECT current_setting('is_superuser')`) != "on" {
		t.Skip("it takes a superuser")
	}
	newRig(t, admin) // makes the tables
	role, schema := fmt.Sprint("quorate_test_", time.Now().UnixNano()), s.exec(`SELECT current_schema()`)
	s.exec(`CREATE ROLE %s LOGIN PASSWORD 'a-long-word'; GRANT USAGE ON SCHEMA %s TO %[1]s; GRANT SELECT,INSERT,UPDATE,DELETE ON ALL TABLES IN SCHEMA %[2]s TO %[1]s`, role, schema)
	t.Cleanup(func() { s.exec(`DROP OWNED BY %s; DROP ROLE %[1]s`, role) })
	u.User = url.UserPassword(role, "a-long-word")
	return u.String()
}

func TestAPlainRoleSeesTheWritersOfOthers(t *testing.T) {
	url := postgrestest.Schema(t)
	r := newRig(t, asRole(t, url))
	if checkOrder(r, url, "BEGIN; %s", "COMMIT"); r.log.String() != "" {
		t.Error(&r.log)
	}
}

// interrupted lets something happen between a probe's snapshot and its look at the locks.
type interrupted struct {
	feed.Source
	between func()
}

func (s interrupted) Probe(q feed.ProbeQuery) (*feed.Probe, error) {
	p, err := s.Source.Probe(q)
	if err != nil || !q.Writers {
		return p, err
	}
	s.between()
	later, err := s.Source.Probe(q)
	if err == nil {
		p.Writers = later.Writers
	}
	return p, err
}

func (s interrupted) Poll(question *feed.ProbeQuery, q store.InboxQuery) (feed.Page, error) {
	return feed.PollInTwoRequests(s, question, q)
}

// Without the sequence, the probe tells of no row and of no writer.
func TestAWriterThatEndsDuringAProbeIsRead(t *testing.T) {
	url := postgrestest.Schema(t)
	r, long, other := newRig(t, asRole(t, url)), connect(t, url), connect(t, url)
	long.exec("BEGIN;"+insert, "long")
	other.fill("other", 1, "0")
	r.run(5 * time.Second)
	other.exec("DELETE FROM quorate_inbox")
	r.source = interrupted{r.source, sync.OnceFunc(func() { long.exec("COMMIT") })}
	r.run(5 * time.Second)
	r.wantDelivered(1)
}

func TestHiddenLocksAreReportedAndDoneWithout(t *testing.T) {
	for _, right := range []string{"SELECT ON pg_locks", "EXECUTE ON FUNCTION pg_lock_status()"} {
		url := postgrestest.Database(t)
		connect(t, url).exec(`REVOKE %s FROM PUBLIC`, right)
		r := newRig(t, asRole(t, url))
		if checkOrder(r, url, "BEGIN; %s", "COMMIT"); strings.Count(r.log.String(), "GRANT SELECT ON pg_locks") != 1 {
			t.Errorf("without %s, the log has %q", right, &r.log)
		}
	}
}

func TestASequenceWithACacheIsReported(t *testing.T) {
	url := postgrestest.Schema(t)
	newRig(t, url)
	s := connect(t, url)
	s.exec(`ALTER TABLE quorate_inbox ALTER seq SET CACHE 20`)
	const cure = `ALTER TABLE quorate_inbox ALTER seq SET CACHE 1`
	if log := newRig(t, url).log.String(); !strings.Contains(log, cure) {
		t.Errorf("the log has %q", log)
	}
	s.exec(cure)
	if log := newRig(t, url).log.String(); log != "" {
		t.Error(log)
	}
}

func TestOtherTransactionsMakeNoPollReread(t *testing.T) {
	for name, sql := range map[string]string{
		"in another database":        "SELECT pg_current_xact_id()",
		"that writes another table":  "CREATE TABLE t(n int); INSERT INTO t VALUES(1)",
		"that only removes events":   "DELETE FROM quorate_inbox WHERE false",
		"that looks at the sequence": "SELECT pg_sequence_last_value('quorate_inbox_seq_seq')",
	} {
		t.Run(name, func(t *testing.T) {
			url := postgrestest.Schema(t)
			r, sender := newRig(t, url), connect(t, url)
			if name == "in another database" {
				url = postgrestest.Database(t)
			}
			connect(t, url).exec("BEGIN; %s", sql)
			const rounds, each = 10, 20
			for range rounds {
				sender.fill("other", 1, "0") // without a gap, the feed needs no watermark
				sender.fill("order", each, "0")
				r.run(3 * time.Second)
			}
			if len(r.delivered) != rounds*each || r.puts > 3*rounds*each {
				t.Errorf("%d events of %d were read %d times", len(r.delivered), rounds*each, r.puts)
			}
		})
	}
}
