package structure

import (
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const fleetInternal = "actor/fleet/internal/"

// layers are the folders of the picture in DESIGN.md, from the ground up. A package belongs to the longest one that holds
// it, and may import that one and those before it.
var layers = []string{
	"store/engine",
	"internal/base", "internal/json", "internal/sql",
	"batcher",
	"store",
	"actor",
	fleetInternal + "format",
	fleetInternal + "tables",
	fleetInternal + "report",
	fleetInternal + "sched",
	fleetInternal + "rules",
	fleetInternal + "data",
	fleetInternal + "process",
	fleetInternal + "effects",
	fleetInternal + "admin",
	fleetInternal + "executor",
	fleetInternal + "erasure",
	fleetInternal + "worker",
	"actor/fleet",
	fleetInternal + "ops",
	"actor/telemetry", "actor/fleet/monitor", "actor/fleet/cli",
	"client",
	"bench", "examples",
}

// testSupport may import anything.
var testSupport = []string{"internal/testing", fleetInternal + "testing", "store/storetest"}

func TestImportsRunOneWay(t *testing.T) {
	checked := 0
	for name, source := range repository(t, ".go") {
		if strings.HasSuffix(name, "_test.go") || isWithin(name, testSupport...) || name == "doc.go" {
			continue
		}
		layer := layerOf(name)
		if layer < 0 {
			t.Errorf("%s is in no layer", name)
			continue
		}
		isShipped := !isWithin(name, "bench", "examples")
		for _, imported := range ownImports(t, name, source) {
			checked++
			if layerOf(imported) > layer {
				t.Errorf("%s imports %s, which is of a higher layer", name, imported)
			}
			if isShipped && isWithin(imported, testSupport...) {
				t.Errorf("%s imports %s, which is for tests", name, imported)
			}
		}
	}
	if checked < 1000 {
		t.Errorf("found only %d imports", checked)
	}
}

func isWithin(name string, folders ...string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return strings.HasPrefix(name+"/", folder+"/") })
}

// layerOf returns the index of a file's or package's layer, or -1. A folder in the fleet's internal needs a layer of its own.
func layerOf(name string) int {
	for ; name != "." && name+"/" != fleetInternal; name = path.Dir(name) {
		if i := slices.Index(layers, name); i >= 0 {
			return i
		}
	}
	return -1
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

// withContextKeys are the only places in and below the stores and engines that may add values to a context.
var withContextKeys = []string{
	"internal/base/enginectx", "internal/base/heldup",
	// The values of these are not instructions from a caller to an engine.
	"internal/base/grace", "internal/base/local", "internal/base/realtime", "internal/sql/lease/label.go",
	"store/workspace/transact.go", "client/conncheck.go", "client/rqlitetest",
}

func TestContextValuesForEnginesAreInOnePlace(t *testing.T) {
	for name, source := range repository(t, ".go") {
		isExempt := isWithin(name, withContextKeys...) || strings.HasSuffix(name, "_test.go")
		if isWithin(name, "internal", "store", "client") && !isExempt && strings.Contains(source, "context.WithValue(") {
			t.Errorf("%s adds a context value; if it is for an engine, define it in internal/base/enginectx", name)
		}
	}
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
