//go:build extra

package transfer

import (
	"context"
	"errors"
	"net"
	"net/url"
	"strings"
	"testing"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/compat"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestThroughABalancer(t *testing.T) {
	testkit.Slow(t)
	c := rqlitetest.Start(t, rqlitetest.Nodes(3), rqlitetest.LogLimit(0))
	leader, err := c.WaitLeader(t.Context())
	must(t, err)
	follower := c.Node(0)
	if follower == leader {
		follower = c.Node(1)
	}
	cluster, err := client.Open(t.Context(), []string{"http://balancer.test:4001"}, client.WithDialContext(func(ctx context.Context, network, addr string) (net.Conn, error) {
		if addr != "balancer.test:4001" {
			return nil, errors.New("no route to host")
		}
		return c.DialContext(ctx, network, follower.Addr())
	}))
	must(t, err)
	defer cluster.Close()
	source, back := small(t), newEngine(t, compat.SQLite)
	must(t, store.Migrate(t.Context(), source))
	for _, way := range [][2]engine.Engine{{source, cluster}, {source, cluster}, {cluster, back}} {
		if report, err := run(t, way[0], way[1]); err != nil || report.LeftOut != nil {
			t.Fatalf("%+v, %v", report, err)
		}
	}
	wantDump(t, back, dump(t, source))
	if len(compat.Texts(t, cluster, `SELECT token FROM quorate_forwarded`)) == 0 {
		t.Error("no write was forwarded")
	}
}

// The source has given out 41 numbers, and has no event left.
func TestNumbersGoOnOrTheCopyIsRefused(t *testing.T) {
	const (
		used   = `SELECT setval('quorate_inbox_seq_seq',41);`
		reader = `REVOKE ALL ON ALL TABLES IN SCHEMA $schema FROM $app;REVOKE ALL ON ALL SEQUENCES IN SCHEMA $schema FROM $app;GRANT SELECT ON ALL TABLES IN SCHEMA $schema TO $app;`
		grant  = `GRANT SELECT ON ALL SEQUENCES IN SCHEMA $schema TO $app;`
	)
	for name, c := range map[string]struct {
		sql  string
		want error
	}{
		"the application's role":  {used + `INSERT INTO quorate_migrations VALUES('sequences from 41',0)`, nil},
		"a reader":                {used + reader + grant, nil},
		"a reader of tables only": {used + reader, engine.ErrUnauthorized},
		"a restarted sequence":    {`ALTER TABLE quorate_inbox ALTER seq RESTART 42;` + reader + grant, nil},
		"a logical subscriber":    {`INSERT INTO quorate_sent(token) VALUES('t')`, engine.ErrSchema},
		"hidden rows":             {used + `ALTER TABLE executions ENABLE ROW LEVEL SECURITY`, engine.ErrUnauthorized},
	} {
		t.Run(name, func(t *testing.T) {
			roles := compat.NewRoles(t)
			must(t, store.Migrate(t.Context(), roles.Owner.Open(t)))
			u, err := url.Parse(roles.App.Address)
			must(t, err)
			roles.Owner.Script(t, strings.NewReplacer("$app", u.User.Username(), "$schema", u.Query().Get("search_path")).Replace(c.sql))
			target := newEngine(t, compat.SQLite)
			_, err = run(t, roles.App.Open(t), target)
			if c.want != nil {
				testkit.WantErr(t, err, c.want)
				return
			}
			must(t, err)
			exec(t, target, insertEvent, `{}`)
			if got := compat.Texts(t, target, `SELECT ''||seq FROM quorate_inbox`); got[0] != "42" {
				t.Errorf("the next event is number %s", got[0])
			}
		})
	}
}
