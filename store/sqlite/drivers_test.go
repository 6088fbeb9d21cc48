package sqlite

import (
	"testing"

	"github.com/ncruces/go-sqlite3/driver"
)

func TestRecommendedDriverSharesTheFile(t *testing.T) {
	path := tempDB(t)
	app, err := driver.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer app.Close()
	for _, key := range []string{"a", "b", "c"} {
		e := openKV(t, path)
		exec(t, e, put(key, 1))
		if err := e.Close(); err != nil {
			t.Fatal(err)
		}
		if _, err := app.Exec("UPDATE kv SET v = v + 1"); err != nil {
			t.Fatal(err)
		}
	}
	if sum := number(t, open(t, path), "SELECT sum(v) FROM kv"); sum != 9 {
		t.Errorf("sum %d, want 9", sum)
	}
}
