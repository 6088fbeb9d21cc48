package analyzer

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"

	"golang.org/x/tools/go/ast/edge"
)

// This file finds loops in the order of a map, and the steps in them.

// loop is a loop in the order of a map.
type loop struct {
	body  cursor
	items []*types.Var // hold the key or the value, or the list of them
	index *types.Var   // may be nil
}

func (c *checker) checkLoop(at cursor) {
	l, ok := c.mapLoop(at)
	if !ok || !slices.ContainsFunc(c.mentioned(l.body.Node()), l.isItem) {
		return // the rounds of a loop that only counts are all alike
	}
	for _, n := range c.namesIn(l.body) {
		if !c.isForOneItem(l, n.at) {
			c.report(n.at.Node(), "the step %s comes in the order of a map, and a run stops if a replay has another order: "+
				"range over slices.Sorted(maps.Keys(m))", n.name)
		}
	}
}

func (l loop) isItem(v *types.Var) bool { return slices.Contains(l.items, v) }

// isForOneItem reports whether a node is under "if key == x" or "case x".
func (c *checker) isForOneItem(l loop, at cursor) bool {
	for ; at != l.body; at = at.Parent() {
		var compared []ast.Expr
		if clause, ok := at.Node().(*ast.CaseClause); ok && len(clause.List) == 1 {
			if s, ok := at.Parent().Parent().Node().(*ast.SwitchStmt); ok {
				compared = append(equated(clause.List[0]), s.Tag)
			}
		} else if at.ParentEdgeKind() == edge.IfStmt_Body {
			compared = equated(at.Parent().Node().(*ast.IfStmt).Cond)
		}
		if slices.ContainsFunc(compared, func(e ast.Expr) bool { return c.variable(e) != nil && c.variable(e) == l.items[0] }) {
			return true
		}
	}
	return false
}

// equated returns the operands of the comparisons with == that a condition requires.
func equated(condition ast.Expr) []ast.Expr {
	if e, ok := ast.Unparen(condition).(*ast.BinaryExpr); ok && e.Op == token.EQL {
		return []ast.Expr{e.X, e.Y}
	} else if ok && e.Op == token.LAND {
		return append(equated(e.X), equated(e.Y)...)
	}
	return nil
}

func (c *checker) checkChildInput(at cursor) {
	call := at.Node().(*ast.CallExpr)
	what := map[string]string{flowPath + ".Spawn": "child", flowPath + ".SpawnAs": "child", flowPath + ".Call": "call"}[fullName(c.resolve(call.Fun).object)]
	if what != "" && len(call.Args) >= 4 && c.isUnsorted(call.Args[len(call.Args)-1], at) {
		c.report(call, "the input of the %s %s is in the order of a map, which differs in a replay: sort it", what, types.ExprString(call.Args[1]))
	}
}

func (c *checker) mapLoop(at cursor) (l loop, ok bool) {
	switch n := at.Node().(type) {
	case *ast.RangeStmt:
		l.body, l.index = at.ChildAt(edge.RangeStmt_Body, -1), c.variable(n.Key)
		call, _ := ast.Unparen(n.X).(*ast.CallExpr)
		keepsOrder := n.Value != nil && call != nil && orderKeepers.MatchString(fullName(c.resolve(call.Fun).object))
		isList := is[*types.Slice](c.underlying(n.X)) || keepsOrder
		switch ok = is[*types.Map](c.underlying(n.X)) || c.isUnsorted(n.X, at); {
		case ok && isList:
			l.items = []*types.Var{c.variable(n.Value)}
		case ok:
			return loop{body: l.body, items: []*types.Var{l.index, c.variable(n.Value)}}, true
		}
	case *ast.ForStmt:
		l.body = at.ChildAt(edge.ForStmt_Body, -1)
		if post, ok := n.Post.(*ast.IncDecStmt); ok {
			l.index = c.variable(post.X)
		}
	}
	for element := range l.body.Preorder((*ast.IndexExpr)(nil)) {
		e := element.Node().(*ast.IndexExpr)
		if l.index != nil && c.variable(e.Index) == l.index && c.isUnsorted(e.X, at) {
			l.items, ok = append(l.items, c.variable(e.X)), true
		}
	}
	return l, ok
}

