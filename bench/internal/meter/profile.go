package meter

import (
	"errors"
	"os"
	"runtime/pprof"
)

// ProfileCPU runs work, and writes a CPU profile of it unless path is empty.
func ProfileCPU(path string, work func() error) (err error) {
	if path == "" {
		return work()
	}
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	if err := pprof.StartCPUProfile(f); err != nil {
		return err
	}
	defer pprof.StopCPUProfile()
	return work()
}
