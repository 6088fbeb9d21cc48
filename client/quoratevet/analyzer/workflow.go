package analyzer

import (
	"go/ast"
	"go/types"
	"slices"

	"golang.org/x/tools/go/ast/edge"
)

// This file tells the code that each replay executes from the code of steps.

func isRun(t types.Type) bool     { return typeName(t) == flowPath+".Run" }
func isContext(t types.Type) bool { return typeName(t) == "context.Context" }

func has(list *types.Tuple, kind func(types.Type) bool) bool {
	for v := range list.Variables() {
		if kind(v.Type()) {
			return true
		}
	}
	return false
}

func (f function) isOfFlow() bool {
	return f.object != nil && f.object.Pkg() != nil && f.object.Pkg().Path() == flowPath
}

// isWorkflow reports whether a function has a Run: as a parameter, in a field or from the function around it.
// One that takes a context and only asks for the run's id is part of a step.
func (c *checker) isWorkflow(fn cursor) bool {
	return fn.Valid() && c.workflows.of(fn, func() bool {
		params := c.signature(fn).Params()
		if has(params, isRun) && !has(params, isContext) {
			return true
		}
		if call := callOf(fn); call != nil && !has(params, isRun) && c.resolve(call.Fun).isOfFlow() {
			return false
		}
		found := false
		fn.Inspect(nil, func(at cursor) bool {
			switch n := at.Node().(type) {
			case *ast.FuncLit:
				return at == fn || !has(c.signature(at).Params(), isRun) && !has(c.signature(at).Params(), isContext)
			case *ast.CallExpr:
				found = found || c.usesRun(n)
			}
			return !found
		})
		return found
	})
}

// usesRun reports whether a call may add to the journal.
func (c *checker) usesRun(call *ast.CallExpr) bool {
	callee := c.resolve(call.Fun)
	if callee.source.Valid() {
		return c.isWorkflow(callee.source)
	} else if s, ok := c.summaryOf(callee); ok {
		return s.IsWorkflow
	} else if callee.isOfFlow() && callee.object.Signature().Recv() != nil {
		return isRun(callee.object.Signature().Recv().Type()) && !slices.Contains([]string{"ID", "Version", "Logger"}, callee.object.Name())
	}
	return slices.ContainsFunc(call.Args, func(arg ast.Expr) bool { return isRun(c.info.TypeOf(arg)) && c.info.Types[arg].IsValue() })
}

// executed returns the nodes that a call of fn executes itself. It leaves out logging, which only repeats.
func (c *checker) executed(fn cursor) (nodes []cursor) {
	fn.Inspect(nil, func(at cursor) bool {
		switch n := at.Node().(type) {
		case *ast.FuncLit:
			if at != fn && !c.runsInPlace(at) {
				return false
			}
		case *ast.CallExpr:
			if c.isLogging(n) {
				return false
			}
		}
		nodes = append(nodes, at)
		return true
	})
	return nodes
}

// runsInPlace reports whether a literal is called where it stands, as by sort.Slice. One that goes to a function
// with the Run may become a step.
func (c *checker) runsInPlace(literal cursor) bool {
	if c.isWorkflow(literal) {
		return false // it is checked by itself
	} else if literal.ParentEdgeKind() == edge.CallExpr_Fun {
		return true
	}
	call := callOf(literal)
	if call == nil || c.builtin(call) != "" || c.usesRun(call) {
		return false
	}
	return !has(c.signature(literal).Params(), isContext) && !is[*types.Signature](c.underlying(call))
}

// isWorkflows reports whether a variable is made anew by each replay. A receiver without a Run is the
// application's service, which all runs share.
func (c *checker) isWorkflows(v *types.Var) bool {
	owner := c.owner(v)
	return c.isWorkflow(owner) && (v != c.signature(owner).Recv() || holdsRun(v.Type()))
}

func holdsRun(t types.Type) bool {
	if p, ok := t.Underlying().(*types.Pointer); ok {
		t = p.Elem()
	}
	s, ok := t.Underlying().(*types.Struct)
	return ok && slices.ContainsFunc(slices.Collect(s.Fields()), func(field *types.Var) bool { return isRun(field.Type()) })
}
