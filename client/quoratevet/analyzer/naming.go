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
	from []*types.Var // the variables in the name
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
		return []naming{{at, types.ExprString(args[i]), c.mentioned(args[i])}}
	case callee.source.Valid():
		s.Steps = c.stepsOf(callee.source)
	case !isKnown:
		return []naming{{at, "in " + types.ExprString(call.Fun), c.mentioned(call)}}
	}
	for _, step := range s.Steps {
		n := naming{at: at, name: step.Name}
		for _, p := range step.Parameters {
			if p < len(args) && args[p] != nil {
				n.from = append(n.from, c.mentioned(args[p])...)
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

// mentioned returns the variables and fields that some code names.
func (c *checker) mentioned(code ast.Node) (all []*types.Var) {
	for n := range ast.Preorder(code) {
		if name, ok := n.(*ast.Ident); ok && c.variable(name) != nil {
			all = append(all, c.variable(name))
		}
	}
	return all
}
