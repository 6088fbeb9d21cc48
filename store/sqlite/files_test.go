package sqlite

import (
	"bytes"
	"context"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

func TestOpenCanRequireAFile(t *testing.T) {
	path := tempDB(t)
	for _, opt := range []Option{WithMustExist(), WithReadOnly()} {
		if e, err := Open(path, opt); err == nil {
			e.Close()
			t.Error("a file that is not there was opened")
		} else {
			wantErr(t, err, fs.ErrNotExist, engine.ErrUnavailable, engine.ErrNotApplied)
		}
	}
	if _, err := os.Stat(path); err == nil {
		t.Error("a file was created")
	}
	exec(t, openKV(t, path), put("a", 1))
	exec(t, open(t, path, WithMustExist()), put("b", 1))
}

// What another application has made is not changed by opening, asking and closing.
func TestOpenLeavesOthersDatabasesAsTheyAre(t *testing.T) {
	path := tempDB(t)
	e := openKV(t, path)
	exec(t, e, put("a", 1))
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
	asRollback(t, path)
	before, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	e = open(t, path)
	if n := number(t, e, "SELECT count(*) FROM kv"); n != 1 {
		t.Errorf("%d rows", n)
	}
	if err := e.Ping(t.Context()); err != nil {
		t.Error(err)
	}
	if err := e.Close(); err != nil {
		t.Fatal(err)
	}
	if after, _ := os.ReadFile(path); !bytes.Equal(before, after) {
		t.Error("the file has changed")
	}
	// The first write makes it ours.
	e = open(t, path)
	number(t, e, "SELECT count(*) FROM kv")
	exec(t, e, put("b", 1))
	if mode := exec(t, e, st("PRAGMA journal_mode"))[0].Values[0]; mode != engine.Text("wal") {
		t.Errorf("journal mode %v", mode)
	}
	if n := number(t, e, "SELECT count(*) FROM kv"); n != 2 {
		t.Errorf("%d rows", n)
	}
}

// asRollback makes a database look like that of a program that does not use WAL mode.
func asRollback(t *testing.T, path string) {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	b[18], b[19] = 1, 1
	if err := os.WriteFile(path, b, 0o600); err != nil {
		t.Fatal(err)
	}
}

// skipUnlessOpenFilesMove skips the rest of a test that renames or deletes an open file.
func skipUnlessOpenFilesMove(t *testing.T) {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skip("Windows does not let an open file be moved or deleted")
	}
}

func TestNoCommitIsAcknowledgedAfterTheFileWasMoved(t *testing.T) {
	skipUnlessOpenFilesMove(t)
	for name, lose := range map[string]func(t *testing.T, path string){
		"moved":   func(t *testing.T, path string) { must(t, os.Rename(path, path+".moved")) },
		"deleted": func(t *testing.T, path string) { must(t, os.Remove(path)) },
		"replaced": func(t *testing.T, path string) {
			for _, suffix := range []string{"", "-wal", "-shm"} {
				must(t, os.Rename(path+suffix, path+".moved"+suffix))
			}
			exec(t, openKV(t, path), put("theirs", 1))
		},
		"folder moved": func(t *testing.T, path string) {
			must(t, os.Rename(filepath.Dir(path), filepath.Dir(path)+".moved"))
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "folder")
			must(t, os.Mkdir(dir, 0o700))
			path := filepath.Join(dir, "q.db")
			e := openKV(t, path)
			exec(t, e, put("before", 1))
			tx, err := e.Begin(t.Context())
			must(t, err)
			_, err = tx.Exec(t.Context(), []engine.Statement{put("within", 1)})
			must(t, err)
			lose(t, path)

			wantErr(t, tx.Commit(t.Context()), ErrMoved, engine.ErrUnavailable, engine.ErrNotApplied)
			_, err = e.Exec(t.Context(), []engine.Statement{put("after", 1)})
			wantErr(t, err, ErrMoved, engine.ErrUnavailable, engine.ErrNotApplied)
			wantErr(t, e.Define(t.Context(), []string{"CREATE TABLE x (y)"}), ErrMoved)
			wantErr(t, e.Ping(t.Context()), ErrMoved)
			// A connection that is opened now must not lead to another file.
			e.readers.idle = nil
			if _, err = e.Query(t.Context(), engine.Linearizable, []engine.Statement{st("SELECT 1")}); err == nil {
				t.Error("a new connection was opened")
			}
			must(t, e.Close())

			if name == "replaced" {
				other := open(t, path)
				if n := number(t, other, "SELECT count(*) FROM kv WHERE k = 'theirs'"); n != 1 {
					t.Error("closing the moved database harmed the one in its place")
				}
			}
			if name == "moved" {
				must(t, os.Rename(path+".moved", path))
				if n := number(t, open(t, path), "SELECT count(*) FROM kv"); n != 1 {
					t.Errorf("%d rows in the file that was moved, want 1", n)
				}
			}
		})
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestReadOnly(t *testing.T) {
	path := tempDB(t)
	files := func() int {
		entries, err := os.ReadDir(filepath.Dir(path))
		must(t, err)
		return len(entries)
	}
	writer := openKV(t, path)
	exec(t, writer, put("a", 1))
	must(t, writer.Close())

	// A file at rest is read without anything beside it.
	e := open(t, path, WithReadOnly())
	if n := number(t, e, "SELECT count(*) FROM kv"); n != 1 {
		t.Errorf("%d rows", n)
	}
	if n := files(); n != 1 {
		t.Errorf("%d files", n)
	}
	must(t, e.Ping(t.Context()))
	for name, write := range map[string]func() error{
		"exec":   func() error { _, err := e.Exec(t.Context(), []engine.Statement{put("b", 1)}); return err },
		"define": func() error { return e.Define(t.Context(), []string{"CREATE TABLE x (y)"}) },
		"begin":  func() error { _, err := e.Begin(t.Context()); return err },
	} {
		err := write()
		if err == nil {
			t.Fatalf("%s: no error", name)
		}
		wantErr(t, err, engine.ErrReadOnly, engine.ErrNotApplied)
	}

	// A process that begins to write is followed, commit by commit.
	writer = openKV(t, path)
	for i := range 20 {
		exec(t, writer, put(string(rune('b'+i)), 1))
		if n := number(t, e, "SELECT count(*) FROM kv"); n != int64(i+2) {
			t.Errorf("%d rows, want %d", n, i+2)
		}
	}
	must(t, writer.Close())
	if n := number(t, e, "SELECT count(*) FROM kv"); n != 21 {
		t.Errorf("%d rows after the writer has gone", n)
	}
	must(t, e.Close())

	// What a crash has left in the log is read too.
	writer = openKV(t, path)
	exec(t, writer, put("in the log", 1))
	crashed := filepath.Join(t.TempDir(), "crashed.db")
	for _, suffix := range []string{"", "-wal"} {
		b, err := os.ReadFile(path + suffix)
		must(t, err)
		must(t, os.WriteFile(crashed+suffix, b, 0o600))
	}
	if n := number(t, open(t, crashed, WithReadOnly()), "SELECT count(*) FROM kv"); n != 22 {
		t.Errorf("%d rows after a crash, want 22", n)
	}
}

