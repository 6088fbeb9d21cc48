// Command sourcevet runs the checks of go vet on packages and their tests, with types that it takes from the source.
//
// Go vet first compiles all that the packages import. For another system nothing of that is in the build cache, and
// it takes minutes. Build this command for the host, and then run it with GOOS and GOARCH set: see make vet-platforms.
package main

import (
	"golang.org/x/tools/go/analysis/multichecker"
	"golang.org/x/tools/go/analysis/suite/vet"
)

func main() { multichecker.Main(vet.Suite...) }
