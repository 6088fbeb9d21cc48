//go:build extra

package main

import (
	"os"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/sql/schemafiles"
)

func TestTheMigrationsHaveQuoratesCurrentFiles(t *testing.T) {
	dir := t.TempDir()
	must(t, os.CopyFS(dir, os.DirFS("migrations")))
	report, err := schemafiles.Add(dir, schemafiles.Goose, time.Now())
	must(t, err)
	if len(report.Added)+len(report.Different) > 0 {
		t.Errorf("%+v: delete the file that differs, and run\n\tgo run ./client/quorate schema -tool goose postgres examples/billing/migrations", report)
	}
}
