package analyzer

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"golang.org/x/tools/go/analysis"
	"golang.org/x/tools/go/ast/inspector"
)

const (
	module        = "github.com/quorate/quorate"
	flowPath      = module + "/actor/fleet/flow"
	ignoreComment = "//quoratevet:ignore"
)

type cursor = inspector.Cursor

// checker is the analysis of one package.
type checker struct {
	pass *analysis.Pass
	info *types.Info
	root cursor

	declarations map[*types.Func]cursor
	assignments  map[*types.Var][]assignment // in the order of the source
	changed      map[*types.Var]bool         // see changedGlobals
	ignored      map[line]bool
	reported     map[line]bool

	workflows memo[bool]
	effects   memo[effect]
	namings   memo[[]naming]
	unsorted  memo[bool]
	writings  memo[[]write]

	unsortedIterators memo[bool]
}

type line struct {
	file   *token.File
	number int
}

func run(pass *analysis.Pass) (any, error) {
	// Libraries are not looked into: their caches and pools would make nearly every call suspect.
	isOwn := pass.Module != nil && pass.Module.Version == "" && !slices.Contains([]string{"", "std", "cmd"}, pass.Module.Path)
	importsFlow := slices.ContainsFunc(pass.Pkg.Imports(), func(p *types.Package) bool { return p.Path() == flowPath })
	if !isOwn && !importsFlow || pass.Pkg.Path() == flowPath {
		return nil, nil
	}
	c := &checker{pass: pass, info: pass.TypesInfo, root: inspector.New(pass.Files).Root(), reported: make(map[line]bool)}
	c.index()
	c.readComments()
	for fn := range c.root.Preorder(functionNodes...) {
		if c.isWorkflow(fn) {
			c.checkWorkflow(fn)
		}
	}
	c.checkSkippedChanges()
	c.exportSummaries()
	return nil, nil
}

func (c *checker) checkWorkflow(fn cursor) {
	c.checkSteps(fn)
	c.checkNowInSteps(fn)
	for _, at := range c.executed(fn) {
		switch n := at.Node().(type) {
		case *ast.DeferStmt:
			if len(c.namesIn(at)) > 0 {
				c.report(n, "a deferred step does not run when the workflow waits or is cancelled: register it with r.Finally, or call it before returning")
			}
		case *ast.RangeStmt, *ast.ForStmt:
			c.checkLoop(at)
		case *ast.CallExpr:
			c.checkChildInput(at)
		}
		if what := c.concurrency(at); what != "" {
			c.report(at.Node(), "%s", what)
		} else if e := c.effectOf(at); e.Source != "" {
			c.report(at.Node(), "%s", e.message())
		}
	}
}

// report makes at most one report a line, since that is what a comment silences.
func (c *checker) report(n ast.Node, format string, args ...any) {
	if l := c.lineOf(n.Pos()); !c.ignored[l] && !c.reported[l] {
		c.reported[l] = true
		c.pass.Report(analysis.Diagnostic{Pos: n.Pos(), End: n.End(), Message: fmt.Sprintf(format, args...)})
	}
}

func (c *checker) lineOf(pos token.Pos) line {
	file := c.pass.Fset.File(pos)
	return line{file, file.PositionFor(pos, false).Line}
}

func (c *checker) readComments() {
	c.ignored = make(map[line]bool)
	for _, file := range c.pass.Files {
		for _, group := range file.Comments {
			for _, comment := range group.List {
				if word := strings.Fields(comment.Text)[0]; word != ignoreComment {
					continue
				}
				l := c.lineOf(comment.Pos())
				if !c.hasCode(file, l) {
					l.number = c.lineOf(group.End()).number + 1
				}
				c.ignored[l] = true
			}
		}
	}
}

func (c *checker) hasCode(file *ast.File, l line) bool {
	for n := range ast.Preorder(file) {
		switch n.(type) {
		case *ast.Comment, *ast.CommentGroup:
		default:
			if n.Pos().IsValid() && (c.lineOf(n.Pos()) == l || c.lineOf(n.End()) == l) {
				return true
			}
		}
	}
	return false
}

// memo holds what is known of functions. A question that leads back to itself gets the zero value.
type memo[T any] struct {
	known map[cursor]T
	cut   []cursor // those that got the zero value, and all that were answered since
	open  map[cursor]bool
}

func (m *memo[T]) of(fn cursor, find func() T) T {
	if m.known == nil {
		m.known, m.open = make(map[cursor]T), make(map[cursor]bool)
	}
	if m.open[fn] {
		m.cut = append(m.cut, fn)
	}
	if answer, ok := m.known[fn]; ok || m.open[fn] {
		return answer
	}
	m.open[fn] = true
	answer := find()
	delete(m.open, fn)
	if len(m.cut) > 0 {
		m.cut = append(m.cut, fn)
	}
	// Answers from within a cycle may be incomplete, so they last only for the outermost question.
	if len(m.open) == 0 {
		for _, other := range m.cut {
			delete(m.known, other)
		}
		m.cut = nil
	}
	m.known[fn] = answer
	return answer
}
