package meter

import (
	"fmt"
	"os"
	"runtime"
	"slices"
	"strings"
	"time"
)

// Host describes this machine and the disk of a folder, as settings of a report.
func Host(dir string) map[string]string {
	settings := map[string]string{
		"host":  fmt.Sprintf("%s, %s/%s, %d processors", runtime.Version(), runtime.GOOS, runtime.GOARCH, runtime.GOMAXPROCS(0)),
		"date":  time.Now().UTC().Format(time.RFC3339),
		"fsync": fmt.Sprintf("%v for 4 KiB in %s (median)", fsyncTime(dir), dir),
	}
	if load, err := os.ReadFile("/proc/loadavg"); err == nil {
		settings["load"] = strings.Fields(string(load))[0] + " processes on this machine in the minute before, on average"
	}
	return settings
}

// fsyncTime returns the median time of a small write with fsync; zero if it cannot be measured.
func fsyncTime(dir string) time.Duration {
	f, err := os.CreateTemp(dir, "fsync-")
	if err != nil {
		return 0
	}
	defer os.Remove(f.Name())
	defer f.Close()
	var times []time.Duration
	for range 21 {
		start := time.Now()
		if _, err := f.WriteAt(make([]byte, 4096), 0); err != nil || f.Sync() != nil {
			return 0
		}
		times = append(times, time.Since(start))
	}
	slices.Sort(times)
	return times[len(times)/2].Round(time.Microsecond)
}
