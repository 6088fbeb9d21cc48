package sqlite

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"github.com/ncruces/go-sqlite3"
)

func TestCommitWritesTheLogAtOnce(t *testing.T) {
	e := openFaulty(t, new(bytes.Buffer))
	var calls string
	write, sync := func([]byte) error { calls += "w"; return nil }, func() error { calls += "s"; return nil }
	walWrite.Store(&write)
	walSync.Store(&sync)
	for _, want := range []string{"ws", "wsws"} { // the second time with a new header
		calls = ""
		if exec(t, e, put(want, strings.Repeat("x", 50_000))); calls != want {
			t.Errorf("writes and syncs: %s, want %s", calls, want)
		}
		configure(t, e, "wal_checkpoint(RESTART)")
	}
}

// A copy of the files is what a crash of the process would leave. The transaction outgrows the cache,
// so COMMIT goes back in the log to replace pages and checksums.
func TestCommittedLogIsWhole(t *testing.T) {
	for _, c := range []struct {
		durability Durability
		padded     bool
	}{{Full, false}, {Full, true}, {Normal, false}} {
		path, crashed := tempDB(t), tempDB(t)
		e := open(t, path, WithDurability(c.durability))
		if _, err := e.writer.conn.db.FileControl("", sqlite3.FCNTL_POWERSAFE_OVERWRITE, !c.padded); err != nil {
			t.Fatal(err)
		}
		define(t, e, "CREATE TABLE kv(k INTEGER PRIMARY KEY,v)")
		configure(t, e, "cache_size=10")
		exec(t, e, st("WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM c WHERE i<100) INSERT INTO kv SELECT i,printf('%3000d',0) FROM c"),
			st("UPDATE kv SET v=printf('%3000d',1)"))
		exec(t, e, put("0", 1))
		for _, suffix := range []string{"", "-wal"} {
			data, err := os.ReadFile(path + suffix)
			if err == nil {
				err = os.WriteFile(crashed+suffix, data, 0o600)
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		for _, e := range []*Engine{e, open(t, crashed)} {
			if n := number(t, e, "SELECT sum(CAST(v AS INTEGER)) FROM kv"); n != 101 {
				t.Errorf("%+v: the sum is %d, want 101", c, n)
			}
		}
	}
}
