package analyzer

import (
	"go/ast"
	"go/types"
	"slices"
)

// naming is a step, wait or child that some code adds to the journal.
type naming struct {
	at   cursor       // the call that leads to it
	name string       // as the source has it
	from []*types.Var // all that the name is made of
}

func (c *checker) namesOf(fn cursor) []naming {
	if !c.isWorkflow(fn) {
		return nil
	}
	return c.namings.of(fn, func() (distinct []naming) {
		body, _ := fn.LastChild()
		for _, n := range c.namesIn(body) {
			if !slices.ContainsFunc(distinct, func(d naming) bool { return d.name == n.name && slices.Equal(d.from, n.from) }) {
				distinct = append(distinct, n)
			}
		}
		return distinct
	})
}

func (c *checker) namesIn(code cursor) (all []naming) {
	code.Inspect(nil, func(at cursor) bool {
		switch n := at.Node().(type) {
		case *ast.FuncLit: // one that is no argument counts where it is called
			params := c.signature(at).Params()
			takesAtMostRun := params.Len() == 0 || params.Len() == 1 && has(params, isRun)
			return c.isWorkflow(at) && callOf(at) != nil && takesAtMostRun
		case *ast.CallExpr:
			if c.usesRun(n) && !c.ignored[c.lineOf(n.Pos())] {
				all = append(all, c.namesOfCall(at, n)...)
			}
		}
		return true
	})
	return all
}

func (c *checker) namesOfCall(at cursor, call *ast.CallExpr) (all []naming) {
	callee, args := c.resolve(call.Fun), c.arguments(call)
	s, isKnown := c.summaryOf(callee)
	switch {
	case callee.isOfFlow():
		// The name follows the Run. A marker has one answer for each name, and the others in the list add nothing.
		i := 1
		if callee.object.Signature().Recv() == nil {
			i = 2
		}
		if i >= len(args) || slices.Contains([]string{"Changed", "NextKey", "Show", "Label", "ContinueAsNew"}, callee.object.Name()) {
			return nil
		}
		return []naming{{at, types.ExprString(args[i]), c.origins(args[i])}}
	case callee.source.Valid():
		s.Steps = c.stepsOf(callee.source)
	case !isKnown:
		return []naming{{at, "in " + types.ExprString(call.Fun), c.origins(call)}}
	}
	for i, step := range s.Steps {
		n := naming{at: at, name: step.Name}
		if callee.object == nil { // a literal may make the name from what it has captured
			n.from = slices.Clone(c.namesOf(callee.source)[i].from)
		}
		for _, p := range step.Parameters {
			if p < len(args) && args[p] != nil {
				n.from = append(n.from, c.origins(args[p])...)
				isDeclared := callee.object != nil && p > 0 && p <= callee.object.Signature().Params().Len()
				if isDeclared && callee.object.Signature().Params().At(p-1).Name() == step.Name {
					n.name = types.ExprString(args[p]) // a wrapper passes it on
				}
			}
		}
		all = append(all, n)
	}
	return all
}

// origins returns the variables in an expression, and those from which these got their values.
func (c *checker) origins(e ast.Expr) (all []*types.Var) {
	var add func(n ast.Node) bool
	add = func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.IndexExpr: // keys[i] is a key, whatever its place
			if at, ok := c.root.FindByPos(n.Pos(), n.End()); ok && c.isUnsorted(n.X, at) {
				ast.Inspect(n.X, add)
				return false
			}
		case *ast.Ident:
			if v := c.variable(n); v != nil && !slices.Contains(all, v) {
				all = append(all, v)
			}
		}
		return true
	}
	ast.Inspect(e, add)
	for i := 0; i < len(all); i++ {
		for _, a := range c.assignments[all[i]] {
			r, isRange := a.at.Node().(*ast.RangeStmt)
			isKey := isRange && a.target == r.Key
			isIndex := isKey && !is[*types.Map](c.underlying(r.X)) && !is[*types.Signature](c.underlying(r.X))
			if a.value != nil && !isIndex && !all[i].IsField() {
				ast.Inspect(a.value, add)
			}
		}
	}
	return all
}

// mentioned returns the variables and fields that some code names.
func (c *checker) mentioned(code ast.Node) (all []*types.Var) {
	for n := range ast.Preorder(code) {
		if name, ok := n.(*ast.Ident); ok && c.variable(name) != nil {
			all = append(all, c.variable(name))
		}
	}
	return all
}
