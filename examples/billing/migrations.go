package main

import (
	"embed"
	"io/fs"
	"strings"
)

// migrations has the service's tables and Quorate's, as files for goose. Quorate's were added by
//
//	quorate schema -tool goose postgres migrations
//
//go:embed migrations/*.sql
var migrations embed.FS

// schema is what "goose up" would run. A real service calls goose; this one does without, so that Quorate's users do not
// depend on it. That works because each of these files is safe to repeat.
var schema = upSections()

func upSections() string {
	var script strings.Builder
	paths, _ := fs.Glob(migrations, "migrations/*.sql") // The pattern is valid, and embedded files can be read.
	for _, path := range paths {
		text, _ := migrations.ReadFile(path)
		up, _, _ := strings.Cut(string(text), "-- +goose Down")
		script.WriteString(up)
	}
	return script.String()
}
