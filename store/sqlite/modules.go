package sqlite

import (
	"regexp"

	"github.com/ncruces/go-sqlite3"
	"github.com/ncruces/go-sqlite3/ext/fts5"
	"github.com/ncruces/go-sqlite3/ext/rtree"
)

// addModules adds the virtual tables that other builds of SQLite have, since the application's
// triggers may write to them. It keeps those of [sqlite3.AutoExtension], which may have tokenizers.
func (c *conn) addModules() error {
	missing := map[string]func(*sqlite3.Conn) error{"fts5": fts5.Register, "rtree": rtree.Register}
	list, _, err := c.db.Prepare("PRAGMA module_list")
	if err != nil {
		return err
	}
	for list.Step() {
		delete(missing, list.ColumnText(0))
	}
	if err := list.Close(); err != nil {
		return err
	}
	for _, register := range missing {
		if err := register(c.db); err != nil {
			return err
		}
	}
	return nil
}

var missingExtension = regexp.MustCompile(`(no such (module|function|collation sequence|tokenizer)|unknown function): `)

// withCure adds to SQLite's message where a missing extension has to be registered.
func withCure(message string) string {
	if missingExtension.MatchString(message) {
		return message + " (Quorate's connections have only the extensions that are built in or given to sqlite3.AutoExtension)"
	}
	return message
}
