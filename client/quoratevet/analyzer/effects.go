package analyzer

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/ast/edge"
)

// effect is something that only a step may do. Its zero value is none.
type effect struct {
	Kind   kind
	Source string // the function or variable
	Via    string // the function that leads there, if any
}

func (e effect) message() string {
	source := e.Source
	if e.Via != "" {
		source += ", reached through " + e.Via + ","
	}
	return fmt.Sprintf("outside a step, %s %s: %s", source, e.Kind.Does, e.Kind.Cure)
}

func newEffect(k kind, source ast.Expr) effect {
	if k == (kind{}) {
		return effect{}
	}
	return effect{Kind: k, Source: types.ExprString(source)}
}

// effectIn returns the first effect of a function that has no Run. It returns none for a function that has a Run,
// since the effects of such a function are reported where they occur.
func (c *checker) effectIn(fn cursor) effect {
	return c.effects.of(fn, func() effect {
		if c.isWorkflow(fn) {
			return effect{}
		}
		for _, at := range c.executed(fn) {
			if e := c.effectOf(at); e.Source != "" && !c.ignored[c.lineOf(at.Node().Pos())] {
				return e
			}
		}
		return effect{}
	})
}

func (c *checker) effectOf(at cursor) effect {
	switch n := at.Node().(type) {
	case *ast.CallExpr:
		return c.effectOfCall(at, n)
	case *ast.SelectorExpr, *ast.Ident:
		if v := c.variable(n.(ast.Expr)); isGlobal(v) && at.ParentEdgeKind() != edge.SelectorExpr_Sel {
			return newEffect(c.kindOfGlobal(at, v), n.(ast.Expr))
		}
	}
	return effect{}
}

func (c *checker) effectOfCall(at cursor, call *ast.CallExpr) effect {
	callee := c.resolve(call.Fun)
	name := fullName(callee.object)
	if k := kindOf(name); k != (kind{}) {
		return newEffect(k, call.Fun)
	}
	for _, k := range stateful {
		if !k.MatchString(name) || is[*ast.ExprStmt](at.Parent().Node()) {
			continue
		}
		state := c.receiver(call.Fun)
		if state == nil && len(call.Args) > 0 {
			state = call.Args[0]
		}
		if c.outlivesReplay(at, state) {
			return newEffect(k.kind, call.Fun)
		}
	}
	s, isKnown := c.summaryOf(callee)
	e := s.Effect
	switch {
	case is[*ast.FuncLit](call.Fun): // its nodes are among those of the caller
	case callee.source.Valid():
		e = c.effectIn(callee.source)
		fallthrough
	case isKnown:
		e.Via = types.ExprString(call.Fun)
		return e
	default:
		return newEffect(c.guess(call, name), call.Fun)
	}
	return effect{}
}

// guess judges a function that cannot be looked into by its signature.
func (c *checker) guess(call *ast.CallExpr, name string) kind {
	s, ok := c.underlying(call.Fun).(*types.Signature)
	returnsValue := ok && c.info.Types[call.Fun].IsValue() && s.Results().Len() > 0
	if !returnsValue || c.usesRun(call) {
		return kind{}
	}
	o := c.object(call.Fun)
	isNamedNow := o != nil && strings.EqualFold(o.Name(), "now")
	if isNamedNow && s.Params().Len() == 0 && typeName(s.Results().At(0).Type()) == "time.Time" {
		return clock
	}
	prepares := func(t types.Type) bool {
		isRequest := typeName(t) == "net/http.Request" || typeName(t) == "os/exec.Cmd"
		return isContext(t) || is[*types.Signature](t.Underlying()) || isRequest
	}
	if has(s.Params(), isContext) && !has(s.Results(), prepares) && !contextReaders.MatchString(name) {
		return likelyIO
	}
	return kind{}
}

