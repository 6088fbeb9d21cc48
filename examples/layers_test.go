package examples

import (
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// layers has the folders of each internal tree. A package may import its own folder, and those before it.
var layers = map[string][]string{
	"internal/":             {"base", "json", "sql", "testing"},
	"actor/fleet/internal/": {"format", "tables", "report", "sched", "rules", "data", "process", "effects", "admin", "executor", "erasure", "worker", "ops", "testing"},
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

// aboveTables are the folders that leave SQL and dialects to actor/fleet/internal/tables. Below them lie the store, internal/sql and the engines.
var aboveTables = []string{"actor/", "client/quorate/"}

// withOwnSQL are the parts of those whose subject is the database itself.
var withOwnSQL = []string{
	"actor/fleet/internal/tables/",
	"actor/fleet/internal/ops/transfer/", // a tool for any schema
	"actor/fleet/fleettest/",             // it stands in for an engine and its clock
	"actor/fleet/internal/testing/",
}

var beginsWithSQL = regexp.MustCompile(`^.\s*(SELECT |INSERT INTO |DELETE FROM |UPDATE \w+ SET |WITH \w+[( ].*AS |WHERE )`)

func TestNoSQLAboveTables(t *testing.T) {
	checked := 0
	for name, source := range repository(t, ".go") {
		isIn := func(folder string) bool { return strings.HasPrefix(name, folder) }
		isExempt := slices.ContainsFunc(withOwnSQL, isIn) || strings.HasSuffix(name, "_test.go")
		if !slices.ContainsFunc(aboveTables, isIn) || isExempt {
			continue
		}
		checked++
		file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.SkipObjectResolution)
		must(t, err)
		for node := range ast.Preorder(file) {
			switch n := node.(type) {
			case *ast.BasicLit:
				if beginsWithSQL.MatchString(n.Value) || strings.HasSuffix(n.Value, `/internal/sql/query"`) {
					t.Errorf("%s has SQL, which belongs in actor/fleet/internal/tables: %.60s", name, n.Value)
				}
			case *ast.SelectorExpr:
				if n.Sel.Name == "Dialect" {
					t.Errorf("%s goes by the dialect, which only actor/fleet/internal/tables and the layers below it may", name)
				}
			}
		}
	}
	if checked < 100 {
		t.Errorf("found only %d files", checked)
	}
}
