package client_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func returning(sql string) engine.Statement { return engine.Statement{SQL: sql, Returning: true} }

// reportVersion makes all responses name that version, until the fault is removed. It stands for a node that is
// replaced by another release, or for a proxy that drops the header.
func reportVersion(c *rqlitetest.Cluster, version string) *rqlitetest.Fault {
	return c.Inject(rqlitetest.Match{}, rqlitetest.Edit(func(r *rqlitetest.Response) {
		if r.Header == nil {
			r.Header = make(map[string][]string)
		}
		r.Header.Set("X-Rqlite-Version", version)
	}))
}

// The statements are marked as Quorate's own, since the application's would be refused beforehand.
func TestVerdictOfARefusedStatementBesideReturning(t *testing.T) {
	const taken = `INSERT INTO t (id) VALUES ('taken')`
	other := count("other")[0]
	for name, test := range map[string]struct {
		stmts []engine.Statement
		// continues says that a server before 9.4.2 commits the other statement.
		continues bool
	}{
		"a plain statement is refused":   {[]engine.Statement{other, returning(`UPDATE t SET n=n RETURNING id`), {SQL: taken}}, false},
		"its text only has the word":     {[]engine.Statement{other, {SQL: taken + ` -- RETURNING id`}}, false},
		"the first one with RETURNING":   {[]engine.Statement{returning(taken + ` RETURNING id`), other}, true},
		"the last one with RETURNING":    {[]engine.Statement{other, returning(taken + ` RETURNING id`)}, true},
		"its caller did not ask for any": {[]engine.Statement{other, {SQL: taken + ` returning id`}}, true},
	} {
		for release, isOld := range map[string]bool{"v8.43.4": true, "v9.4.1": true, "v9.4.2": false} {
			t.Run(name+"/"+release, func(t *testing.T) {
				inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
					upgraded := reportVersion(c, "v10.2.7")
					e := open(t, c) // What Open sees must not matter.
					upgraded.Remove()
					if _, err := c.Exec(t.Context(), taken); err != nil {
						t.Fatal(err)
					}
					wantKind, wantApplied := engine.ErrNotApplied, int64(0)
					if isOld && test.continues {
						wantKind, wantApplied = engine.ErrOutcomeUnknown, 1
					}
					_, err := e.Exec(enginectx.ByIndex.Mark(t.Context()), test.stmts)
					wantKinds(t, err, wantKind)
					if got := applied(t, c, "other"); got != wantApplied {
						t.Errorf("the other statement was applied %d times, want %d", got, wantApplied)
					}
				}, rqlitetest.Emulate(release))
			})
		}
	}
}

func TestResultsAfterARefusalMakeTheOutcomeUnknown(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		reportVersion(c, "v10.2.7")
		_, err := e.Exec(enginectx.ByIndex.Mark(t.Context()), []engine.Statement{returning(`INSERT INTO nowhere VALUES (1) RETURNING id`), count("a")[0]})
		wantKinds(t, err, engine.ErrOutcomeUnknown)
	}, rqlitetest.Emulate("v8.43.4"))
}