// outlivesReplay reports whether a value is surely not made by the workflow that uses it.
func (c *checker) outlivesReplay(at cursor, e ast.Expr) bool {
	v := c.base(e)
	if v == nil {
		return false
	}
	owner := c.owner(v)
	if !owner.Valid() {
		return true
	} else if owner == enclosingFunction(at) && !c.isWorkflow(owner) {
		// What a helper is given may be the workflow's own. An atomic field hardly is.
		return v == c.signature(owner).Recv() && strings.HasPrefix(typeName(c.info.TypeOf(e)), "sync")
	}
	return !c.isWorkflows(v)
}

// kindOfGlobal judges a read of a package-level variable. A variable of the checked package counts only if its value
// comes from the environment or changes after initialization, since a replay could then read another value.
func (c *checker) kindOfGlobal(at cursor, v *types.Var) kind {
	if v.Pkg() != c.pass.Pkg {
		if name := v.Pkg().Path() + "." + v.Name(); name == "os.Args" || name == "os.Stdin" || name == "crypto/rand.Reader" {
			return kindOf(name)
		}
		return kind{}
	}
	for slices.Contains([]edge.Kind{edge.SelectorExpr_X, edge.IndexExpr_X, edge.StarExpr_X}, at.ParentEdgeKind()) {
		at = at.Parent()
	}
	isWritten := at.ParentEdgeKind() == edge.AssignStmt_Lhs || at.ParentEdgeKind() == edge.IncDecStmt_X
	read := c.underlying(at.Node().(ast.Expr))
	if isWritten || !is[*types.Basic](read) && !is[*types.Tuple](read) {
		return kind{}
	}
	for _, a := range c.assignments[v] {
		if call, ok := a.value.(*ast.CallExpr); ok && kindOf(fullName(c.resolve(call.Fun).object)) == environment {
			return shared
		}
	}
	if c.changedGlobals()[v] {
		return shared
	}
	return kind{}
}

// changedGlobals returns the package's variables that are set after its initialization, other than by tests.
func (c *checker) changedGlobals() map[*types.Var]bool {
	if c.changed != nil {
		return c.changed
	}
	c.changed = make(map[*types.Var]bool)
	for fn, source := range c.declarations {
		if strings.HasSuffix(c.lineOf(fn.Pos()).file.Name(), "_test.go") {
			continue
		}
		initializesPackage := fn.Name() == "init" && fn.Signature().Recv() == nil
		for at := range source.Preorder() {
			for _, a := range assignmentsAt(at) {
				if v := c.base(a.target); isGlobal(v) && a.changes() && !initializesPackage {
					c.changed[v] = true
				}
			}
			if call, ok := at.Node().(*ast.CallExpr); ok && len(call.Args) > 0 && flagSetters.MatchString(fullName(c.resolve(call.Fun).object)) {
				c.changed[c.base(call.Args[0])] = true
			}
		}
	}
	return c.changed
}

// concurrency describes a node by which a workflow depends on other goroutines, or returns "".
func (c *checker) concurrency(at cursor) string {
	const goroutine = "a goroutine is not replayed in order, and must not use the Run: start parallel steps with flow.Go"
	var channel ast.Expr
	switch n := at.Node().(type) {
	case *ast.GoStmt:
		return goroutine
	case *ast.CallExpr:
		if goroutines.MatchString(fullName(c.resolve(n.Fun).object)) {
			return goroutine
		}
	case *ast.SelectStmt:
		return "select may choose another case in a replay: wait for futures with flow.First"
	case *ast.SendStmt:
		channel = n.Chan
	case *ast.RangeStmt:
		channel = n.X
	case *ast.UnaryExpr:
		if n.Op == token.ARROW {
			channel = n.X
		}
	}
	for clause := range at.Enclosing((*ast.CommClause)(nil)) {
		if at.Node().Pos() < clause.Node().(*ast.CommClause).Colon {
			return ""
		}
	}
	if channel != nil && is[*types.Chan](c.underlying(channel)) && c.outlivesReplay(at, channel) {
		return "outside a step, each replay uses the channel " + types.ExprString(channel) + " again: use it inside flow.Do, or wait with flow.Receive"
	}
	return ""
}
