package analyzer

import "go/ast"

// checkNowInSteps reports the steps and compensations of a workflow that call Run.Now, which would park the run.
func (c *checker) checkNowInSteps(workflow cursor) {
	for at := range workflow.Preorder() {
		if e, ok := at.Node().(ast.Expr); ok && c.isStep(at, e) {
			c.reportNow(c.resolve(e).source, make(map[cursor]bool))
		}
	}
}

// reportNow reports the calls of Run.Now in a function, and in the functions of this package that it calls.
func (c *checker) reportNow(fn cursor, visited map[cursor]bool) {
	if !fn.Valid() || visited[fn] {
		return
	}
	visited[fn] = true
	for at := range fn.Preorder((*ast.CallExpr)(nil)) {
		callee := c.resolve(at.Node().(*ast.CallExpr).Fun)
		if fullName(callee.object) == flowPath+".Run.Now" {
			c.report(at.Node(), "inside a step or compensation, Run.Now parks the run: use time.Now there, or call Run.Now before it")
		}
		c.reportNow(callee.source, visited)
	}
}
