package cli

import (
	"cmp"
	"fmt"
	"runtime"
	"runtime/debug"
)

// version prints the version that the go command has stamped into the binary.
func version(c *call) error {
	v := struct{ Version, Go, Platform string }{"(devel)", runtime.Version(), runtime.GOOS + "/" + runtime.GOARCH}
	if info, ok := debug.ReadBuildInfo(); ok {
		v.Version = cmp.Or(info.Main.Version, v.Version)
	}
	if c.json {
		return c.print(v)
	}
	_, err := fmt.Fprintln(c.out, "quorate", v.Version, v.Go, v.Platform)
	return err
}
