package analyzer

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"golang.org/x/tools/go/ast/edge"
)

// This file finds what names stand for.

var functionNodes = []ast.Node{(*ast.FuncDecl)(nil), (*ast.FuncLit)(nil)}

// assignment gives a value to a variable or field, or to one of its elements.
type assignment struct {
	at     cursor
	target ast.Expr
	value  ast.Expr // nil for ++ and --; all targets of a call have that call, and those of a range its operand
}

func (c *checker) index() {
	c.declarations, c.assignments = make(map[*types.Func]cursor), make(map[*types.Var][]assignment)
	for at := range c.root.Preorder() {
		if d, ok := at.Node().(*ast.FuncDecl); ok && d.Body != nil {
			if fn, ok := c.info.Defs[d.Name].(*types.Func); ok {
				c.declarations[fn] = at
			}
		}
		for _, a := range assignmentsAt(at) {
			if v := c.variable(withoutIndex(a.target)); v != nil {
				c.assignments[v] = append(c.assignments[v], a)
			}
		}
	}
}

func assignmentsAt(at cursor) (all []assignment) {
	var targets, values []ast.Expr
	switch n := at.Node().(type) {
	case *ast.AssignStmt:
		targets, values = n.Lhs, n.Rhs
	case *ast.ValueSpec:
		for _, name := range n.Names {
			targets, values = append(targets, name), n.Values
		}
	case *ast.KeyValueExpr:
		targets, values = []ast.Expr{n.Key}, []ast.Expr{n.Value}
	case *ast.RangeStmt:
		targets, values = []ast.Expr{n.Key, n.Value}, []ast.Expr{n.X}
	case *ast.IncDecStmt:
		targets, values = []ast.Expr{n.X}, []ast.Expr{nil}
	}
	for i, target := range targets {
		if target != nil && len(values) > 0 {
			all = append(all, assignment{at, target, values[min(i, len(values)-1)]})
		}
	}
	return all
}

// changes reports whether it is a statement that changes what exists already.
func (a assignment) changes() bool {
	switch n := a.at.Node().(type) {
	case *ast.RangeStmt:
		return n.Tok == token.ASSIGN
	case *ast.AssignStmt:
		return n.Tok != token.DEFINE
	}
	return a.value == nil
}

func withoutIndex(e ast.Expr) ast.Expr {
	if index, ok := ast.Unparen(e).(*ast.IndexExpr); ok {
		return index.X
	}
	return e
}

// object returns what a name or a selection denotes, or nil.
func (c *checker) object(e ast.Expr) types.Object {
	switch e := ast.Unparen(e).(type) {
	case *ast.Ident:
		return c.info.ObjectOf(e)
	case *ast.SelectorExpr:
		return c.info.ObjectOf(e.Sel)
	}
	return nil
}

func (c *checker) variable(e ast.Expr) *types.Var {
	v, _ := c.object(e).(*types.Var)
	return v
}

// base returns the variable at which a path like &a.b[i].c begins, or nil.
func (c *checker) base(e ast.Expr) *types.Var {
	switch e := ast.Unparen(e).(type) {
	case *ast.SelectorExpr:
		if c.info.Selections[e] != nil {
			return c.base(e.X)
		}
	case *ast.IndexExpr:
		return c.base(e.X)
	case *ast.SliceExpr:
		return c.base(e.X)
	case *ast.StarExpr:
		return c.base(e.X)
	case *ast.UnaryExpr:
		return c.base(e.X)
	}
	return c.variable(e)
}

// firstValue returns what a variable or field is given first, or nil.
func (c *checker) firstValue(v *types.Var) ast.Expr {
	if all := c.assignments[v]; len(all) > 0 {
		return all[0].value
	}
	return nil
}

// function is what is known of a function value.
type function struct {
	object *types.Func // nil for a literal
	source cursor      // not valid outside this package
}

// resolve follows variables, fields and calls that return a literal to a function.
func (c *checker) resolve(e ast.Expr) function { return c.resolveWithin(e, 8) }

func (c *checker) resolveWithin(e ast.Expr, hops int) function {
	if hops == 0 {
		return function{}
	}
	switch e := ast.Unparen(e).(type) {
	case *ast.FuncLit:
		source, _ := c.root.FindByPos(e.Pos(), e.End())
		return function{source: source}
	case *ast.IndexExpr:
		return c.resolveWithin(e.X, hops-1)
	case *ast.IndexListExpr:
		return c.resolveWithin(e.X, hops-1)
	case *ast.CallExpr:
		for _, result := range results(c.resolveWithin(e.Fun, hops-1).source) {
			if _, ok := result.Node().(*ast.FuncLit); ok {
				return function{source: result}
			}
		}
	}
	switch o := c.object(e).(type) {
	case *types.Func:
		return function{o.Origin(), c.declarations[o.Origin()]}
	case *types.Var:
		return c.resolveWithin(c.firstValue(o), hops-1)
	}
	return function{}
}

