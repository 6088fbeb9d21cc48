//go:build extra

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// None of these names has a scheme of a server, so nothing is contacted.
func TestMistypedNamesMakeNoFile(t *testing.T) {
	o := sqliteOperator(t)
	t.Chdir(t.TempDir())
	for name, want := range map[string]string{
		"localhost:4001": "did you mean http://localhost:4001?", "db:5432": "did you mean postgres://db:5432?", "LOCALHOST": "http://",
		"me@db:5432/shop": "postgres://me@db:5432/shop?", "db:5432/shop?sslmode=disable": "postgres://", "a:4001 b:4001": "http://", "::1": "http://",
		"http:db": "like a URL", "postgres:/db/shop": "like a URL", "http//db": "like a URL", `"x.db"`: "quotes", "$DB": "variable", "\ufeffx.db": "invisible",
	} {
		o.expect(exitUsage, want, "copy", o.db, name)
		o.expect(exitUsage, want, "backup", name)
		o.expect(exitUsage, want, "-db", name, "migrate")
	}
	o.expect(exitUsage, "invisible", "backup", "x.db\r")
	o.expect(exitUsage, "read-only", "copy", "x.db?mode=ro")
	o.expect(exitMissing, "did you mean http://localhost:4001?", "-db", "localhost:4001", "status")
	if out := do(t, o.db, "", exitUsage, "backup", "postgres://me:secret@db/shop"); strings.Contains(out, "secret") {
		t.Error(out)
	}
	if files, err := os.ReadDir("."); err != nil || len(files) > 0 {
		t.Errorf("the folder has %v, %v", files, err)
	}
}

func TestAnAddressIsNotTakenForTheFileOfAnEarlierMistake(t *testing.T) {
	o := sqliteOperator(t)
	t.Chdir(t.TempDir())
	const name, want = "localhost:4001", "did you mean http://localhost:4001?"
	o.expect(0, "complete", "copy", "./"+name)
	o.expect(exitUsage, want, "copy", o.db, name)
	o.expect(exitUsage, want, "copy", name, "new.db")
	o.expect(exitUsage, want, "-db", name, "migrate")
	o.expect(exitUsage, want, "-db", name, "status")
	o.expect(0, "nothing yet", "-db", "./"+name, "status")
	o.expect(0, "complete", "backup", "./backup-10:30")
	o.expect(0, "nothing yet", "-db", "backup-10:30", "status")
}

func TestMissingFolderIsNamed(t *testing.T) {
	o := sqliteOperator(t)
	folder := filepath.Join(t.TempDir(), "missing")
	file, want := filepath.Join(folder, "new.db"), "the folder "+folder+" does not exist"
	o.expect(exitFailed, want, "copy", file)
	o.expect(exitFailed, want, "backup", file)
	o.expect(exitFailed, want, "-db", file, "migrate")
	o.expect(exitFailed, "is a folder: give", "copy", t.TempDir())
}

func TestReadOnlyModeOnEachEngine(t *testing.T) {
	operateEverywhere(t, func(o operator) {
		o.fail("order", "1", "declined")
		if strings.Contains(o.db, "?") {
			o.db += "&mode=ro"
		} else {
			o.db += "?mode=ro"
		}
		o.objects(1, "declined", "list")
		o.expect(exitUsage, "read-only", "delete", "1")
		o.expect(exitUsage, "read-only", "migrate")
		o.objects(1, "declined", "list")
	})
}

func TestReadOnlyModeIsCutWhereverItStands(t *testing.T) {
	for text, want := range map[string]string{
		"postgres://h/db?mode=ro&sslmode=require": "postgres://h/db?sslmode=require",
		"postgres://h/db?a=1&mode=ro&b=2":         "postgres://h/db?a=1&b=2",
		"http://a?mode=ro,http://b/?mode=ro":      "http://a,http://b/",
		"host=h mode=ro dbname=x":                 "host=h dbname=x",
		"postgres://h/db?sslmode=ro":              "postgres://h/db?sslmode=ro",
	} {
		if got, found := cutReadOnly(text); got != want || found != (text != want) {
			t.Errorf("%s: %s, %t", text, got, found)
		}
	}
}
