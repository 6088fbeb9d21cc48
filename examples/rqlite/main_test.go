//go:build extra

package main

import (
	"os"

	"github.com/quorate/quorate/client/rqlitetest"
)

func Example() {
	c := must(rqlitetest.New())
	defer c.Close()
	defer func(args []string) { os.Args = args }(os.Args)
	os.Args = []string{"rqlite", c.URL(1)}
	main()
	// Output:
	// conflict: true
	// CANCELLED at version 3
}
