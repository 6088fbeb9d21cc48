// Quoratevet finds code that makes the replay of a workflow differ from its first run.
//
//	go mod edit -tool github.com/quorate/quorate/client/quoratevet
//	go mod tidy
//	go tool quoratevet ./...
//	go vet -vettool="$(go tool -n quoratevet)" ./...
//
// The form with go vet caches the results of unchanged packages. The check looks at each function that has a
// *flow.Run, outside its steps, and at the functions of your module that it calls. With -shallow it stays within
// each package, which is faster. Files behind build tags need -tags, as for go build.
// Package [github.com/quorate/quorate/client/quoratevet/analyzer] has it for other drivers.
//
// # What it reports
//
//   - Steps, waits or children in the order of a map, or a child's input in that order. Range over
//     slices.Sorted(maps.Keys(m)).
//   - Clocks, such as time.Now. Use Run.Now.
//   - Run.Now inside a step or compensation. Use time.Now there.
//   - Random numbers, the environment and I/O, which includes a library's call that takes a context. Move
//     it into flow.Do, and use the result.
//   - Settings that can change: flags, atomic values, and variables that their package sets after init. Read them
//     in flow.Do too.
//   - time.Sleep, goroutines, select and shared channels. Use flow.Sleep, Go, First and Receive.
//   - A deferred step. Use Run.Finally.
//   - A step that sets a variable of the workflow. Return the value from the step.
//   - In a handler, an assignment to s.State in the function of fleet.Memo, or in a loop with fleet.Progress. A retry
//     skips it. Change the state afterwards.
//
// The comment //quoratevet:ignore, with a reason, silences the line on which it stands, or the next if it stands
// alone. In a helper, that holds for all callers.
//
// # What it misses
//
// It does not look into other modules or behind interfaces, so it misses a feature flag that is read there without
// a context. It also misses a setting in a plain field, and a loop that picks a map's first key. It allows logging.
// It misses a change of a handler's state through a method, a helper or a pointer.
package main

import (
	"fmt"
	"os"
	"os/exec"
	"strings"

	"golang.org/x/tools/go/analysis/singlechecker"

	"github.com/quorate/quorate/client/quoratevet/analyzer"
)

func main() {
	if err := passOnTags(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "quoratevet: -tags:", err)
		os.Exit(1)
	}
	singlechecker.Main(analyzer.New())
}

// passOnTags gives the flag -tags to the go command that lists the files. The driver accepts that flag, and ignores it.
func passOnTags(args []string) error {
	tags, found := tagsIn(args)
	if !found {
		return nil
	}
	flags, err := exec.Command("go", "env", "GOFLAGS").Output() // the variable would hide those of go env -w
	if err != nil {
		return fmt.Errorf("go env: %w", err)
	}
	return os.Setenv("GOFLAGS", strings.TrimSpace(string(flags))+" -tags="+strings.Join(strings.Fields(tags), ","))
}

// tagsIn returns the value of the last -tags.
func tagsIn(args []string) (tags string, found bool) {
	for i, arg := range args {
		name, value, hasValue := strings.Cut(arg, "=")
		switch {
		case name != "-tags" && name != "--tags":
		case hasValue:
			tags, found = value, true
		case i+1 < len(args):
			tags, found = args[i+1], true
		}
	}
	return tags, found
}
