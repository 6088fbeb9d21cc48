package shape

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strings"

	_ "github.com/jackc/pgx/v5/stdlib"
	_ "github.com/ncruces/go-sqlite3/driver"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
)

// carrying lets two definitions take turns in short bursts, since their difference is less than what a machine drifts.
func carrying(ctx context.Context, t *trial) error {
	define := func(name, tenant string, opts ...fleet.Option) {
		fleet.On(fleet.Define[counter](t.fleet, name, opts...), jobKind, func(ctx context.Context, s *fleet.Step[counter], _ job) error {
			if tenant == "" || fleet.Carried(ctx, "tenant") == tenant {
				s.State.count()
			}
			return nil
		})
	}
	define("without", "")
	define("carried", "acme", fleet.WithMiddleware(func(ctx context.Context, next func(context.Context) error) error { return next(ctx) }))
	t.background(ctx, t.fleet.Run)
	cases := []struct {
		name string
		ctx  context.Context
	}{{"without", ctx}, {"carried", fleet.Carry(ctx, "tenant", "acme")}}
	n, bursts, sent := t.scaled(1000), t.scaled(10), 0
	for round := -1; round < t.Rounds; round++ { // the first lets it take all slots
		var sums [2]span
		for burst := range 2 * bursts {
			which := (burst + 1) / 2 % 2 // 0, 1, 1, 0: neither is always first
			s, err := t.measure(ctx, func() error {
				c := cases[which]
				return sendEach(ctx, n, 0, func(i int) *actor.DoneFuture { return t.fleet.Send(c.ctx, c.name, id((sent+i)/2), jobKind, job{}) })
			})
			if err != nil {
				return err
			}
			sent += n + n%2
			for i, part := range s.cost {
				sums[which].cost[i] += part
			}
		}
		if round < 0 {
			continue
		}
		for i, c := range cases {
			t.column(c.name).costPer(sums[i], float64(n*bursts))
		}
		for i, name := range costNames {
			t.column("ratio").quotient(name, sums[1].cost[i], sums[0].cost[i])
		}
	}
	return t.verify(ctx, 2*n*bursts*(t.Rounds+1))
}

// invoice is a row of the application, and the payload of a job.
type invoice struct {
	Customer, Period string
	Cents            int
}

// sendAll compares whole transactions. The plain one fills a table with a primary key, 1,000 rows a statement on
// SQLite and all at once on PostgreSQL.
func sendAll(ctx context.Context, t *trial) error {
	db, err := t.openSQL()
	if err != nil {
		return err
	}
	defer db.Close()
	if _, err := db.ExecContext(ctx, "CREATE TABLE plain(id TEXT PRIMARY KEY,payload TEXT NOT NULL)"); err != nil {
		return err
	}
	n, made := t.scaled(2000), 0
	invoices := func(yield func(string, invoice) bool) {
		for end := made + n; made < end && yield(fmt.Sprintf("acme/invoice/%09d", made), invoice{id(made), "2026-11", made}); made++ {
		}
	}
	mail := fleet.NewMethod[invoice, struct{}](t.fleet, "mail", fleet.Start)
	cases := []struct {
		name  string
		write func(*sql.Tx) error
	}{
		{"insert", func(tx *sql.Tx) (err error) {
			var ids, payloads []string
			for id, in := range invoices {
				text, _ := json.Marshal(in) // strings and a number
				ids, payloads = append(ids, id), append(payloads, string(text))
			}
			if t.db.Engine == "postgres" {
				_, err = tx.ExecContext(ctx, "INSERT INTO plain SELECT * FROM unnest($1::text[],$2::text[])", ids, payloads)
				return err
			}
			for from := 0; from < n && err == nil; from += 1000 {
				var args []any
				for i := from; i < min(from+1000, n); i++ {
					args = append(args, ids[i], payloads[i])
				}
				_, err = tx.ExecContext(ctx, "INSERT INTO plain VALUES(?,?)"+strings.Repeat(",(?,?)", len(args)/2-1), args...)
			}
			return err
		}},
		{"SendAllTx", func(tx *sql.Tx) error { return mail.SendAllTx(ctx, tx, invoices) }},
	}
	const transactions = 10 // in a round, since a server's CPU time is counted in coarse steps
	for range t.Rounds {
		for _, c := range cases {
			s, err := t.measureAlone(ctx, func() (err error) {
				for i := 0; i < transactions && err == nil; i++ {
					err = inTransaction(ctx, db, c.write)
				}
				return err
			})
			if err != nil {
				return err
			}
			record := t.column(c.name)
			record("time_ms", millis(s.took)/transactions)
			for _, part := range []int{cpuTime, serverTime, allocations} {
				record(costNames[part], s.cost[part]/transactions)
			}
		}
	}
	t.compare()
	return t.expect(ctx, n*transactions*t.Rounds, "events were sent", "SELECT count(*) FROM quorate_inbox")
}

func inTransaction(ctx context.Context, db *sql.DB, write func(*sql.Tx) error) error {
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	if err := write(tx); err != nil {
		return errors.Join(err, tx.Rollback())
	}
	return tx.Commit()
}

// openSQL opens the database as an application would.
func (t *trial) openSQL() (*sql.DB, error) {
	switch t.db.Engine {
	case "postgres":
		return sql.Open("pgx", t.db.Where[0])
	case "sqlite":
		synchronous := "full"
		if t.db.Unsynced {
			synchronous = "normal"
		}
		return sql.Open("sqlite3", "file:"+url.PathEscape(t.db.Where[0])+"?_pragma=busy_timeout(60000)&_pragma=synchronous("+synchronous+")")
	}
	return nil, errors.New("rqlite has no transactions of the application")
}
