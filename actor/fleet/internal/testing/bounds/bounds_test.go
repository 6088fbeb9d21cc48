//go:build extra

package bounds

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

func TestMetersTellScansFromLookups(t *testing.T) {
	for name, open := range map[string]func(testing.TB, *record) engine.Engine{onSQLite: openSQLite, onPostgres: openPostgres} {
		t.Run(name, func(t *testing.T) {
			r := newRecord()
			w := &world{T: t, ctx: t.Context(), eng: open(t, r)}
			w.ok(w.eng.Define(w.ctx, []string{`CREATE TABLE rows(id INTEGER PRIMARY KEY,other BIGINT,pad TEXT)`}))
			w.insert(3000, "rows", `i,i,'%s'`, strings.Repeat("x", 500))
			r.begin("meter")
			for sql, want := range map[string]struct {
				scans   bool
				written int
			}{
				`SELECT pad FROM rows WHERE id=7`:      {false, 0},
				`UPDATE rows SET other=0 WHERE id<4`:   {false, 3},
				`SELECT pad FROM rows WHERE other=7`:   {true, 0},
				`UPDATE rows SET pad='' WHERE other=9`: {true, 1},
				`SELECT count(*) FROM rows`:            {true, 0},
			} {
				must(w.eng.Exec(w.ctx, []engine.Statement{{Name: sql, SQL: sql}}))
				if got := r.all()[use{sql, "meter"}]; got.read > few != want.scans || got.written != want.written {
					t.Errorf("%s: %+v, want %+v", sql, got.work, want)
				}
			}
		})
	}
}

func TestJudge(t *testing.T) {
	bounds := []bound{is("poll", 10, 1, "a page"), is("poll", 100, 1, "a backlog").in("busy").rare(), is("lock", 1, 0, "its key").only(onPostgres)}
	for _, c := range []struct {
		engine string
		use    use
		work   work
		want   []string
	}{
		{onSQLite, use{"poll", "idle"}, work{10, 1}, nil},
		{onSQLite, use{"poll", "idle"}, work{11, 1}, []string{"its bound is 10 and 1"}},
		{onSQLite, use{"poll", "idle"}, work{10, 2}, []string{"its bound is 10 and 1"}},
		{onSQLite, use{"poll", "busy"}, work{100, 1}, []string{`"poll" has a bound, but was not seen`}},
		{onSQLite, use{"new", "idle"}, work{}, []string{"has no bound", `"poll" has a bound, but was not seen`}},
		{onPostgres, use{"poll", "idle"}, work{}, []string{`"lock" has a bound, but was not seen`}},
	} {
		if got := judge(bounds, c.engine, map[use]peak{c.use: {work: c.work}}, true); !slices.EqualFunc(got, c.want, strings.Contains) {
			t.Errorf("%v with %v on %s: %q, want %q", c.use, c.work, c.engine, got, c.want)
		}
	}
}

// A statement that no scene sends would go unnoticed. If it has a name, it is found here.
func TestEachNamedStatementHasABound(t *testing.T) {
	const root = "../../../../.."
	notProduct := []string{"bench", "examples", "storetest", "compat", "testdata"}
	found := 0
	err := filepath.WalkDir(root, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && path != root && (slices.Contains(notProduct, d.Name()) || d.Name()[0] == '.'):
			return fs.SkipDir
		case !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go"):
			return nil
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for node := range ast.Preorder(file) {
			if literal, ok := nameOf(node).(*ast.BasicLit); ok {
				name := must(strconv.Unquote(literal.Value))
				if found++; !slices.ContainsFunc(table(0), func(b bound) bool { return b.statement == name }) {
					t.Errorf("%s: the statement %q has no bound in table.go", path, name)
				}
			}
		}
		return nil
	})
	if err != nil || found < 100 {
		t.Errorf("%d names were found: %v", found, err)
	}
}

// nameOf returns the name in NewText(name, …) or in {Name: name, SQL: …}, or nil.
func nameOf(node ast.Node) ast.Expr {
	switch n := node.(type) {
	case *ast.CallExpr:
		called := n.Fun
		if s, ok := called.(*ast.SelectorExpr); ok {
			called = s.Sel
		}
		if id, ok := called.(*ast.Ident); ok && id.Name == "NewText" {
			return n.Args[0]
		}
	case *ast.CompositeLit:
		fields := make(map[string]ast.Expr)
		for _, element := range n.Elts {
			if pair, ok := element.(*ast.KeyValueExpr); ok {
				if key, ok := pair.Key.(*ast.Ident); ok {
					fields[key.Name] = pair.Value
				}
			}
		}
		if fields["SQL"] != nil {
			return fields["Name"]
		}
	}
	return nil
}
