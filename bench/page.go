package main

import (
	_ "embed"
	"html/template"
	"io"
	"math"
	"slices"

	"github.com/quorate/quorate/bench/internal/meter"
)

// section is what the page shows of one operation.
type section struct {
	Op, About string
	Columns   []string
	Rows      [][]string
	Charts    []*chart
}

// chart is a plot of a curve for each mode, over two logarithmic axes.
type chart struct {
	Title, Note string
	X, Y        axis
	Curves      []*curve
}

// curve goes through the results of a mode, from few callers to many.
type curve struct {
	Mode   string
	Points []point
}

type point struct {
	X, Y float64
	Line *line
}

// axis maps values to places on the page.
type axis struct{ lo, hi, from, to float64 }

// At returns the place of a value.
func (a axis) At(v float64) float64 {
	return a.from + (a.to-a.from)*math.Log(v/a.lo)/math.Log(a.hi/a.lo)
}

// Ticks returns round values, at least one.
func (a axis) Ticks() []float64 {
	steps := []float64{1, 3}
	if a.hi/a.lo < 20 {
		steps = []float64{1, 2, 3, 5, 7}
	}
	var out []float64
	for decade := math.Pow(10, math.Floor(math.Log10(a.lo))); decade < a.hi; decade *= 10 {
		for _, s := range steps {
			if v := s * decade; v > a.lo && v < a.hi {
				out = append(out, v)
			}
		}
	}
	return out
}

func newChart(title, note string, lines []*line, x, y func(l *line) float64) *chart {
	c := &chart{Title: title, Note: note}
	var xs, ys []float64
	for _, l := range lines {
		i := slices.IndexFunc(c.Curves, func(of *curve) bool { return of.Mode == l.Mode })
		if i < 0 {
			i = len(c.Curves)
			c.Curves = append(c.Curves, &curve{Mode: l.Mode})
		}
		c.Curves[i].Points = append(c.Curves[i].Points, point{x(l), y(l), l})
		xs, ys = append(xs, x(l)), append(ys, y(l))
	}
	c.X = axis{slices.Min(xs) * 0.7, slices.Max(xs) * 1.4, 50, 420}
	c.Y = axis{slices.Min(ys) * 0.7, slices.Max(ys) * 1.4, 270, 10}
	return c
}

func callersOf(l *line) float64   { return float64(l.Callers) }
func perSecondOf(l *line) float64 { return l.PerSecond }

//go:embed page.html
var pageText string

var pageTemplate = template.Must(template.New("page").Funcs(template.FuncMap{"digits": meter.Digits}).Parse(pageText))

// page writes a page that stands alone: no scripts, nothing from the network.
func (r *report) page(w io.Writer) error {
	var sections []*section
	for _, o := range r.cfg.ops {
		s := &section{Op: o.name, About: o.about, Columns: columns}
		var lines []*line
		for _, group := range r.groups {
			if group[0].Op == o.name {
				lines = append(lines, group...)
			}
		}
		slices.SortStableFunc(lines, func(a, b *line) int { return a.Callers - b.Callers })
		for _, l := range lines {
			s.Rows = append(s.Rows, l.cells())
		}
		const note = "Right and low is better. Each line goes from few callers to many."
		s.Charts = []*chart{
			newChart("Operations per second, by callers", "Higher is better.", lines, callersOf, perSecondOf),
			newChart("Median latency in ms, by operations per second", note, lines, perSecondOf, func(l *line) float64 { return l.P50 }),
			newChart("99th percentile in ms, by operations per second", note, lines, perSecondOf, func(l *line) float64 { return l.P99 }),
		}
		sections = append(sections, s)
	}
	return pageTemplate.Execute(w, map[string]any{"Settings": r.settings, "Modes": r.modes, "Sections": sections, "Notes": notes})
}
