package sqlite

import (
	"strings"
	"testing"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/driver"
	"github.com/ncruces/go-sqlite3/ext/fts5"
	"github.com/ncruces/go-sqlite3/ext/rtree"

	"github.com/quorate/quorate/store/engine"
)

func TestTriggersOnVirtualTables(t *testing.T) {
	path := tempDB(t)
	e := openKV(t, path)
	app, err := driver.Open(path, func(c *sqlite3.Conn) error {
		if err := fts5.Register(c); err != nil {
			return err
		}
		return rtree.Register(c)
	})
	if err != nil {
		t.Fatal(err)
	}
	defer app.Close()
	if _, err := app.Exec(`CREATE VIRTUAL TABLE words USING fts5(v, tokenize=porter);
		CREATE VIRTUAL TABLE spans USING rtree(id, low, high);
		CREATE VIRTUAL TABLE shapes USING geopoly();
		CREATE TRIGGER indexed AFTER INSERT ON kv BEGIN
			INSERT INTO words(rowid, v) VALUES(new.rowid, new.v);
			INSERT INTO spans VALUES(new.rowid, 0, length(new.v));
			INSERT INTO shapes(_shape) VALUES(geopoly_regular(0, 0, 1, 4));
		END`); err != nil {
		t.Fatal(err)
	}
	exec(t, e, put("a", "running shoes"))
	_, err = e.Exec(t.Context(), []engine.Statement{put("b", "running late"), put("a", "twice")})
	wantStatement(t, err, 1)
	exec(t, e, put("c", "tea"))

	const found = `SELECT count(*) FROM words('run') JOIN spans ON id = words.rowid WHERE high > 5`
	var n int
	if err := app.QueryRow(found).Scan(&n); err != nil || n != 1 {
		t.Errorf("the application finds %d rows: %v", n, err)
	}
	if n := number(t, e, found); n != 1 {
		t.Errorf("the engine finds %d rows", n)
	}
	if n := number(t, open(t, path, WithReadOnly()), "SELECT count(*) FROM pragma_quick_check WHERE quick_check <> 'ok'"); n != 0 {
		t.Errorf("%d faults", n)
	}
}

func TestMissingExtensionNamesTheCure(t *testing.T) {
	e := openKV(t, inMemory)
	for _, sql := range []string{"CREATE VIRTUAL TABLE old USING fts4(v)", "UPDATE kv SET v = slug(v)", "DELETE FROM kv WHERE v = 'a' COLLATE german"} {
		_, err := e.Exec(t.Context(), []engine.Statement{st(sql)})
		if wantStatement(t, err, 0); err == nil || !strings.Contains(err.Error(), "sqlite3.AutoExtension") {
			t.Errorf("%s: %v", sql, err)
		}
	}
}

type wholeText struct{}

func (wholeText) Tokenize(_ fts5.TokenizeFlag, text, _ string, token fts5.TokenCallback) error {
	return token(0, text, 0, len(text))
}

func TestAutoExtensionsReachTheEngine(t *testing.T) {
	sqlite3.AutoExtension(func(c *sqlite3.Conn) error {
		if !strings.HasSuffix(c.Filename("main").String(), "extended.db") { // it cannot be taken back
			return nil
		}
		return fts5.RegisterCustom(c, func(api *fts5.API) error {
			return api.CreateTokenizer("whole", func([]string) (fts5.Tokenizer, error) { return wholeText{}, nil })
		})
	})
	e := open(t, tempDB(t)+"-extended.db")
	exec(t, e, st("CREATE VIRTUAL TABLE words USING fts5(v, tokenize=whole)"), st("INSERT INTO words VALUES('a b'), ('a')"))
	if n := number(t, e, "SELECT count(*) FROM words('a')"); n != 1 {
		t.Errorf("%d rows", n)
	}
}
