package main

import (
	"bufio"
	"fmt"
	"io"
	"maps"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/bench/internal/meter"
)

var commonCaveats = []string{
	"This project chose the loads and tuned the peers. Their authors may know better settings.",
	"Except in the load heavy, handlers and steps do no work, so only each system's overhead is compared.",
	"Where client and database share a few cores, batching gains most. The peers' many connections gain more from a large server.",
	"On SQLite all sync every commit, and the peers use another driver, modernc.org/sqlite.",
	"Runs take seconds: vacuum, large tables and crashes play no part.",
}

// report writes the results as Markdown.
func report(out io.Writer, cfg *config, settings map[string]string, rows []*row) error {
	w := bufio.NewWriter(out)
	caveats := slices.Clone(commonCaveats)
	for _, l := range loads {
		of := slices.DeleteFunc(slices.Clone(rows), func(r *row) bool { return r.load() != l })
		if len(of) > 0 {
			fmt.Fprintf(w, "## Load: %s\n\n%s\n\n", l.name, l.about)
			writeTable(w, l, of)
			writeRatios(w, l, of)
			for _, text := range l.caveats {
				caveats = append(caveats, "Load "+l.name+": "+text)
			}
		}
	}
	fmt.Fprintf(w, "## What favours Quorate\n\n- %s\n\n## Settings\n\n", strings.Join(caveats, "\n- "))
	settings["rounds"] = fmt.Sprintf("medians of %d, interleaved, ± half their range; -scale %g", cfg.rounds, cfg.scale)
	settings["versions"] = peerVersions()
	for _, r := range rows {
		settings[r.engine] = r.database
	}
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		fmt.Fprintf(w, "- %s: %s\n", name, settings[name])
	}
	for _, r := range rows {
		fmt.Fprintf(w, "- %v: %v\n", r, r.contest)
	}
	return w.Flush()
}

func (r *row) median(column string) float64 { return meter.Median(r.rounds[column]) }

func (r *row) cell(column string) string {
	text := meter.Digits(r.median(column))
	if v := r.median(column); v >= 1000 {
		text = meter.Thousands(int64(v))
	}
	if strings.HasSuffix(column, "/s") {
		text += fmt.Sprintf(" ±%.0f%%", 50*meter.Spread(r.rounds[column]))
	}
	return text
}

func writeTable(w io.Writer, l *load, rows []*row) {
	line := func(engine, system string, cell func(column string) string) {
		fmt.Fprintf(w, "| %-8s | %-19s |", engine, system)
		for _, column := range l.columns {
			fmt.Fprintf(w, " %13s |", cell(column))
		}
		fmt.Fprintln(w)
	}
	line("engine", "system", func(column string) string { return column })
	line("---", "---", func(string) string { return "--:" })
	for _, r := range rows {
		line(r.engine, r.system, r.cell)
	}
	fmt.Fprintln(w)
}

// writeRatios compares each row of Quorate with the fastest peer at its distance, and with one that has no state; a
// variant with the row that it differs from; and a distant row with the same without the distance.
func writeRatios(w io.Writer, l *load, rows []*row) {
	for _, against := range []role{peer, stateless, ours} {
		for _, r := range rows {
			if best := fastest(rows, r.engine, r.rtt(), against); r.role.isOurs() && r.role != against && best != nil {
				writeRatio(w, l, r, best)
			}
		}
	}
	for _, r := range rows {
		if near := fastest(rows, r.engine, 0, ours); r.role == ours && r.rtt() > 0 && near != nil {
			writeRatio(w, l, r, near)
		}
	}
	fmt.Fprintln(w)
}

func writeRatio(w io.Writer, l *load, r, against *row) {
	var ratios []string
	for _, column := range append([]string{l.rate}, l.others...) {
		ratios = append(ratios, fmt.Sprintf("%.2f times the %s", r.median(column)/against.median(column), column))
	}
	fmt.Fprintf(w, "- %s, %s against %s: %s\n", r.engine, r.system, against.system, strings.Join(ratios, ", "))
}

// fastest returns the row with the highest rate on an engine at a distance among those of a role, or nil.
func fastest(rows []*row, engine string, rtt time.Duration, among role) (best *row) {
	for _, r := range rows {
		competes := r.engine == engine && r.rtt() == rtt && r.role == among
		if rate := r.load().rate; competes && (best == nil || r.median(rate) > best.median(rate)) {
			best = r
		}
	}
	return best
}

func peerVersions() string {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return "unknown"
	}
	var versions []string
	for _, m := range info.Deps {
		switch m.Path {
		case "github.com/riverqueue/river", "github.com/dbos-inc/dbos-transact-golang", "modernc.org/sqlite":
			versions = append(versions, m.Path+" "+m.Version)
		}
	}
	return strings.Join(versions, ", ")
}
