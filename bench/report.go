package main

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"text/tabwriter"
	"time"
)

// report writes results as they come, as a table or as JSON, and in the end as a page.
type report struct {
	cfg      *config
	out      io.Writer
	settings map[string]string // what the numbers depend on
	modes    []*mode           // that took part
	groups   [][]*line         // by contest
}

func newReport(cfg *config, b *backend, out io.Writer) *report {
	disk := os.TempDir()
	if cfg.db != "" && cfg.db != inMemory {
		disk = filepath.Dir(cfg.db)
	}
	r := &report{cfg: cfg, out: out, settings: map[string]string{
		"engine": b.server,
		"host":   fmt.Sprintf("%s, %s/%s, %d processors", runtime.Version(), runtime.GOOS, runtime.GOARCH, runtime.GOMAXPROCS(0)),
		"date":   time.Now().UTC().Format(time.RFC3339),
		"data":   fmt.Sprintf("%d executions for each mode, state of %d bytes, seed %d; shared by all callers: %t", cfg.ids, cfg.state, cfg.seed, cfg.contended),
		"time":   fmt.Sprintf("%v for each line, in %d interleaved rounds, each after a warm-up of %v", cfg.duration, cfg.rounds, cfg.warmup),
		"fsync":  fmt.Sprintf("%v for 4 KiB in %s (median)", fsyncTime(disk), disk),
	}}
	if load, err := os.ReadFile("/proc/loadavg"); err == nil {
		r.settings["load"] = strings.Fields(string(load))[0] + " processes on this machine in the minute before, on average"
	}
	if cfg.inFlight > 0 {
		r.settings["in flight"] = fmt.Sprint(cfg.inFlight)
	}
	if cfg.maxBatch > 0 {
		r.settings["max batch"] = fmt.Sprint(cfg.maxBatch)
	}
	if !cfg.json {
		r.list(r.settings)
	}
	return r
}

func (r *report) list(texts map[string]string) {
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		fmt.Fprintf(r.out, "%-11s %s\n", name, texts[name])
	}
}

// add reports a contest.
func (r *report) add(c *contest) error {
	lines := c.lines()
	r.groups = append(r.groups, lines)
	for _, of := range c.results {
		if !slices.Contains(r.modes, of.mode) {
			r.modes = append(r.modes, of.mode)
		}
	}
	if r.cfg.json {
		enc := json.NewEncoder(r.out)
		for _, l := range lines {
			l.Settings = r.settings
			if err := enc.Encode(l); err != nil {
				return err
			}
		}
		return nil
	}
	fmt.Fprintln(r.out)
	if n := len(r.groups); n == 1 || r.groups[n-2][0].Op != c.op.name {
		fmt.Fprintf(r.out, "%s: %s\n", c.op.name, c.op.about)
	}
	table := tabwriter.NewWriter(r.out, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintf(table, "%-9s\t%s\t\n", columns[0], strings.Join(columns[1:], "\t"))
	for _, l := range lines {
		fmt.Fprintf(table, "%s\t\n", strings.Join(l.cells(), "\t"))
	}
	return table.Flush()
}

// notes say what the columns mean.
var notes = map[string]string{
	"ops/s":       "the median of the rounds; every caller waits for its answer before it goes on",
	"ratio":       "ops/s in relation to the first mode with as many callers",
	"cpu, allocs": "of this process: the client, and the database where it runs in this process",
	"log/op":      "entries in rqlite's Raft log for each operation",
	"spread":      "fastest minus slowest round, in relation to the median: differences below it mean nothing",
}

// finish writes what comes at the end.
func (r *report) finish() error {
	if !r.cfg.json {
		fmt.Fprintln(r.out)
		for _, m := range r.modes {
			fmt.Fprintf(r.out, "%-11s %s\n", m.Name, m.About)
		}
		r.list(notes)
	}
	if r.cfg.html == "" {
		return nil
	}
	f, err := os.Create(r.cfg.html)
	if err != nil {
		return err
	}
	defer f.Close()
	return r.page(f)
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
