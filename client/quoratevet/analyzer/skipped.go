package analyzer

import "go/ast"

// A checkpoint keeps what a handler has asked for, but not its state, which is a plain variable. The fleet cannot read that
// while the handler's goroutines run, so only the source shows that a retry would lose a change.

const fleetPath = module + "/actor/fleet"

// checkSkippedChanges reports changes of a handler's state in code that a later attempt skips.
func (c *checker) checkSkippedChanges() {
	for at := range c.root.Preorder((*ast.AssignStmt)(nil), (*ast.IncDecStmt)(nil)) {
		for _, a := range assignmentsAt(at) {
			if !c.isInState(a.target) {
				continue
			}
			if cure := c.skippedBy(at); cure != "" {
				c.report(at.Node(), "a retry skips this change of the state: %s", cure)
			}
		}
	}
}

// isInState reports whether an expression is the State of a fleet.Step, or a part of it.
func (c *checker) isInState(e ast.Expr) bool {
	switch e := ast.Unparen(e).(type) {
	case *ast.SelectorExpr:
		field := c.info.Uses[e.Sel]
		isState := field != nil && field.Name() == "State" && field.Pkg() != nil && field.Pkg().Path() == fleetPath
		return isState && typeName(c.info.TypeOf(e.X)) == fleetPath+".Step" || c.isInState(e.X)
	case *ast.IndexExpr:
		return c.isInState(e.X)
	case *ast.StarExpr:
		return c.isInState(e.X)
	}
	return false
}

// skippedBy returns the cure if a checkpoint lets a retry skip a statement, and otherwise "".
func (c *checker) skippedBy(statement cursor) string {
	for around := range statement.Enclosing((*ast.FuncLit)(nil), (*ast.ForStmt)(nil), (*ast.RangeStmt)(nil)) {
		if _, isFunction := around.Node().(*ast.FuncLit); !isFunction {
			if c.savesProgress(around) {
				return "keep the value in the cursor of fleet.Progress, and change the state after the loop"
			}
			continue
		}
		if c.calls(around.Parent(), "Memo") {
			return "return the value from the function of fleet.Memo, and change the state after the call"
		}
		return ""
	}
	return ""
}

func (c *checker) savesProgress(loop cursor) bool {
	for call := range loop.Preorder((*ast.CallExpr)(nil)) {
		if c.calls(call, "Progress") {
			return true
		}
	}
	return false
}

// calls reports whether a node is the call of a function of package fleet.
func (c *checker) calls(at cursor, name string) bool {
	call, ok := at.Node().(*ast.CallExpr)
	return ok && fullName(c.resolve(call.Fun).object) == fleetPath+"."+name
}