// checkReturnedBlobs checks that RETURNING gives the stored value or an error. It reports whether it gave all values.
func checkReturnedBlobs(t *testing.T, e *client.Engine) (isComplete bool) {
	if err := e.Define(t.Context(), []string{`CREATE TABLE files(body BLOB, owner UUID, name TEXT)`}); err != nil {
		t.Fatal(err)
	}
	isComplete = true
	for _, column := range []string{"body", "owner"} {
		for _, want := range []engine.Value{engine.Blob("\x00\xff"), engine.Text("AP8=")} {
			insert := returning(`INSERT INTO files(` + column + `) VALUES(?) RETURNING ` + column)
			insert.Args = []engine.Value{want}
			got, err := e.Exec(t.Context(), []engine.Statement{insert})
			if problem, ok := errors.AsType[*client.DecodeError](err); ok && strings.Contains(problem.Problem, "hex(x)") {
				wantKinds(t, err, engine.ErrApplied)
				isComplete = false
			} else if err != nil || got[0].Values[0] != want {
				t.Errorf("%s: %v, %v, want %v", column, got, err, want)
			}
		}
	}
	// The error's advice works, and values that cannot be blobs are not refused.
	for sql, want := range map[string][]engine.Value{
		`INSERT INTO files VALUES(x'00ff','abcd','abcd') RETURNING hex(body), CAST(owner AS TEXT), name`: testkit.Values("00FF", "abcd", "abcd"),
		`INSERT INTO files VALUES('{}','a-b',NULL) RETURNING body, owner`:                                testkit.Values("{}", "a-b"),
	} {
		got, err := e.Exec(t.Context(), []engine.Statement{returning(sql)})
		if err != nil || !slices.Equal(got[0].Values, want) {
			t.Errorf("%v, %v", got, err)
		}
	}
	return isComplete
}

func TestReturningGivesBlobsOrAnError(t *testing.T) {
	for release, want := range map[string]bool{"v8.43.4": false, "v9.1.3": false, "v9.2.0": true} {
		inBubble(t, func(t *testing.T, _ *rqlitetest.Cluster, e *client.Engine) {
			if got := checkReturnedBlobs(t, e); got != want {
				t.Errorf("%s: all values were returned: %t, want %t", release, got, want)
			}
		}, rqlitetest.Emulate(release))
	}
	t.Run("real", func(t *testing.T) {
		_, e := realCluster(t)
		checkReturnedBlobs(t, e)
	})
}

// Servers before 8.22.0 do not know the parameter blob_array, and send base64.
func TestQueriesReadBlobsOfOldServers(t *testing.T) {
	for release, want := range map[string]engine.Value{"v8.21.3": engine.Blob("\x00\xff"), "v8.22.0": engine.Text("AP8=")} {
		inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
			c.Inject(rqlitetest.Match{Kind: rqlitetest.KindQuery}, rqlitetest.Edit(func(r *rqlitetest.Response) {
				r.Body = []byte(`{"results":[{"columns":["body"],"types":["blob"],"values":[["AP8="]]}]}`)
			}))
			got, err := e.Query(t.Context(), engine.Weak, selectOne)
			if err != nil || got[0].Values[0] != want {
				t.Errorf("%s: %v, %v, want %v", release, got, err, want)
			}
		}, rqlitetest.Version(release))
	}
}

func TestMissingRowsAreExplained(t *testing.T) {
	for release, want := range map[string]string{
		"v7.21.4": "it is rqlite 7.21.4, and this needs rqlite 8.23.0 or later",
		"v8.43.4": "parser",
	} {
		inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
			_, err := e.Exec(t.Context(), []engine.Statement{
				returning(`WITH h AS MATERIALIZED (SELECT 'a') INSERT INTO t (id, n) SELECT *, 1 FROM h RETURNING id`),
			})
			wantKinds(t, err, engine.ErrApplied, engine.ErrProtocol)
			if err == nil || !strings.Contains(err.Error(), want) || applied(t, c, "a") != 1 {
				t.Errorf("%s: %v, want %q", release, err, want)
			}
		}, rqlitetest.Emulate(release))
	}
}

func TestOnlyServersWithoutReturningGetSingleRows(t *testing.T) {
	for reported, want := range map[string]int{"v7.21.4": 1, "7": 1, "v8.22.2": 1, "v8.23.0": 1024, "v8.43.4": 1024, "8": 1024} {
		inBubble(t, func(t *testing.T, _ *rqlitetest.Cluster, e *client.Engine) {
			if got := e.Traits().RowsPerStatement; got != want {
				t.Errorf("%s: %d rows per statement, want %d", reported, got, want)
			}
		}, rqlitetest.Version(reported))
	}
}
