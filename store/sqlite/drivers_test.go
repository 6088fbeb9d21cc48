package sqlite

import (
	"testing"
	"time"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/driver"

	"github.com/quorate/quorate/internal/sql/appsql"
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

func TestTheRecipeWritesTimesAsStepsDo(t *testing.T) {
	path := tempDB(t)
	e := open(t, path)
	define(t, e, "CREATE TABLE times(at DATETIME)")
	app, err := driver.Open("file:" + path + "?_pragma=synchronous(full)&_pragma=fullfsync(on)&_pragma=secure_delete(on)&vfs=quorate&_timefmt=2006-01-02T15:04:05.000000000Z07:00")
	if err != nil {
		t.Fatal(err)
	}
	defer app.Close()
	for _, nanos := range []int{0, 120_000_000, 123_456_789} {
		at := time.Date(2026, 3, 2, 9, 0, 0, nanos, time.FixedZone("", 3600))
		step, traits := appsql.New("INSERT INTO times VALUES(?)", []any{at}), e.Traits()
		insert, err := step.Encode(&traits)
		if err != nil {
			t.Fatal(err)
		}
		exec(t, e, insert)
		var got time.Time
		if err := app.QueryRow("SELECT at FROM times WHERE at=?", at.UTC()).Scan(&got); err != nil || !got.Equal(at) {
			t.Errorf("the step's %v is found as %v, %v", at, got, err)
		}
		// The driver does not convert to UTC, so a layout that ends in a plain Z would shift this.
		if err := app.QueryRow("INSERT INTO times VALUES(?) RETURNING at", at).Scan(&got); err != nil || !got.Equal(at) {
			t.Errorf("the driver's %v comes back as %v, %v", at, got, err)
		}
	}
	var latest, other time.Time
	if app.QueryRow("INSERT INTO times VALUES(CURRENT_TIMESTAMP) RETURNING at").Scan(&other) == nil {
		t.Errorf("the manual says that another format is not read as a time: %v", other)
	}
	if err := app.QueryRow("SELECT max(at),CURRENT_TIMESTAMP FROM times").Scan(sqlite3.TimeFormatAuto.Scanner(&latest), sqlite3.TimeFormatAuto.Scanner(&other)); err != nil {
		t.Error(err)
	}
}
