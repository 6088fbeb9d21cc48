package structure

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"strings"
	"testing"
)

// productFolders hold the code that users compile or read.
var productFolders = []string{"actor", "batcher", "client", "examples", "internal", "store"}

// A reader who skims an if or a switch looks at its condition, and overlooks a statement before it.
// So such a statement may only compute what the condition tests.
func TestProductCodeHidesNoStatementInAnIf(t *testing.T) {
	checked := 0
	for name, source := range repository(t, ".go") {
		folder, _, _ := strings.Cut(name, "/")
		if !slices.Contains(productFolders, folder) || strings.HasSuffix(name, "_test.go") {
			continue
		}
		checked++
		for _, place := range hiddenStatements(t, name, source) {
			t.Errorf("%s: the condition does not test the result of the statement before it: put that on a line of its own", place)
		}
	}
	if checked < 100 {
		t.Errorf("found only %d files", checked)
	}
}

func TestWhichStatementsCountAsHidden(t *testing.T) {
	for code, want := range map[string]int{
		"if err := f(); err != nil {}":            0,
		"if x.v, ok = f(); !ok {}":                0,
		"if a, b := f(), g(); a < b {}":           0,
		"switch c := s[i]; { case c == 0: }":      0,
		"switch v := f(); v.(type) {}":            0,
		"if f(); done {}":                         1,
		"if n++; n > 3 {}":                        1,
		"if n += m; n > 3 {}":                     1,
		"if t.ran = true; t.state == x {}":        1,
		"if state := f(); t.state == x {}":        1,
		"if a, b := f(), g(); a {}":               1,
		"if a {} else if b = f(); c {}":           1,
		"switch n := f(); kind { case 1: g(n) }":  1,
		"switch n := f(); v.(type) { case int: }": 1,
	} {
		if got := hiddenStatements(t, "case.go", "package p; func _() { "+code+" }"); len(got) != want {
			t.Errorf("%s: found %d hidden statements, want %d", code, len(got), want)
		}
	}
}

// hiddenStatements returns the places in a file where an if or a switch begins with a statement whose result it does not test.
func hiddenStatements(t *testing.T, name, source string) (places []token.Position) {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, name, source, parser.SkipObjectResolution)
	must(t, err)
	for node := range ast.Preorder(file) {
		first, conditions := headOf(node)
		if first != nil && !isTested(first, conditions) {
			places = append(places, files.Position(first.Pos()))
		}
	}
	return places
}

// headOf returns the statement that an if or a switch begins with, or nil, and what decides between its branches.
func headOf(node ast.Node) (first ast.Stmt, conditions []ast.Node) {
	switch node := node.(type) {
	case *ast.IfStmt:
		return node.Init, []ast.Node{node.Cond}
	case *ast.TypeSwitchStmt:
		return node.Init, []ast.Node{node.Assign}
	case *ast.SwitchStmt:
		if node.Tag != nil {
			conditions = append(conditions, node.Tag)
		}
		for _, clause := range node.Body.List {
			for _, value := range clause.(*ast.CaseClause).List {
				conditions = append(conditions, value)
			}
		}
		return node.Init, conditions
	}
	return nil, nil
}

// isTested reports whether a statement is a plain assignment, each of whose expressions yields something that the conditions mention.
func isTested(statement ast.Stmt, conditions []ast.Node) bool {
	assignment, ok := statement.(*ast.AssignStmt)
	if !ok || assignment.Tok != token.DEFINE && assignment.Tok != token.ASSIGN {
		return false
	}
	tested := 0
	for _, target := range assignment.Lhs {
		if slices.ContainsFunc(conditions, func(condition ast.Node) bool { return mentions(condition, target) }) {
			tested++
		}
	}
	return tested >= len(assignment.Rhs)
}

// mentions reports whether target occurs in a condition, other than as the name of a field.
func mentions(condition ast.Node, target ast.Expr) (found bool) {
	text := types.ExprString(target)
	fields := make(map[*ast.Ident]bool)
	for node := range ast.Preorder(condition) {
		switch node := node.(type) {
		case *ast.Ident:
			found = found || node.Name == text && !fields[node]
		case *ast.SelectorExpr:
			fields[node.Sel] = true
			found = found || types.ExprString(node) == text
		case ast.Expr:
			found = found || types.ExprString(node) == text
		}
	}
	return found
}
