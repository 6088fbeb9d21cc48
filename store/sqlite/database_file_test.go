package sqlite

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// The values look like the headers of b-tree pages, wherever an overflow page begins.
func TestClearingUnallocatedSpaceKeepsAllData(t *testing.T) {
	testkit.Slow(t)
	for _, layout := range []string{"page_size=4096", "page_size=512", "page_size=65536", "auto_vacuum=INCREMENTAL"} {
		path := tempDB(t)
		db, err := sqlite3.Open(path)
		if err != nil {
			t.Fatal(err)
		}
		if err := db.Exec("PRAGMA " + layout + "; CREATE TABLE t(k INTEGER PRIMARY KEY,v TEXT); CREATE INDEX i ON t(v)"); err != nil {
			t.Fatal(err)
		}
		db.Close()
		e, random, want := open(t, path, WithDurability(Normal)), rand.New(rand.NewPCG(1, 2)), make(map[int]string)
		for range 20 {
			var writes []engine.Statement
			for range 100 {
				k := random.IntN(300)
				want[k] = strings.Repeat("\r\n\x02\x01\x01\x01\x01", random.IntN(1<<random.IntN(12)))
				writes = append(writes, testkit.Statement("REPLACE INTO t VALUES(?,?)", k, want[k]))
			}
			if _, err := e.Exec(enginectx.EmptyLog.Mark(t.Context()), writes); err != nil {
				t.Fatal(err)
			}
		}
		e.Close()
		e = open(t, path)
		if n := number(t, e, "SELECT count(*) FROM pragma_integrity_check WHERE integrity_check<>'ok'"); n > 0 {
			t.Errorf("%s: the database has %d faults", layout, n)
		}
		for k, v := range want {
			if number(t, e, "SELECT count(*) FROM t WHERE k=? AND v=?", k, v) != 1 {
				t.Fatalf("%s: row %d has changed", layout, k)
			}
		}
	}
}

func TestPointerMapHasNoUnallocatedSpace(t *testing.T) {
	page := append([]byte{2, 0, 0, 0, 0}, bytes.Repeat([]byte{5, 0, 0, 0, 3}, 819)...)[:4096]
	if from, to := unallocated(page); from != to {
		t.Errorf("bytes %d to %d would be cleared", from, to)
	}
}

// BenchmarkQueue inserts rows and deletes them later, which is where secure_delete has the most to overwrite.
func BenchmarkQueue(b *testing.B) {
	const batch, backlog = 16, 1024
	for _, size := range []int{512, 32 << 10} {
		b.Run(fmt.Sprint(size), func(b *testing.B) {
			e := benchOpen(b, filepath.Join(b.TempDir(), "bench.db"))
			data, next := strings.Repeat("x", size), 0
			for b.Loop() {
				var stmts []engine.Statement
				for range batch {
					stmts = append(stmts,
						testkit.Statement(benchUpsert, fmt.Sprintf("%032x", next), "definition", data, 1),
						testkit.Statement("DELETE FROM executions WHERE id=?", fmt.Sprintf("%032x", next-backlog)))
					next++
				}
				if _, err := e.Exec(context.Background(), stmts); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
