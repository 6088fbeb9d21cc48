// Command sourcevet runs the checks of go vet on packages and their tests, with types that it takes from the source.
//
// Go vet first compiles all that the packages import. For another system nothing of that is in the build cache, and
// it takes minutes. Build this command for the host, and then run it with GOOS and GOARCH set: see make vet-platforms.
//
// With -types as its first argument, it only checks types. That finds constants that overflow a 32-bit int.
package main

import (
	"fmt"
	"os"

	"golang.org/x/tools/go/analysis/multichecker"
	"golang.org/x/tools/go/analysis/suite/vet"
)

func main() {
	if len(os.Args) < 2 || os.Args[1] != "-types" {
		multichecker.Main(vet.Suite...)
		return
	}
	if err := checkTypes(os.Args[2:]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
