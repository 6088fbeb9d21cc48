package rqlitetest

import (
	"net/http"
	"strings"
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// versionOf returns the version that a server reports, without the leading v.
func versionOf(t *testing.T, url string) string {
	resp, err := http.Get(url + "/readyz")
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	return strings.TrimPrefix(resp.Header.Get("X-Rqlite-Version"), "v")
}

// rqlite8Script has writes, and the results that rqlite 8.43.4 gives. Later writes see the earlier ones.
var rqlite8Script = []struct{ request, results string }{
	{`"CREATE TABLE t(name TEXT, key TEXT, body BLOB, UNIQUE(name,key))"`, `{}`},
	{
		`"INSERT INTO t VALUES('a','k',x'00ff') RETURNING body"`,
		`{"columns":["body"],"types":["blob"],"values":[["AP8="]]}`,
	},
	{
		`"INSERT INTO t VALUES('a','k',NULL) RETURNING name","INSERT INTO t VALUES('b','k',NULL)"`,
		`{"error":"UNIQUE constraint failed: t.name, t.key"},{"last_insert_id":2,"rows_affected":1}`,
	},
	{
		`"INSERT INTO t VALUES('c','k',NULL) RETURNING name","INSERT INTO t VALUES('b','k',NULL)","DELETE FROM t"`,
		`{"columns":["name"],"types":["text"],"values":[["c"]]},{"error":"UNIQUE constraint failed: t.name, t.key"}`,
	},
	{
		`"WITH h AS MATERIALIZED (SELECT 'c' AS v) INSERT INTO t(name) SELECT v FROM h RETURNING name"`,
		`{"last_insert_id":3}`, // The count is still that of the previous statement.
	},
	{
		`"INSERT INTO t(name,key) VALUES('d','k') ON CONFLICT(name,key) DO NOTHING RETURNING name"`,
		`{"last_insert_id":4,"rows_affected":1}`,
	},
	{
		`"INSERT INTO t(name,key) VALUES('e','k') ON CONFLICT(name,\"key\") DO NOTHING RETURNING name"`,
		`{"columns":["name"],"types":["text"],"values":[["e"]]}`,
	},
	{
		"\"INSERT INTO t(`name`) VALUES('f') RETURNING name\"",
		`{"last_insert_id":6,"rows_affected":1}`,
	},
}

func TestQuirksOfRqlite8(t *testing.T) {
	play := func(t *testing.T, cl *http.Client, urls []string) {
		for _, step := range rqlite8Script {
			k := call{0, "POST", "/db/execute?transaction&blob_array", "application/json", "[" + step.request + "]"}
			got, _, _ := strings.Cut(answerOf(t, cl, urls, k), "\n")
			if want := `200 {"results":[` + step.results + `]}`; got != want {
				t.Errorf("%s%s", step.request, difference(got, want))
			}
		}
	}
	c := Start(t, Emulate("v8.43.4"))
	cl := client(t, c)
	t.Run("simulated", func(t *testing.T) { play(t, cl, c.URLs()) })
	t.Run("real", func(t *testing.T) {
		urls := startServers(t, testkit.Rqlited(t))
		if version := versionOf(t, urls[0]); version != "8.43.4" {
			t.Skipf("this is rqlite %s", version)
		}
		play(t, cl, urls)
	})
}

func TestEmulateNeedsARelease(t *testing.T) {
	if _, err := New(Emulate("8")); err == nil || !strings.Contains(err.Error(), `Emulate("8")`) {
		t.Errorf("got %v", err)
	}
}
