package testkit

import (
	"io/fs"
	"os"
	"strings"
	"testing"
)

// ReadFiles returns the texts of the files below dir whose names end in one of the suffixes, by their paths relative to
// dir. It skips hidden files, hidden folders and folders named testdata.
func ReadFiles(t testing.TB, dir string, suffixes ...string) map[string]string {
	t.Helper()
	root, files := os.DirFS(dir), make(map[string]string)
	err := fs.WalkDir(root, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (d.Name() == "testdata" || name != "." && d.Name()[0] == '.') {
			return fs.SkipDir
		}
		for _, suffix := range suffixes {
			if d.Type().IsRegular() && d.Name()[0] != '.' && strings.HasSuffix(name, suffix) {
				text, err := fs.ReadFile(root, name)
				files[name] = string(text)
				return err
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}
