package main

import (
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"slices"

	"github.com/quorate/quorate/bench/internal/database"
	"github.com/quorate/quorate/bench/internal/meter"
)

// The layout of the bar chart, in pixels.
const (
	barPitch   = 19
	barLongest = 440
	groupGap   = 9
	panelGap   = 34
)

// barChart has a panel for each operation and number of callers, in it a group for each delay, and
// in that a bar for each mode. All bars have the same linear scale.
type barChart struct {
	Title          string
	Notes          []label
	Panels, Groups []label
	Bars           []bar
	Height         int
}

type label struct {
	Text string
	Y    int
}

type bar struct {
	label
	Mode  string
	Width int
}

//go:embed bars.svg.tmpl
var barsText string

var barsTemplate = template.Must(template.New("bars").Parse(barsText))

// bars writes the throughput of all results as an SVG image.
func (r *report) bars(w io.Writer) error {
	c := &barChart{Title: "Operations per second by added round-trip time, -engine " + r.cfg.engine, Height: 34}
	distance := func(l *line) float64 { return l.RTT }
	if len(r.cfg.rtts) == 1 && slices.Max(r.cfg.nodeRTTs) > 0 {
		c.Title = "Operations per second by round-trip time between rqlite's nodes"
		distance = func(l *line) float64 { return l.NodeRTT }
	}
	most := 0.0
	for _, l := range slices.Concat(r.groups...) {
		most = max(most, l.PerSecond)
	}
	panels := len(r.groups) / r.cfg.distances() // each delay has the same contests
	for panel, first := range r.groups[:panels] {
		c.Height += panelGap
		c.Panels = append(c.Panels, label{fmt.Sprintf("%s, %s callers", first[0].Op, meter.Thousands(first[0].Callers)), c.Height})
		for i := panel; i < len(r.groups); i += panels {
			c.addGroup(r.groups[i], distance(r.groups[i][0]), most)
		}
	}
	c.Height += 2 * groupGap
	for _, text := range r.barNotes() {
		c.Height += barPitch
		c.Notes = append(c.Notes, label{text, c.Height})
	}
	c.Height += barPitch
	return barsTemplate.Execute(w, c)
}

func (c *barChart) addGroup(lines []*line, distance, most float64) {
	c.Height += groupGap
	c.Groups = append(c.Groups, label{fmt.Sprintf("%g ms", distance), c.Height + (len(lines)+1)*barPitch/2})
	best := 0.0
	for i, l := range lines {
		text := meter.Thousands(int64(l.PerSecond))
		if i > 0 && i == len(lines)-1 {
			text += fmt.Sprintf(" (%.1f×)", l.PerSecond/best)
		}
		best = max(best, l.PerSecond)
		c.Height += barPitch
		c.Bars = append(c.Bars, bar{label{text, c.Height}, l.Mode, max(1, int(l.PerSecond/most*barLongest))})
	}
}

func (r *report) barNotes() (notes []string) {
	for _, m := range r.modes {
		text := m.Name + ": " + m.About
		if m.Name == "sync-pool" && r.cfg.engine == "postgres" {
			text = fmt.Sprintf("sync-pool: the synchronous store with a connection for each caller, up to %d", database.MaxPostgresConns)
		}
		notes = append(notes, text)
	}
	return append(notes, fmt.Sprintf("Ratios are to the fastest other mode. Medians of %d rounds; %s", r.cfg.rounds, r.settings["host"]))
}
