package examples

import (
	"go/parser"
	"go/token"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// layers has the folders of each internal tree. A package may import its own folder, and those before it.
var layers = map[string][]string{
	"internal/":             {"base", "json", "sql", "format", "tables", "ops", "testing"},
	"actor/fleet/internal/": {"sched", "rules", "data", "process", "effects", "admin", "executor", "erasure", "worker", "testing"},
}

// belowTheStore are the layers that package store imports. Of the public packages they know only store/engine.
var belowTheStore = []string{"internal/base/", "internal/json/", "internal/sql/"}

func TestImportsRunOneWay(t *testing.T) {
	checked := 0
	for name, source := range repository(t, ".go") {
		tree, layer := layerOf(name)
		if tree == "" || strings.HasSuffix(name, "_test.go") {
			continue
		}
		if layer < 0 {
			t.Errorf("%s is in none of the folders %v", name, layers[tree])
			continue
		}
		isBelowStore := slices.ContainsFunc(belowTheStore, func(folder string) bool { return strings.HasPrefix(name, folder) })
		for _, imported := range ownImports(t, name, source) {
			checked++
			otherTree, otherLayer := layerOf(imported)
			if otherTree == tree && otherLayer > layer {
				t.Errorf("%s imports %s, which is of a higher layer", name, imported)
			}
			if isBelowStore && otherTree != tree && imported != "store/engine" {
				t.Errorf("%s imports %s, although package store builds on it", name, imported)
			}
		}
	}
	if checked < 100 {
		t.Errorf("found only %d imports", checked)
	}
}

// layerOf returns the internal tree of a path, or "", and the index of its folder there, or -1.
func layerOf(path string) (tree string, layer int) {
	for tree, folders := range layers {
		if rest, found := strings.CutPrefix(path, tree); found {
			folder, _, _ := strings.Cut(rest, "/")
			return tree, slices.Index(folders, folder)
		}
	}
	return "", -1
}

// ownImports returns the packages of this module that a file imports.
func ownImports(t *testing.T, name, source string) (paths []string) {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.ImportsOnly)
	must(t, err)
	for _, spec := range file.Imports {
		path, err := strconv.Unquote(spec.Path.Value)
		must(t, err)
		if own, found := strings.CutPrefix(path, "github.com/quorate/quorate/"); found {
			paths = append(paths, own)
		}
	}
	return paths
}
