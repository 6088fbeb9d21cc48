package schemafiles

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
)

var now = time.Date(2026, 3, 2, 9, 0, 59, 0, time.UTC)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestFilesAreNumberedAfterThoseOfTheFolder(t *testing.T) {
	for _, c := range []struct {
		tool       Tool
		has, first string
	}{
		{Goose, "", "00001_quorate_v6.sql 00002_quorate_v7.sql"},
		{Goose, "00001_users.sql 00009_fill.go README.md", "00010_quorate_v6.sql 00011_quorate_v7.sql"},
		{Goose, "00002_quorate_v6.sql 00005_users.sql", "00006_quorate_v7.sql"},
		{GolangMigrate, "9_a.up.sql 10_b.up.sql", "11_quorate_v6.up.sql 11_quorate_v6.down.sql 12_quorate_v7.up.sql"},
		{GolangMigrate, "1_quorate_v6.up.sql 2_b.up.sql", "1_quorate_v6.down.sql 3_quorate_v7.up.sql"},
		{Atlas, "20250101120000.sql atlas.sum", "20260302090059_quorate_v6.sql 20260302090100_quorate_v7.sql"},
		{Atlas, "20270101120000_ahead.sql", "20270101120001_quorate_v6.sql"},
	} {
		dir := t.TempDir()
		for name := range strings.FieldsSeq(c.has) {
			must(t, os.WriteFile(filepath.Join(dir, name), nil, 0o644))
		}
		report, err := Add(dir, c.tool, now)
		must(t, err)
		added := strings.ReplaceAll(strings.Join(report.Added, " "), dir+string(filepath.Separator), "")
		if !strings.HasPrefix(added, c.first) {
			t.Errorf("after %q %s gets %s, want %s first", c.has, c.tool, added, c.first)
		}
	}
}

func TestAnEditedFileIsReportedAndKept(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "new")
	first, err := Add(dir, Goose, now)
	must(t, err)
	edited := first.Added[0]
	must(t, os.WriteFile(edited, []byte("mine"), 0o644))

	second, err := Add(dir, Goose, now)
	must(t, err)
	text, err := os.ReadFile(edited)
	must(t, err)
	if len(second.Added) > 0 || !slices.Equal(second.Different, []string{edited}) || string(text) != "mine" {
		t.Errorf("the report is %+v, and the file has %.20q", second, text)
	}
}

func TestAFolderOfAnotherToolIsRefused(t *testing.T) {
	dir := t.TempDir()
	_, err := Add(dir, Goose, now)
	must(t, err)
	report, err := Add(dir, GolangMigrate, now)
	if err == nil || len(report.Added) > 0 {
		t.Errorf("the report is %+v, and the error %v", report, err)
	}
}