// isUnsorted reports whether a slice or iterator is in the order of a map when the code comes to a node.
func (c *checker) isUnsorted(e ast.Expr, at cursor) bool {
	if e == nil {
		return false
	}
	t := c.underlying(e)
	mayHaveOrder := is[*types.Slice](t) || is[*types.Signature](t) || is[*types.Tuple](t)
	if !mayHaveOrder {
		return false
	}
	switch e := ast.Unparen(e).(type) {
	case *ast.SliceExpr:
		return c.isUnsorted(e.X, at)
	case *ast.CallExpr:
		callee := c.resolve(e.Fun)
		s, _ := c.summaryOf(callee)
		if s.Unsorted || mapReaders.MatchString(fullName(callee.object)) || c.returnsUnsorted(callee.source) {
			return true
		}
		isKnownKeeper := c.builtin(e) == "append" || c.info.Types[e.Fun].IsType() || orderKeepers.MatchString(fullName(callee.object))
		keepsOrder := isKnownKeeper || s.KeepsOrder || c.keepsOrder(callee.source)
		return keepsOrder && slices.ContainsFunc(e.Args, func(arg ast.Expr) bool { return c.isUnsorted(arg, at) })
	}
	if v := c.variable(e); v != nil {
		return c.holdsUnsorted(v, at)
	}
	return c.isUnsortedIterator(e)
}

func (c *checker) returnsUnsorted(fn cursor) bool {
	return fn.Valid() && c.unsorted.of(fn, func() bool {
		return slices.ContainsFunc(results(fn), func(result cursor) bool { return c.isUnsorted(result.Node().(ast.Expr), result) })
	})
}

// holdsUnsorted goes by what was last done to a variable, above a node and in the same declaration.
func (c *checker) holdsUnsorted(v *types.Var, at cursor) bool {
	outermost := at
	for outermost = range at.Enclosing(functionNodes...) {
	}
	for _, a := range slices.Backward(c.assignments[v]) {
		if fn := enclosingFunction(a.at); a.at.Node().End() > at.Node().Pos() || !fn.Valid() || !fn.Contains(at) {
			continue
		}
		if c.isSortedBetween(v, outermost, a.at.Node().End(), at.Node().Pos()) {
			return false
		}
		if c.collectsFromMap(v, a) {
			return true
		} else if !is[*ast.IndexExpr](a.target) {
			return c.isUnsorted(a.value, a.at)
		}
	}
	return !c.isSortedBetween(v, outermost, token.NoPos, at.Node().Pos()) && c.isGivenUnsorted(v)
}

// collectsFromMap reports whether an assignment puts the next element into a list, in a loop in the order of a map.
func (c *checker) collectsFromMap(list *types.Var, a assignment) bool {
	call, _ := a.value.(*ast.CallExpr)
	element, _ := a.target.(*ast.IndexExpr)
	if element == nil && (call == nil || c.builtin(call) != "append") {
		return false
	}
	for around := range a.at.Enclosing((*ast.RangeStmt)(nil)) {
		r := around.Node().(*ast.RangeStmt)
		isOfRound := func(v *types.Var) bool { return declares(r, v) }
		if isOfRound(list) || element != nil && slices.ContainsFunc(c.mentioned(element.Index), isOfRound) {
			continue
		}
		if is[*types.Map](c.underlying(r.X)) || c.isUnsorted(r.X, around) {
			return true
		}
	}
	return false
}

func (c *checker) isSortedBetween(v *types.Var, within cursor, from, to token.Pos) bool {
	for at := range within.Preorder((*ast.CallExpr)(nil)) {
		call := at.Node().(*ast.CallExpr)
		isBetween := from <= call.Pos() && call.End() <= to
		if isBetween && slices.Contains(c.mentioned(call), v) && c.sorts(call, 3) {
			return true
		}
	}
	return false
}

// sorts reports whether a call sorts in place, itself or within a few more calls.
func (c *checker) sorts(call *ast.CallExpr, depth int) bool {
	callee := c.resolve(call.Fun)
	if !callee.source.Valid() || depth == 0 {
		return sorters.MatchString(fullName(callee.object)) && !is[*types.Slice](c.underlying(call))
	}
	for inner := range callee.source.Preorder((*ast.CallExpr)(nil)) {
		if c.sorts(inner.Node().(*ast.CallExpr), depth-1) {
			return true
		}
	}
	return false
}

// isGivenUnsorted reports whether a workflow passes a list in the order of a map for a parameter.
func (c *checker) isGivenUnsorted(v *types.Var) bool {
	fn := c.owner(v)
	if !c.isWorkflow(fn) {
		return false
	}
	i := slices.Index(parameters(c.signature(fn)), v)
	declaration, _ := c.root.FindByPos(v.Pos(), v.Pos()+token.Pos(len(v.Name())))
	return i > 0 && c.unsorted.of(declaration, func() bool {
		for at := range c.root.Preorder((*ast.CallExpr)(nil)) {
			if call := at.Node().(*ast.CallExpr); i <= len(call.Args) && c.resolve(call.Fun).source == fn && c.isUnsorted(call.Args[i-1], at) {
				return true
			}
		}
		return false
	})
}
