package bounds

import (
	"go/ast"
	"go/build"
	"go/constant"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// repository is the root of the module, seen from actor/fleet/cli.
const (
	repository = "../../.."
	module     = "github.com/quorate/quorate/"
)

var beginsStatement = regexp.MustCompile(`^(SELECT|INSERT|UPDATE|DELETE|WITH)\s`)

// constantStatements returns the statements of a package whose names end in SQL: constants, and arrays of them by dialect.
func constantStatements(folder string, d engine.Dialect) (found []string) {
	read := ownSource{make(map[string]*types.Package), &types.Info{Types: make(map[ast.Expr]types.TypeAndValue)}}
	pkg := must(read.Import(module + folder))
	var values []constant.Value
	for _, name := range pkg.Scope().Names() {
		if c, isConstant := pkg.Scope().Lookup(name).(*types.Const); isConstant && strings.HasSuffix(name, "SQL") {
			values = append(values, c.Val())
		}
	}
	for _, init := range read.info.InitOrder { // of the package that was read last
		if array, isLiteral := init.Rhs.(*ast.CompositeLit); isLiteral && strings.HasSuffix(init.Lhs[0].Name(), "SQL") {
			values = append(values, read.info.Types[array.Elts[d].(*ast.KeyValueExpr).Value].Value)
		}
	}
	for _, value := range values {
		sql := constant.StringVal(value)
		isCutShort := strings.HasSuffix(sql, "(") || strings.HasSuffix(sql, "=")
		if beginsStatement.MatchString(sql) && !isCutShort {
			found = append(found, sql)
		}
	}
	return found
}

// ownSource reads the declarations of this module's packages, and takes all others for empty.
type ownSource struct {
	packages map[string]*types.Package
	info     *types.Info
}

func (read ownSource) Import(path string) (*types.Package, error) {
	folder, isOwn := strings.CutPrefix(path, module)
	if !isOwn {
		return types.NewPackage(path, filepath.Base(path)), nil
	}
	if read.packages[path] != nil {
		return read.packages[path], nil
	}
	dir, err := build.ImportDir(filepath.Join(repository, folder), 0)
	if err != nil {
		return nil, err
	}
	fset := token.NewFileSet()
	var files []*ast.File
	for _, name := range dir.GoFiles {
		file, err := parser.ParseFile(fset, filepath.Join(dir.Dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		files = append(files, file)
	}
	// The errors are about what other modules declare, which no constant of SQL uses.
	config := types.Config{Importer: read, IgnoreFuncBodies: true, Error: func(error) {}}
	read.packages[path], _ = config.Check(path, fset, files, read.info)
	return read.packages[path], nil
}
