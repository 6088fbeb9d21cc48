package analyzer

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"golang.org/x/tools/go/ast/edge"
)

// This file finds steps that set variables of their workflow.

// write is a change that outlasts the function which makes it.
type write struct {
	at       ast.Node
	variable *types.Var
}

func (c *checker) checkSteps(workflow cursor) {
	workflow.Inspect(nil, func(at cursor) bool {
		if at != workflow && is[*ast.FuncLit](at.Node()) && c.isWorkflow(at) {
			return false
		}
		e, ok := at.Node().(ast.Expr)
		if !ok || !c.isStep(at, e) {
			return true
		}
		for _, w := range c.writesOfCall(e, e, []ast.Expr{c.receiver(e)}) {
			if c.isWorkflows(w.variable) {
				c.report(w.at, "a step sets %s, a variable of the workflow, but replays skip the step: return the value as the step's result", w.variable.Name())
			}
		}
		return !is[*ast.FuncLit](e)
	})
}

// isStep reports whether an expression is a function that will run as a step.
func (c *checker) isStep(at cursor, e ast.Expr) bool {
	s, ok := c.underlying(e).(*types.Signature)
	if !ok {
		return false
	}
	call := callOf(at)
	if call == nil || c.builtin(call) != "" { // a table of steps
		isListed := call != nil || is[*ast.CompositeLit](at.Parent().Node()) || is[*ast.KeyValueExpr](at.Parent().Node())
		return isListed && is[*ast.FuncLit](e) && has(s.Params(), isContext)
	}
	if !c.usesRun(call) {
		return false
	} else if has(s.Params(), isContext) || fullName(c.resolve(call.Fun).object) == flowPath+".Answer" {
		return true
	}
	// A wrapper of flow.Do may leave the context out.
	wrapper := c.resolve(call.Fun).source
	if !wrapper.Valid() || at.ParentEdgeIndex() >= c.signature(wrapper).Params().Len() {
		return false
	}
	parameter := c.signature(wrapper).Params().At(at.ParentEdgeIndex())
	for literal := range wrapper.Preorder((*ast.FuncLit)(nil)) {
		if has(c.signature(literal).Params(), isContext) && slices.Contains(c.mentioned(literal.Node()), parameter) {
			return true
		}
	}
	return false
}

// writesOf returns what a function does to variables around it, and through its parameters.
func (c *checker) writesOf(fn cursor) []write {
	return c.writings.of(fn, func() (lasting []write) {
		body, _ := fn.LastChild()
		add := func(w write, replaces bool) {
			if w.variable == nil {
				return
			}
			staysInside := declares(body.Node(), w.variable) || replaces && declares(fn.Node(), w.variable)
			if !staysInside && !slices.Contains(lasting, w) {
				lasting = append(lasting, w)
			}
		}
		for at := range body.Preorder() {
			for _, a := range assignmentsAt(at) {
				if a.changes() {
					add(write{a.target, c.base(a.target)}, !c.isIndirect(a.target))
				}
			}
			if call, ok := at.Node().(*ast.CallExpr); ok {
				for _, w := range c.writesOfCall(call, call.Fun, c.arguments(call)) {
					add(w, !is[*types.Pointer](w.variable.Type().Underlying()) && !is[*types.Map](w.variable.Type().Underlying()))
				}
			}
		}
		return lasting
	})
}

// isIndirect reports whether a target lies behind a pointer, map or slice, so that callers see it change.
func (c *checker) isIndirect(target ast.Expr) bool {
	if s, ok := ast.Unparen(target).(*ast.SelectorExpr); ok {
		return is[*types.Pointer](c.underlying(s.X)) || c.isIndirect(s.X)
	}
	return !is[*ast.Ident](target)
}

func (c *checker) writesOfCall(at ast.Node, fun ast.Expr, args []ast.Expr) (writes []write) {
	through := func(arg ast.Expr) {
		if v := c.base(arg); v != nil && c.isPartOf(arg, v) {
			writes = append(writes, write{at, v})
		}
	}
	callee := c.resolve(fun)
	switch name := fullName(callee.object); {
	case callee.source.Valid():
		params := parameters(c.signature(callee.source))
		for _, w := range c.writesOf(callee.source) {
			if i := slices.Index(params, w.variable); i < 0 {
				writes = append(writes, w)
			} else if i < len(args) {
				through(args[i])
			}
		}
	case setters.MatchString(name):
		through(args[0])
	case decoders.MatchString(name):
		for _, arg := range args[1:] {
			if is[*ast.UnaryExpr](arg) {
				through(arg)
			}
		}
	case is[*types.Builtin](c.object(fun)) && slices.Contains([]string{"delete", "clear", "copy"}, c.object(fun).Name()):
		through(args[1])
	case is[*ast.CallExpr](at) && callee.object != nil:
		for _, arg := range args[1:] {
			if c.isOutParameter(arg) {
				through(arg)
			}
		}
	}
	return writes
}

// isOutParameter reports whether an argument points to a variable that is empty until then, and whose fields its
// function reads afterwards. A function that cannot be looked into will have set it.
func (c *checker) isOutParameter(arg ast.Expr) bool {
	v := c.variable(withoutAddress(arg))
	owner := c.owner(v)
	if !owner.Valid() || !is[*types.Pointer](c.underlying(arg)) || slices.Contains(parameters(c.signature(owner)), v) {
		return false
	}
	if first := c.firstValue(v); first != nil {
		if literal, ok := withoutAddress(first).(*ast.CompositeLit); !ok || len(literal.Elts) > 0 {
			return false
		}
	}
	for at := range owner.Preorder((*ast.Ident)(nil)) {
		switch n := at.Node().(*ast.Ident); {
		case c.info.Uses[n] != v:
		case n.Pos() < arg.Pos():
			return false
		case at.ParentEdgeKind() == edge.SelectorExpr_X && enclosingFunction(at) == owner:
			return true
		}
	}
	return false
}

func withoutAddress(e ast.Expr) ast.Expr {
	if address, ok := e.(*ast.UnaryExpr); ok && address.Op == token.AND {
		return address.X
	}
	return e
}

// isPartOf reports whether an argument is the memory of a variable, or something that was made for it.
// Otherwise it may be a service that keeps its own state.
func (c *checker) isPartOf(arg ast.Expr, v *types.Var) bool {
	for n := range ast.Preorder(arg) {
		if field, ok := n.(*ast.SelectorExpr); ok && is[*types.Pointer](c.underlying(field)) {
			return false
		}
	}
	if !is[*types.Pointer](v.Type().Underlying()) || holdsRun(v.Type()) || !c.isWorkflows(v) {
		return true
	}
	call, _ := c.firstValue(v).(*ast.CallExpr)
	return is[*ast.UnaryExpr](c.firstValue(v)) || call != nil && c.builtin(call) == "new"
}
