package main

import (
	"encoding/json"
	"fmt"
	"io"
	"text/tabwriter"

	"github.com/quorate/quorate/bench/internal/meter"
)

// goodputCurve is a mode's result in an overload workload. Its JSON is a line of -json.
type goodputCurve struct {
	Op       string            `json:"op"`
	Mode     string            `json:"mode"`
	Median   sweep             `json:"median"`
	Rounds   []sweep           `json:"rounds"`
	Settings map[string]string `json:"settings"`
}

// sweep has a point for each of offeredLoads.
type sweep struct {
	Capacity float64        `json:"capacity_per_s"`
	Points   []goodputPoint `json:"points"`
}

// goodputPoint has the columns that goodputNotes explains.
type goodputPoint struct {
	Offered float64 `json:"offered"`
	Started float64 `json:"started_per_s"`
	Good    float64 `json:"good_per_s"`
	Goodput float64 `json:"goodput"`
	P99     float64 `json:"p99_ms"`
}

var goodputNotes = map[string]string{
	"capacity":  fmt.Sprintf("operations per second in a closed loop of -callers, or %d times as many for the asynchronous store", asyncCallerFactor),
	"offered":   "the rate of random arrivals, divided by the capacity",
	"started/s": "operations that really began; fewer than offered if the machine could not keep up",
	"good/s":    "operations that succeeded before their deadline; p99 covers only these",
	"goodput":   "good/s divided by the capacity in the same round; each column is a median of the rounds",
}

// add records a round, and updates the medians.
func (c *goodputCurve) add(round sweep) {
	c.Rounds = append(c.Rounds, round)
	c.Median = sweep{Capacity: c.medianOf(func(s sweep) float64 { return s.Capacity })}
	for i, p := range round.Points {
		c.Median.Points = append(c.Median.Points, goodputPoint{
			Offered: p.Offered,
			Started: c.medianOf(func(s sweep) float64 { return s.Points[i].Started }),
			Good:    c.medianOf(func(s sweep) float64 { return s.Points[i].Good }),
			Goodput: c.medianOf(func(s sweep) float64 { return s.Points[i].Goodput }),
			P99:     c.medianOf(func(s sweep) float64 { return s.Points[i].P99 }),
		})
	}
}

func (c *goodputCurve) medianOf(figure func(sweep) float64) float64 {
	var values []float64
	for _, s := range c.Rounds {
		values = append(values, figure(s))
	}
	return meter.Median(values)
}

// goodputReport writes curves as tables or as JSON, and finally as a chart.
type goodputReport struct {
	cfg      *config
	out      io.Writer
	settings map[string]string
	curves   [][]*goodputCurve // by operation
}

func newGoodputReport(cfg *config, b *backend, out io.Writer) *goodputReport {
	r := &goodputReport{cfg: cfg, out: out, settings: settingsOf(cfg, b)}
	r.settings["data"] = fmt.Sprintf("state of %d bytes, seed %d", cfg.state, cfg.seed)
	r.settings["pool"] = fmt.Sprintf("%d connections for each synchronous mode", cfg.connections())
	if !cfg.json {
		list(out, r.settings)
	}
	return r
}

func (r *goodputReport) add(o *op, curves []*goodputCurve) error {
	r.curves = append(r.curves, curves)
	if !r.cfg.json {
		return r.table(o, curves)
	}
	for _, c := range curves {
		c.Settings = r.settings
		if err := json.NewEncoder(r.out).Encode(c); err != nil {
			return err
		}
	}
	return nil
}

func (r *goodputReport) table(o *op, curves []*goodputCurve) error {
	fmt.Fprintf(r.out, "\n%s: %s\n", o.name, o.about)
	table := tabwriter.NewWriter(r.out, 0, 0, 2, ' ', tabwriter.AlignRight)
	fmt.Fprintf(table, "%-9s\tcapacity\toffered\tstarted/s\tgood/s\tgoodput\tp99 ms\t\n", "mode")
	for _, c := range curves {
		for _, p := range c.Median.Points {
			fmt.Fprintf(table, "%-9s\t%s\t%.1f\t%s\t%s\t%.2f\t%s\t\n", c.Mode, meter.Thousands(int64(c.Median.Capacity)),
				p.Offered, meter.Thousands(int64(p.Started)), meter.Thousands(int64(p.Good)), p.Goodput, meter.Digits(p.P99))
		}
	}
	return table.Flush()
}

func (r *goodputReport) finish() error {
	if !r.cfg.json {
		fmt.Fprintln(r.out)
		list(r.out, goodputNotes)
	}
	return writeFile(r.cfg.svg, r.chart)
}
