package database

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
)

func createSQLite(o Options) (*Database, error) {
	durability := "full"
	if o.Unsynced {
		durability = "normal"
	}
	d := &Database{
		Options: o, Where: []string{o.Path},
		About: fmt.Sprintf("SQLite in this process, in %s, durability %s", cmp.Or(o.Path, os.TempDir()), durability),
	}
	if o.Path == "" {
		dir, err := os.MkdirTemp("", "quorate-bench-")
		if err != nil {
			return nil, err
		}
		d.Where[0], d.remove = filepath.Join(dir, "bench.db"), func() error { return os.RemoveAll(dir) }
	}
	return d, nil
}
