package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"slices"
	"text/tabwriter"
	"time"

	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/bench/internal/shape"
)

func shapeFlags(fs *flag.FlagSet, o *shape.Options) {
	fs.IntVar(&o.Rate, "rate", 500, "steady, retained, expired-keys: `events` a second, or 0 for as many as possible")
	fs.BoolVar(&o.Fresh, "fresh", false, "floor: let every second event create its execution")
	fs.IntVar(&o.Waiting, "waiting", 1_000_000, "expired-keys: `number` of keys")
	fs.DurationVar(&o.Keep, "keep", 5*time.Second, "steady, retained: `time` for which finished executions stay, or 0 for ever")
}

// checkShapes refuses what a run of shapes would otherwise ignore.
func (cfg *config) checkShapes(given map[string]bool) error {
	switch o := cfg.shape; {
	case len(cfg.shapes) == 0:
		return nil
	case len(cfg.ops) > 0:
		return fmt.Errorf("%s is a shape and %s is not: measure them in separate runs", cfg.shapes[0].Name, cfg.ops[0].name)
	case cfg.engine == "null" || cfg.db != "" || cfg.engine == "rqlite" && cfg.url != "":
		return errors.New("shapes make their own empty databases: -engine null, -db and rqlite's -url do not go with them")
	case len(cfg.nodeRTTs) > 1:
		return errors.New("shapes take a single -node-rtt")
	case o.Rate < 0 || o.Keep < 0:
		return errors.New("-rate and -keep cannot be negative")
	case o.Waiting <= 0:
		return errors.New("-waiting has to be positive")
	}
	for _, name := range []string{"mode", "callers", "warmup", "state", "ids", "seed", "contended", "in-flight", "max-batch", "html", "svg"} {
		if given[name] {
			return fmt.Errorf("-%s does not apply to the shape %s", name, cfg.shapes[0].Name)
		}
	}
	return nil
}

// shapeLine is a case of a shape. Its JSON is a line of -json.
type shapeLine struct {
	Op       string               `json:"op"`
	Case     string               `json:"case"`
	RTT      float64              `json:"rtt_ms"`
	NodeRTT  float64              `json:"node_rtt_ms"`
	Figures  map[string]float64   `json:"figures"` // medians
	Rounds   map[string][]float64 `json:"rounds"`
	Settings map[string]string    `json:"settings"`
}

// measureShapes runs each shape at each delay, and reports it.
func measureShapes(ctx context.Context, cfg *config, stdout, stderr io.Writer) error {
	o := cfg.shape
	o.Database, o.Rounds, o.Duration, o.Scale = cfg.database(cfg.nodeRTTs[0]), cfg.rounds, cfg.duration, 1
	settings := meter.Host(os.TempDir())
	settings["flags"] = fmt.Sprintf("-rounds %d -rate %d -fresh=%t -waiting %d -duration %v -keep %v",
		o.Rounds, o.Rate, o.Fresh, o.Waiting, o.Duration, o.Keep)
	nodeRTT := millis(o.Database.NodeRTT)
	for _, rtt := range cfg.rtts {
		o.Database.RTT = rtt
		for _, s := range cfg.shapes {
			fmt.Fprintf(stderr, "measuring %s\n", s.Name)
			result, err := s.Measure(ctx, o)
			if err != nil {
				return err
			}
			settings["engine"], settings["cpu"] = result.Engine, result.CPUScope
			if !cfg.json {
				fmt.Fprintf(stdout, "%s: %s\n", heading(s.Name, millis(rtt), nodeRTT), s.About)
				if err := shapeTable(stdout, result); err != nil {
					return err
				}
				continue
			}
			for _, c := range result.Cases {
				if err := json.NewEncoder(stdout).Encode(shapeLine{s.Name, c.Name, millis(rtt), nodeRTT, c.Medians(), c.Rounds, settings}); err != nil {
					return err
				}
			}
		}
	}
	if !cfg.json {
		list(stdout, settings)
	}
	return nil
}

// shapeTable writes the median of each figure and case, with the range of the rounds.
func shapeTable(w io.Writer, result *shape.Result) error {
	table := tabwriter.NewWriter(w, 0, 0, 3, ' ', 0)
	for _, c := range result.Cases {
		fmt.Fprintf(table, "\t%s", c.Name)
	}
	for _, figure := range result.Figures {
		fmt.Fprintf(table, "\n%s", figure)
		for _, c := range result.Cases {
			fmt.Fprintf(table, "\t%s", medianAndRange(c.Rounds[figure]))
		}
	}
	fmt.Fprint(table, "\n\n")
	return table.Flush()
}

func medianAndRange(values []float64) string {
	if len(values) == 0 {
		return ""
	}
	text := meter.Digits(meter.Median(values))
	if lo, hi := meter.Digits(slices.Min(values)), meter.Digits(slices.Max(values)); lo != hi {
		text += " (" + lo + " to " + hi + ")"
	}
	return text
}