func TestResponsesAreBounded(t *testing.T) {
	e := openKV(t, tempDB(t), WithMaxResponse(100_000), WithReaders(1))
	rows := "WITH RECURSIVE c(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM c) SELECT i FROM c"
	for range 3 {
		for _, sql := range []string{rows, "SELECT zeroblob(200000)", "SELECT printf('%200000d', 1)"} {
			_, err := e.Query(context.Background(), engine.Linearizable, []engine.Statement{st(sql)})
			wantErr(t, err, engine.ErrTooLarge, engine.ErrNotApplied)
		}
		// All statements of a call share the limit.
		half := st("SELECT printf('%60000d', 1)")
		if n := len(query(t, e, half)); n != 1 {
			t.Errorf("%d results", n)
		}
		_, err := e.Query(context.Background(), engine.Linearizable, []engine.Statement{half, half})
		wantErr(t, err, engine.ErrTooLarge)
		_, err = e.Exec(context.Background(), []engine.Statement{st("INSERT INTO kv VALUES ('a', printf('%200000d', 1)) RETURNING v")})
		wantErr(t, err, engine.ErrTooLarge, engine.ErrNotApplied)
	}
	if n := number(t, e, "SELECT count(*) FROM kv"); n != 0 {
		t.Errorf("%d rows", n)
	}
	if len(e.readers.idle) != 1 || e.writer.conn == nil {
		t.Error("a large response cost a connection")
	}
}

// Writers come and go while a file is read.
func TestReadOnlyBesideWritersThatComeAndGo(t *testing.T) {
	path := tempDB(t)
	writer := openKV(t, path, WithDurability(Normal))
	exec(t, writer, put("from", 1000), put("to", 0))
	must(t, writer.Close())
	done := make(chan struct{})
	go func() {
		defer close(done)
		for range 50 {
			e, err := Open(path, WithDurability(Normal))
			if err != nil {
				t.Error(err)
				return
			}
			exec2(t, e, st("UPDATE kv SET v = v - 1 WHERE k = 'from'"), st("UPDATE kv SET v = v + 1 WHERE k = 'to'"))
			if err := e.Close(); err != nil {
				t.Error(err)
			}
		}
	}()
	for last, over := int64(0), false; !over; {
		select {
		case <-done:
			over = true
		default:
		}
		e := open(t, path, WithReadOnly())
		for range 5 {
			res := query(t, e, st("SELECT v FROM kv ORDER BY k"), st("SELECT sum(v) FROM kv"))
			to, _ := res[0].Values[1].Int()
			if sum, _ := res[1].Values[0].Int(); sum != 1000 || to < last {
				t.Errorf("the sum is %d, and %d after %d", sum, to, last)
			}
			last = to
		}
		must(t, e.Close())
		if over && last != 50 {
			t.Errorf("read %d at the end, want 50", last)
		}
	}
}
