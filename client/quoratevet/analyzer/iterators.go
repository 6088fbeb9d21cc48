package analyzer

import (
	"go/ast"
	"go/types"
	"slices"
)

// This file finds iterators that the application has written, and that yield in the order of a map.

// isUnsortedIterator reports whether a function value yields in the order of a map.
func (c *checker) isUnsortedIterator(e ast.Expr) bool {
	iterator := c.resolve(e)
	s, _ := c.summaryOf(iterator)
	return s.YieldsUnsorted || c.yieldsUnsorted(iterator.source)
}

func (c *checker) yieldsUnsorted(fn cursor) bool {
	return fn.Valid() && c.unsortedIterators.of(fn, func() bool {
		return slices.ContainsFunc(c.yieldedFrom(fn), func(source cursor) bool {
			e := source.Node().(ast.Expr)
			return is[*types.Map](c.underlying(e)) || c.isUnsorted(e, source)
		})
	})
}

// keepsOrder reports whether a function returns an iterator that yields from one of its parameters, as a filter does.
func (c *checker) keepsOrder(fn cursor) bool {
	for _, result := range results(fn) {
		for _, source := range c.yieldedFrom(c.resolve(result.Node().(ast.Expr)).source) {
			v := c.variable(source.Node().(ast.Expr))
			if v != nil && slices.Contains(parameters(c.signature(fn)), v) && is[*types.Signature](v.Type().Underlying()) {
				return true
			}
		}
	}
	return false
}

// yieldedFrom returns what an iterator ranges over while it yields, and the iterators to which it passes its
// yield function. It returns nothing for another function, or if fn is not valid.
func (c *checker) yieldedFrom(fn cursor) (sources []cursor) {
	if !fn.Valid() {
		return nil
	}
	signature := c.signature(fn)
	if signature.Params().Len() != 1 || signature.Results().Len() != 0 {
		return nil
	}
	yield := signature.Params().At(0)
	if !is[*types.Signature](yield.Type().Underlying()) {
		return nil
	}
	for at := range fn.Preorder((*ast.RangeStmt)(nil), (*ast.CallExpr)(nil)) {
		switch n := at.Node().(type) {
		case *ast.RangeStmt:
			if slices.Contains(c.mentioned(n.Body), yield) {
				sources = append(sources, at.Child(n.X))
			}
		case *ast.CallExpr:
			if len(n.Args) == 1 && c.variable(n.Args[0]) == yield {
				sources = append(sources, at.Child(n.Fun))
			}
		}
	}
	return sources
}