// results returns the expressions that a function returns, the last first. fn need not be valid.
func results(fn cursor) (all []cursor) {
	if !fn.Valid() {
		return nil
	}
	for statement := range fn.Preorder((*ast.ReturnStmt)(nil)) {
		if enclosingFunction(statement) == fn {
			all = slices.AppendSeq(all, statement.Children())
		}
	}
	slices.Reverse(all)
	return all
}

// enclosingFunction returns the innermost function around a node, which is not valid if there is none.
func enclosingFunction(at cursor) cursor {
	for fn := range at.Parent().Enclosing(functionNodes...) {
		return fn
	}
	return cursor{}
}

// owner returns the function that declares a variable, which is not valid if there is none.
func (c *checker) owner(v *types.Var) cursor {
	if v != nil && v.Pkg() == c.pass.Pkg && !v.IsField() {
		if at, ok := c.root.FindByPos(v.Pos(), v.Pos()+token.Pos(len(v.Name()))); ok {
			return enclosingFunction(at)
		}
	}
	return cursor{}
}

func declares(n ast.Node, v *types.Var) bool {
	return v != nil && n.Pos() <= v.Pos() && v.Pos() < n.End()
}

func (c *checker) signature(fn cursor) *types.Signature {
	if d, ok := fn.Node().(*ast.FuncDecl); ok {
		return c.info.Defs[d.Name].Type().(*types.Signature)
	}
	return c.info.TypeOf(fn.Node().(*ast.FuncLit)).(*types.Signature)
}

// parameters returns a function's receiver, which may be nil, and then its parameters.
func parameters(s *types.Signature) []*types.Var {
	return slices.AppendSeq([]*types.Var{s.Recv()}, s.Params().Variables())
}

// receiver returns the x of a method value x.m, or nil.
func (c *checker) receiver(fun ast.Expr) ast.Expr {
	if s, ok := ast.Unparen(fun).(*ast.SelectorExpr); ok && c.info.Selections[s] != nil && c.info.Selections[s].Kind() == types.MethodVal {
		return s.X
	}
	return nil
}

// arguments returns what a call passes, in the order of [parameters].
func (c *checker) arguments(call *ast.CallExpr) []ast.Expr {
	return append([]ast.Expr{c.receiver(call.Fun)}, call.Args...)
}

// callOf returns the call that has a node as an argument, or nil.
func callOf(argument cursor) *ast.CallExpr {
	if argument.ParentEdgeKind() != edge.CallExpr_Args {
		return nil
	}
	return argument.Parent().Node().(*ast.CallExpr)
}

func (c *checker) builtin(call *ast.CallExpr) string {
	if b, ok := c.object(call.Fun).(*types.Builtin); ok {
		return b.Name()
	}
	return ""
}

// underlying sees through a type parameter like [M ~map[K]V], too. It returns nil for what has no type.
func (c *checker) underlying(e ast.Expr) types.Type {
	t := c.info.TypeOf(e)
	for t != nil {
		switch u := t.Underlying().(type) {
		case *types.Union:
			t = u.Term(0).Type()
		case *types.Interface:
			if u.IsMethodSet() || u.NumEmbeddeds() == 0 {
				return u
			}
			t = u.EmbeddedType(0)
		default:
			return u
		}
	}
	return nil
}

func is[T any](value any) bool {
	_, ok := value.(T)
	return ok
}

// typeName returns the package's path and the name of a type, or of what it points to.
func typeName(t types.Type) string {
	if p, ok := types.Unalias(t).(*types.Pointer); ok {
		t = p.Elem()
	}
	if n, ok := types.Unalias(t).(*types.Named); ok && n.Obj().Pkg() != nil {
		return n.Obj().Pkg().Path() + "." + n.Obj().Name()
	}
	return ""
}

// fullName returns "path.Function" or "path.Type.Method". fn may be nil.
func fullName(fn *types.Func) string {
	switch {
	case fn == nil || fn.Pkg() == nil:
		return ""
	case fn.Signature().Recv() != nil:
		return typeName(fn.Signature().Recv().Type()) + "." + fn.Name()
	}
	return fn.Pkg().Path() + "." + fn.Name()
}
