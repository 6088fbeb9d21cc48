package main

import (
	"errors"
	"os"
	"runtime"
	"runtime/pprof"
)

// writeMemProfile writes a profile of all allocations so far, unless path is empty.
func writeMemProfile(path string) error {
	if path == "" {
		return nil
	}
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	runtime.GC() // the profile is as of the last collection
	return errors.Join(pprof.Lookup("allocs").WriteTo(f, 0), f.Close())
}
