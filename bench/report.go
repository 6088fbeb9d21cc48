package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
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
	r := &report{cfg: cfg, out: out, settings: settingsOf(cfg, b)}
	if !cfg.json {
		list(r.out, r.settings)
	}
	return r
}

// settingsOf describes what the results depend on.
func settingsOf(cfg *config, b *backend) map[string]string {
	disk := os.TempDir()
	if cfg.db != "" && cfg.db != inMemory {
		disk = filepath.Dir(cfg.db)
	}
	settings := meter.Host(disk)
	settings["engine"] = b.About
	settings["data"] = fmt.Sprintf("%d executions for each mode, state of %d bytes, seed %d; shared by all callers: %t", cfg.ids, cfg.state, cfg.seed, cfg.contended)
	settings["time"] = fmt.Sprintf("%v for each line, in %d interleaved rounds, each after a warm-up of %v", cfg.duration, cfg.rounds, cfg.warmup)
	if cfg.engine == "postgres" {
		settings["pool"] = fmt.Sprintf("at most %d connections for each mode", database.MaxPostgresConns)
	}
	if slices.Max(cfg.rtts) > 0 {
		settings["rtt"] = fmt.Sprintf("%v added between client and database", cfg.rtts)
	}
	if slices.Max(cfg.nodeRTTs) > 0 {
		settings["node rtt"] = fmt.Sprintf("%v added between the nodes", cfg.nodeRTTs)
	}
	if cfg.inFlight > 0 {
		settings["in flight"] = fmt.Sprint(cfg.inFlight)
	}
	if cfg.maxBatch > 0 {
		settings["max batch"] = fmt.Sprint(cfg.maxBatch)
	}
	if slices.ContainsFunc(cfg.ops, (*op).isYCSB) {
		settings["ycsb"] = fmt.Sprintf("records always have %d fields of %d bytes, and are shared by all callers", ycsbFields, ycsbFieldBytes)
	}
	return settings
}

func list(w io.Writer, texts map[string]string) {
	for _, name := range slices.Sorted(maps.Keys(texts)) {
		fmt.Fprintf(w, "%-11s %s\n", name, texts[name])
	}
}

// heading names an operation at its delays, which are in milliseconds.
func heading(op string, rtt, nodeRTT float64) string {
	if rtt > 0 {
		op += fmt.Sprintf(", %g ms away", rtt)
	}
	if nodeRTT > 0 {
		op += fmt.Sprintf(", nodes %g ms apart", nodeRTT)
	}
	return op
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
	if n := len(r.groups); n == 1 || r.groups[n-2][0].heading() != lines[0].heading() {
		fmt.Fprintf(r.out, "%s: %s\n", lines[0].heading(), c.op.about)
	}
	return r.table(lines)
}

func (r *report) table(lines []*line) error {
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
		list(r.out, notes)
	}
	return errors.Join(r.showBest(), writeFile(r.cfg.html, r.page), writeFile(r.cfg.svg, r.bars))
}

// writeFile creates a file, unless path is empty.
func writeFile(path string, write func(io.Writer) error) error {
	if path == "" {
		return nil
	}
	f, err := os.Create(path)
	if err != nil {
		return err
	}
	return errors.Join(write(f), f.Close())
}
