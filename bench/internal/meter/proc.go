package meter

import (
	"fmt"
	"os"
	"strconv"
	"strings"
	"time"
)

// PeakMemory returns the largest resident size of this process in bytes. Without Linux's /proc it
// returns what the Go runtime has mapped. Getrusage would not do: it includes the parent's peak.
func PeakMemory() uint64 {
	status, _ := os.ReadFile("/proc/self/status")
	_, rest, _ := strings.Cut(string(status), "VmHWM:")
	var kib uint64
	if _, err := fmt.Sscan(rest, &kib); err != nil {
		return runtimeMetric("/memory/classes/total:bytes")
	}
	return kib << 10
}

// Process is what Linux's /proc says about a process.
type Process struct {
	ID, Parent int
	Name       string
	CPU        time.Duration // with that of its children that have ended
}

// FindProcess reads a process. It finds none on other systems than Linux.
func FindProcess(id int) (Process, bool) {
	stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", id))
	_, rest, _ := strings.Cut(string(stat), "(")
	end := strings.LastIndexByte(rest, ')') // the name may hold spaces and brackets
	fields := strings.Fields(rest[end+1:])
	if end < 0 || len(fields) < 15 {
		return Process{}, false
	}
	p := Process{ID: id, Name: rest[:end]}
	p.Parent, _ = strconv.Atoi(fields[1])
	for _, field := range fields[11:15] {
		ticks, _ := strconv.Atoi(field)
		p.CPU += time.Duration(ticks) * 10 * time.Millisecond
	}
	return p, true
}

// Server selects the processes of a database server: Root and its children, if their name contains
// Name. The zero value selects none.
type Server struct {
	Root int
	Name string
}

// CPU returns what the processes have used so far.
func (s Server) CPU() (sum time.Duration) {
	if s == (Server{}) {
		return 0
	}
	entries, _ := os.ReadDir("/proc")
	for _, e := range entries {
		id, err := strconv.Atoi(e.Name())
		if err != nil {
			continue
		}
		if p, ok := FindProcess(id); ok && (p.ID == s.Root || p.Parent == s.Root) && strings.Contains(p.Name, s.Name) {
			sum += p.CPU
		}
	}
	return sum
}
