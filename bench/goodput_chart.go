package main

import (
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"slices"

	"github.com/quorate/quorate/bench/internal/meter"
)

// The layout of the goodput chart, in pixels. A panel's origin is its lower left corner.
const (
	goodputWidth  = 300
	goodputHeight = 200
	goodputPitch  = 370
)

// goodputChart has a panel for each operation. All panels have the same axes.
type goodputChart struct {
	Width, PlotWidth int
	XTicks, YTicks   []goodputTick
	Panels           []goodputPanel
	Note             string
}

type goodputTick struct {
	Value float64
	At    int
}

type goodputPanel struct {
	Title string
	X     int
	Lines []goodputLine
}

type goodputLine struct {
	Mode   string
	Legend label
	Dots   []goodputDot
}

// goodputDot is a median, with the range of the rounds.
type goodputDot struct{ X, Y, Top, Bottom int }

//go:embed goodput.svg.tmpl
var goodputText string

var goodputTemplate = template.Must(template.New("goodput").Parse(goodputText))

// goodputScale converts multiples of the capacity to pixels.
type goodputScale struct{ highest float64 }

func (goodputScale) x(offered float64) int {
	return int(offered / slices.Max(offeredLoads) * goodputWidth)
}

func (s goodputScale) y(goodput float64) int { return -int(goodput / s.highest * goodputHeight) }

func (s goodputScale) dots(c *goodputCurve) (dots []goodputDot) {
	for i, p := range c.Median.Points {
		var ys []int
		for _, round := range c.Rounds {
			ys = append(ys, s.y(round.Points[i].Goodput))
		}
		dots = append(dots, goodputDot{s.x(p.Offered), s.y(p.Goodput), slices.Min(ys), slices.Max(ys)})
	}
	return dots
}

func (r *goodputReport) scale() goodputScale {
	s := goodputScale{highest: 1}
	for _, c := range slices.Concat(r.curves...) {
		for _, round := range c.Rounds {
			for _, p := range round.Points {
				s.highest = max(s.highest, p.Goodput)
			}
		}
	}
	return s
}

// chart writes goodput by offered load as an SVG image.
func (r *goodputReport) chart(w io.Writer) error {
	where := heading(r.cfg.engine, millis(r.cfg.rtts[0]), millis(r.cfg.nodeRTTs[0]))
	chart := goodputChart{
		Width:     20 + goodputPitch*max(2, len(r.curves)),
		PlotWidth: goodputWidth,
		Note:      fmt.Sprintf("%s. Deadline: %v.", where, callerDeadline),
	}
	if r.cfg.rounds > 1 {
		chart.Note += fmt.Sprintf(" Dots are medians of %d rounds, and bars show their range.", r.cfg.rounds)
	}
	scale := r.scale()
	for _, offered := range offeredLoads {
		chart.XTicks = append(chart.XTicks, goodputTick{offered, scale.x(offered)})
	}
	for goodput := 0.0; goodput <= scale.highest; goodput += 0.25 {
		chart.YTicks = append(chart.YTicks, goodputTick{goodput, scale.y(goodput)})
	}
	for i, curves := range r.curves {
		panel := goodputPanel{Title: curves[0].Op, X: i * goodputPitch}
		for k, c := range curves {
			legend := fmt.Sprintf("%s: capacity %s per second", c.Mode, meter.Thousands(int64(c.Median.Capacity)))
			panel.Lines = append(panel.Lines, goodputLine{c.Mode, label{legend, k * barPitch}, scale.dots(c)})
		}
		chart.Panels = append(chart.Panels, panel)
	}
	return goodputTemplate.Execute(w, chart)
}
