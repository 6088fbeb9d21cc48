package compat

import (
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"testing"
)

const gzipExtension = ".gz"

// storedName returns the name that a recorded file has on disk. SQL dumps are compressed, because
// they would otherwise dominate the size of the checkout and the results of searches in it.
func storedName(name string) string {
	if filepath.Ext(name) == ".sql" {
		return name + gzipExtension
	}
	return name
}

// writeFile writes a baseline's file, and compresses it if its extension says so.
func writeFile(t testing.TB, path, text string) {
	t.Helper()
	content := []byte(text)
	if filepath.Ext(path) == gzipExtension {
		var compressed bytes.Buffer
		writer := gzip.NewWriter(&compressed)
		_, err := writer.Write(content)
		check(t, err)
		check(t, writer.Close())
		content = compressed.Bytes()
	}
	check(t, os.WriteFile(path, content, 0o644))
}

// readFile returns the text that writeFile has stored.
func readFile(t testing.TB, path string) string {
	t.Helper()
	content, err := os.ReadFile(path)
	check(t, err)
	if filepath.Ext(path) == gzipExtension {
		reader, err := gzip.NewReader(bytes.NewReader(content))
		check(t, err)
		content, err = io.ReadAll(reader)
		check(t, err)
	}
	return string(content)
}
