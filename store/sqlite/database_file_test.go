package sqlite

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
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
	const checksums = "page_size=1024"
	for _, layout := range []string{"page_size=4096", "page_size=512", "page_size=65536", "auto_vacuum=INCREMENTAL", checksums} {
		path := tempDB(t)
		db, err := sqlite3.Open(path)
		if err != nil {
			t.Fatal(err)
		}
		if err := db.Exec("PRAGMA " + layout + "; CREATE TABLE t(k INTEGER PRIMARY KEY,v TEXT); CREATE INDEX i ON t(v)"); err != nil {
			t.Fatal(err)
		}
		if layout == checksums {
			must(t, db.EnableChecksums("main"))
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

// unevenRows is how many rows fillUnevenly writes.
const unevenRows = 1000

// fillUnevenly writes rows that grow and shrink, so that SQLite moves them between pages. Each has its own secret.
func fillUnevenly(t *testing.T, db *sqlite3.Conn) {
	must(t, db.Exec("CREATE TABLE t(k INTEGER PRIMARY KEY,v TEXT,padding BLOB); CREATE INDEX i ON t(v); BEGIN"))
	random := rand.New(rand.NewPCG(1, 2))
	for range 3 * unevenRows {
		k := random.IntN(unevenRows)
		must(t, db.Exec(fmt.Sprintf("REPLACE INTO t VALUES(%d,'secret-%[1]d.',zeroblob(%d))", k, random.IntN(1<<random.IntN(11)))))
	}
	must(t, db.Exec("COMMIT"))
}

// wantNoSpareCopies fails if a file has a secret of fillUnevenly elsewhere than in its row and its index entry. Deleting
// the row would not reach that copy.
func wantNoSpareCopies(t *testing.T, path string) {
	t.Helper()
	content, err := os.ReadFile(path)
	must(t, err)
	if spare := bytes.Count(content, []byte("secret-")) - 2*int(number(t, open(t, path), "SELECT count(*) FROM t")); spare != 0 {
		t.Errorf("%s has %d spare copies", filepath.Base(path), spare)
	}
}

func TestAFileWithChecksumsAndItsBackupAreWholeAndHaveNoSpareCopies(t *testing.T) {
	testkit.Slow(t)
	path := tempDB(t)
	db, err := sqlite3.Open(fileURI(path, filesName) + "&_pragma=secure_delete(on)&_pragma=journal_mode(wal)")
	must(t, err)
	must(t, db.EnableChecksums("main"))
	fillUnevenly(t, db)
	// A backup that outgrows the cache writes its header last.
	must(t, db.Exec("CREATE TABLE large AS SELECT zeroblob(20000000) AS v"))
	must(t, db.Close())
	copied := filepath.Join(t.TempDir(), "copy.db")
	must(t, open(t, path).Backup(t.Context(), copied))
	for _, path := range []string{path, copied} {
		if n := number(t, open(t, path), "SELECT count(*) FROM pragma_quick_check WHERE quick_check<>'ok'"); n > 0 {
			t.Errorf("%s has %d faults", filepath.Base(path), n)
		}
		wantNoSpareCopies(t, path)
	}
}

// SQLite then writes parts of the new pages as if they were pages.
func TestChangingThePageSizeKeepsAllData(t *testing.T) {
	db, err := sqlite3.Open(fileURI(tempDB(t), filesName))
	must(t, err)
	defer db.Close()
	const value = "CAST(replace(hex(zeroblob(3000)),'00',char(13,1,1,0,1,1,1)) AS BLOB)"
	must(t, db.Exec("PRAGMA page_size=512; CREATE TABLE t(v); INSERT INTO t VALUES("+value+"); PRAGMA page_size=65536; VACUUM"))
	s, _, err := db.Prepare("SELECT v=" + value + " FROM t")
	must(t, err)
	defer s.Close()
	if !s.Step() || !s.ColumnBool(0) {
		t.Error("the value has changed:", s.Err())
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
