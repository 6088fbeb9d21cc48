package main

import (
	"errors"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/tools/go/packages"
)

// checkTypes returns the type errors of the packages that match the patterns, and of their tests. Those packages must be
// below the working directory. It is much faster than vet, because it skips the function bodies of all other packages.
func checkTypes(patterns []string) error {
	root, err := os.Getwd()
	if err != nil {
		return err
	}
	root += string(filepath.Separator)
	loaded, err := packages.Load(&packages.Config{
		// Without NeedDeps and NeedSyntax, Load would compile the dependencies to get their types.
		Mode:  packages.NeedName | packages.NeedImports | packages.NeedDeps | packages.NeedSyntax | packages.NeedTypes | packages.NeedTypesSizes,
		Tests: true,
		ParseFile: func(fset *token.FileSet, name string, source []byte) (*ast.File, error) {
			file, err := parser.ParseFile(fset, name, source, parser.SkipObjectResolution)
			if err == nil && !strings.HasPrefix(name, root) {
				dropBodies(file)
			}
			return file, err
		},
	}, patterns...)
	if err != nil {
		return err
	}
	if len(loaded) == 0 {
		return errors.New("no package matches")
	}
	var found []error
	for _, p := range loaded {
		isGeneratedMain := strings.HasSuffix(p.ID, ".test")
		if isGeneratedMain {
			continue
		}
		for _, e := range p.Errors {
			found = append(found, e)
		}
	}
	return errors.Join(found...)
}

// dropBodies leaves only the declarations of a file. That causes errors such as unused imports, so checkTypes does not
// report the errors of dependencies.
func dropBodies(file *ast.File) {
	for _, declaration := range file.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok {
			function.Body = nil
		}
	}
}
