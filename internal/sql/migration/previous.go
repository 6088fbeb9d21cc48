package migration

import (
	"embed"
	"io/fs"
	"path"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// previous has a folder for each dialect. In it is a file for each function, trigger and view that has changed since the release
// [Previous], with the statement by which that release defines it.
//
//go:embed previous
var previous embed.FS

// PreviousObjects returns those definitions, for the step down.
func PreviousObjects(d engine.Dialect) []Object {
	folder := "previous/sqlite"
	if d == engine.PostgreSQL {
		folder = "previous/postgres"
	}
	// Embedded files cannot fail to be read.
	files, _ := fs.Glob(previous, folder+"/*.sql")
	var objects []Object
	for _, file := range files {
		text, _ := previous.ReadFile(file)
		objects = append(objects, Object{Name: strings.TrimSuffix(path.Base(file), ".sql"), DDL: strings.TrimSpace(string(text))})
	}
	return objects
}
